/* instrument/hooks/faults.c — the armed faults (page.h): is one armed for this site, may this process make it, and how often.
 *
 * A site asks until it hears that it has nothing to do in the page's present turn. Then it is settled, and its hooks
 * compare two numbers until the page changes. The turn is read before what it stands for, so that a change in between
 * leaves the site unsettled. */
#define _GNU_SOURCE
#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "internal.h"

/* Of this process: what is granted to its threads, and the spool's record of the injection. A thread that holds it is
 * busy, so that no signal handler waits for it. */
static int lock;

/* Among the processes that have entered the main loop of csnake_page_server. 0: this process has not. */
static uint32_t server_number;

void csnake_faults_after_fork(void) {
  lock = 0;
  server_number = 0;
}

/* Only the first thread that enters the loop takes a number. */
static void EnterMainLoop(csnake_page_server* server) {
  uint32_t none = 0;
  if (__atomic_compare_exchange_n(&server_number, &none, UINT32_MAX, 0, __ATOMIC_RELAXED, __ATOMIC_RELAXED))
    CSNAKE_STORE(server_number, __atomic_add_fetch(&server->entered, 1, __ATOMIC_RELAXED));
}

static int HasBegun(const csnake_page_fault* fault) {
  const csnake_page_server* server = &csnake_the_page()->server;
  if (server->main_loop && CSNAKE_LOAD(server_number) != server->number) return 0;
  return !fault->begin_ns || csnake_clock() >= fault->begin_ns;
}

static void Lock(void) {
  csnake_busy = 1;
  __atomic_signal_fence(__ATOMIC_ACQ_REL);
  csnake_lock(&lock);
}

static void Unlock(void) {
  csnake_unlock(&lock);
  __atomic_signal_fence(__ATOMIC_ACQ_REL);
  csnake_busy = 0;
}

int csnake_active(void) {
  csnake_page* page = csnake_the_page();
  return !page->body_hooks || CSNAKE_LOAD(page->bodies);
}

/* Whether this process may make the fault, now or later in this turn. A loop that has slept enough is not slowed any
 * more by questions either. */
static int IsOpen(csnake_page_fault* fault) {
  const uint32_t owner = CSNAKE_LOAD(fault->owner);
  const uint32_t who = owner ? owner : fault->process;
  if (who && who != csnake_order()) return 0;
  if (fault->end_ns && csnake_clock() >= fault->end_ns) return 0;
  return !fault->total_ns || __atomic_load_n(&fault->granted_ns, __ATOMIC_ACQUIRE) < fault->total_ns ||
         csnake_clock() < CSNAKE_LOAD(fault->until_ns);
}

unsigned csnake_ask(csnake_site* site) {
  csnake_page* page = csnake_the_page();
  const unsigned turn = __atomic_load_n(&page->turn, __ATOMIC_ACQUIRE);
  unsigned open = 0;
  if (site->id == page->server.main_loop) EnterMainLoop(&page->server);
  for (unsigned i = 0; csnake_active() && i < CSNAKE_PAGE_FAULTS; ++i)
    if (__atomic_load_n(&page->fault[i].site, __ATOMIC_ACQUIRE) == site->id && IsOpen(&page->fault[i])) open |= 1u << i;
  if (csnake_hold_of(site)) open |= CSNAKE_HELD;
  if (csnake_is_costly(site)) open |= CSNAKE_COSTLY;
  if (__atomic_load_n(&page->lowered.site, __ATOMIC_ACQUIRE) == site->id) open |= CSNAKE_LOWERED;
  if (!open) CSNAKE_STORE(site->turn, turn);
  return open;
}

static uint32_t Pid(void) {
  const int error = errno;
  const long pid = csnake_pid();
  errno = error;
  return (uint32_t)pid;
}

/* The first process that reaches a fault has it for good, also when it ends. */
static int Claim(csnake_page_fault* fault) {
  const uint32_t own = csnake_order();
  uint32_t owner = 0;
  if (CSNAKE_LOAD(fault->owner) == own) return 1;
  if (!__atomic_compare_exchange_n(&fault->owner, &owner, own, 0, __ATOMIC_ACQ_REL, __ATOMIC_RELAXED))
    return owner == own;
  CSNAKE_STORE(fault->owner_pid, csnake_spool()->pid ? csnake_spool()->pid : Pid());
  memcpy(fault->program, csnake_program(), CSNAKE_PROGRAM_BYTES);
  return 1;
}

/* Whether the spool's record of the injection is about this fault. */
static int IsNoted(uint64_t site) {
  csnake_spool_header* spool = csnake_injection_spool();
  if (!spool->fault_site) {
    spool->fault_known = 1;
    spool->fault_site = site;
  }
  return spool->fault_site == site;
}

/* A hit of an armed site: its number from 1, or 0 when the fault's window has not begun or is another process's. */
static uint64_t Hit(csnake_page_fault* fault, uint64_t site) {
  if (csnake_busy || !HasBegun(fault) || !Claim(fault)) return 0;
  if (IsNoted(site)) __atomic_fetch_add(&csnake_injection_spool()->injection_hits, 1, __ATOMIC_RELAXED);
  return __atomic_add_fetch(&fault->reached, 1, __ATOMIC_RELAXED);
}

