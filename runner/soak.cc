#include "runner/soak.h"

#include <time.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "config/placeholders.h"
#include "runner/execute.h"
#include "runner/process.h"
#include "runner/process_tree.h"
#include "runner/soak_events.h"
#include "runner/soak_health.h"
#include "runtime/spool.h"
#include "store/spool_reader.h"

namespace csnake::runner {
namespace {

using model::Code;
using model::Fail;
using model::Result;
using Settings = std::map<std::string, std::string>;

constexpr size_t kOutputTail = 16 << 10;
constexpr int64_t kHealthTimeout = 10'000'000'000;  // Of a health command.
constexpr int64_t kPressureEvery = 900'000'000;     // Reading it costs a file for each thread.

int64_t Monotonic() {
  timespec now{};
  clock_gettime(CLOCK_MONOTONIC, &now);
  return int64_t{now.tv_sec} * 1'000'000'000 + now.tv_nsec;
}

Result<std::string> Fill(const std::string& text, const Settings& settings) {
  for (const std::string& name : config::PlaceholdersIn(text)) {
    if (settings.contains(name)) continue;
    std::string known;
    for (const auto& [setting, value] : settings) known += (known.empty() ? "" : ", ") + setting;
    return Fail(Code::kInvalidArgument, "\"" + text + "\": {" + name + "} is no setting of this soak; " +
                                            (known.empty() ? "it has none" : "there are: " + known) +
                                            " (vary in csnake.yml)");
  }
  return config::Fill(text, settings);
}

Result<std::vector<std::string>> Fill(std::vector<std::string> texts, const Settings& settings) {
  for (std::string& text : texts) {
    auto filled = Fill(text, settings);
    if (!filled) return std::unexpected(filled.error());
    text = *std::move(filled);
  }
  return texts;
}

// All processes of the soak get this: it is recorded, and can be armed, from its start on.
Result<std::vector<std::string>> Environment(const config::Soak& soak, const Settings& settings,
                                             const std::string& directory) {
  std::vector<std::string> environment = TargetEnvironment();
  for (const auto& [name, text] : soak.env) {
    const auto value = Fill(text, settings);
    if (!value) return std::unexpected(value.error());
    SetVariable(environment, name + "=" + *value);
  }
  const RunRequest request{.body = Body::kProcess};
  for (const auto& [name, value] : RuntimeVariables(request, directory + "/spool"))
    SetVariable(environment, name + "=" + value);
  for (const char* name : {"TMPDIR", "TEST_TMPDIR"}) SetVariable(environment, name + ("=" + directory + "/tmp"));
  return environment;
}

// What a run directory is removed with, after everything that writes there has ended.
class OwnDirectory {
 public:
  explicit OwnDirectory(std::string path) : path_(std::move(path)) {}
  ~OwnDirectory() { RunDirectories::Remove(path_); }
  OwnDirectory(const OwnDirectory&) = delete;
  OwnDirectory& operator=(const OwnDirectory&) = delete;
  const std::string& path() const { return path_; }

 private:
  std::string path_;
};

struct Parts {
  std::unique_ptr<OwnDirectory> directory;
  Settings settings;
  Command command;  // Of the soak itself.
  Command health;
  RunPage page;
};

class RunningSoak : public Soak {
 public:
  RunningSoak(const config::Config& config, const config::Soak& soak, Parts parts, Process process)
      : parts_(std::move(parts)),
        process_(std::move(process)),
        counts_(parts_.directory->path() + "/spool", store::LiveCounts::Ended::kDelete),
        health_(soak, parts_.command.output, parts_.health),
        events_(config.root, parts_.command, tree_) {
    tree_.AddSupervisor(process_.supervisor());
  }

  Result<SoakState> Now() override {
    SoakState state{.at_ns = Monotonic()};
    auto counts = counts_.Read();
    if (!counts) return std::unexpected(counts.error());
    state.counts = *std::move(counts);
    state.times = counts_.times();
    state.processes = counts_.processes();
    state.cpu_ns = tree_.CpuNs();
    if (state.at_ns - pressure_ns_ >= kPressureEvery) {
      pressure_ = meter_.Look(tree_.known());
      pressure_ns_ = state.at_ns;
    }
    state.pressure = pressure_;
    state.lost_program = process_.LostProgram();
    if (const auto looked = health_.Look(state.at_ns); !looked) return std::unexpected(looked.error());
    if (const auto& health = health_.newest()) {
      state.health = health->value;
      state.health_at_ns = health->at_ns;
    }
    if (state.at_ns >= unpaused_ns_) process_.EndIfFrozen();
    state.running = process_.Running();
    if (state.running) return state;
    const auto exit = process_.End();
    state.ending = exit ? ToText(*exit) : exit.error().message;
    state.ended_well = exit && exit->ending == model::Ending::kPassed;
    return state;
  }

