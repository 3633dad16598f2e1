#include "runner/intercept/keeper/follow_check.h"

#include <algorithm>
#include <span>
#include <vector>

#include "instrument/hooks/clocks/simulated.h"
#include "runner/intercept/keeper/clock_page.h"
#include "runner/intercept/keeper/go_threads.h"
#include "runner/intercept/keeper/preload.h"
#include "runner/intercept/keeper/refusals.h"
#include "runner/process/process_tree.h"

namespace csnake::runner {
namespace {

using clock_page::Load;

constexpr int64_t kFirstLookNs = 1'000'000'000;  // The least time between two looks at a process.
constexpr int64_t kRawWaitsNs = 50'000'000;      // Between two looks for waits that bypass the library.

std::string SystemKeepsRealTime(const std::string& reason) { return "the system keeps real time, because " + reason; }

}  // namespace

RawWait FollowCheck::LookAtWait(SystemThread& thread) {
  if (!refusal_.empty() || thread.IsSupervisor()) return RawWait::kEndless;
  const RawWait wait = RawWaitOf(thread);
  if (SystemThread* const process = threads_.Find(thread.process); process != nullptr && wait == RawWait::kDescriptors)
    process->check_ns = std::min(process->check_ns, Load(page_.now_ns) + kFirstLookNs);
  return wait;
}

bool FollowCheck::WaitsInRealTime(SystemThread& thread) {
  if (WhyReal(LookAtWait(thread)).empty()) return false;
  raw_waits_ns_ = 0;
  return true;
}

// A thread that has moved the clock meanwhile may have begun a wait of the library, and one that stands may be at the end
// of a call that did not sleep. Go's runtime sleeps for a moment in a thread that has not read the clock yet.
void FollowCheck::RefuseIfReal(SystemThread& thread) {
  const int64_t now_ns = Load(page_.now_ns);
  const RawWait wait = LookAtWait(thread);
  if (WhyReal(wait).empty() || !threads_.SleepsInIdleSystem(thread) || LookAtWait(thread) != wait) return;
  if (IsGoProcess(page_, thread.process) && WhyReal(GoWaitOf(thread).other).empty()) return;
  if (const int slot = csnake_find_slot(&page_, thread.id);
      Load(page_.now_ns) != now_ns || (slot >= 0 && Load(page_.slot[slot].waits) != 0))
    return;
  refusal_ = RefusalOf(thread.process, true, file_, root_);
  Refuse(thread, std::string(WhyReal(wait)));
}

void FollowCheck::LookForRawWaits(int64_t to_ns) {
  if (to_ns - raw_waits_ns_ < kRawWaitsNs) return;
  raw_waits_ns_ = Load(page_.now_ns);
  std::vector<pid_t> in_library;
  for (csnake_clock_slot& slot : std::span(page_.slot, clock_page::SlotsUsed(page_)))
    if (Load(slot.waits) != 0 || Load(slot.go_read_ns) != 0) in_library.push_back(Load(slot.thread));
  std::ranges::sort(in_library);
  for (auto& [id, thread] : threads_.all())
    if (!std::ranges::binary_search(in_library, id)) RefuseIfReal(thread);
}

void FollowCheck::LookAtProcess(SystemThread& process) {
  constexpr int64_t kOlder = 7;
  const int64_t now_ns = Load(page_.now_ns);
  if (!refusal_.empty() || (process.name == process.checked_name && now_ns < process.check_ns)) return;
  if (std::exchange(process.checked_name, process.name) != process.name) process.seen_ns = now_ns;
  process.check_ns = now_ns + std::max(kFirstLookNs, kOlder * (now_ns - process.seen_ns));
  const auto ask = [&] { return RefusalOf(process.id, csnake_find_slot(&page_, process.id) >= 0, file_, root_); };
  std::string refusal = ask();
  // One that has woken up meanwhile may be in the middle of an exec.
  if (Load(page_.now_ns) == now_ns && (refusal.empty() ? SystemThreads::Ask(process) == Doing::kSleeps
                                                       : threads_.SleepsInIdleSystem(process) && refusal == ask()))
    refusal_ = std::move(refusal);
  else
    process.check_ns = 0;
}

void FollowCheck::Refuse(const SystemThread& thread, const std::string& reason) {
  if (refusal_.empty()) refusal_ = KeepsRealTime(ProgramOf(thread.process), root_, reason, PartOf(thread.process));
}

void FollowCheck::RefuseSystem(const std::string& reason) {
  if (refusal_.empty()) refusal_ = SystemKeepsRealTime(reason);
}

std::string FollowCheck::Refusal() const {
  ExcuseGoPeer(page_, threads_);
  // A server without the library has not noted its ports, so its clients take it for an outsider.
  if (Load(page_.refusal) == CSNAKE_TALKS_TO_OUTSIDE)
    if (std::string peer = refusal_.empty() ? RefusalAmong(threads_, file_, root_) : refusal_; !peer.empty())
      return peer;
  if (std::string own = RefusalIn(page_, root_); !own.empty()) return own;
  return refusal_.empty() && !threads_.failure().empty() ? SystemKeepsRealTime(threads_.failure()) : refusal_;
}

}  // namespace csnake::runner
