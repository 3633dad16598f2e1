#include "runner/system/soak_server.h"

#include <fmt/format.h>

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <set>
#include <system_error>
#include <utility>

#include "config/soaks/builds.h"
#include "runner/health/health_pattern.h"
#include "runner/intercept/keeper/packets.h"
#include "runner/process/listeners.h"
#include "runner/process/output.h"
#include "runner/shell.h"
#include "runner/system/ports.h"
#include "runner/system/shared_files.h"

namespace csnake::runner {
namespace {

using config::Timeouts;
using model::Code;
using model::Fail;
using model::Result;

// The command of `ready` rests for as long as it ran, or for a share of the wait so far, within these bounds.
constexpr int64_t kShareOfWait = 8, kRestMinNs = 50'000'000, kRestMaxNs = 1'000'000'000;
constexpr size_t kHeardMax = 4 << 10;  // Room for the escape sequences within an awaited text.
constexpr int64_t kForGood = INT64_MAX;
constexpr int64_t kRestartNs = 1'000'000'000;  // A service manager waits too, or a crash loop would take a whole core.

int64_t SizeOf(const std::string& path) {
  std::error_code error;
  const auto size = std::filesystem::file_size(path, error);
  return error ? 0 : static_cast<int64_t>(size);
}

}  // namespace

SoakServer::SoakServer(const config::Server& server, const SoakCommands& commands, SoakActivity& activity,
                       ProcessTree& system)
    : server_(&server),
      other_build_(config::InOtherBuild(commands.soak(), server)),
      commands_(commands),
      activity_(activity),
      system_(system),
      command_(commands.OfSystem(server.run, &server, "output." + server.name)),
      ready_command_(ReadyCommand()) {
  activity.GiveTo(server.name, command_, own_);
  command_.leaves_running = true;
  command_.terminal = !server.ready.log.empty();  // Into a file, C's stdout would hold the awaited line back.
}

Command SoakServer::ReadyCommand() const {
  return commands_.OfHelper(server_->ready.run, server_, "ready." + server_->name,
                            commands_.soak().timeouts.ready_command_ns);
}

// The command keeps the libraries that others have given to it.
void SoakServer::SwitchBuild() {
  if (other_build_ == nullptr) return;
  const Command before = commands_.OfSystem(server_->run, server_, "");
  std::swap(server_, other_build_);
  const Command after = commands_.OfSystem(server_->run, server_, "");
  command_.arguments = after.arguments;
  for (const std::string& variable : after.environment)
    if (!std::ranges::contains(before.environment, variable)) SetVariable(command_.environment, variable);
  ready_command_ = ReadyCommand();
  has_new_files_ = server_->files != other_build_->files;
}

void SoakServer::Join() {
  joins_ = true;
  Restart();
}

void SoakServer::Restart(int64_t delay_ns) {
  TakeDown();
  away_until_ns_ = delay_ns > 0 || joint_stop_ ? commands_.NowNs() + delay_ns : 0;
  if (joint_stop_) joint_stop_->NoteStart(away_until_ns_);
  Advance();
}

void SoakServer::TakeDown() {
  asked_.reset();
  setup_.reset();
  if (process_) process_->AskToEnd();
  phase_ = Phase::kEnding;
  away_until_ns_ = kForGood;
}

void SoakServer::TakePartIn(std::shared_ptr<JointStop> stop) {
  joint_stop_ = std::move(stop);
  joint_stop_->Add(server_->name);
}

// A script may have to clean up after its server, and a process that does not listen may stand for one in a container.
bool SoakServer::NeedsShutdown() {
  const std::vector<pid_t> processes = own_.Find();
  if (processes.size() != 1 || !FilesWrittenBy(processes, commands_.directory()).empty()) return true;
  const auto listening = ListeningPorts(processes.front());
  return std::ranges::none_of(SocketsOf(processes.front()),
                              [&](uint64_t socket) { return listening.contains(socket); });
}

void SoakServer::End() {
  kill_ns_ = commands_.NowNs() + commands_.LastGraceNs();
  if (!process_) return;
  if (NeedsShutdown())
    EndInTurn(*process_, commands_);
  else
    Signal(SIGKILL);
}

void SoakServer::AwaitEnd() {
  constexpr int64_t kLookNs = 10'000'000;
  for (; process_ && !process_->Gone(); commands_.RestUntil(commands_.NowNs() + kLookNs))
    if (commands_.NowNs() >= kill_ns_) Signal(SIGKILL);
}

bool SoakServer::Signal(int number) {
  if (number == SIGKILL) away_until_ns_ = kForGood;
  return own_.Signal(number);
}

void SoakServer::Advance() {
  const auto stepped = Step();
  if (stepped) return;
  failure_ = stepped.error().message;
  const bool is_restarted = server_->restarts || is_supervised_ || activity_.HasRunOutOfMemory(server_->name);
  if (is_restarted && was_ready_ && phase_ != Phase::kPreparing && away_until_ns_ != kForGood) {
    if (restarts_++ == 0) remark_ = failure_.substr(0, failure_.find(".\n")) + ", and was restarted";
    TakeDown();
    away_until_ns_ = commands_.NowNs() + kRestartNs;
    return;
  }
  phase_ = Phase::kEnded;
  asked_.reset();
  if (process_) process_->AskToEnd();
}

bool SoakServer::MayStart() {
  if (process_ && !process_->Gone()) return false;
  const int64_t now_ns = commands_.NowNs();
  if (!joint_stop_) return now_ns >= away_until_ns_;
  joint_stop_->NoteEnded(server_->name, now_ns);
  return joint_stop_->IsDue(away_until_ns_, now_ns);
}

Result<void> SoakServer::Step() {
  if (phase_ == Phase::kEnding && MayStart()) {
    joint_stop_.reset();
    if (process_ && process_->OutlastedGrace())
      remark_ = fmt::format("server {} did not end within {} of SIGTERM, so it was killed", server_->name,
                            commands_.Limit(&Timeouts::stop_ns));
    process_.reset();
    phase_ = Phase::kPreparing;
    if (joins_) setup_.emplace(commands_, server_, starts_ > 0);
    if (joins_ && starts_ > 0)
      if (auto made = commands_.EmptyFolderOf(*server_); !made) return made;
  }
  if (phase_ == Phase::kPreparing) {
    const auto prepared = setup_ ? setup_->Advance() : true;
    if (!prepared) return std::unexpected(prepared.error());
    if (!*prepared) return {};
    if (auto launched = Launch(); !launched) return launched;
  }
  if (phase_ != Phase::kStarting && phase_ != Phase::kReady) return {};
  if (auto alive = CheckAlive(); !alive || phase_ == Phase::kReady) return alive;
  const auto ready = IsReady();
  if (!ready) return Fail(Code::kUnavailable, "server " + server_->name + ": ready: " + ready.error().message);
  if (*ready) phase_ = Phase::kReady;
  was_ready_ |= *ready;
  // A server that does not get ready after a restart may be in the very outage that a trial looks for.
  if (*ready || starts_ > 1 || commands_.NowNs() - started_ns_ < commands_.soak().timeouts.ready_ns) return {};
  return Fail(Code::kUnavailable, ExplainWait("is not ready after " + commands_.Limit(&Timeouts::ready_ns)));
}

Result<void> SoakServer::Launch() {
  if (auto written = joins_ || has_new_files_ ? commands_.WriteFilesOf(*server_) : Result<void>(); !written)
    return written;
  joins_ = has_new_files_ = false;
  if (Links* const links = commands_.links()) links->HideName(server_->name, false);
  setup_.reset();
  read_to_ = SizeOf(command_.output);  // An earlier start may have printed that it is ready.
  heard_.clear();
  has_heard_all_ = true;
  answer_.clear();
  auto process = Process::Start(command_);
  const auto begun = process ? process->AwaitStart() : std::unexpected(process.error());
  if (!begun) return Fail(Code::kUnavailable, "server " + server_->name + ": " + begun.error().message);
  own_.AddSupervisor(process->supervisor());
  system_.AddSupervisor(process->supervisor());
  process_.emplace(*std::move(process));
  ++starts_;
  started_ns_ = next_question_ns_ = commands_.NowNs();
  phase_ = Phase::kStarting;
  return {};
}

Result<void> SoakServer::CheckAlive() {
  if (!process_ || process_->Running()) return {};
  const auto exit = process_->End();
  if (exit && exit->ending == model::Ending::kPassed && !process_->Gone()) return {};
  const std::string how =
      exit ? "ended with " + EndingOf(*exit, commands_.soak().timeouts) : "ended (" + exit.error().message + ")";
  if (exit && exit->ending == model::Ending::kTimedOut)
    remark_ = fmt::format("server {} was ended, because a signal had stopped it for {}", server_->name,
                          commands_.Limit(&Timeouts::frozen_ns));
  return Fail(
      Code::kUnavailable,
      commands_.Explain(fmt::format("server {}{} {}{}", server_->name, starts_ > 1 ? " was started again and" : "", how,
                                    phase_ == Phase::kStarting ? " before it was ready" : ""),
                        command_));
}

Result<bool> SoakServer::IsReady() {
  const config::Ready& ready = server_->ready;
  if (!ready.run.empty()) return AskReadyCommand();
  if (!ready.log.empty()) return HasPrinted(commands_.Fill(ready.log, server_));
  return ready.port.empty() || (process_ && Listens(process_->supervisor(), commands_.PortOf(ready.port)));
}

Result<bool> SoakServer::AskReadyCommand() {
  if (asked_) {
    if (!asked_->Gone()) return false;
    const auto exit = asked_->End();
    asked_.reset();
    if (!exit) return std::unexpected(exit.error());
    if (exit->ending == model::Ending::kPassed) return true;
    const int64_t now_ns = commands_.NowNs();
    next_question_ns_ =
        now_ns + std::clamp(std::max(exit->wall_ns, (now_ns - started_ns_) / kShareOfWait), kRestMinNs, kRestMaxNs);
    constexpr size_t kAnswerMax = 512;
    answer_ = EndingOf(*exit, commands_.soak().timeouts, &Timeouts::ready_command_ns) + ": " +
              WithoutEscapes(TailOf(ready_command_.output, kAnswerMax));
    answer_.erase(answer_.find_last_not_of(": \r\n") + 1);
  }
  if (commands_.NowNs() < next_question_ns_) return false;
  auto process = Process::Start(ready_command_);
  if (!process) return std::unexpected(process.error());
  asked_.emplace(*std::move(process));
  return false;
}

// The text needs no line end, and may lie across two reads. On its terminal a server may colour a part of it.
bool SoakServer::HasPrinted(const std::string& text) {
  bool has_printed = false;
  has_heard_all_ &= ReadNewLines(command_.output, read_to_, "", [&](const NewLines& news) {
    heard_.erase(0, heard_.size() - std::min(heard_.size(), text.size() + kHeardMax));
    heard_ += news.text;
    has_printed = has_printed || heard_.contains(text) || WithoutEscapes(heard_).contains(text);
  });
  if (has_printed) heard_ = std::string();
  return has_printed;
}

std::string SoakServer::WhatIsAwaited() const {
  if (phase_ == Phase::kEnding)
    return away_until_ns_ > 0 ? "it waits for its next start" : "it has not ended since SIGTERM";
  if (phase_ == Phase::kPreparing) return "its setup has not ended";
  const config::Ready& ready = server_->ready;
  if (!ready.port.empty()) return fmt::format("nothing listens on port {}", commands_.PortOf(ready.port));
  if (!ready.run.empty())
    return ShellWords(ready_command_.arguments) + (answer_.empty() ? " has not ended" : " ends with " + answer_);
  if (MayBeReadyUnseen()) return "it printed faster than CSnake could read, so its ready line may have been missed";
  return "it has not printed \"" + commands_.Fill(ready.log, server_) + "\"" +
         (starts_ > 1 ? " again; either this start is slow, or only the first start prints that text" : "");
}

std::string SoakServer::ExplainWait(const std::string& how) const {
  if (setup_) return setup_->Explain("had not ended");
  return commands_.Explain(fmt::format("server {} {}: {}", server_->name, how, WhatIsAwaited()), command_);
}

}  // namespace csnake::runner
