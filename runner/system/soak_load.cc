#include "runner/system/soak_load.h"

#include <fmt/format.h>

#include <csignal>
#include <string>
#include <utility>

namespace csnake::runner {
namespace {

using model::Result;

constexpr int64_t kAtOnceNs = 1'000'000'000;  // A load that fails sooner did no work,
constexpr int64_t kPauseNs = 500'000'000;     // and waits this long, so that its starts are no load of their own.
constexpr int kFreshSearches = 4;
constexpr int kAttempts = 3;  // Of one that has never worked.

}  // namespace

SoakLoad::SoakLoad(Command command, const SoakCommands& commands, ProcessTree& system)
    : command_(std::move(command)), commands_(commands), system_(system) {}

SoakLoad::~SoakLoad() {
  if (is_paused_) Continue();
  if (process_) EndInTurn(*process_, commands_);
}

void SoakLoad::End() {
  if (process_) EndInTurn(*process_, commands_);
  process_.reset();
}

void SoakLoad::Pause() {
  is_paused_ = true;
  own_.Signal(SIGSTOP);
}

void SoakLoad::Continue() {
  is_paused_ = false;
  own_.Signal(SIGCONT);
}

Result<void> SoakLoad::Start() {
  auto process = Process::Start(command_);
  if (!process) return std::unexpected(process.error());
  if (auto begun = process->AwaitStart(); !begun) return begun;
  system_.AddSupervisor(process->supervisor());
  own_.AddSupervisor(process->supervisor());
  process_.emplace(*std::move(process));
  searches_ = 0;
  return {};
}

Result<void> SoakLoad::NoteEnd(const Result<Exit>& exit, const SoakState& state) {
  const config::Soak& soak = commands_.soak();
  const bool passed = exit && exit->ending == model::Ending::kPassed;
  const bool lasted = exit && exit->wall_ns >= kAtOnceNs;
  const bool prints_health = soak.ReportsHealth() && !soak.AsksForHealth();
  has_worked_ |= prints_health ? state.health.has_value() || (passed && lasted) : passed || lasted;
  if (!passed)
    failure_ =
        commands_.Explain("ended with " + (exit ? EndingOf(*exit, soak.timeouts) : exit.error().message), command_);
  next_start_ns_ = commands_.NowNs() + (passed || lasted ? 0 : kPauseNs);
  if (has_worked_ || restarts_ + 1 < kAttempts) return {};
  const std::string what = fmt::format("the load has ended {} times{}, the last time with {}", restarts_ + 1,
                                       prints_health ? " and has never reported its health" : " at once",
                                       exit ? EndingOf(*exit, soak.timeouts) : exit.error().message);
  return model::Fail(model::Code::kUnavailable, (state.server_failure.empty() ? "" : state.server_failure + "\nThen ") +
                                                    commands_.Explain(what, command_));
}

Result<void> SoakLoad::Look(SoakState& state) {
  if (process_ && state.lost_program.empty()) state.lost_program = process_->LostProgram();
  if (process_ && commands_.soak().servers.empty()) {
    state.running = process_->Running();
    if (state.running) return {};
    const auto exit = process_->End();
    state.ending = exit ? EndingOf(*exit, commands_.soak().timeouts) : exit.error().message;
    state.ended_well = exit && exit->ending == model::Ending::kPassed;
    return {};
  }
  if (process_ && process_->Gone()) {
    if (auto noted = NoteEnd(process_->End(), state); !noted) return noted;
    process_.reset();
  }
  if (!process_ && !is_paused_ && commands_.NowNs() >= next_start_ns_) {
    ++restarts_;
    if (auto started = Start(); !started) return started;
  }
  state.load_restarts = restarts_;
  if (state.at_ns - found_ns_ > kAtOnceNs) {
    // Half a real second is long in simulated time, so the first searches there are fresh ones.
    if (commands_.simulated() != nullptr && ++searches_ <= kFreshSearches)
      own_.Find();
    else
      own_.FindRecent();
    found_ns_ = state.at_ns;
  }
  state.of_load = own_.known();
  return {};
}

}  // namespace csnake::runner
