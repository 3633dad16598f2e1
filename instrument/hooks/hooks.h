/* instrument/hooks/hooks.h — what the rewritten source calls. The instrumenter puts this text in front of every unit it
 * rewrites, C89 to C++23, so it includes nothing of others and keeps to what all of them accept.
 *
 *   rewritten unit => inline half here => csnake_* functions in libcsnake_rt.a => spool (spool.h)
 *                          ▲
 *                          └── csnake_turn: the page that says what is armed, for all processes together (page.h)
 *
 * An inline half compares the page's turn with the one in which its site had nothing to do, so it costs a comparison and
 * sees a change when it is reached next.
 *
 * An event is a site with its answer, its path, and the paths of two callers. Its key is a hash of all that, of which the
 * compiler computes most. A thread remembers the counters of the keys that it met, so a known event costs one look-up.
 *
 * Objects of earlier releases have an earlier text of this header in them. So every function and variable that it has
 * named stays in the runtime, and structs only grow at their end.
 *
 * Threads: every function may be called from any thread, also before main and in a signal handler (an event that
 * interrupts the runtime in its own thread is counted as lost).
 *
 * Two things stand for a running function. Its path is what it knows of itself, a local variable whose address goes
 * nowhere, so that the optimiser keeps it in registers or folds it away. Its frame is what functions called from it see;
 * only functions that call what may look have one, others pass 0. Costs: docs/results.md#overhead. */
#ifndef CSNAKE_RUNTIME_HOOKS_H_
#define CSNAKE_RUNTIME_HOOKS_H_