static void NoteInSpool(const csnake_frame* own, int64_t clock_ns) {
  csnake_spool_header* spool = csnake_injection_spool();
  const int64_t now = clock_ns > spool->start_ns ? clock_ns - spool->start_ns : 1;
  csnake_spool_state state;
  csnake_capture(own, &state);
  ++spool->injection_fired;
  if (!spool->injection_first_ns) spool->injection_first_ns = now;
  spool->injection_last_ns = now;
  for (uint64_t i = 0; i < spool->injection_states; ++i)
    if (memcmp(&spool->injection_state[i], &state, sizeof state) == 0) return;
  if (spool->injection_states < CSNAKE_INJECTION_STATES)
    spool->injection_state[spool->injection_states++] = state;
  else
    ++spool->lost_states;
}

/* The fault is made now. */
static void Note(csnake_page_fault* fault, uint64_t site, const csnake_frame* own, int64_t now) {
  ++csnake_raised;
  Lock();
  if (IsNoted(site)) NoteInSpool(own, now);
  CSNAKE_STORE(fault->fired, fault->fired + 1);
  if (!fault->first_ns) CSNAKE_STORE(fault->first_ns, now);
  CSNAKE_STORE(fault->last_ns, now);
  Unlock();
}

int csnake_will_fire(unsigned open, int value) {
  for (unsigned i = 0; i < CSNAKE_PAGE_FAULTS; ++i) {
    csnake_page_fault* fault = &csnake_the_page()->fault[i];
    if (open & 1u << i && (int)fault->value == value && CSNAKE_LOAD(fault->fired) < fault->hits &&
        HasBegun(fault) && Claim(fault))
      return 1;
  }
  return 0;
}

int csnake_fires(const csnake_frame* own, csnake_site* site, unsigned open, int natural) {
  for (unsigned i = 0; i < CSNAKE_PAGE_FAULTS; ++i) {
    csnake_page_fault* fault = &csnake_the_page()->fault[i];
    if (!(open & 1u << i) || (int)fault->value == natural) continue;
    const uint64_t hit = Hit(fault, site->id);
    if (hit < fault->first_hit || hit - fault->first_hit >= fault->hits || !hit) continue;
    Note(fault, site->id, own, csnake_clock());
    return 1;
  }
  return 0;
}

/* How long this iteration sleeps, 0 when nothing is left. Bounded is the time in which any thread sleeps: what sleeps
   at once counts once, so that a loop which many threads run at the same time is slow for as long as one that a single
   thread runs. */
static int64_t GrantSleep(csnake_page_fault* fault, int64_t now) {
  Lock();
  const int64_t covered = fault->until_ns > now ? fault->until_ns - now : 0;
  const int64_t most = covered + fault->total_ns - fault->granted_ns;
  int64_t sleep_ns = fault->delay_ns < most ? fault->delay_ns : most;
  if (fault->end_ns && sleep_ns > fault->end_ns - now) sleep_ns = fault->end_ns - now;
  if (sleep_ns > covered) {
    CSNAKE_STORE(fault->until_ns, now + sleep_ns);
    __atomic_store_n(&fault->granted_ns, fault->granted_ns + sleep_ns - covered, __ATOMIC_RELEASE);
  }
  Unlock();
  return sleep_ns;
}

static void CountSleep(csnake_page_fault* fault, uint64_t site, int64_t sleep_ns) {
  __atomic_fetch_add(&fault->slept_ns, sleep_ns, __ATOMIC_RELAXED);
  if (IsNoted(site)) __atomic_fetch_add(&csnake_injection_spool()->injection_slept_ns, sleep_ns, __ATOMIC_RELAXED);
}

/* Ends early when the fault is disarmed. */
static void Sleep(csnake_page_fault* fault, uint64_t site, int64_t now, int64_t sleep_ns) {
  for (const int64_t end = now + sleep_ns; now < end && __atomic_load_n(&fault->site, __ATOMIC_ACQUIRE) == site;) {
    const int64_t slice = end - now < csnake_slice_ns() ? end - now : csnake_slice_ns();
    now += slice;
    CountSleep(fault, site, slice);
    while (csnake_sleep_until(now) == EINTR) {
    }
  }
}

void csnake_delay(const csnake_frame* own, csnake_site* site, unsigned open, int64_t* owed_ns) {
  for (unsigned i = 0; i < CSNAKE_PAGE_FAULTS; ++i) {
    csnake_page_fault* fault = &csnake_the_page()->fault[i];
    if (!(open & 1u << i) || !Hit(fault, site->id)) continue;
    const int64_t now = csnake_clock();
    const int64_t sleep_ns = GrantSleep(fault, now);
    if (sleep_ns <= 0) continue;
    Note(fault, site->id, own, now);
    if (owed_ns) {
      CountSleep(fault, site->id, sleep_ns);
      *owed_ns += sleep_ns;
    } else {
      Sleep(fault, site->id, now, sleep_ns);
    }
  }
}
