#include "runner/tests/strikes/strike_run.h"

#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <deque>
#include <filesystem>
#include <memory>
#include <optional>
#include <set>
#include <utility>

#include "runner/examine/sockets.h"
#include "runner/examine/tracer.h"
#include "runner/intercept/keeper/packets.h"
#include "runner/intercept/keeper/simulated_clock.h"
#include "runner/process/namespaces.h"
#include "runner/run_page.h"
#include "runner/system/soak_logs.h"
#include "runner/system/starts.h"
#include "runner/tests/held/driver.h"
#include "runner/tests/run_command.h"
#include "runner/tests/strikes/branch_counts.h"
#include "runner/tests/strikes/test_servers.h"
#include "runner/tests/test_rules.h"
#include "store/spool/spool_reader.h"

namespace csnake::runner {
namespace {

using model::EventKind;
using model::Result;
using State = model::HeldWatch::State;

constexpr int64_t kSecondNs = 1'000'000'000;
constexpr int64_t kShortStepNs = 2'000'000;  // So long a thread may stand at its point.
constexpr int64_t kLongStepNs = kSecondNs / 2;
constexpr int64_t kTraceEveryNs = kSecondNs / 10;
constexpr int64_t kStepsInRun = 200;
constexpr int64_t kLongWindowNs = 70 * kSecondNs;
// Simulated time cannot jump over a server that spins, and such a server shows its rounds at once.
constexpr auto kBusyWindow = std::chrono::seconds(2);
constexpr size_t kWindowsBeforeAsking = 3;
constexpr int kKillWaitMs = 5'000;
constexpr size_t kOutputBytes = size_t{1} << 20;

// Of model::kWindowEnds.
int64_t UnitNs(const config::Config& config) {
  return kSecondNs * std::max<int64_t>(1, (config.delay_max_total_ns + kLongWindowNs - 1) / kLongWindowNs);
}

class StruckTest {
 public:
  StruckTest(const config::Config& config, const StrikeRequest& request, std::string directory,
             const std::atomic<int>& stop)
      : config_(config), request_(request), directory_(std::move(directory)), stop_(stop), starts_(Spools()) {}
  StruckTest(const StruckTest&) = delete;
  StruckTest& operator=(const StruckTest&) = delete;
  // A stopped driver cleans nothing up.
  ~StruckTest() {
    tree_.Signal(SIGKILL);
    driver_.reset();
    processes_.clear();
    RunDirectories::Remove(directory_);
  }

  Result<StrikeRun> Run() {
    const Instant begin = std::chrono::steady_clock::now();
    if (auto good = Launch(); !good) return std::unexpected(good.error());
    const Result<State> state = request_.events.empty() ? RunToEnd(State::kEnded) : StrikeAndWatch();
    if (!state) return std::unexpected(state.error());
    watch_.state = loss_ && page_->Look(*loss_).fired == 0 ? State::kNotMade : *state;
    StrikeRun run{.watch = watch_.state == State::kNotMade ? watch_ : Read(),
                  .modules = store::ReadModuleNames(Spools()),
                  .residents = residents_,
                  .needs_real_time = clock_ ? clock_->Refusal() : "",
                  .is_cut_off = IsCutOff(),
                  .has_timed_out = has_timed_out_,
                  .is_full = counts_->IsFull()};
    run.watch.real_ns = std::chrono::nanoseconds(std::chrono::steady_clock::now() - begin).count();
    return run;
  }

 private:
  std::string Spools() const { return directory_ + "/spool"; }
  int64_t NowNs() const { return NowNsOn(clock_.get()); }
  bool IsCutOff() const { return stop_.load() >= kStopStarting || std::chrono::steady_clock::now() > request_.end_by; }

