#include "runner/system/soak.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "config/soaks/schedule.h"
#include "config/soaks/victims.h"
#include "model/trials/node.h"
#include "runner/examine/tracer.h"
#include "runner/intercept/keeper/mapped_code.h"
#include "runner/intercept/keeper/preload.h"
#include "runner/process/process.h"
#include "runner/process/process_tree.h"
#include "runner/process/shared_memory.h"
#include "runner/system/added_loads.h"
#include "runner/system/examination.h"
#include "runner/system/kept_logs.h"
#include "runner/system/links.h"
#include "runner/system/shared_files.h"
#include "runner/system/soak_activity.h"
#include "runner/system/soak_commands.h"
#include "runner/system/soak_events.h"
#include "runner/system/soak_health.h"
#include "runner/system/soak_load.h"
#include "runner/system/soak_servers.h"
#include "runner/system/soak_signals.h"
#include "runner/system/strike.h"
#include "runner/system/verify.h"
#include "store/spool/spool_reader.h"

namespace csnake::runner {
namespace {

using model::Result;

constexpr size_t kOutputTail = 16 << 10;
constexpr int64_t kPressureEvery = 900'000'000;  // Reading it costs a file for each thread.
constexpr unsigned kFilesEvery = 8;  // Of these readings, once a system is no longer new: it may have many descriptors.

// What a run directory is removed with, after everything that writes there has ended.
class OwnDirectory {
 public:
  explicit OwnDirectory(std::string path) : path_(std::move(path)) {}
  ~OwnDirectory() {
    RemoveSharedMemory(path_);
    RunDirectories::Remove(path_);
  }
  OwnDirectory(const OwnDirectory&) = delete;
  OwnDirectory& operator=(const OwnDirectory&) = delete;
  const std::string& path() const { return path_; }

 private:
  std::string path_;
};

struct Parts {
  std::unique_ptr<OwnDirectory> directory;
  SoakCommands commands;
  RunPage page;
  store::LiveMargins margins;
  Command command;  // Of the soak's `run`.
  Command health;
  SoakActivity activity;
  std::unique_ptr<Tracer> tracer;  // Null: the instance is not traced.
};

std::string Section(const std::string& title, const std::string& file, size_t bytes_max) {
  const std::string head = "--- " + title.substr(0, bytes_max / 2) + "\n";
  const std::string tail = TailOf(file, bytes_max - head.size() - 1);
  return head + tail + (tail.empty() || tail.ends_with('\n') ? "" : "\n");
}

class RunningSoak : public Soak {
 public:
  RunningSoak(const config::Config& config, const config::Soak& soak, Parts parts)
      : parts_(std::move(parts)),
        counts_(parts_.directory->path() + "/spool", store::LiveCounts::Ended::kDelete),
        starts_(parts_.directory->path() + "/spool"),
        code_(config.root, parts_.directory->path(), parts_.commands.simulated() != nullptr),
        insists_on_simulated_(config.clock == "simulated"),
        servers_(parts_.commands, parts_.activity, tree_),
        events_(config.root, parts_.commands.OfSystem({}, nullptr, "output"), soak.timeouts, tree_, starts_),
        load_(parts_.command, parts_.commands, tree_),
        health_(soak, parts_.command.output, parts_.health),
        signals_(parts_.commands, parts_.command.output) {
    for (const SoakServer& server : servers_.all()) kept_.Add(server.config().name, server.output());
    kept_.Add("the load", parts_.command.output);
    if (!parts_.tracer) return;
    for (const config::Server& server : soak.servers)
      parts_.tracer->GiveTo(server.name, servers_.Find(server.name)->command());
    examination_.emplace(*parts_.tracer, parts_.commands, servers_, load_, tree_);
  }
  ~RunningSoak() override {
    code_.Look(tree_.Find());
    if (Links* const links = parts_.commands.links())
      for (const SoakServer& server : servers_.all()) links->StallDisk(server.config().name, false);
    servers_.ContinueAll();  // The load may need them to end.
  }

