/* instrument/hooks/operand_hooks.h — of hooks.h: a timeout or limit that is only one operand of its condition.
 *
 *   p && now > p->deadline
 *   csnake_detect_if(.., &s, 1, csnake_natural(&s, 1, (s = 0, p && csnake_assume(.., &s, 1, now > p->deadline))))
 *
 * The other operands guard the code behind the condition, so they are never forced. While a fault is due, the check is
 * assumed to have the outcome `wanted`, and the condition may be forced only if it then has that outcome too.
 * As with nested branches, an evaluation that does not get to the check is not counted. */
#ifndef CSNAKE_RUNTIME_OPERAND_HOOKS_H_
#define CSNAKE_RUNTIME_OPERAND_HOOKS_H_

#ifndef CSNAKE_RUNTIME_HOOKS_H_
#include <instrument/hooks/hooks.h> /* Only a tool that reads this part alone comes here. */
#endif

#ifdef __cplusplus
extern "C" {
#endif

/* Whether a fault or an ablation would give the site's condition the outcome `wanted` now. */
int csnake_is_due_outlined(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen,
                           csnake_u64 taken, int wanted);
/* Counts an outcome that must not be forced. */
void csnake_count_outlined(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen,
                           csnake_u64 taken, int value);

#ifdef __cplusplus
}
#endif

/* The states of one evaluation, after 0. */
#define CSNAKE_CHECKED 1
#define CSNAKE_ASSUMED 2
#define CSNAKE_MAY_FORCE 3

CSNAKE_CALLED int csnake_assume(csnake_path* path, csnake_frame* frame, csnake_site* site, int* state, int wanted,
                                int value) {
  if (!*state) *state = CSNAKE_CHECKED;
  if (__builtin_expect(csnake_settled(site), 1) || value == wanted ||
      !csnake_is_due_outlined(csnake_caller(frame), site, CSNAKE_PATH(path), wanted))
    return value;
  *state = CSNAKE_ASSUMED;
  return wanted;
}

/* The outcome that the condition has without the assumption. */
CSNAKE_INLINE int csnake_natural(int* state, int wanted, int value) {
  if (__builtin_expect(*state != CSNAKE_ASSUMED, 1) || value != wanted) return value;
  *state = CSNAKE_MAY_FORCE;
  return !wanted;
}

CSNAKE_CALLED int csnake_detect_if(csnake_path* path, csnake_frame* frame, csnake_site* site, const int* state,
                                   int wanted, int value) {
  if (!*state) return value;
  if (__builtin_expect(csnake_settled(site), 1) || (value & 1) == wanted || *state == CSNAKE_MAY_FORCE)
    return csnake_detect(path, frame, site, value);
  csnake_count_outlined(csnake_caller(frame), site, CSNAKE_PATH(path), value & 1);
  return value;
}

CSNAKE_CALLED int csnake_force_if(csnake_path* path, csnake_frame* frame, csnake_site* site, const int* state,
                                  int wanted, int value) {
  return (value & 1) == wanted || *state == CSNAKE_MAY_FORCE ? csnake_force(path, frame, site, wanted, value) : value;
}

CSNAKE_CALLED int csnake_arm_if(csnake_path* path, csnake_frame* frame, csnake_site* site, const int* state, int wanted,
                                int value) {
  return (value & 1) == wanted || *state == CSNAKE_MAY_FORCE ? csnake_arm(path, frame, site, wanted, value) : value;
}

#endif