  Result<void> Launch() {
    const RunRequest run{
        .target = request_.target, .repeat = model::kFirstControl, .body = Body::kProcess, .timeout_ns = kNoTimeout};
    auto prepared = PrepareRun(run, config_.root, directory_);
    if (!prepared) return std::unexpected(prepared.error());
    Command& command = prepared_.emplace(*std::move(prepared)).command;
    auto page = RunPage::Make(Spools(), false);
    if (!page) return std::unexpected(page.error());
    page_ = *std::move(page);
    auto counts = BranchCounts::Make(Spools(), request_.events);
    if (!counts) return std::unexpected(counts.error());
    counts_ = *std::move(counts);
    if (std::ranges::contains(request_.events, EventKind::kRestart, &model::StrikeEvent::kind))
      if (auto good = starts_.AskForNotes(); !good) return good;
    if (request_.clock == model::Clock::kSimulated) {
      auto clock = SimulatedClock::Make(Spools(), config_.root);
      if (!clock) return std::unexpected(clock.error());
      clock_ = *std::move(clock);
      clock_->GiveTo(command);
    }
    auto tracer = Tracer::Make(directory_, PatternOf, Tracer::Nodes::kProcesses);
    if (!tracer) return std::unexpected(tracer.error());
    tracer_ = *std::move(tracer);
    tracer_->GiveTo("", command);
    watch_.clock = request_.clock;
    watch_.begin_ns = NowNs();
    if (auto good = Start(command); !good) return good;
    const std::vector<pid_t> processes = tree_.Find();
    first_ = processes.empty() ? 0 : processes.front();
    return {};
  }

  Result<void> Start(const Command& command) {
    auto process = Process::Start(command);
    if (!process) return std::unexpected(process.error());
    tree_.AddSupervisor(processes_.emplace_back(*std::move(process)).supervisor());
    return processes_.back().AwaitStart();
  }

  // In the test's network, on its clock and with its output.
  Result<void> StartBeside(Command command) {
    const Command& test = prepared_->command;
    command.output = test.output;
    command.appends = command.leaves_running = true;
    command.timeout_ns = kNoTimeout;
    command.network = test.network == kNewNetwork ? first_ : 0;
    command.clock = clock_;
    return Start(command);
  }

  // False: the run is over.
  bool Step(int64_t end_ns) {
    RestUntilOn(clock_.get(), end_ns);
    if (driver_) driver_->Look();
    if (NowNs() >= trace_due_ns_) {
      tracer_->Look(NowNs());
      tracer_->NoteProcesses({}, NowNs());
      trace_due_ns_ = NowNs() + kTraceEveryNs;
    }
    return processes_.front().Running() && !IsCutOff() && (!clock_ || clock_->Refusal().empty());
  }

  // False: the run was over before `is_done`, or the time was.
  bool StepUntil(int64_t end_ns, int64_t step_ns, const std::function<bool()>& is_done) {
    while (!is_done())
      if (NowNs() >= end_ns || !Step(std::min(end_ns, NowNs() + step_ns))) return false;
    return true;
  }
  bool Rest(int64_t length_ns) {
    const int64_t end_ns = NowNs() + length_ns;
    return StepUntil(end_ns, kLongStepNs, [&] { return NowNs() >= end_ns; });
  }

  void EndSpan() {
    counts_->EndSpan();
    watch_.bounds_ns.push_back(NowNs());
  }

  State RunToEnd(State state) {
    Process& test = processes_.front();
    // The steps grow, so that a test that hangs reaches its limit soon.
    const int64_t begin_ns = NowNs(), end_ns = begin_ns + request_.limit_ns;
    while (NowNs() < end_ns &&
           Step(NowNs() + std::max(kTraceEveryNs / 2, clock_ ? (NowNs() - begin_ns) / kStepsInRun : 0)))
      test.EndIfFrozen();
    EndSpan();
    has_timed_out_ = test.Running();
    if (has_timed_out_) return state;
    const Result<Exit> exit = test.End();
    if (!exit) return state;
    const Judgement judgement = Judge(request_.target->workload, exit->ending, exit->status,
                                      [&] { return TailOf(prepared_->command.output, kOutputBytes); });
    watch_.has_passed = judgement.ending == model::Ending::kPassed && judgement.left_out.empty();
    return state;
  }

  Result<State> StrikeAndWatch() {
    for (size_t i = 0; i < request_.events.size(); ++i) {
      if (!StepUntil(NowNs() + request_.limit_ns, kShortStepNs, [&] { return counts_->StoppedAt(i).has_value(); }))
        return State::kNotMade;
      if (i + 1 == request_.events.size()) EndSpan();
      const auto is_made = Make(i, *counts_->StoppedAt(i));
      if (!is_made) return std::unexpected(is_made.error());
      if (!*is_made) return State::kNotMade;
    }
    if (!is_held_) return RunToEnd(HasHooks(first_) && !has_stalled_server_ ? State::kDriven : State::kEnded);
    Watch();
    return State::kHeld;
  }