  Result<void> Start(const std::atomic<int>& stop) {
    stop_ = &stop;
    const auto restarts_program = [](const config::SoakEvent& one) {
      return config::KindOf(one).Restarts() && !one.of_server;
    };
    if (std::ranges::any_of(config::FaultsIn(parts_.commands.soak()), restarts_program))
      if (auto asked = starts_.AskForNotes(); !asked) return asked;
    if (auto started = servers_.Start(stop, folders_); !started) return started;
    // What the set-up has written is durable.
    for (const SoakServer& server : servers_.all())
      if (parts_.commands.relaying().keeps_unsynced) parts_.commands.links()->KeepUnsynced(server.config().name, true);
    return load_.Start();
  }

  Result<SoakState> Now() override {
    SoakState state{.at_ns = parts_.commands.NowNs(), .real_ns = NowNsOn(nullptr)};
    auto counts = counts_.Read();
    if (!counts) return std::unexpected(counts.error());
    state.counts = *std::move(counts);
    ReadOutput(state.at_ns);
    AddActivities(state.counts);
    state.times = counts_.times();
    state.margins = parts_.margins.Take();
    return WithTheRest(std::move(state));
  }

  Result<SoakState> NowWithoutCounts() override {
    SoakState state{.at_ns = parts_.commands.NowNs(), .real_ns = NowNsOn(nullptr)};
    ReadOutput(state.at_ns);
    return WithTheRest(std::move(state));
  }

  void RestUntil(int64_t end_ns) override { parts_.activity.RestUntil(parts_.commands.simulated(), end_ns); }
  Result<int> Arm(const Armed& armed) override { return parts_.page.Arm(armed); }
  Made MadeOf(int number) const override { return parts_.page.Look(number); }
  void Disarm(int number) override { parts_.page.Disarm(number); }
  Result<void> Hold(std::span<const model::Fault> faults, int64_t end_ns) override {
    return parts_.page.Hold(faults, end_ns);
  }
  uint64_t Held() const override { return parts_.page.Held(); }
  void Release() override { parts_.page.Release(); }
  void SetCost(model::SiteId loop, int64_t each_ns, uint32_t process) override {
    parts_.page.SetCost(loop, each_ns, process);
    parts_.activity.SetCost(loop, each_ns);
  }
  uint64_t Paid() const override { return parts_.page.Paid() + parts_.activity.Paid(); }
  std::vector<store::LiveSlot> Slots() const override { return counts_.Slots(); }
  model::ProcessName NameOf(const store::LiveProcess& process) const override {
    const SoakServer* server = servers_.OwnerOf(process.pid);
    if (server == nullptr) return {process.program};
    return {process.program, server->config().name, KindOf(process.pid)};
  }
  std::vector<std::string> Modules() const override {
    return store::ReadModuleNames(parts_.directory->path() + "/spool");
  }

  Result<void> Begin(const config::SoakEvent& event) override {
    unpaused_ns_ = INT64_MAX;
    strikes_.erase(event.name);
    auto begun =
        strikes_.try_emplace(event.name, event, parts_.commands, servers_, events_, parts_.activity, tree_, overlaps_)
            .first->second.Begin(*stop_);
    if (config::Kills(event)) {
      health_.NoteKilled(EffectOf(event).struck.size());
      signals_.NoteKilled(EffectOf(event).struck.size());
    }
    return begun;
  }
  Result<void> Finish(const config::SoakEvent& event) override {
    const auto ended = strikes_.contains(event.name) ? strikes_.at(event.name).Finish() : Result<void>();
    if (std::ranges::none_of(strikes_, [](const auto& named) { return named.second.lasts(); }))
      unpaused_ns_ = parts_.commands.NowNs() + kFrozenLagNs;
    return ended ? events_.Finish(event) : ended;
  }
  Effect EffectOf(const config::SoakEvent& event) override {
    return strikes_.contains(event.name) ? strikes_.at(event.name).EffectSoFar() : Effect();
  }
  Result<Verified> Verify(int64_t trigger_ns, int64_t timeout_ns) override {
    std::function<void()> end_load;
    if (!servers_.all().empty()) end_load = [this] { load_.End(); };
    return RunVerify(parts_.commands, trigger_ns, timeout_ns, end_load, *stop_);
  }
  Result<void> AddFreshLoad() override {
    const Command copy = CopyOfLoad(parts_.commands, 1);
    fresh_health_.emplace(parts_.commands.soak(), copy.output, parts_.health);
    return fresh_load_.emplace(copy, parts_.commands, tree_).Start();
  }

