#include "runner/system/soak_servers.h"

#include <fmt/format.h>

#include <algorithm>
#include <csignal>
#include <ranges>
#include <utility>

namespace csnake::runner {
namespace {

using model::Code;
using model::Fail;
using model::Result;
using Phase = SoakServer::Phase;

// Most servers are ready within milliseconds, and those that take seconds need not be asked as often.
void Nap(const SoakCommands& commands, int64_t begin_ns) {
  constexpr int64_t kShareOfWait = 8, kShortestNs = 2'000'000, kLongestNs = 50'000'000;
  const int64_t now_ns = commands.NowNs();
  commands.RestUntil(now_ns + std::clamp((now_ns - begin_ns) / kShareOfWait, kShortestNs, kLongestNs));
}

}  // namespace

SoakServers::SoakServers(const SoakCommands& commands, SoakActivity& activity, ProcessTree& system)
    : commands_(commands) {
  for (const config::Server& server : commands.soak().servers)
    servers_.emplace_back(server, commands, activity, system);
}

SoakServers::~SoakServers() {
  for (SoakServer* server : std::views::reverse(started_)) server->End();
  for (SoakServer* server : std::views::reverse(started_)) server->AwaitEnd();
}

SoakServer* SoakServers::Find(const std::string& name) {
  const auto found = std::ranges::find_if(servers_, [&](const SoakServer& one) { return one.config().name == name; });
  return found == servers_.end() ? nullptr : &*found;
}

// True when all are ready.
Result<bool> SoakServers::AdvanceStart() {
  const auto is_ready = [&](const std::string& name) {
    const SoakServer* server = Find(name);
    return server != nullptr && server->phase() == Phase::kReady;
  };
  for (SoakServer& server : servers_) {
    if (server.phase() != Phase::kUnstarted) {
      server.Advance();
    } else if (std::ranges::all_of(server.config().after, is_ready)) {
      started_.push_back(&server);
      server.Join();
    }
    if (server.phase() == Phase::kEnded) return Fail(Code::kUnavailable, server.failure());
  }
  return std::ranges::all_of(servers_, [](const SoakServer& one) { return one.phase() == Phase::kReady; });
}

Result<void> SoakServers::Start(const std::atomic<int>& stop, FolderWatch& folders) {
  for (const SoakServer& server : servers_)  // A command may write into the {dir:NAME} of one that starts later.
    if (auto made = commands_.EmptyFolderOf(server.config()); !made) return made;
  SetupSteps setup(commands_, nullptr);
  const int64_t real_ns = NowNsOn(nullptr);
  for (const int64_t begin_ns = commands_.NowNs();; Nap(commands_, begin_ns)) {
    if (std::string refusal = commands_.simulated() ? commands_.simulated()->Refusal() : ""; !refusal.empty())
      return Fail(model::Cause::kKeepsRealTime, std::move(refusal));
    const auto ready = AdvanceStart();
    const auto done = ready && *ready ? setup.Advance() : ready;
    if (auto fits = folders.Look(); !fits) return fits;
    if (!done) return std::unexpected(done.error());
    if (*done) return {};
    if (stop.load() < kStopStarting) continue;
    const auto late =
        std::ranges::find_if(started_, [](const SoakServer* one) { return one->phase() != Phase::kReady; });
    return Fail(
        Code::kInterrupted,
        fmt::format(
            "the start of the system was given up after {:.0f} s{}: {}",
            static_cast<double>(NowNsOn(nullptr) - real_ns) / 1e9,
            servers_.size() < 2
                ? ""
                : fmt::format(", with {} of {} servers ready",
                              std::ranges::count(servers_, Phase::kReady, &SoakServer::phase), servers_.size()),
            late != started_.end() ? (*late)->ExplainWait("was still starting") : setup.Explain("had not ended")));
  }
}

void SoakServers::Look(SoakState& state) {
  for (SoakServer& server : servers_) {
    server.Advance();
    if (std::string remark = server.TakeRemark(); !remark.empty()) state.remarks.push_back(std::move(remark));
    if (state.lost_program.empty()) state.lost_program = server.LostProgram();
    state.server_restarts += server.restarts();
    if (server.phase() == Phase::kReady) continue;
    const bool ended = server.phase() == Phase::kEnded;
    if (!ended && state.starting_servers.empty()) state.awaited = server.WhatIsAwaited();
    (ended ? state.ended_servers : state.starting_servers).push_back(server.config().name);
    if (!ended && server.phase() != Phase::kStarting) state.down_servers.push_back(server.config().name);
    if (ended) state.server_failure += (state.server_failure.empty() ? "" : "\n") + server.failure();
  }
}

Result<void> SoakServers::Send(const std::string& name, int signal) {
  SoakServer* const server = Find(name);
  if (!server->Signal(signal)) {
    server->Advance();
    return Fail(Code::kNotFound, "server " + name + " does not run" +
                                     (server->phase() == Phase::kEnded ? ": " + server->failure() : ""));
  }
  if (signal == SIGSTOP) paused_.push_back(server);
  return {};
}

void SoakServers::Continue(const std::string& name) {
  if (SoakServer* const server = Find(name); std::erase(paused_, server) > 0) server->Signal(SIGCONT);
}

bool SoakServers::RestartOwnersOf(const std::vector<HeldProcess>& processes) {
  bool any = false;
  for (SoakServer& server : servers_) {
    if (std::ranges::none_of(processes, [&](const HeldProcess& one) { return server.Owns(one.pid()); })) continue;
    server.Restart();
    any = true;
  }
  return any;
}

const SoakServer* SoakServers::OwnerOf(pid_t pid) const {
  const auto owner = std::ranges::find_if(servers_, [&](const SoakServer& one) { return one.Owns(pid); });
  return owner == servers_.end() ? nullptr : &*owner;
}

void SoakServers::EndFrozenOnes() {
  for (SoakServer& server : servers_) server.EndIfFrozen();
}

void SoakServers::ContinueAll() {
  for (SoakServer* server : paused_) server->Signal(SIGCONT);
  paused_.clear();
}

}  // namespace csnake::runner