  bool HasHooks(pid_t process) const {
    return std::ranges::contains(counts_->Processes(), process, &CountedProcess::pid);
  }

  // The driver stands before the event, so it never learns of it. But one in the servers' process may be at work in their
  // code, and is then held when it next waits.
  Result<bool> Make(size_t number, const BranchCounts::Stopped& stopped) {
    const model::StrikeEvent& event = request_.events[number];
    const bool driver_goes_on = event.length_ns > 0 && event.kind != EventKind::kPause;
    if (!driver_goes_on && stopped.thread != first_)
      if (auto good = Hold(0); !good) return std::unexpected(good.error());
    if (!is_held_) {
      listeners_.merge(ListenersAmong(tree_.Find()));
      before_ = LivingServers();
    }
    const auto is_made = Begin(event, stopped);
    if (!is_made || !*is_made) return is_made;
    has_stalled_server_ |= event.kind == EventKind::kStall && stopped.thread != first_;
    counts_->Release(number, event.kind == EventKind::kStall ? NowNs() + event.length_ns : 0);
    if (auto good = number == 0 ? StartWork() : Result<void>(); !good) return std::unexpected(good.error());
    // The short rest lets a stopped thread leave its hook.
    if (!Rest((driver_goes_on ? event.length_ns : 0) + (is_held_ ? 0 : kShortStepNs))) return true;
    if (auto good = Hold(request_.limit_ns); !good) return std::unexpected(good.error());
    // A stalled driver is held at an earlier point of its test than any control.
    if (is_held_ && event.kind == EventKind::kStall && stopped.thread == first_) return false;
    if (event.kind != EventKind::kPause || !Rest(event.length_ns)) return true;
    if (const auto process = tree_.Hold(std::exchange(paused_, 0))) process->Signal(SIGCONT);
    return true;
  }

  Result<void> StartWork() {
    Command command = prepared_->command;
    command.arguments = RulesOf(request_.target->workload).work;
    if (command.arguments.empty()) return {};
    return StartBeside(std::move(command)).transform([&] { work_.AddSupervisor(processes_.back().supervisor()); });
  }

  Result<bool> Begin(const model::StrikeEvent& event, const BranchCounts::Stopped& stopped) {
    const std::optional<HeldProcess> process = tree_.Hold(stopped.process);
    if (!process) return false;
    switch (event.kind) {
      case EventKind::kNothing:
      case EventKind::kStall:
        return true;
      case EventKind::kPause:
        paused_ = stopped.process;
        return paused_ != first_ && process->Signal(SIGSTOP);
      case EventKind::kReset:
        return Reset(stopped.process, event.link);
      case EventKind::kRestart:
        return stopped.process == first_ ? false : Restart(*process);
      case EventKind::kLoss:
        return page_->Arm({.fault = {.site = event.send}, .dose = {}}).transform([&](int place) {
          loss_ = place;
          return true;
        });
    }
    std::unreachable();
  }

  // A client of the test would not connect again, so only connections that a server has opened count.
  bool Reset(pid_t process, uint32_t link) {
    tracer_->Look(NowNs());
    std::map<uint64_t, pid_t, std::greater<>> openers;  // Linux numbers its sockets in ascending order.
    const TestServers servers(counts_->Processes(), first_, listeners_, residents_, {});
    for (const auto& [ends, sockets] : tracer_->OpenedSockets(false)) {
      const pid_t opener = std::stoi(ends.first);
      if (!servers.by_id().contains(opener) || (opener != process && std::stoi(ends.second) != process)) continue;
      for (const uint64_t socket : SocketsOf(opener))
        if (sockets.contains(socket)) openers[socket] = opener;
    }
    watch_.links = static_cast<uint32_t>(openers.size());
    if (link == 0 || link > openers.size()) return false;
    const auto [socket, opener] = *std::next(openers.begin(), link - 1);
    const Result<int> resets = ResetSockets(opener, {socket});
    if (!resets) watch_.refusal = resets.error().message;
    return resets.value_or(0) > 0;
  }