#ifdef __cplusplus
#define CSNAKE_BOOL bool
extern "C" {
#else
#define CSNAKE_BOOL _Bool
#endif

typedef __UINT64_TYPE__ csnake_u64;

/* One per site and module, in section csnake_sites. */
typedef struct csnake_site {
  csnake_u64 id;
  unsigned char kind;     /* model::Kind */
  unsigned char outcomes; /* kBranch: bit v is set once outcome v was recorded. From here on: any thread, relaxed. */
  unsigned char marks;    /* CSNAKE_ANNOUNCED and so on. */
  unsigned char keeps_branch; /* Constant. 1: a knock-out never forces its condition. */
  unsigned int turn;          /* The page's turn in which nothing is to be done here: the site is settled. */
} csnake_site;

#define CSNAKE_ANNOUNCED 1 /* Of a module's first site: csnake_register saw the module. */
#define CSNAKE_REACHED 2   /* Recorded as reached within the test's body. */
#define CSNAKE_FORCED 4    /* A guard of it was forced in this process. */

/* A csnake_page. Its first word is the turn: 0 when nothing is recorded or armed, so that every site is settled. */
extern unsigned int csnake_turn[1024];

/* The branches that the running function has executed: model::LocalFrame. Each word stands for 32 branches, with the
 * bits `seen` in its low half and `taken` in its high half. So the path of most functions takes one register. */
typedef struct csnake_path {
  csnake_u64 function;
  csnake_u64 first;
  csnake_u64 later;
} csnake_path;

/* The shadow stack: on the native stack of a running function that calls others, linked to its caller's. */
typedef struct csnake_frame {
  struct csnake_frame* caller;
  csnake_u64 function;
  csnake_u64 seen;
  csnake_u64 taken;
  csnake_u64 seal;    /* csnake_seal(itself, caller). */
  csnake_u64 context; /* Of its own events. The runtime never reads it: frames of earlier releases lack it. */
} csnake_frame;

/* The running loops around others, linked in the same way. */
typedef struct csnake_loop {
  struct csnake_loop* parent;
  csnake_site* site;
  csnake_u64* slot;   /* Its counters. */
  csnake_u64 held[2]; /* Loops that this execution has held so far: csnake_spool_slot.after. */
  csnake_u64 seal;    /* csnake_seal(itself, site). */
} csnake_loop;

/* The first fields of csnake_spool_slot. Their type is not that of size_t, so the compiler knows that counting changes
 * none of the program's positions and lengths. */
typedef struct csnake_counters {
  __extension__ unsigned long long count;
  __extension__ unsigned long long next_check;
} csnake_counters;
/* The words of csnake_spool_slot that are equal while an execution of a loop is being timed. */
#define CSNAKE_WORD_OF_ENTRIES 6
#define CSNAKE_WORD_OF_CHECKED_ENTRY 16

/* Where an event is counted. One that a signal handler has replaced while it was read fails its check. */
typedef struct csnake_memo {
  csnake_u64 check; /* The event's key ^ `slot`. */
  csnake_counters* slot;
} csnake_memo;
#define CSNAKE_MEMO_BITS 11
#define CSNAKE_SLOT_IN(memo) (*(csnake_counters* const volatile*)&(memo)->slot) /* Read once. */
#define CSNAKE_IS_MEMO(memo, key, slot) (((key) ^ (csnake_u64)(__UINTPTR_TYPE__)(slot)) == (memo)->check)

typedef struct csnake_thread {
  csnake_u64 context; /* Stands for the two top frames: CSNAKE_CONTEXT_BELOW. */
  csnake_memo* memos; /* Null while the thread has recorded nothing. */
} csnake_thread;

extern __thread csnake_thread csnake_this_thread __attribute__((tls_model("initial-exec")));
extern __thread csnake_frame* csnake_top_frame __attribute__((tls_model("initial-exec")));
extern __thread csnake_loop* csnake_top_loop __attribute__((tls_model("initial-exec")));
/* count, next_check: the first fields of csnake_spool_slot. Of loops that nobody counts. */
extern __thread csnake_u64 csnake_uncounted[2] __attribute__((tls_model("initial-exec")));

/* Announces the table of a module's sites; once or more. Each unit calls one of these: the second if its frames keep no
 * context, as in earlier releases. Then the process finds its events by their frames alone. */
void csnake_announce(csnake_site* begin, csnake_site* end);
void csnake_register(csnake_site* begin, csnake_site* end);

/* The outlined halves. `caller` is the frame above the running function, then comes its path. */
int csnake_force_outlined(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen,
                          csnake_u64 taken, int wanted, int value);
int csnake_claimed_outlined(csnake_frame* caller, csnake_site* site);
int csnake_inject_outlined(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen,
                           csnake_u64 taken);
void csnake_occur_outlined(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen,
                           csnake_u64 taken);
void csnake_occur_keyed(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen, csnake_u64 taken,
                        csnake_u64 key);
/* The answer in the last bit; the rest is the address of its counters when the same event may use them again, or 0. */
csnake_u64 csnake_negate_outlined(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen,
                                  csnake_u64 taken, int value);
void csnake_watch_outlined(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen,
                           csnake_u64 taken, int value);
/* The loop's counters. `loop` is 0 when nothing inside it asks for the loops around. */
csnake_u64* csnake_enter_outlined(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen,
                                  csnake_u64 taken, csnake_loop* loop);
/* The same if the thread remembers the event; else it does nothing and returns 0. */
csnake_u64* csnake_enter_known(csnake_site* site, csnake_u64 key, csnake_loop* loop);
/* Counts a call like an execution with one iteration, and sleeps if the call is to be slow. */
void csnake_call_outlined(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen,
                          csnake_u64 taken);
/* The same for a coroutine that sleeps by itself: returns for how many milliseconds, rounded up. */
long csnake_owed_ms_outlined(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen,
                             csnake_u64 taken);
/* The iteration of a loop with a cost leaves before its work. */
void csnake_skip_outlined(csnake_site* site);
/* Reads the clock for counters that have reached their next check. */
void csnake_time_outlined(csnake_counters* slot);
/* Reads the clock at the end of an execution that is being timed. */
void csnake_done_outlined(csnake_u64* slot);
/* Reads the clock when that is due, and sleeps if the loop is to be delayed. */
void csnake_tick(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen, csnake_u64 taken,
                 csnake_u64* slot);

/* Not 0 in a run that counts the outcomes of branches (branch_table.h). */
extern int csnake_counts_branches;
void csnake_branch_outlined(csnake_u64 function, csnake_u64 bit, int value);

/* Test harness: the armed window is between these two. They nest; the outermost pair counts. */
void csnake_body_begin(void);
void csnake_body_end(void);
/* Does a fatal assertion end the test's body? Not in injection runs: the propagation behind it would be hidden. */
int csnake_assertions_end_body(void);

#ifdef __cplusplus
}
#endif

