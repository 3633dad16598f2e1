/* instrument/hooks/clocks/simulated.h — the simulated clock of one system: a file that its processes and csnake map.
 *
 *   a thread ── adds its processor time to `now_ns`; notes its deadline; waits without a limit
 *   the keeper (runner/intercept/keeper/simulated_clock.h) ── sets `now_ns` to the next deadline when all wait; wakes with a signal
 *
 * `active` only tells the keeper when it is worth looking. Whether a thread can run is for the kernel to say.
 * Everything is read and written by atomics: a process may be killed at any time, so nobody may hold a lock here. */
#ifndef CSNAKE_RUNTIME_CLOCKS_SIMULATED_H_
#define CSNAKE_RUNTIME_CLOCKS_SIMULATED_H_

#include <stdint.h>

#define CSNAKE_SIMULATED_LIBRARY "libcsnake_simulated.so"
#define CSNAKE_ENV_SIMULATED "CSNAKE_SIMULATED"     /* The path of the file. */
#define CSNAKE_ENV_PART "CSNAKE_PART"               /* For a refusal, as "the setup of server a". */
#define CSNAKE_SIMULATED_MAGIC 0x314b434f4c43534eLL /* "NSCLOCK1" */
#define CSNAKE_WAKE_SIGNAL 59                       /* A real-time signal that Java, Valgrind and Go leave alone. */

#define CSNAKE_SLOTS 32768
#define CSNAKE_WATCHED_SOCKETS 1024
#define CSNAKE_PORT_SHIFT 48   /* A watched socket that connects has its peer's port there, above its inode. */
#define CSNAKE_BITS 65536      /* Of the sets of ports and of processes. */
#define CSNAKE_TICK_NS 4000000 /* Of real time. The kernel stamps files about so finely. */
#define CSNAKE_TICKS (1 << 21) /* Over two hours. The file has holes, so only the past takes memory. */

/* What a deadline becomes when it is due. */
#define CSNAKE_WAKING (-1)      /* The keeper is about to send the signal. */
#define CSNAKE_WOKEN (-2)       /* It has. The signal is lost if it came just before the wait, */
#define CSNAKE_WOKEN_TWICE (-3) /* so a thread that is then found asleep gets it again. */

/* The hooks ask for these clocks through clock_gettime, because that works however the program was linked. Without the
 * library the kernel refuses their numbers. The nanoseconds of the first are its number; a sleep on it is one on
 * CLOCK_MONOTONIC that is no point of cancellation. Only hooks that cannot follow simulated time ask for the second. */
#define CSNAKE_CLOCK_SIMULATED 0x435304
#define CSNAKE_CLOCK_UNSUPPORTED 0x435302

/* Why a process cannot follow the clock. */
#define CSNAKE_HAS_OLD_RUNTIME 1
#define CSNAKE_USES_IO_URING 2
#define CSNAKE_USES_AIO 3
#define CSNAKE_TALKS_TO_OUTSIDE 4 /* With the address as its detail. */
#define CSNAKE_HAS_TOO_MANY_WAITS 5
#define CSNAKE_LACKS_PORTS 6

typedef struct csnake_clock_slot {
  int32_t thread;      /* 0: a free place. Below 0: the alarm of the process with that id negated. */
  uint32_t waits;      /* The thread is in a wait of the library. */
  int64_t charged_ns;  /* Of the thread's processor time, so much is in `now_ns`. */
  int64_t interval_ns; /* Of an alarm that repeats. */
  int64_t go_read_ns;  /* When a thread of Go last read the clock; 0 for any other thread. */
} csnake_clock_slot;

