#include "runner/tests/held/held_run.h"

#include <algorithm>
#include <csignal>
#include <utility>

#include "runner/tests/private_tree.h"
#include "store/spool/spool_reader.h"

namespace csnake::runner {
namespace {

using model::Code;
using model::Fail;
using model::Result;

constexpr int64_t kSecond = 1'000'000'000;
constexpr int64_t kStepNs = 5'000'000;
// Until the driver is held the loop is slowed, so that it lasts for many steps. The test sees a tenth of that delay.
constexpr int64_t kSlowedExecutionNs = 2 * kSecond, kSlowedIterationNs = 4 * kStepNs;
constexpr int64_t kPartBeforeHold = 10;
constexpr int64_t kIdleNs = kSecond;  // After so long without an iteration, an execution of the loop is over.
constexpr int64_t kPatienceNs = 60 * kSecond;
constexpr size_t kOutputTail = 16 << 10;

}  // namespace

HeldRun::HeldRun(const Plan& plan, std::string directory)
    : plan_(plan), directory_(std::move(directory)), counts_(SpoolFolder(), store::LiveCounts::Ended::kDelete) {
  kept_.Add("the test", OutputFile());
}

HeldRun::~HeldRun() {
  End();
  RunDirectories::Remove(directory_);
}

// A stopped driver cleans nothing up, and a kernel without lists of children hides daemons from the supervisor.
void HeldRun::End() {
  for (const pid_t pid : tree_.Find())
    if (const auto process = tree_.Hold(pid)) process->Signal(SIGKILL);
  driver_.reset();
  process_.reset();
}

Result<std::unique_ptr<HeldRun>> HeldRun::Start(const Plan& plan) {
  const auto directory = plan.directories.Add();
  if (!directory) return std::unexpected(directory.error());
  std::unique_ptr<HeldRun> run(new HeldRun(plan, *directory));
  Result<void> good = run->Launch();
  if (good) good = run->AwaitLoop();
  if (good) good = run->HoldDriver();
  if (good) return run;
  if (const std::string refusal = run->clock_ ? run->clock_->Refusal() : ""; !refusal.empty())
    return Fail(model::Cause::kKeepsRealTime, refusal);
  if (good.error().code == Code::kUnavailable)
    good.error().message = "the test " + plan.held.test + " cannot be held: " + good.error().message;
  return std::unexpected(good.error());
}

Result<void> HeldRun::Launch() {
  const RunRequest request{
      .target = &plan_.target, .repeat = model::kFirstControl, .body = Body::kProcess, .timeout_ns = kNoTimeout};
  auto prepared = PrepareRun(request, plan_.config.root, directory_);
  if (!prepared) return std::unexpected(prepared.error());
  Command& command = prepared_.emplace(*std::move(prepared)).command;
  auto page = RunPage::Make(SpoolFolder(), false);
  if (!page) return std::unexpected(page.error());
  page_ = *std::move(page);
  page_->SetCost(plan_.held.loop,
                 std::clamp<int64_t>(kSlowedExecutionNs / plan_.held.iterations, 1, kSlowedIterationNs));
  auto margins = store::LiveMargins::Make(SpoolFolder());
  if (!margins) return std::unexpected(margins.error());
  margins_.emplace(*std::move(margins));
  if (plan_.clock == model::Clock::kSimulated) {
    auto clock = SimulatedClock::Make(SpoolFolder(), plan_.config.root);
    if (!clock) return std::unexpected(clock.error());
    clock_ = *std::move(clock);
    clock_->GiveTo(command);
  }
  auto process = Process::Start(command);
  if (!process) return std::unexpected(process.error());
  tree_.AddSupervisor(process_.emplace(*std::move(process)).supervisor());
  if (auto good = process_->AwaitStart(); !good) return good;
  const std::vector<pid_t> processes = tree_.Find();
  first_ = processes.empty() ? 0 : processes.front();
  return {};
}

Result<void> HeldRun::Step() {
  if (plan_.stop.load() >= kStopStarting)
    return Fail(Code::kInterrupted, "interrupted; the same command continues where it was");
  RestUntil(NowNs() + kStepNs);
  if (driver_) driver_->Look();
  if (process_->Running()) return {};
  const auto exit = process_->End();
  if (!exit) return std::unexpected(exit.error());
  return Fail(Code::kUnavailable, "it ended (" + ToText(*exit) + ") before its driver could be stopped in the loop");
}

// A test may run the loop with little data first, so only the iterations of one execution count.
Result<void> HeldRun::AwaitLoop() {
  const auto enough = static_cast<uint64_t>(std::max<int64_t>(1, plan_.held.iterations / kPartBeforeHold));
  const int64_t end_ns = NowNs() + plan_.config.timeout_max_ns;
  int64_t moved_ns = NowNs();
  for (uint64_t paid = 0; paid - paid_before_ < enough;) {
    if (auto good = Step(); !good) return good;
    if (NowNs() > end_ns) return Fail(Code::kUnavailable, "it did not reach the loop within run.timeout.max");
    if (const uint64_t now = page_->Paid(); std::exchange(paid, now) != now) moved_ns = NowNs();
    if (NowNs() - moved_ns > kIdleNs) paid_before_ = paid;
  }
  return {};
}

Result<void> HeldRun::HoldDriver() {
  Driver& driver = driver_.emplace();
  for (const int64_t end_ns = NowNs() + kSlowedExecutionNs;;) {
    if (const auto counts = counts_.Read(); !counts) return std::unexpected(counts.error());
    const auto is_held = driver.TryToHold(first_, tree_, counts_.processes());
    if (!is_held) return std::unexpected(is_held.error());
    if (*is_held) break;
    if (NowNs() > end_ns)
      return Fail(Code::kUnavailable, "its body never waits while the loop runs, and may hold a lock of its servers");
    if (auto good = Step(); !good) return good;
  }
  // A loop that has most of its iterations to go has to go on.
  const uint64_t paid = page_->Paid();
  const bool is_early = 2 * (paid - paid_before_) < static_cast<uint64_t>(plan_.held.iterations);
  for (const int64_t end_ns = NowNs() + kIdleNs; is_early && page_->Paid() == paid;) {
    if (NowNs() > end_ns)
      return Fail(Code::kUnavailable, "the loop stops with the test's driver, which runs it or supplies its work");
    if (auto good = Step(); !good) return good;
  }
  if (plan_.held.limit) page_->Lower(*plan_.held.limit);
  return {};
}

void HeldRun::SetCost(model::SiteId loop, int64_t each_ns) {
  page_->BoundCost(plan_.held.iterations);
  page_->SetCost(loop, each_ns);
}

void HeldRun::FinishLoop() {
  page_->SetCost(plan_.held.loop, 1);  // Only slowed iterations are counted in the page.
  const int64_t end_ns = NowNs() + kPatienceNs;
  for (uint64_t paid = 0; paid != page_->Paid() && NowNs() < end_ns && plan_.stop.load() < kStopStarting;) {
    paid = page_->Paid();
    RestUntil(NowNs() + kIdleNs);
  }
  page_->SetCost(plan_.held.loop, 0);
}

Result<SoakState> HeldRun::Now(bool with_counts) {
  SoakState state{.at_ns = NowNs(), .real_ns = NowNsOn(nullptr)};
  if (with_counts) {
    auto counts = counts_.Read();
    if (!counts) return std::unexpected(counts.error());
    state.counts = *std::move(counts);
    state.times = counts_.times();
    state.margins = margins_->Take();
  }
  state.processes = counts_.processes();
  // A trial has two runs, and must not take the second copy of a program for another program.
  for (store::LiveProcess& process : state.processes)
    process.program = OutsidePrivateTree(process.program, plan_.config.root, directory_);
  if (clock_) {
    state.clock = clock_->Use();
    state.keeps_real_time = clock_->Refusal();
  }
  state.cpu_ns = clock_ ? state.clock.work_ns : tree_.CpuNs();
  if (!clock_) state.pressure = meter_.Look(tree_.known());
  logs_.Look(OutputFile());
  kept_.Look(state.at_ns);
  driver_->Look();
  state.lost_program = process_->LostProgram();
  state.running = process_->Running();
  if (state.running) return state;
  const auto exit = process_->End();
  if (!exit) return std::unexpected(exit.error());
  state.ending = ToText(*exit);
  return state;
}

std::vector<std::string> HeldRun::Modules() const { return store::ReadModuleNames(SpoolFolder()); }

std::string HeldRun::Output() const { return TailOf(OutputFile(), kOutputTail); }

}  // namespace csnake::runner