  Result<int> Arm(const Armed& armed) override { return parts_.page.Arm(armed); }
  Made MadeOf(int number) const override { return parts_.page.Look(number); }
  void Disarm(int number) override { parts_.page.Disarm(number); }
  Result<void> Hold(std::span<const model::Fault> faults, int64_t end_ns) override {
    return parts_.page.Hold(faults, end_ns);
  }
  uint64_t Held() const override { return parts_.page.Held(); }
  void Release() override { parts_.page.Release(); }
  std::vector<store::LiveSlot> Slots() const override { return counts_.Slots(); }
  std::vector<std::string> Modules() const override {
    return store::ReadModuleNames(parts_.directory->path() + "/spool");
  }

  Result<void> Begin(const config::SoakEvent& event) override {
    config::SoakEvent filled = event;
    auto run = Fill(event.run, parts_.settings);
    if (!run) return std::unexpected(run.error());
    filled.run = *std::move(run);
    unpaused_ns_ = INT64_MAX;
    return events_.Begin(filled);
  }
  Result<void> Finish(const config::SoakEvent& event) override {
    unpaused_ns_ = Monotonic() + kFrozenLagNs;
    return events_.Finish(event);
  }

  LogCounts TakeLogs() override { return logs_.Take(tree_.Find(), parts_.command.output); }
  std::string WhyNoHealth() const override { return health_.WhyNone(); }
  std::string Output() const override { return TailOf(parts_.command.output, kOutputTail); }

 private:
  Parts parts_;  // The directory goes last.
  Process process_;
  ProcessTree tree_;
  store::LiveCounts counts_;
  SoakHealth health_;
  SoakEvents events_;
  SoakLogs logs_;
  PressureMeter meter_;
  Pressure pressure_;
  int64_t pressure_ns_ = 0;
  int64_t unpaused_ns_ = 0;  // From then on, no event explains why processes are stopped.
};

Result<Parts> Prepare(const config::Config& config, const config::Soak& soak, const Settings& settings,
                      const std::string& path) {
  auto directory = std::make_unique<OwnDirectory>(path);
  auto environment = Environment(soak, settings, path);
  auto arguments = Fill(soak.run, settings);
  auto health = Fill(soak.health_run, settings);
  for (const auto* error : {environment ? nullptr : &environment.error(), arguments ? nullptr : &arguments.error(),
                            health ? nullptr : &health.error()})
    if (error != nullptr) return std::unexpected(*error);
  const std::string where = soak.dir.empty() ? config.root : (std::filesystem::path(config.root) / soak.dir).string();
  Command command{*arguments, *environment, where, path + "/output", kNoTimeout};
  command.grace_ns = kSystemGraceNs;
  UnbufferLoad(soak, command);
  // What asks for the health is no part of the system: it neither counts nor makes a fault.
  Command asking{*health, *environment, where, path + "/health", kHealthTimeout};
  SetVariable(asking.environment, CSNAKE_ENV_SPOOL "=");
  auto page = RunPage::Make(path + "/spool", false);
  if (!page) return std::unexpected(page.error());
  return Parts{std::move(directory), settings, std::move(command), std::move(asking), *std::move(page)};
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
                                        const model::SoakSetup& setup, RunDirectories& directories) {
  const auto path = directories.Add();
  if (!path) return std::unexpected(path.error());
  auto parts = Prepare(config, soak, setup.settings, *path);
  if (!parts) return std::unexpected(parts.error());
  auto process = Process::Start(parts->command);
  if (!process) return std::unexpected(process.error());
  if (const auto begun = process->AwaitStart(); !begun) return std::unexpected(begun.error());
  return std::make_unique<RunningSoak>(config, soak, *std::move(parts), *std::move(process));
}

}  // namespace csnake::runner