typedef struct csnake_simulated {
  int64_t magic;
  int64_t now_ns;         /* CLOCK_MONOTONIC. */
  int64_t wall_lead_ns;   /* CLOCK_REALTIME is so much more. */
  int64_t horizon_ns;     /* Work does not carry the clock beyond it: the keeper may be away, and wake nobody. */
  int64_t next_ns;        /* No deadline is earlier, as far as anybody knows. */
  int32_t keeper;         /* Its process id. */
  uint32_t keeper_sleeps; /* A futex. */
  uint32_t slots_used;    /* No slot from here on was ever taken. */
  uint32_t has_socket_timeouts;
  uint32_t has_user_timeout; /* A process has set TCP_USER_TIMEOUT, which the kernel measures in real time. */
  uint32_t has_timestamps;   /* A process has asked for the times of packets, which are real. */
  uint64_t processors[16];   /* The affinity that the system would have in real time. */

  /* The first process that cannot follow. It takes `refuser`, and sets `refusal` last. */
  int32_t refuser;
  int32_t refusal;
  char refuser_program[256];
  char refuser_part[128];
  char refusal_detail[128];
  uint32_t refused_port;   /* Of an outside peer on this machine, which may turn out to be a Go program, */
  int32_t refused_process; /* or its id. */

  uint32_t watched_used;
  uint64_t watched[CSNAKE_WATCHED_SOCKETS]; /* Inodes of sockets for which the kernel may have to send again. */
  uint64_t listening[CSNAKE_BITS / 64];     /* Ports on which the system has listened. */
  uint64_t listeners[CSNAKE_BITS / 64];     /* The lower bits of the ids of its processes that did. */

  uint64_t active[CSNAKE_SLOTS / 64]; /* The thread has not said that it waits. */
  int64_t deadline_ns[CSNAKE_SLOTS];  /* 0: none. */
  csnake_clock_slot slot[CSNAKE_SLOTS];

  int64_t first_tick_ns; /* The real CLOCK_REALTIME_COARSE at the start. */
  uint32_t ticks_noted;
  uint32_t ticks_room;           /* The keeper has taken the space for so many. */
  int64_t tick_ns[CSNAKE_TICKS]; /* `now_ns` when that tick had ended, or when a file of it was first looked at. */
} csnake_simulated;

static inline int csnake_has_bit(const uint64_t* bits, uint32_t number) {
  return (int)((__atomic_load_n(&bits[number / 64], __ATOMIC_SEQ_CST) >> (number % 64)) & 1);
}

/* NOLINTBEGIN(readability-non-const-parameter): the atomics write through it. */
static inline void csnake_set_bit(uint64_t* bits, uint32_t number) {
  __atomic_fetch_or(&bits[number / 64], UINT64_C(1) << (number % 64), __ATOMIC_SEQ_CST);
}

static inline void csnake_clear_bit(uint64_t* bits, uint32_t number) {
  __atomic_fetch_and(&bits[number / 64], ~(UINT64_C(1) << (number % 64)), __ATOMIC_SEQ_CST);
}

static inline void csnake_raise_to(uint32_t* number, uint32_t least) {
  uint32_t known = __atomic_load_n(number, __ATOMIC_RELAXED);
  while (known < least && !__atomic_compare_exchange_n(number, &known, least, 0, __ATOMIC_SEQ_CST, __ATOMIC_RELAXED)) {
  }
}
/* NOLINTEND(readability-non-const-parameter) */

static inline int csnake_any_active(const csnake_simulated* clock) {
  const uint32_t used = __atomic_load_n(&clock->slots_used, __ATOMIC_SEQ_CST);
  for (uint32_t word = 0; word * 64 < used && word < CSNAKE_SLOTS / 64; ++word)
    if (__atomic_load_n(&clock->active[word], __ATOMIC_SEQ_CST)) return 1;
  return 0;
}

/* Returns -1 when the thread has none. A slot outlives exec. */
static inline int csnake_find_slot(const csnake_simulated* clock, int32_t thread) {
  const uint32_t used = __atomic_load_n(&clock->slots_used, __ATOMIC_SEQ_CST);
  for (uint32_t i = 0; i < used && i < CSNAKE_SLOTS; ++i)
    if (__atomic_load_n(&clock->slot[i].thread, __ATOMIC_RELAXED) == thread) return (int)i;
  return -1;
}