  LogTally& ReadLogs() override { return logs_.Read(tree_.Find()); }
  void MarkKeptLogs(const std::string& text) override { kept_.Mark(text, parts_.commands.NowNs()); }
  std::vector<model::ServerLog> TakeKeptLogs() override { return kept_.Take(parts_.commands.NowNs()); }
  std::string WhyUnseen(const std::string& server) override {
    for (const pid_t pid : tree_.Find())
      if (const SoakServer* owner = servers_.OwnerOf(pid); owner != nullptr && owner->config().name == server)
        if (std::string why = WhyNoActivity(pid); !why.empty()) return why;
    return "";
  }
  Examination* examination() override { return examination_ ? &*examination_ : nullptr; }
  std::string WhyNoHealth() const override { return health_.WhyNone(); }
  std::string Output() const override {
    if (servers_.all().empty()) return TailOf(parts_.command.output, kOutputTail);
    const size_t share = kOutputTail / (servers_.all().size() + 1);
    std::string text;
    for (const SoakServer& server : servers_.all())
      text += Section("server " + server.config().name, server.output(), share);
    return text + Section("load", parts_.command.output, share);
  }

 private:
  void AddActivities(store::Counts& counts) {
    for (const store::LiveProcess& process : counts_.processes())
      if (process.order < store::kCannotFollow &&
          process.order > std::exchange(newest_process_, std::max(newest_process_, process.order)))
        if (const SoakServer* server = servers_.OwnerOf(process.pid)) parts_.activity.NoteHooks(server->config().name);
    const auto of_hooks = std::ssize(counts);
    parts_.activity.AddTo(counts);
    signals_.AddTo(counts);
    std::sort(counts.begin() + of_hooks, counts.end());
    std::ranges::inplace_merge(counts, counts.begin() + of_hooks);
  }

  // The first step frees what the look before has read, so the readers of health and of ready lines miss nothing by it.
  void ReadOutput(int64_t now_ns) {
    for (const SoakServer& server : servers_.all()) logs_.Look(server.output());
    logs_.Look(parts_.command.output);
    kept_.Look(now_ns);
    if (examination_) examination_->Look();
    parts_.activity.CountLogLines();
  }

  // Why a line that decides the trial may have been missed. Empty is the rule.
  std::string MissedOutput() const {
    for (const SoakServer& server : servers_.all())
      if (server.MayBeReadyUnseen()) return "server " + server.config().name + ": " + server.WhatIsAwaited();
    return health_.has_read_all()
               ? ""
               : "the load printed faster than CSnake could read, so its reports may have been missed";
  }

