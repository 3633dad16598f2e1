#include "runner/tests/held/held_test.h"

#include <algorithm>
#include <functional>
#include <map>
#include <mutex>
#include <utility>

#include "runner/tests/adapters.h"
#include "runner/tests/held/held_run.h"
#include "runner/tests/test_network.h"

namespace csnake::runner {
namespace {

using model::Result;

// Above the order of any process that the first run can have started.
constexpr uint32_t kSecondRunOrder = uint32_t{1} << 24;

// A listing may take seconds, and each trial starts the same test.
Result<Target> FindTarget(const config::Config& config, const std::string& test, RunDirectories& directories,
                          const std::atomic<int>& stop) {
  static std::mutex mutex;
  static std::map<std::pair<std::string, uint64_t>, std::vector<Target>> listings;
  const std::scoped_lock lock(mutex);
  std::vector<Target>& targets = listings[{config.root, config::HashOf(config)}];
  if (targets.empty()) {
    auto listed = ListTargets(config, directories, {.stop = &stop});
    if (!listed) return std::unexpected(listed.error());
    targets = *std::move(listed);
  }
  const auto target = std::ranges::find(targets, test, [](const Target& one) { return NameOf(one); });
  if (target == targets.end()) return model::Fail(model::Code::kUnavailable, "csnake.yml has no test named " + test);
  return *target;
}

// The totals of the first run at its end, less those of the second run at its beginning. So what the test did before it
// was held counts for nothing.
struct Offsets {
  int64_t at_ns = 0;
  int64_t cpu_ns = 0;
  Pressure pressure = {};
  uint64_t paid = 0;
  std::map<store::Monitor, uint64_t> counts = {};  // A negative offset wraps around, and back when it is added.
  std::map<model::SiteId, uint64_t> times = {};
  uint32_t order = 0;
};

// The second run's counts are those of process 0, as are those of all processes that have ended.
store::Monitor InAnyProcess(const store::Monitor& monitor) { return {0, monitor.site, monitor.value}; }

template <typename Sums, typename Key>
void AddTo(std::map<Key, uint64_t>& totals, const Sums& sums, bool subtracts, const auto& key_of) {
  for (const auto& [key, sum] : sums) totals[key_of(key)] += subtracts ? 0 - sum : sum;
}

template <typename Sums, typename Key>
Sums WithOffsets(const Sums& sums, std::map<Key, uint64_t> totals, const auto& key_of) {
  AddTo(totals, sums, false, key_of);
  // An estimated time may fall a little.
  for (auto& [key, total] : totals) total = static_cast<uint64_t>(std::max<int64_t>(0, static_cast<int64_t>(total)));
  return {totals.begin(), totals.end()};
}

class HeldTestSoak final : public Soak {
 public:
  explicit HeldTestSoak(HeldRun::Plan plan) : plan_(std::move(plan)) {}

  Result<void> Start() {
    auto run = HeldRun::Start(plan_);
    if (!run) return std::unexpected(run.error());
    run_ = *std::move(run);
    run_->FinishLoop();
    return {};
  }

  Result<SoakState> Now() override { return Look(true); }
  Result<SoakState> NowWithoutCounts() override { return Look(false); }
  void RestUntil(int64_t end_ns) override { run_->RestUntil(end_ns - offsets_.at_ns); }
  Result<int> Arm(const Armed& armed) override { return run_->page().Arm(armed); }
  Made MadeOf(int number) const override { return run_->page().Look(number); }
  void Disarm(int number) override { run_->page().Disarm(number); }
  Result<void> Hold(std::span<const model::Fault> faults, int64_t end_ns) override {
    ablated_.assign(faults.begin(), faults.end());
    ablation_end_ns_ = end_ns;
    return run_->page().Hold(faults, end_ns - offsets_.at_ns);
  }
  uint64_t Held() const override { return run_->page().Held(); }
  void Release() override {
    ablated_.clear();
    run_->page().Release();
  }
  void SetCost(model::SiteId loop, int64_t each_ns, uint32_t /*process*/) override {
    cost_ = {loop, each_ns};
    run_->SetCost(loop, each_ns);
  }
  uint64_t Paid() const override { return run_->page().Paid() + offsets_.paid; }
  std::vector<store::LiveSlot> Slots() const override {
    std::vector<store::LiveSlot> slots = run_->Slots();
    for (store::LiveSlot& slot : slots) slot.monitor.process += offsets_.order;
    return slots;
  }
  std::vector<std::string> Modules() const override { return run_->Modules(); }