  Result<bool> Restart(const HeldProcess& process) {
    auto command = starts_.Of(process.pid());
    if (!command) return false;
    for (const pid_t pid : tree_.Find())
      if (const auto child = ParentOf(pid) == process.pid() ? tree_.Hold(pid) : std::nullopt) child->Signal(SIGKILL);
    process.Signal(SIGKILL);
    process.AwaitEnd(kKillWaitMs);
    alive_.erase(process.pid());
    restarted_ = {.program = std::filesystem::path(command->arguments.front()).filename(), .place = processes_.size()};
    return StartBeside(*std::move(command)).transform([] { return true; });
  }

  // A process with one thread and no other server is driven by its test, and nothing would run without that.
  Result<void> Hold(int64_t patience_ns) {
    if (is_held_) return {};
    const std::vector<CountedProcess> hooked = counts_->Processes();
    std::vector<store::LiveProcess> living;
    for (const CountedProcess& one : hooked)
      if (!ProgramOf(one.pid).empty()) living.push_back({.pid = one.pid, .program = one.program, .parent = one.parent});
    if (HasHooks(first_) && ThreadCountOf(first_) == 1 && living.size() == 1) return {};
    if (!driver_) driver_.emplace();
    Result<bool> is_held = false;
    tree_.Find();
    StepUntil(NowNs() + patience_ns, kShortStepNs, [&] {
      is_held = driver_->TryToHold(first_, tree_, living);
      return !is_held || *is_held;
    });
    if (!is_held) return std::unexpected(is_held.error());
    is_held_ = *is_held;
    if (is_held_) NoteServers();
    return {};
  }

  std::set<pid_t> LivingServers() const {
    std::set<pid_t> living;
    const TestServers servers(counts_->Processes(), first_, listeners_, residents_, {});
    for (const auto& [process, place] : servers.by_id())
      if (process != first_ && !servers.processes()[place].is_fork && !ProgramOf(process).empty())
        living.insert(process);
    return living;
  }

  // Processes compute while the clock stands, so one may have started since the driver was held.
  void NoteServers() {
    std::set<pid_t> serving = ListenersAmong(tree_.Find());
    // The driver may listen too.
    std::erase_if(serving, [&](pid_t process) { return !HasHooks(process) && IsStopped(process); });
    listeners_.insert(serving.begin(), serving.end());
    serving.insert_range(work_.Find());
    const std::vector<CountedProcess> hooked = counts_->Processes();
    HoldClients(tree_, hooked, serving);
    tracer_->Look(NowNs());
    const TestServers servers(hooked, first_, listeners_, residents_, tracer_->Read(false));
    for (const auto& [process, place] : servers.by_id()) {
      if (servers.processes()[place].is_fork) continue;
      if (ProgramOf(process).empty() || (process != first_ && process != paused_ && IsStopped(process)))
        watch_.lacks_server = true;
      else
        alive_.insert(process);
    }
  }

  void Watch() {
    const int64_t unit_ns = UnitNs(config_);
    const int64_t hurry_ns = NowNs() + (request_.is_patient ? PatienceNs(config_) : 0);
    int begin = 0;
    for (const int end : model::kWindowEnds) {
      const int64_t end_ns = NowNs() + (unit_ns * (end - std::exchange(begin, end)));
      const Instant busy = std::chrono::steady_clock::now() + kBusyWindow;
      const bool goes_on = StepUntil(end_ns, kLongStepNs, [&] {
        return NowNs() >= end_ns || (clock_ && NowNs() >= hurry_ns && std::chrono::steady_clock::now() > busy);
      });
      EndSpan();
      if (!goes_on || HasLostServer()) return;
      if (watch_.Windows() < kWindowsBeforeAsking || !request_.goes_on) continue;
      if (watch_.Windows() == kWindowsBeforeAsking) listeners_.merge(ListenersAmong(tree_.Find()));
      model::HeldWatch so_far = watch_;
      so_far.state = State::kHeld;
      AddCounts(TestServers(counts_->Processes(), first_, listeners_, residents_, {}), so_far);
      if (!request_.goes_on(so_far)) return;
    }
  }

  bool HasLostServer() const {
    return std::ranges::any_of(alive_, [](pid_t process) { return ProgramOf(process).empty(); });
  }

  void AddCounts(const TestServers& servers, model::HeldWatch& watch) const {
    watch.processes = servers.processes();
    watch.counts = counts_->Read(servers.places());
  }