  Result<SoakState> WithTheRest(SoakState state) {
    if (const auto fits = folders_.Look(); !fits) return std::unexpected(fits.error());
    state.folder_bytes = folders_.bytes();
    state.processes = counts_.processes();
    LookAtMachine(state);
    state.shared_file = files_.Shared();
    if (const auto looked = health_.Look(state.at_ns); !looked) return std::unexpected(looked.error());
    const bool is_of_copy = fresh_health_ && !parts_.commands.soak().AsksForHealth();
    if (const auto looked = is_of_copy ? fresh_health_->Look(state.at_ns) : Result<void>(); !looked)
      return std::unexpected(looked.error());
    if (const auto& health = (is_of_copy ? *fresh_health_ : health_).newest()) {
      state.health = health->value;
      state.health_at_ns = health->at_ns;
      state.health_reports = health->reports;
    }
    auto failure = signals_.Look(state.at_ns);
    if (!failure) return std::unexpected(failure.error());
    state.signal_failure = *std::move(failure);
    state.headroom = signals_.Headroom();
    state.signals = signals_.Values();
    state.health_is_whole = health_.IsWhole();
    if (std::string remark = health_.TakeRemark(); !remark.empty()) state.remarks.push_back(std::move(remark));
    health_.warnings().MoveTo(state.remarks);
    if (events_.HasCommand()) commanded_ns_ = state.at_ns;
    if (state.at_ns >= std::max(unpaused_ns_, commanded_ns_ + kFrozenLagNs)) {
      if (!parts_.activity.StopsServers()) servers_.EndFrozenOnes();
      load_.EndIfFrozen();
    }
    if (const SimulatedClock* simulated = parts_.commands.simulated()) state.keeps_real_time = simulated->Refusal();
    servers_.Look(state);
    events_.Look(state);
    for (auto& [name, strike] : strikes_) strike.Look();
    state.offers = {health_.warnings().sent(), parts_.activity.MessagesOfLoad()};
    if (Links* links = parts_.commands.links()) state.spoiled = links->Failure();
    if (missed_output_.empty()) missed_output_ = MissedOutput();
    if (state.spoiled.empty()) state.spoiled = missed_output_;
    if (!state.event_failure.empty() && !state.server_failure.empty())
      state.event_failure += "\nBefore that, " + state.server_failure;
    if (const auto looked = load_.Look(state); !looked) return std::unexpected(looked.error());
    health_.NoteRestarts(state.load_restarts);
    return state;
  }

  // In simulated time the clock knows the system's work, and other programs take nothing from it.
  void LookAtMachine(SoakState& state) {
    const SimulatedClock* const simulated = parts_.commands.simulated();
    if (simulated != nullptr) state.clock = simulated->Use();
    state.cpu_ns = simulated != nullptr ? state.clock.work_ns : tree_.CpuNs();
    if ((readings_ < kFilesEvery ? state.at_ns : state.real_ns) - read_ns_ >= kPressureEvery) {
      if (simulated == nullptr) pressure_ = meter_.Look(tree_.known());
      starts_.Tidy();
      if (++readings_ < kFilesEvery || readings_ % kFilesEvery == 0) {
        const std::vector<pid_t> processes = simulated != nullptr ? tree_.Find() : tree_.FindRecent();
        files_.Set(FilesWrittenBy(processes, parts_.directory->path()));
        code_.Look(processes);
      }
      read_ns_ = readings_ < kFilesEvery ? state.at_ns : state.real_ns;
    }
    state.pressure = pressure_;
    if (simulated == nullptr) return;
    state.own_clocks = {code_.own_clocks(), insists_on_simulated_};
    state.own_clocks.suspects.append_range(simulated->RealTimers());
    for (const std::string& suspect : state.own_clocks.suspects)
      state.remarks.push_back(state.own_clocks.RemarkOn(suspect));
  }