#define CSNAKE_LOAD(field) __atomic_load_n(&(field), __ATOMIC_RELAXED)
#define CSNAKE_OWN __attribute__((no_instrument_function)) /* Profilers of the target are not told of it. */
#define CSNAKE_INLINE static __inline__ __attribute__((always_inline, unused)) CSNAKE_OWN CSNAKE_UNSEEN
#if defined(__clang__) && !defined(CSNAKE_FOR_GCC)
/* Debuggers step over them, and their hashes may wrap around. */
#define CSNAKE_UNSEEN __attribute__((nodebug, no_sanitize("integer")))
#define CSNAKE_CALLED CSNAKE_INLINE
#else
#define CSNAKE_UNSEEN __attribute__((__artificial__))
/* With every hook inlined GCC compiles up to six times as long, so it inlines only the smallest and those of iterations. */
#define CSNAKE_CALLED static __inline__ __attribute__((__noinline__, __noclone__, unused)) CSNAKE_OWN
#endif

/* The way to an outlined half that is seldom taken. It saves the registers itself, so the code around it need not.
 * It returns nothing, because Clang before 17 would restore the register of the result too. */
#if defined(__clang__) && !defined(CSNAKE_FOR_GCC) && (defined(__x86_64__) || defined(__aarch64__))
#define CSNAKE_SELDOM \
  static __inline__ __attribute__((noinline, cold, preserve_most, unused)) CSNAKE_OWN CSNAKE_UNSEEN void
#else
#define CSNAKE_SELDOM static __inline__ __attribute__((__noinline__, __cold__, unused)) CSNAKE_OWN void
#endif

/* Whether there is nothing to be done at a site but counting. An old value of the site's turn makes it ask once too often;
 * so it is read plainly, which lets the compiler compare it in place or keep it. */
#if defined(__has_feature)
#if __has_feature(thread_sanitizer)
#define CSNAKE_TURN_OF(site) CSNAKE_LOAD((site)->turn)
#endif
#endif
#ifndef CSNAKE_TURN_OF
#define CSNAKE_TURN_OF(site) (site)->turn
#endif
CSNAKE_INLINE int csnake_settled(const csnake_site* site) {
  return CSNAKE_TURN_OF(site) == CSNAKE_LOAD(csnake_turn[0]);
}

/* A function that is left by a jump, or by an exception through code without clean-ups, leaves its frame and loops on the lists. What is
 * written over them later breaks this seal. */
CSNAKE_INLINE csnake_u64 csnake_seal(const void* self, const void* holds) {
  return (csnake_u64)(__UINTPTR_TYPE__)self ^ (csnake_u64)(__UINTPTR_TYPE__)holds;
}

/* These are macros, because each further level of inlining costs compile time, and without optimisation stack too. */
#define CSNAKE_LOW 0xffffffffu
/* The branches `bits` in both halves of csnake_path.first; for `later` they are shifted down first. */
#define CSNAKE_BOTH(bits) (((bits) & CSNAKE_LOW) | (bits) << 32)
#define CSNAKE_SEEN(path) (((path)->first & CSNAKE_LOW) | (path)->later << 32)
#define CSNAKE_TAKEN(path) ((path)->first >> 32 | (path)->later >> 32 << 32)
/* The path as arguments of the outlined halves. */
#define CSNAKE_PATH(path) (path)->function, CSNAKE_SEEN(path), CSNAKE_TAKEN(path)
/* A hash whose high half alone tells paths apart as well as 32 bits can. */
#define CSNAKE_HASH(path)                \
  ((path)->first * 0x9e3779b97f4a7c15u + \
   ((path)->function + ((path)->later * 0xbf58476d1ce4e5b9u ^ (path)->later >> 32)) * 0x94d049bb133111ebu)
/* The context of what a function calls. The shift drops the third caller, and leaves 32 bits of the second. */
#define CSNAKE_CONTEXT_BELOW(own_context, path) ((own_context) >> 32 ^ CSNAKE_HASH(path))
#define CSNAKE_MEMO_OF(key) ((key) * 0x61c88647u >> (64 - CSNAKE_MEMO_BITS))

CSNAKE_INLINE csnake_u64 csnake_key(csnake_u64 context, const csnake_path* path, const csnake_site* site, int value) {
  const csnake_u64 own = CSNAKE_HASH(path);
  return context + site->id + (own << 32 | own >> 32) + (value ? 0x5bd1e995u : 0);
}
#define CSNAKE_KEY(path, frame, site, value) \
  csnake_key((frame) ? (frame)->context : csnake_this_thread.context, path, site, value)

