#include "runner/tests/execute.h"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "instrument/hooks/spool.h"
#include "runner/intercept/keeper/simulated_clock.h"
#include "runner/process/process.h"
#include "runner/process/suspensions.h"
#include "runner/recording.h"
#include "runner/run_page.h"
#include "runner/tests/hidden_failure.h"
#include "runner/tests/run_command.h"
#include "runner/tests/run_headroom.h"
#include "runner/tests/test_rules.h"
#include "runner/tests/unrecorded.h"
#include "store/spool/losses.h"
#include "store/spool/spool_reader.h"

namespace csnake::runner {
namespace {

constexpr size_t kOutputTail = 16 << 10;
constexpr size_t kOutputMax = size_t{64} << 20;  // More than a supervisor leaves.

std::string FaultVariable(const model::Fault& fault, const model::Dose& dose) {
  std::string text = model::ToHex(fault.site.value) + ":" + std::to_string(fault.value);
  for (const int64_t part : {dose.first_hit, dose.hits, dose.delay_ns, dose.total_ns})
    text += ":" + std::to_string(part);
  return text;
}

model::Run Begin(const RunRequest& request) {
  model::Run run;
  run.workload = request.target->workload.name;
  run.fault = request.fault;
  if (request.fault) run.dose = request.dose;
  run.repeat = request.repeat;
  run.clock = request.clock;
  return run;
}

// What the run's processes are to do, for all of them together.
model::Result<RunPage> MakePage(const RunRequest& request, const std::string& spool) {
  auto page = RunPage::Make(spool, request.body == Body::kHook);
  if (!page || !request.fault) return page;
  const auto armed = page->Arm({.fault = *request.fault, .dose = request.dose});
  if (!armed) return std::unexpected(armed.error());
  return page;
}

// A program of older wrappers never maps the page, and takes part all the same. `unrecorded` are counted already.
uint64_t NotFollowing(const Exit& exit, const model::Run& run, uint64_t unrecorded) {
  const auto old = run.losses.find(std::string(store::kOldWrappers));
  const auto lost = static_cast<uint64_t>(exit.lost) - std::min(static_cast<uint64_t>(exit.lost), unrecorded);
  return old == run.losses.end() ? lost : lost - std::min(lost, old->second);
}

// Turns the end of the process into the verdict of the test's own runner, and keeps the output of a failure.
void ApplyRules(const store::Workload& workload, const Command& command, Exit& exit, RunOutcome& outcome) {
  Judgement judgement{.ending = exit.ending};
  if (exit.misbehaviour.empty())
    judgement = Judge(workload, exit.ending, exit.status, [&] { return TailOf(command.output, kOutputMax); });
  exit.ending = judgement.ending;
  outcome.left_out = judgement.left_out;
  if (exit.ending == model::Ending::kPassed) {
    if (!outcome.run.fault && exit.status == 0 && !RulesOf(workload).will_fail)
      if (std::string tail = TailOf(command.output, kOutputTail); !HiddenFailure(workload.name, tail).empty())
        outcome.output = std::move(tail);
    exit.status = 0;
    return;
  }
  outcome.output = TailOf(command.output, kOutputTail);
  if (!judgement.cause.empty()) outcome.output += "\ncsnake: " + judgement.cause + "\n";
}

// Whatever the test says of itself, nothing is known of its run.
Exit WithoutSpools(Exit exit) {
  if (exit.ending == model::Ending::kPassed) exit.ending = model::Ending::kFailed;
  exit.misbehaviour = "it deleted the folder in " CSNAKE_ENV_SPOOL ", which holds the record of its run";
  return exit;
}

model::Result<Exit> ExecuteOn(model::Clock clock, Command command, const std::string& spool, const std::string& root,
                              const std::atomic<int>& stop, RunOutcome& outcome) {
  const int64_t begin_ns = NowNsOn(nullptr);
  if (clock == model::Clock::kSimulated) {
    const auto simulated = SimulatedClock::Make(spool, root);
    if (!simulated) return std::unexpected(simulated.error());
    (*simulated)->GiveTo(command);
  }
  auto exit = Execute(command, stop);
  if (command.clock) {
    outcome.needs_real_time = command.clock->Refusal();
    const ClockUse use = command.clock->Use();
    outcome.run.work_ns = use.work_ns + use.disk_ns + use.network_ns;
  }
  if (exit) outcome.wall_ns = command.clock ? NowNsOn(nullptr) - begin_ns : exit->wall_ns;
  return exit;
}

model::Result<RunOutcome> ExecuteOnce(const RunRequest& request, const std::string& root, RunDirectories& directories,
                                      const std::atomic<int>& stop) {
  const auto directory = directories.Add();
  if (!directory) return std::unexpected(directory.error());
  const auto prepared = PrepareRun(request, root, *directory);
  const auto page = MakePage(request, *directory + "/spool");
  // Only a delay has a dose that the headroom could follow.
  const bool measures = !request.fault || request.fault->kind == model::Kind::kDelay;
  const auto headroom = measures ? RunHeadroom::Start(*directory + "/spool") : nullptr;
  if (!prepared || !page || !headroom) {
    RunDirectories::Remove(*directory);
    return std::unexpected(!prepared ? prepared.error() : !page ? page.error() : headroom.error());
  }
  const Command& command = prepared->command;
  const Unrecorded unrecorded(*directory + "/spool");
  RunOutcome outcome{.run = Begin(request)};
  auto exit = ExecuteOn(request.clock, command, *directory + "/spool", root, stop, outcome);
  if (measures) outcome.run.headroom = (*headroom)->End();
  std::error_code ignored;
  const bool has_spools = std::filesystem::exists(*directory + "/spool", ignored);
  if (exit && !has_spools) *exit = WithoutSpools(*exit);
  const auto read = exit && has_spools ? store::ReadSpools(*directory + "/spool", outcome.run) : model::Result<void>();
  outcome.modules = store::ReadModuleNames(*directory + "/spool");
  if (exit) ApplyRules(request.target->workload, command, *exit, outcome);
  RunDirectories::Remove(*directory);
  if (!exit) return std::unexpected(exit.error());
  if (!read) return std::unexpected(read.error());
  outcome.run.ending = exit->ending;
  outcome.run.status = exit->status;
  outcome.misbehaviour = exit->misbehaviour;
  if (!exit->misbehaviour.empty()) outcome.output += "\ncsnake: " + exit->misbehaviour + "\n";
  const uint64_t restricted = unrecorded.Count();
  if (restricted > 0) outcome.run.losses[std::string(store::kNotRecorded)] += restricted;
  if (request.records && outcome.run.processes == 0) ++outcome.run.losses[std::string(store::kSpoolMissing)];
  if (auto good = CheckRoom(outcome.run, directories.path(), RoomIn(directories.path())); !good)
    return std::unexpected(good.error());
  if (const uint64_t lost = NotFollowing(*exit, outcome.run, restricted); lost > 0) {
    outcome.lost_program = exit->lost_program;
    outcome.run.losses[std::string(store::kNotFollowed)] += lost;
  }
  if (!outcome.needs_real_time.empty()) ++outcome.run.losses[std::string(store::kKeptRealTime)];
  // No hook ran, or the body did not end: it lasted as long as the process.
  if (outcome.run.body_ns == 0) outcome.run.body_ns = std::max<int64_t>(1, exit->wall_ns - outcome.run.start_ns);
  return outcome;
}

bool CanBeBaseline(const RunOutcome& outcome) {
  return outcome.run.ending == model::Ending::kPassed && outcome.left_out.empty() && outcome.run.processes > 0 &&
         !outcome.run.losses.contains(std::string(store::kOldWrappers));
}

// Simulated time comes first, because a test that mostly waits takes minutes in real time. A test may also spin in simulated
// time, so that first try is short, and only the run in real time tells how long a second try may take.
model::Result<RunOutcome> ExecuteOnBoth(RunRequest request, const std::string& root, RunDirectories& directories,
                                        const std::atomic<int>& stop) {
  constexpr int64_t kFirstTryNs = 20'000'000'000;
  constexpr int64_t kSlower = 10;  // On one core, which other programs may share.
  request.tries_both = false;
  const auto simulate = [&](int64_t limit_ns) {
    RunRequest again = request;
    again.clock = model::Clock::kSimulated;
    again.real_timeout_ns = std::min({request.timeout_ns, request.real_timeout_ns, limit_ns});
    return ExecuteOnce(again, root, directories, stop);
  };
  const auto will_do = [](const model::Result<RunOutcome>& one) {
    return one ? CanBeBaseline(*one) && WhyNotSimulated(*one).empty() : one.error().code == model::Code::kInterrupted;
  };
  auto simulated = simulate(kFirstTryNs);
  if (will_do(simulated) || (simulated && simulated->wall_ns >= request.real_timeout_ns)) return simulated;
  RunRequest in_real_time = request;
  in_real_time.clock = model::Clock::kReal;
  in_real_time.timeout_ns = std::min(request.timeout_ns, request.real_timeout_ns);
  auto real = ExecuteRun(in_real_time, root, directories, stop);
  if (!real || !CanBeBaseline(*real)) return real;
  if (simulated && simulated->wall_ns >= kFirstTryNs && kSlower * real->wall_ns > kFirstTryNs)
    simulated = simulate(kSlower * real->wall_ns);
  if (will_do(simulated)) return simulated;
  real->needs_real_time = simulated ? WhyNotSimulated(*simulated) : simulated.error().message;
  return real;
}

}  // namespace

std::vector<std::pair<std::string, std::string>> RuntimeVariables(const RunRequest& request, std::string_view spool) {
  // A process that has become another user cannot follow the link to the spools (run_directories.h).
  std::error_code error;
  const std::string real = std::filesystem::is_symlink(spool, error) ? std::filesystem::canonical(spool, error).string()
                                                                     : std::string(spool);
  std::vector<std::pair<std::string, std::string>> variables = {
      {CSNAKE_ENV_SPOOL, error ? std::string(spool) : real},
      {CSNAKE_ENV_BODY, request.body == Body::kHook ? "hook" : "process"}};
  if (!request.fault) return variables;
  variables.emplace_back(CSNAKE_ENV_FAULT, FaultVariable(*request.fault, request.dose));
  if (const model::ServerId& server = request.dose.server; server.number > 0)
    variables.emplace_back(CSNAKE_ENV_SERVER,
                           model::ToHex(server.main_loop.value) + ":" + std::to_string(server.number));
  variables.emplace_back(CSNAKE_ENV_ASSERT, "continue");
  return variables;
}

model::Result<RunOutcome> ExecuteRun(const RunRequest& request, const std::string& root, RunDirectories& directories,
                                     const std::atomic<int>& stop) {
  if (request.tries_both) return ExecuteOnBoth(request, root, directories, stop);
  const int64_t suspended_ns = SuspendedNs();
  auto outcome = ExecuteOnce(request, root, directories, stop);
  // The time-outs of a test say nothing after a suspension.
  if (outcome && SuspendedNs() > suspended_ns && stop.load() < kStopNow)
    outcome = ExecuteOnce(request, root, directories, stop);
  if (!outcome || outcome->misbehaviour.empty() || outcome->run.ending == model::Ending::kTimedOut) return outcome;
  return ExecuteOnce(request, root, directories, stop);
}

std::string WhyNotSimulated(const RunOutcome& outcome) {
  if (!outcome.needs_real_time.empty()) return outcome.needs_real_time;
  return outcome.run.ending == model::Ending::kPassed ? "" : "it passes only in real time";
}

}  // namespace csnake::runner
