/* instrument/hooks/wait_hooks.h — of hooks.h: timed waits that become long while a site is knocked out (page.h).
 *
 *   poll(&p, 1, ms)   poll(&p, 1, csnake_longer_ms(csnake_extra(&site, 0), ms))
 *   call.Wait(limit)  csnake_awaiting(&site).done(call.Wait(limit))
 *
 * A wait in the site's own function names the site. A wait in a function that the site's condition calls cannot, so the
 * call marks its thread, and each wait that decides what its function returns asks for that mark. */
#ifndef CSNAKE_RUNTIME_WAIT_HOOKS_H_
#define CSNAKE_RUNTIME_WAIT_HOOKS_H_

#ifdef __cplusplus
extern "C" {
#endif

/* The knocked-out sites that wait for a call of this thread to return: one bit for each place in the page. */
extern __thread unsigned csnake_awaited __attribute__((tls_model("initial-exec")));

/* The nanoseconds by which a wait gets longer, for a site or for the sites of csnake_awaited. */
csnake_i64 csnake_extra_outlined(csnake_site* site);
csnake_i64 csnake_extra_for_callers_outlined(void);
/* Returns the bit that it has added to csnake_awaited, or 0. */
unsigned csnake_await_outlined(csnake_site* site);
/* The ablation began during the call, so the call's wait had its ordinary length. */
void csnake_awaited_early(csnake_site* site);
/* A later copy of a struct timespec or timeval, valid until this thread asks for the next one. */
void* csnake_later_timespec(csnake_i64 extra_ns, const void* time);
void* csnake_later_timeval(csnake_i64 extra_ns, const void* time);
/* Waits for data as long as an ablation lasts, if a receive from this socket would wait and then give up. */
void csnake_await_data(int file);

#ifdef __cplusplus
}
#endif

/* `extra_ns` is what other sites have added: a wait that several sites hold gets longer once. */
CSNAKE_CALLED csnake_i64 csnake_extra(csnake_site* site, csnake_i64 extra_ns) {
  csnake_i64 own_ns;
  if (__builtin_expect(csnake_settled(site), 1)) return extra_ns;
  own_ns = csnake_extra_outlined(site);
  return own_ns > extra_ns ? own_ns : extra_ns;
}

CSNAKE_INLINE csnake_i64 csnake_extra_for_callers(void) {
  return __builtin_expect(csnake_awaited != 0, 0) ? csnake_extra_for_callers_outlined() : 0;
}

/* A negative time means that the wait has no end. */
CSNAKE_INLINE int csnake_longer_ms(csnake_i64 extra_ns, int ms) {
  csnake_i64 sum;
  if (__builtin_expect(!extra_ns, 1) || ms < 0) return ms;
  sum = ms + (extra_ns + 999999) / 1000000;
  return sum < __INT_MAX__ ? (int)sum : __INT_MAX__;
}

CSNAKE_INLINE void* csnake_longer_timespec(csnake_i64 extra_ns, const void* time) {
  return __builtin_expect(extra_ns != 0, 0) && time ? csnake_later_timespec(extra_ns, time) : (void*)time;
}

CSNAKE_INLINE void* csnake_longer_timeval(csnake_i64 extra_ns, const void* time) {
  return __builtin_expect(extra_ns != 0, 0) && time ? csnake_later_timeval(extra_ns, time) : (void*)time;
}

/* The time-out of a socket begins with the receive, so the extra wait comes before it. */
CSNAKE_INLINE int csnake_longer_receive(csnake_i64 extra_ns, int file) {
  if (__builtin_expect(extra_ns != 0, 0)) csnake_await_data(file);
  return file;
}

/* A running call that decides a site's condition. */
typedef struct csnake_await {
  csnake_site* site;
  unsigned bit;
  unsigned waits; /* csnake_waits before the call. */
} csnake_await;

CSNAKE_CALLED unsigned csnake_await_begin(csnake_site* site) {
  return __builtin_expect(csnake_settled(site), 1) ? 0 : csnake_await_outlined(site);
}

CSNAKE_CALLED void csnake_await_end(csnake_await* call) {
  if (__builtin_expect(csnake_waits != call->waits, 0)) csnake_waited_in_call(call->site->id);
  if (__builtin_expect(call->bit != 0, 0))
    csnake_awaited &= ~call->bit;
  else if (__builtin_expect(!csnake_settled(call->site), 0))
    csnake_awaited_early(call->site);
}

#ifdef __cplusplus
/* A temporary that stands before the call. `done` ends it before the site's own hook runs. */
struct csnake_awaiting {
  csnake_await call;
  CSNAKE_OWN CSNAKE_UNSEEN __attribute__((always_inline)) explicit csnake_awaiting(csnake_site* site) {
    call.site = site;
    call.bit = csnake_await_begin(site);
    call.waits = csnake_waits;
  }
  CSNAKE_OWN CSNAKE_UNSEEN __attribute__((always_inline)) ~csnake_awaiting() {
    if (call.site) csnake_await_end(&call);
  }
  template <class T>
  CSNAKE_OWN CSNAKE_UNSEEN __attribute__((always_inline)) T done(T value) {
    csnake_await_end(&call);
    call.site = 0;
    return value;
  }
};
#endif

#if defined(__cplusplus) && __cplusplus >= 201103L
template <class T>
struct csnake_plain {
  typedef T type;
};
template <class T>
struct csnake_plain<T&> : csnake_plain<T> {};
template <class T>
struct csnake_plain<const T> : csnake_plain<T> {};

/* A std::chrono::duration. Half of its range stays free for the sums that the library computes. */
template <class D>
CSNAKE_INLINE auto csnake_later(csnake_i64 extra_ns, const D& length) -> decltype(D(length.count() + D::period::num)) {
  const long double ticks = length.count() + extra_ns / 1e9L * D::period::den / D::period::num + 1;
  return ticks < D::max().count() / 2.0L ? D(static_cast<typename D::rep>(ticks)) : length;
}
/* A std::chrono::time_point. */
template <class P>
CSNAKE_INLINE auto csnake_later(csnake_i64 extra_ns, const P& point) -> decltype(P(point.time_since_epoch())) {
  return P(::csnake_later(extra_ns, point.time_since_epoch()));
}

/* The result refers to `time` itself, or to `copy`, which lives as long as the wait. */
template <class T, class P = typename csnake_plain<T>::type, class = decltype(::csnake_later(0, *(P*)0))>
CSNAKE_INLINE T&& csnake_longer(int, csnake_i64 extra_ns, T&& time, P&& copy = P()) {
  if (__builtin_expect(!extra_ns, 1)) return static_cast<T&&>(time);
  copy = ::csnake_later(extra_ns, time);
  return static_cast<T&&>(copy);
}
/* In a template, a method with the name of a timed wait may take anything. */
template <class T>
CSNAKE_INLINE T&& csnake_longer(long, csnake_i64, T&& other) {
  return static_cast<T&&>(other);
}
#endif

#endif
