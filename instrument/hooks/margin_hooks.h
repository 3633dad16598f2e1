/* instrument/hooks/margin_hooks.h — of hooks.h: how near a time-out or a limit comes to firing (margin_table.h).
 *
 *   now > deadline   (v = (l = (now)) > (r = (deadline)), csnake_wanted(&q) ? csnake_compared(site, .., l, r) : .., v)
 *   IsDead(node)     (n = csnake_notes, v = IsDead(node), csnake_has_notes(n) ? csnake_take_notes(site, n, 0) : .., v)
 *   poll(&p, 1, ms)  (csnake_timing(site), poll(&p, 1, csnake_allow_ms(ms)))
 *
 * A comparison in the site's own function names the site. One in a predicate cannot, so it leaves a note in its thread,
 * and each site takes the notes that were left during its call. Timed waits in callees do the same (wait_hooks.h).
 * Without a table each hook is one branch that is never taken. */
#ifndef CSNAKE_RUNTIME_MARGIN_HOOKS_H_
#define CSNAKE_RUNTIME_MARGIN_HOOKS_H_

#ifdef __cplusplus
extern "C" {
#endif

/* The table; null unless csnake measures margins. It is set before the program's own constructors run. */
extern struct csnake_margin* csnake_margins;
/* The number of csnake's present look at the table; 0 without a table. */
extern const csnake_u64* csnake_look;
/* How many comparisons and timed waits this thread has noted for its callers. */
extern __thread unsigned csnake_notes __attribute__((tls_model("initial-exec")));
extern __thread unsigned csnake_waits __attribute__((tls_model("initial-exec")));

#define CSNAKE_QUIET __attribute__((nothrow))

/* One for each comparison. In a loop over bytes, measuring would take longer than the work itself, so a comparison is
 * measured only so often in each look. */
typedef struct csnake_quota {
  csnake_u64 spent_in;   /* The look in which it is used up. */
  csnake_u64 counted_in; /* The look in which `count` began. */
  unsigned count;
} csnake_quota;
CSNAKE_QUIET void csnake_spend(csnake_quota* quota);

/* `outcome`: the one of the site, or the answer of the predicate, that the comparison speaks for. */
CSNAKE_QUIET void csnake_compared(csnake_u64 site, csnake_u64 comparison, int outcome, double left, double right);
CSNAKE_QUIET void csnake_compared_for_callers(csnake_u64 comparison, int outcome, double left, double right);
/* Gives a site the notes since `since`. `flipped`: its outcome is the opposite of the predicate's answer. */
CSNAKE_QUIET void csnake_take_notes(csnake_u64 site, unsigned since, int flipped);
/* The running predicate returns the opposite of the answer that has left the notes since `since`. */
CSNAKE_QUIET void csnake_flip_notes(unsigned since);

/* A timed wait begins. A negative length means that it has no end. */
CSNAKE_QUIET void csnake_wait_for(double length_ns);
CSNAKE_QUIET void csnake_wait_until(double point_ns);
CSNAKE_QUIET void csnake_wait_timespec(int is_point, const void* time);
CSNAKE_QUIET void csnake_wait_timeval(const void* time);
/* It has ended. Site 0 stands for the callers. */
CSNAKE_QUIET void csnake_waited(csnake_u64 site);
/* Gives a site the last wait that was noted for callers. */
CSNAKE_QUIET void csnake_waited_in_call(csnake_u64 site);

#ifdef __cplusplus
}
#endif

CSNAKE_INLINE long csnake_measures(void) { return __builtin_expect(csnake_margins != 0, 0); }
CSNAKE_INLINE long csnake_wanted(const csnake_quota* quota) {
  return __builtin_expect(csnake_margins != 0, 0) && CSNAKE_LOAD(quota->spent_in) != CSNAKE_LOAD(*csnake_look);
}
CSNAKE_INLINE long csnake_has_notes(unsigned since) { return __builtin_expect(csnake_notes != since, 0); }

CSNAKE_INLINE int csnake_allow_ms(int ms) {
  if (csnake_measures()) csnake_wait_for(ms * 1e6);
  return ms;
}

CSNAKE_INLINE const void* csnake_allow_timespec(int is_point, const void* time) {
  if (csnake_measures()) csnake_wait_timespec(is_point, time);
  return time;
}

CSNAKE_INLINE const void* csnake_allow_timeval(const void* time) {
  if (csnake_measures()) csnake_wait_timeval(time);
  return time;
}

CSNAKE_INLINE void csnake_timing_end(const csnake_u64* site) {
  if (csnake_measures()) csnake_waited(*site);
}

#ifdef __cplusplus
/* A temporary among the arguments of a timed wait, which so ends after the wait. */
struct csnake_timing {
  csnake_u64 site;
  CSNAKE_OWN CSNAKE_UNSEEN __attribute__((always_inline)) explicit csnake_timing(csnake_u64 id) : site(id) {}
  CSNAKE_OWN CSNAKE_UNSEEN __attribute__((always_inline)) ~csnake_timing() { csnake_timing_end(&site); }
};
#endif

#if defined(__cplusplus) && __cplusplus >= 201103L
/* A std::chrono::duration. */
template <class D>
CSNAKE_INLINE auto csnake_ns(const D& length) -> decltype(static_cast<double>(length.count()) * D::period::num) {
  return static_cast<double>(length.count()) * (1e9 * D::period::num / D::period::den);
}
/* A std::chrono::time_point. */
template <class P>
CSNAKE_INLINE auto csnake_ns(const P& point) -> decltype(::csnake_ns(point.time_since_epoch())) {
  return ::csnake_ns(point.time_since_epoch());
}

/* An operand of a comparison of std::chrono, which takes it by reference too. */
template <class T>
CSNAKE_INLINE const T& csnake_operand(double& ns, const T& time) {
  ns = ::csnake_ns(time);
  return time;
}

template <class D>
CSNAKE_INLINE auto csnake_wait_chrono(int, const D& length)
    -> decltype(void(length.count()), void(::csnake_ns(length))) {
  ::csnake_wait_for(::csnake_ns(length));
}
template <class P>
CSNAKE_INLINE auto csnake_wait_chrono(int, const P& point) -> decltype(void(::csnake_ns(point.time_since_epoch()))) {
  ::csnake_wait_until(::csnake_ns(point));
}
/* In a template, a method with the name of a timed wait may take anything. */
template <class T>
CSNAKE_INLINE void csnake_wait_chrono(long, const T&) {
  ::csnake_wait_for(-1);
}

template <class T>
CSNAKE_INLINE T&& csnake_allow(T&& time) {
  if (csnake_measures()) ::csnake_wait_chrono(0, time);
  return static_cast<T&&>(time);
}
#endif

#endif