  Parts parts_;  // The directory goes last.
  ProcessTree tree_;
  store::LiveCounts counts_;
  Starts starts_;
  MappedCode code_;
  bool insists_on_simulated_;
  // The system ends from the last of these to the first.
  SoakServers servers_;
  SoakEvents events_;
  SoakLoad load_;
  Overlaps overlaps_;
  std::map<std::string, Strike> strikes_;  // The newest of each name.
  std::optional<SoakLoad> fresh_load_;
  std::optional<SoakHealth> fresh_health_;  // Of `fresh_load_`.
  SoakHealth health_;
  SoakSignals signals_;
  SoakLogs logs_{parts_.commands.simulated() != nullptr};
  KeptLogs kept_{parts_.commands.simulated() != nullptr};
  std::optional<Examination> examination_;
  std::string missed_output_;
  FileClaims files_;
  FolderWatch folders_{parts_.commands};
  const std::atomic<int>* stop_ = &kNeverStop;
  uint32_t newest_process_ = 0;  // Of those with hooks.
  unsigned readings_ = 0;
  PressureMeter meter_;
  Pressure pressure_;
  int64_t read_ns_ = 0;
  int64_t commanded_ns_ = 0;  // When the command of an event was last seen. It may stop processes too.
  int64_t unpaused_ns_ = 0;   // From then on, no event explains why processes are stopped.
};

Result<Parts> Prepare(const config::Config& config, const config::Soak& soak, const model::SoakSetup& setup,
                      model::Clock clock, const Relaying& relaying, bool is_traced, const std::string& path) {
  auto directory = std::make_unique<OwnDirectory>(path);
  for (const auto& [name, value] : setup.condition.scales)
    if (!soak.scales.contains(name))
      return model::Fail(model::Code::kUnavailable, "the soak " + soak.name + " has no scale named " + name);
  std::map<std::string, std::string> settings = setup.settings;
  if (setup.condition.rate > 0) settings["rate"] = std::to_string(setup.condition.rate);
  for (const auto* scales : {&soak.scales, &setup.condition.scales})
    for (const auto& [name, value] : *scales) settings[name] = std::to_string(value);
  const bool simulates = clock == model::Clock::kSimulated;
  auto simulated = simulates ? SimulatedClock::Make(path + "/spool", config.root) : nullptr;
  if (!simulated) return std::unexpected(simulated.error());
  auto commands = SoakCommands::Make(config, soak, settings, *std::move(simulated), path, relaying);
  if (!commands) return std::unexpected(commands.error());
  Command command = commands->OfLoad("output");
  UnbufferLoad(soak, command);
  Command asking = commands->OfHelper(HealthCommandOf(soak), nullptr, "health", soak.timeouts.health_command_ns);
  auto page = RunPage::Make(path + "/spool", false);
  if (!page) return std::unexpected(page.error());
  auto margins = store::LiveMargins::Make(path + "/spool");
  if (!margins) return std::unexpected(margins.error());
  auto activity = SoakActivity::Make(soak, path, commands->links());
  if (!activity) return std::unexpected(activity.error());
  activity->GiveToLoad(command);
  auto tracer = is_traced ? Tracer::Make(path, PatternOf) : nullptr;
  if (!tracer) return std::unexpected(tracer.error());
  if (is_traced) (*tracer)->GiveTo(std::string(soak.servers.empty() ? "" : model::kLoadNode), command);
  return Parts{std::move(directory), *std::move(commands), *std::move(page),     *std::move(margins),
               std::move(command),   std::move(asking),    *std::move(activity), *std::move(tracer)};
}

}  // namespace

std::vector<model::SoakSetup> SetupsOf(const config::Soak& soak) {
  std::vector<model::SoakSetup> setups{{soak.name, {}}};
  for (const auto& [name, values] : soak.vary) {
    std::vector<model::SoakSetup> more;
    for (const model::SoakSetup& setup : setups) {
      for (const std::string& value : values) {
        more.push_back(setup);
        more.back().settings[name] = value;
      }
    }
    setups = std::move(more);
  }
  return setups;
}

Result<std::unique_ptr<Soak>> StartSoak(const config::Config& config, const config::Soak& soak,
                                        const model::SoakSetup& setup, RunDirectories& directories,
                                        const std::atomic<int>& stop, model::Clock clock, const Relaying& relaying,
                                        bool is_traced) {
  const auto path = directories.Add();
  if (!path) return std::unexpected(path.error());
  auto parts = Prepare(config, soak, setup, clock, relaying, is_traced, *path);
  if (!parts) return std::unexpected(parts.error());
  auto system = std::make_unique<RunningSoak>(config, soak, *std::move(parts));
  if (const auto started = system->Start(stop); !started) return std::unexpected(started.error());
  return system;
}

}  // namespace csnake::runner
