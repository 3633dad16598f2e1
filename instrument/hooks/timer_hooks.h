/* instrument/hooks/timer_hooks.h — of hooks.h: timers, and errors that a handler is given.
 *
 * A timer is a detector in its handler. Its outcome is 0 each time that it is set, and 1 when it expires. The handler
 * cannot make its own timer expire, so the place that sets the timer prepares the fault, and the handler records it. */
#ifndef CSNAKE_RUNTIME_TIMER_HOOKS_H_
#define CSNAKE_RUNTIME_TIMER_HOOKS_H_

#ifndef CSNAKE_RUNTIME_HOOKS_H_
#include <instrument/hooks/hooks.h> /* Only a tool that reads this part alone comes here. */
#endif

#ifdef __cplusplus
extern "C" {
#endif

/* The timer is set. Returns whether it is to expire at once. */
int csnake_timer_set(csnake_site* site);
/* The timer of `owner` begins anew. Returns whether that is to be lost, so that the earlier deadline comes. */
int csnake_timer_restart(csnake_site* site, const void* owner);
/* The timer has expired. Returns whether it did so by itself. */
int csnake_timer_was_due(csnake_site* site, const void* owner);

#ifdef __cplusplus
}
#endif

/* Whether the handler is to run. */
CSNAKE_CALLED int csnake_expires(csnake_path* path, csnake_frame* frame, csnake_site* site, const void* owner) {
  const int was_due = csnake_settled(site) || csnake_timer_was_due(site, owner);
  return csnake_negate(path, frame, site, was_due) || !was_due;
}

/* The deadline of a state machine, as a detector of one of its states. */
CSNAKE_CALLED int csnake_detect_in(csnake_path* path, csnake_frame* frame, csnake_site* site, int is_in_state,
                                   int value) {
  return is_in_state ? csnake_detect(path, frame, site, value) : value;
}

/* 1: the handler is to get an error although none occurred. -1: it is not to hear of its error. Else 0. */
CSNAKE_CALLED int csnake_given(csnake_path* path, csnake_frame* frame, csnake_site* site, int failed) {
  return csnake_negate(path, frame, site, failed) - failed;
}

#if defined(__cplusplus) && __cplusplus >= 201103L
/* A length or a point of time. */
template <class T>
CSNAKE_INLINE const T& csnake_timer_time(csnake_site* site, const T& time) {
  static const T none = T();
  return csnake_timer_set(site) ? none : time;
}

/* A timer of Asio, before its async_wait(). */
template <class T>
CSNAKE_INLINE T& csnake_timer(csnake_site* site, T& timer) {
  if (csnake_timer_set(site)) timer.expires_at(T::traits_type::now());
  return timer;
}
template <class T>
CSNAKE_INLINE T& csnake_waitable_timer(csnake_site* site, T& timer) {
  if (csnake_timer_set(site)) timer.expires_at(T::clock_type::now());
  return timer;
}

/* An error_code of the same category. A template's parameter may turn out to be a number. */
template <class E>
CSNAKE_INLINE auto csnake_error_like(const E& code, int number) -> decltype(E(number, code.category())) {
  return E(number, code.category());
}
template <class E>
CSNAKE_INLINE E csnake_error_like(const E&, long number) {
  return static_cast<E>(number);
}
#endif

#endif