  // The first run ends before the second starts, because both may use the same ports.
  Result<void> Begin(const config::SoakEvent& /*event*/) override {
    const auto last = run_->Now(true);
    if (!last) return std::unexpected(last.error());
    const uint64_t paid = Paid();
    run_->End();
    auto next = HeldRun::Start(plan_);
    if (!next) return std::unexpected(next.error());
    run_ = *std::move(next);
    run_->SetCost(cost_.first, cost_.second);
    const auto first = run_->Now(true);
    if (!first) return std::unexpected(first.error());
    NoteOffsets(*last, *first);
    offsets_.paid = paid - run_->page().Paid();
    run_->ReadLogs() = {};
    run_->kept_logs().Mark("the trigger begins: the test's driver is held during its recovery", first->at_ns);
    return ablated_.empty() ? Result<void>() : run_->page().Hold(ablated_, ablation_end_ns_ - offsets_.at_ns);
  }
  Result<void> Finish(const config::SoakEvent& /*event*/) override { return {}; }

  LogTally& ReadLogs() override { return run_->ReadLogs(); }
  void MarkKeptLogs(const std::string& text) override { run_->kept_logs().Mark(text, run_->NowNs()); }
  std::vector<model::ServerLog> TakeKeptLogs() override { return run_->kept_logs().Take(run_->NowNs()); }
  std::string Output() const override { return run_->Output(); }

 private:
  void NoteOffsets(const SoakState& last, const SoakState& first) {
    offsets_ = {.at_ns = last.at_ns - first.at_ns, .cpu_ns = last.cpu_ns - first.cpu_ns, .order = kSecondRunOrder};
    offsets_.pressure.longest_ns = last.pressure.longest_ns - first.pressure.longest_ns;
    offsets_.pressure.busy_ns = last.pressure.busy_ns - first.pressure.busy_ns;
    for (const SoakState* state : {&last, &first}) {
      AddTo(offsets_.counts, state->counts, state == &first, InAnyProcess);
      AddTo(offsets_.times, state->times, state == &first, std::identity());
    }
  }

  Result<SoakState> Look(bool with_counts) {
    auto state = run_->Now(with_counts);
    if (!state || offsets_.order == 0) return state;
    state->at_ns += offsets_.at_ns;
    state->cpu_ns += offsets_.cpu_ns;
    state->pressure.longest_ns += offsets_.pressure.longest_ns;
    state->pressure.busy_ns += offsets_.pressure.busy_ns;
    for (store::LiveProcess& process : state->processes) process.order += offsets_.order;
    if (!with_counts) return state;
    state->counts = WithOffsets(state->counts, offsets_.counts, InAnyProcess);
    state->times = WithOffsets(state->times, offsets_.times, std::identity());
    return state;
  }

  const HeldRun::Plan plan_;
  std::unique_ptr<HeldRun> run_;
  Offsets offsets_;
  std::pair<model::SiteId, int64_t> cost_;  // These three pass to the second run.
  std::vector<model::Fault> ablated_;
  int64_t ablation_end_ns_ = 0;
};

}  // namespace

Result<std::unique_ptr<Soak>> StartHeldTest(const config::Config& config, const model::HeldTest& held,
                                            RunDirectories& directories, const std::atomic<int>& stop,
                                            model::Clock clock) {
  auto target = FindTarget(config, held.test, directories, stop);
  if (!target) return std::unexpected(target.error());
  SetOwnNetwork(target->workload, held.has_own_network);
  auto soak = std::make_unique<HeldTestSoak>(HeldRun::Plan{config, *std::move(target), held, clock, directories, stop});
  if (const auto started = soak->Start(); !started) return std::unexpected(started.error());
  return soak;
}

}  // namespace csnake::runner