/* Returns -1 when all are taken. Only the keeper frees one. */
static inline int csnake_take_slot(csnake_simulated* clock, int32_t thread) {
  for (uint32_t i = 0; i < CSNAKE_SLOTS; ++i) {
    int32_t none = 0;
    if (__atomic_load_n(&clock->slot[i].thread, __ATOMIC_RELAXED) != 0 ||
        !__atomic_compare_exchange_n(&clock->slot[i].thread, &none, thread, 0, __ATOMIC_SEQ_CST, __ATOMIC_RELAXED))
      continue;
    csnake_raise_to(&clock->slots_used, i + 1);
    return (int)i;
  }
  return -1;
}

/* Returns its place, or -1 when all are taken: the keeper does not jump then either. */
static inline int csnake_watch_socket(csnake_simulated* clock, uint64_t socket) {
  for (uint32_t i = 0; i < CSNAKE_WATCHED_SOCKETS; ++i) {
    uint64_t other = 0;
    if (!__atomic_compare_exchange_n(&clock->watched[i], &other, socket, 0, __ATOMIC_SEQ_CST, __ATOMIC_RELAXED) &&
        other != socket)
      continue;
    csnake_raise_to(&clock->watched_used, i + 1);
    return (int)i;
  }
  return -1;
}

/* Returns the new time. No two readings are the same, or servers would draw the same random time-outs. */
static inline int64_t csnake_advance(csnake_simulated* clock, int64_t by_ns) {
  const int64_t room_ns =
      __atomic_load_n(&clock->horizon_ns, __ATOMIC_RELAXED) - __atomic_load_n(&clock->now_ns, __ATOMIC_RELAXED);
  if (by_ns > room_ns) by_ns = room_ns;
  return __atomic_add_fetch(&clock->now_ns, by_ns > 0 ? by_ns : 1, __ATOMIC_RELAXED);
}

/* A tick is noted once and in order, so a file keeps its time, and a later file has a later one. */
static inline void csnake_note_ticks(csnake_simulated* clock, int64_t end) {
  const uint32_t room = __atomic_load_n(&clock->ticks_room, __ATOMIC_SEQ_CST);
  for (uint32_t i = __atomic_load_n(&clock->ticks_noted, __ATOMIC_SEQ_CST); i < end && i < room && i < CSNAKE_TICKS;
       ++i) {
    int64_t none = 0;
    __atomic_compare_exchange_n(&clock->tick_ns[i], &none, csnake_advance(clock, 0), 0, __ATOMIC_SEQ_CST,
                                __ATOMIC_RELAXED);
    csnake_raise_to(&clock->ticks_noted, i + 1);
  }
}

/* The thread has had `total_ns` of processor time. Both it and the keeper may say so. Returns the new time. */
static inline int64_t csnake_charge(csnake_simulated* clock, int slot, int64_t total_ns) {
  int64_t* const charged = &clock->slot[slot].charged_ns;
  int64_t before = __atomic_load_n(charged, __ATOMIC_RELAXED);
  while (before < total_ns &&
         !__atomic_compare_exchange_n(charged, &before, total_ns, 0, __ATOMIC_RELAXED, __ATOMIC_RELAXED)) {
  }
  return csnake_advance(clock, total_ns - before);
}

static inline void csnake_set_deadline(csnake_simulated* clock, int slot, int64_t deadline_ns) {
  __atomic_store_n(&clock->deadline_ns[slot], deadline_ns, __ATOMIC_SEQ_CST);
  if (deadline_ns > 0 && deadline_ns < __atomic_load_n(&clock->next_ns, __ATOMIC_RELAXED))
    __atomic_store_n(&clock->next_ns, deadline_ns, __ATOMIC_RELAXED);
}

/* The thread is about to wait. Returns whether it must wake the futex `keeper_sleeps` first. */
static inline int csnake_go_idle(csnake_simulated* clock, int slot) {
  csnake_clear_bit(clock->active, (uint32_t)slot);
  const int is_due =
      __atomic_load_n(&clock->next_ns, __ATOMIC_RELAXED) <= __atomic_load_n(&clock->now_ns, __ATOMIC_RELAXED);
  return (is_due || !csnake_any_active(clock)) && __atomic_exchange_n(&clock->keeper_sleeps, 0, __ATOMIC_SEQ_CST);
}

#endif
