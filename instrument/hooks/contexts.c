/* instrument/hooks/contexts.c — from an event to its slot: who called, on which path, inside which loop. A thread remembers the
 * answers it got last, so that an event in a known state costs one look-up (hooks.h). */
#include <string.h>

#include "internal.h"

__thread csnake_thread csnake_this_thread __attribute__((tls_model("initial-exec")));
__thread csnake_frame* csnake_top_frame __attribute__((tls_model("initial-exec")));
__thread csnake_loop* csnake_top_loop __attribute__((tls_model("initial-exec")));

/* Of AddressSanitizer, when the target has it. */
void* __asan_get_current_fake_stack(void) __attribute__((weak));

static int OnHeap(void) { return __asan_get_current_fake_stack && __asan_get_current_fake_stack(); }

static int IsBelow(const void* place) { return place < __builtin_frame_address(0) && !OnHeap(); }

static int CountLost(void) {
  __atomic_fetch_add(&csnake_spool()->lost_frames, 1, __ATOMIC_RELAXED);
  return 1;
}

static int IsSealed(const csnake_frame* frame) { return frame->seal == csnake_seal(frame, frame->caller); }

static csnake_frame* Caller(const csnake_frame* frame) {
  csnake_frame* caller = frame->caller;
  if (!caller || caller == frame) return NULL;
  return (IsBelow(caller) || !IsSealed(caller)) && CountLost() ? NULL : caller;
}

csnake_loop* csnake_loop_around(void) {
  csnake_loop* loop = csnake_top_loop;
  return loop && (IsBelow(loop) || loop->seal != csnake_seal(loop, loop->site)) && CountLost() ? NULL : loop;
}

void csnake_capture(const csnake_frame* frame, csnake_spool_state* state) {
  memset(state, 0, sizeof *state);
  for (unsigned i = 0; i < CSNAKE_FRAMES && frame; ++i, frame = Caller(frame)) {
    state->function[i] = frame->function;
    state->seen[i] = frame->seen;
    state->taken[i] = frame->taken & frame->seen;
  }
}

csnake_spool_slot* csnake_slot_for(const csnake_frame* frame, csnake_site* site, int value, csnake_spool_state* state,
                                   csnake_u64 parent_loop) {
  csnake_capture(frame, state);
  return csnake_slot(site->id, (unsigned char)value, state->function[1], state->function[2], parent_loop);
}

/* --- memos --- */

/* Added to the keys that are made of frames. Hooks do not know it, so with anything but 0 they find no memo. */
static csnake_u64 salt;

void csnake_distrust_contexts(void) {
  if (!__atomic_exchange_n(&salt, 0xa0761d6478bd642fu, __ATOMIC_SEQ_CST)) csnake_forget_memos();
}

/* Frames that were left by a jump lie below this function's; what they hold is chance, and is not remembered. */
static int Trustworthy(const csnake_frame* first) {
  const char* here = __builtin_frame_address(0);
  if (!first) return 1;
  if ((const char*)first < here || first->caller == first || !IsSealed(first)) return 0;
  return !first->caller || ((const char*)first->caller >= here && IsSealed(first->caller));
}

static csnake_path PathOf(const csnake_frame* frame) {
  const csnake_u64 taken = frame->taken & frame->seen;
  const csnake_path path = {frame->function, (frame->seen & CSNAKE_LOW) | taken << 32,
                            frame->seen >> 32 | taken >> 32 << 32};
  return path;
}

/* What the hooks compute too, unless a jump has misled them. */
static csnake_u64 KeyOf(const csnake_frame* own, const csnake_site* site, int value) {
  csnake_u64 context = 0;
  const csnake_frame* first = own->caller;
  if (first && first->caller) {
    const csnake_path path = PathOf(first->caller);
    context = CSNAKE_CONTEXT_BELOW(context, &path);
  }
  if (first) {
    const csnake_path path = PathOf(first);
    context = CSNAKE_CONTEXT_BELOW(context, &path);
  }
  const csnake_path path = PathOf(own);
  return csnake_key(context, &path, site, value) + CSNAKE_LOAD(salt);
}

static csnake_memo* SpareOf(csnake_memo* memos, csnake_u64 key) {
  return &memos[(1 << CSNAKE_MEMO_BITS) + (key * 0x9e3779b97f4a7c15u >> (64 - CSNAKE_SPARE_BITS))];
}

static csnake_spool_slot* RecallSpare(csnake_memo* memos, csnake_u64 key) {
  const csnake_memo* memo = SpareOf(memos, key);
  csnake_counters* slot = CSNAKE_SLOT_IN(memo);
  return CSNAKE_IS_MEMO(memo, key, slot) ? (csnake_spool_slot*)(void*)slot : NULL;
}

static void Put(csnake_memo* memo, csnake_u64 key, void* slot) {
  memo->check = key ^ (uintptr_t)slot;
  memo->slot = slot;
}

/* Puts the event where hooks look. The one that was there becomes a spare. */
static void Remember(csnake_memo* memos, csnake_u64 key, csnake_spool_slot* slot) {
  csnake_memo* memo = &memos[CSNAKE_MEMO_OF(key)];
  csnake_counters* other = CSNAKE_SLOT_IN(memo);
  const csnake_u64 other_key = memo->check ^ (uintptr_t)other;
  if (other) Put(SpareOf(memos, other_key), other_key, other);
  Put(memo, key, slot);
}

static __attribute__((noinline, cold)) csnake_spool_slot* Learn(const csnake_frame* own, csnake_site* site, int value,
                                                                csnake_u64 parent_loop, int* kept) {
  csnake_spool_state state;
  csnake_spool_slot* slot = csnake_slot_for(own, site, value, &state, parent_loop);
  const int known = csnake_slot_state(slot, &state);
  *kept = known == kCsnakeStateKept;
  csnake_memo* memos = csnake_this_thread.memos;
  if (!memos || known == kCsnakeStateLost || !Trustworthy(own->caller)) return slot;
  const csnake_u64 key = csnake_key_within(KeyOf(own, site, value), parent_loop);
  if (*kept)
    Remember(memos, key, slot);
  else
    Put(SpareOf(memos, ~key), ~key, slot);
  return slot;
}

csnake_spool_slot* csnake_find(const csnake_frame* own, csnake_site* site, int value, csnake_u64 parent_loop, int* kept) {
  csnake_memo* memos = csnake_this_thread.memos;
  if (!memos || !Trustworthy(own->caller)) return Learn(own, site, value, parent_loop, kept);
  const csnake_u64 key = csnake_key_within(KeyOf(own, site, value), parent_loop);
  *kept = 1;
  csnake_spool_slot* slot = csnake_recall(memos, key);
  if (slot) return slot;
  if ((slot = RecallSpare(memos, key))) return Remember(memos, key, slot), slot;
  if (!(slot = RecallSpare(memos, ~key))) return Learn(own, site, value, parent_loop, kept);
  *kept = 0;
  ++slot->states_dropped;
  return slot;
}