  // A process that a signal ends cannot note its exit, and its parent may be held.
  std::string CrashOf(pid_t process, const model::Trace& trace) {
    if (!ProgramOf(process).empty()) return "";
    if (process == first_) {
      const Result<Exit> exit = processes_.front().Wait(stop_);
      return exit && exit->ending == model::Ending::kCrashed ? ToText(*exit) : "";
    }
    for (const model::Action& action : trace.actions)
      if (action.kind == model::StepKind::kExit && action.node == std::to_string(process) && !action.text.empty())
        return action.text.starts_with("signal") ? action.text : "";
    return std::string(model::kUnknownSignal);
  }

  // While the driver runs, it may end a server itself. And a failed call may lead where no real one does.
  void AddCrashes(const TestServers& servers, const model::Trace& trace, model::HeldWatch& watch) {
    if (loss_) return;
    for (const auto& [process, place] : servers.by_id()) {
      const bool is_watched = alive_.contains(process) || (request_.events.empty() && process != first_);
      if (!is_watched && !before_.contains(process)) continue;
      if (std::string crash = CrashOf(process, trace); is_watched || crash != model::kUnknownSignal)
        watch.processes[place].crash = std::move(crash);
    }
    if (!restarted_ || processes_[restarted_->place].Running()) return;
    if (const Result<Exit> exit = processes_[restarted_->place].End(); exit && exit->ending == model::Ending::kCrashed)
      watch.processes.push_back(
          {.program = restarted_->program, .node = restarted_->program, .end_ns = NowNs(), .crash = ToText(*exit)});
  }

  model::HeldWatch Read() {
    // A short test may have ended before Launch() looked for its process.
    if (const std::vector<CountedProcess> hooked = counts_->Processes(); first_ == 0 && !hooked.empty())
      first_ = hooked.front().pid;
    tracer_->Look(NowNs());
    tracer_->NoteProcesses({}, NowNs());
    const model::Trace trace = tracer_->Read(false);
    if (request_.events.empty()) residents_ = ResidentPrograms(counts_->Processes(), trace, NowNs() - watch_.begin_ns);
    const TestServers servers(counts_->Processes(), first_, listeners_, residents_, trace);
    model::HeldWatch watch = watch_;
    AddCounts(servers, watch);
    watch.trace = servers.Named(trace);
    AddCrashes(servers, trace, watch);
    return watch;
  }

  const config::Config& config_;
  const StrikeRequest& request_;
  const std::string directory_;
  const std::atomic<int>& stop_;
  const Starts starts_;
  std::optional<PreparedRun> prepared_;
  std::optional<RunPage> page_;
  std::optional<BranchCounts> counts_;
  std::shared_ptr<SimulatedClock> clock_;  // Null: real time.
  std::unique_ptr<Tracer> tracer_;
  ProcessTree tree_, work_;
  std::deque<Process> processes_;  // The test comes first.
  std::optional<Driver> driver_;
  pid_t first_ = 0, paused_ = 0;
  struct Restarted {
    std::string program;
    size_t place = 0;  // In `processes_`.
  };
  std::optional<Restarted> restarted_;
  bool is_held_ = false, has_timed_out_ = false;
  std::optional<int> loss_;  // Its place in the page.
  std::set<pid_t> listeners_;
  std::set<std::string> residents_ = request_.residents;
  std::set<pid_t> alive_;   // The servers that ran when the driver was held.
  std::set<pid_t> before_;  // Those that ran at an event before that.
  int64_t trace_due_ns_ = 0;
  // The driver went on meanwhile. If it ends before it is held, it has run into its deadline and shows no recovery.
  bool has_stalled_server_ = false;
  model::HeldWatch watch_;
};

}  // namespace

int64_t PatienceNs(const config::Config& config) {
  return UnitNs(config) * model::kWindowEnds[model::kWindowEnds.size() - model::kLastWindows - 1];
}

Result<StrikeRun> RunStrike(const config::Config& config, const StrikeRequest& request, RunDirectories& directories,
                            const std::atomic<int>& stop) {
  const auto directory = directories.Add();
  if (!directory) return std::unexpected(directory.error());
  return StruckTest(config, request, *directory, stop).Run();
}

}  // namespace csnake::runner