CSNAKE_INLINE csnake_frame* csnake_caller(csnake_frame* frame) { return frame ? frame->caller : csnake_top_frame; }

/* Lets functions called from here see the path. */
CSNAKE_INLINE void csnake_show(csnake_path* path, csnake_frame* frame) {
  if (!frame) return;
  frame->seen = CSNAKE_SEEN(path);
  frame->taken = CSNAKE_TAKEN(path);
  csnake_this_thread.context = CSNAKE_CONTEXT_BELOW(frame->context, path);
}

/* At the start of a function with a frame, and at its end. */
CSNAKE_INLINE void csnake_arrive(csnake_path* path, csnake_frame* frame) {
  frame->caller = csnake_top_frame;
  frame->function = path->function;
  frame->seal = csnake_seal(frame, frame->caller);
  frame->context = csnake_this_thread.context;
  csnake_show(path, frame);
  csnake_top_frame = frame;
}
CSNAKE_INLINE void csnake_leave(csnake_frame* frame) {
  csnake_top_frame = frame->caller;
  csnake_this_thread.context = frame->context;
}

/* Forgets the branches that are not in `keep`. */
CSNAKE_INLINE void csnake_forget(csnake_path* path, csnake_u64 keep) {
  path->first &= CSNAKE_BOTH(keep);
  path->later &= CSNAKE_BOTH(keep >> 32);
}

/* Gives branch `bit` the bits `noted` of both halves. */
CSNAKE_INLINE void csnake_note(csnake_path* path, csnake_frame* frame, csnake_u64 bit, csnake_u64 noted) {
  const csnake_u64 before = path->first;
  if (bit & CSNAKE_LOW)
    path->first = (path->first & ~(bit | bit << 32)) | ((bit | bit << 32) & noted);
  else
    path->later = (path->later & ~(bit | bit >> 32)) | ((bit | bit >> 32) & noted);
  /* A loop's condition is true again in each iteration, and then the compiler drops all of this. */
  if (path->first != before || bit > CSNAKE_LOW || noted != ~(csnake_u64)0) csnake_show(path, frame);
}

CSNAKE_SELDOM csnake_branch_seldom(csnake_u64 function, csnake_u64 bit, int value) {
  csnake_branch_outlined(function, bit, value);
}

/* Notes the outcome of branch `bit`. A value of 2 or 3 was forced (to 0 or 1): such an outcome is no evidence. */
CSNAKE_CALLED CSNAKE_BOOL csnake_branch(csnake_path* path, csnake_frame* frame, csnake_u64 bit, int value) {
  if (!bit) return value & 1;
  if (__builtin_expect(csnake_counts_branches, 0)) csnake_branch_seldom(path->function, bit, value);
  if (frame && value == 1) {
    csnake_note(path, frame, bit, ~(csnake_u64)0);
    __atomic_signal_fence(__ATOMIC_RELEASE); /* Keeps the outcomes apart, so that each stores constants. */
    return 1;
  }
  csnake_note(path, frame, bit, __builtin_expect(value & 2, 0) ? 0 : !frame && value ? ~(csnake_u64)0 : CSNAKE_LOW);
  return value & 1;
}

/* A path by value, which so stays in registers. */
#define CSNAKE_COPY(path) (path)->function, (path)->first, (path)->later
#define CSNAKE_COPIED csnake_u64 function, csnake_u64 first, csnake_u64 later
#define CSNAKE_OF_COPY function, (first & CSNAKE_LOW) | later << 32, first >> 32 | later >> 32 << 32

/* `value` has `wanted` in its bit 2. */
CSNAKE_SELDOM csnake_force_seldom(csnake_frame* frame, csnake_site* site, CSNAKE_COPIED, int* value) {
  *value = csnake_force_outlined(csnake_caller(frame), site, CSNAKE_OF_COPY, *value >> 2, *value & 3);
}

/* The guard of a fault: returns `value`, 2 + wanted when the fault fires now, or 2 + !wanted when it is knocked out. */
CSNAKE_CALLED int csnake_force(csnake_path* path, csnake_frame* frame, csnake_site* site, int wanted, int value) {
  if (__builtin_expect(!csnake_settled(site), 0)) {
    int asked = value | wanted << 2;
    csnake_force_seldom(frame, site, CSNAKE_COPY(path), &asked);
    return asked;
  }
  return value;
}

/* The same for a condition around the guard. A knock-out leaves it alone, because it leads to more than the fault. */
CSNAKE_CALLED int csnake_force_around(csnake_path* path, csnake_frame* frame, csnake_site* site, int wanted,
                                      int value) {
  return (value & 1) == wanted ? value : csnake_force(path, frame, site, wanted, value);
}

/* Whether a guard around this one was just forced for the same fault: then its condition must not be asked. */
CSNAKE_CALLED int csnake_claimed(csnake_path* path, csnake_frame* frame, csnake_site* site) {
  (void)path;
  return __builtin_expect(CSNAKE_LOAD(site->marks) & CSNAKE_FORCED, 0) &&
         csnake_claimed_outlined(csnake_caller(frame), site);
}

/* An unguarded fault: 1 when it fires now. */
CSNAKE_CALLED int csnake_inject(csnake_path* path, csnake_frame* frame, csnake_site* site) {
  if (__builtin_expect(csnake_settled(site), 1)) return 0;
  return csnake_inject_outlined(csnake_caller(frame), site, CSNAKE_PATH(path));
}

CSNAKE_CALLED void csnake_occur(csnake_path* path, csnake_frame* frame, csnake_site* site) {
  csnake_occur_keyed(csnake_caller(frame), site, CSNAKE_PATH(path), CSNAKE_KEY(path, frame, site, 0));
}

/* The guard of a fault that it alone leads to: the outcome is the occurrence. */
CSNAKE_CALLED int csnake_arm(csnake_path* path, csnake_frame* frame, csnake_site* site, int wanted, int value) {
  value = csnake_force(path, frame, site, wanted, value);
  if ((value & 1) == wanted) csnake_occur(path, frame, site);
  return value;
}

#if defined(__cplusplus) && __cplusplus >= 201103L
/* The path of a hook in a member initialiser. */
CSNAKE_INLINE csnake_path* csnake_here(csnake_path&& path) { return &path; }
#endif

CSNAKE_SELDOM csnake_time_seldom(csnake_counters* slot) { csnake_time_outlined(slot); }

CSNAKE_SELDOM csnake_negate_seldom(csnake_frame* frame, csnake_site* site, CSNAKE_COPIED, int* value) {
  *value = csnake_negate_outlined(csnake_caller(frame), site, CSNAKE_OF_COPY, *value) & 1;
}

CSNAKE_CALLED CSNAKE_BOOL csnake_negate(csnake_path* path, csnake_frame* frame, csnake_site* site, int value) {
  const csnake_memo* const memos = csnake_this_thread.memos;
  if (__builtin_expect(memos && csnake_settled(site), 1)) {
    const csnake_u64 key = CSNAKE_KEY(path, frame, site, value);
    const csnake_memo* const memo = &memos[CSNAKE_MEMO_OF(key)];
    csnake_counters* const slot = CSNAKE_SLOT_IN(memo);
    if (__builtin_expect(CSNAKE_IS_MEMO(memo, key, slot), 1)) {
      if (__builtin_expect(++slot->count >= slot->next_check, 0)) csnake_time_seldom(slot);
      return value != 0;
    }
  }
  if (CSNAKE_LOAD(csnake_turn[0])) {
    int asked = value;
    csnake_negate_seldom(frame, site, CSNAKE_COPY(path), &asked);
    return asked != 0;
  }
  return value != 0;
}

/* A detector's condition: both outcomes are counted; one that was inverted comes back as 2 + outcome. */
CSNAKE_CALLED int csnake_detect(csnake_path* path, csnake_frame* frame, csnake_site* site, int value) {
  const int outcome = csnake_negate(path, frame, site, value & 1);
  return outcome == (value & 1) ? value : 2 | outcome;
}

/* Notes which outcomes a condition on stable terms ever had. */
CSNAKE_CALLED int csnake_watch(csnake_path* path, csnake_frame* frame, csnake_site* site, int value) {
  if (__builtin_expect(!(CSNAKE_LOAD(site->outcomes) & (1 << (value & 1))), 0))
    csnake_watch_outlined(csnake_caller(frame), site, CSNAKE_PATH(path), value & 1);
  return value;
}

/* Around setjmp and vfork, whose second return leaves frames and loops behind that never end. `loop` has the innermost
 * loop from before the call. */
CSNAKE_INLINE int csnake_landed(csnake_path* path, csnake_frame* frame, csnake_loop* volatile* loop, int value) {
  csnake_top_frame = frame;
  csnake_show(path, frame);
  csnake_top_loop = *loop;
  return value;
}

/* Before a loop: its counters. `loop` is 0 when nothing inside it asks for the loops around. */
CSNAKE_CALLED csnake_u64* csnake_enter(csnake_path* path, csnake_frame* frame, csnake_site* site, csnake_loop* loop) {
  csnake_u64* slot;
  if (__builtin_expect(!CSNAKE_LOAD(csnake_turn[0]), 0)) {
    if (loop) {
      loop->parent = csnake_top_loop;
      loop->site = site;
      loop->slot = csnake_uncounted;
    }
    return csnake_uncounted;
  }
  slot = csnake_enter_known(site, CSNAKE_KEY(path, frame, site, 0), loop);
  return __builtin_expect(slot != 0, 1) ? slot
                                        : csnake_enter_outlined(csnake_caller(frame), site, CSNAKE_PATH(path), loop);
}

CSNAKE_SELDOM csnake_done_seldom(csnake_u64* slot) { csnake_done_outlined(slot); }

/* The address does not tell: a fiber may have entered its loop in another thread, with that thread's csnake_uncounted. */
CSNAKE_INLINE int csnake_is_counted(const csnake_u64* slot) { return slot[1] != ~(csnake_u64)0; }

/* Behind a loop. Under a light load most batches have one item, and only this can time it. */
CSNAKE_CALLED void csnake_done(csnake_u64* slot) {
  if (csnake_is_counted(slot) &&
      __builtin_expect(slot[CSNAKE_WORD_OF_ENTRIES] == slot[CSNAKE_WORD_OF_CHECKED_ENTRY], 0))
    csnake_done_seldom(slot);
}

CSNAKE_INLINE void csnake_loop_leave(csnake_loop* loop) {
  csnake_top_loop = loop->parent;
  csnake_done(loop->slot);
}

CSNAKE_SELDOM csnake_tick_seldom(csnake_frame* frame, csnake_site* site, CSNAKE_COPIED, csnake_u64* slot) {
  csnake_tick(csnake_caller(frame), site, CSNAKE_OF_COPY, slot);
}

/* At the start of the body. `keep`: the branches outside this loop's body. */
CSNAKE_INLINE void csnake_iterate(csnake_path* path, csnake_frame* frame, csnake_site* site, csnake_u64* slot,
                                  csnake_u64 keep) {
  csnake_counters* const counters = (csnake_counters*)(void*)slot;
  csnake_forget(path, keep);
  if (~keep) csnake_show(path, frame);
  if (__builtin_expect(++counters->count >= counters->next_check || !csnake_settled(site), 0))
    csnake_tick_seldom(frame, site, CSNAKE_COPY(path), slot);
}

/* Before a `continue` that skips the work of an iteration. */
CSNAKE_INLINE void csnake_skip(csnake_site* site) {
  if (__builtin_expect(!csnake_settled(site), 0)) csnake_skip_outlined(site);
}

/* Before a call that may be slow. */
CSNAKE_CALLED void csnake_call(csnake_path* path, csnake_frame* frame, csnake_site* site) {
  if (CSNAKE_LOAD(csnake_turn[0])) csnake_call_outlined(csnake_caller(frame), site, CSNAKE_PATH(path));
}

/* At the start of an iteration that awaits its delay. */
CSNAKE_CALLED long csnake_owed_ms(csnake_path* path, csnake_frame* frame, csnake_site* site) {
  if (!CSNAKE_LOAD(csnake_turn[0])) return 0;
  return csnake_owed_ms_outlined(csnake_caller(frame), site, CSNAKE_PATH(path));
}

#include "library_hooks.h"
#include "loop_hooks.h"
#include "margin_hooks.h"
#include "operand_hooks.h"
#include "timer_hooks.h"
#include "wait_hooks.h"

/* For test bodies. */
CSNAKE_INLINE void csnake_body_leave(int* unused) {
  (void)unused;
  csnake_body_end();
}

#endif
