#include "runner/tests/strikes/test_servers.h"

#include <fmt/format.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <system_error>
#include <utility>

#include "runner/examine/sockets.h"
#include "runner/intercept/keeper/packets.h"
#include "runner/process/process_stat.h"

namespace csnake::runner {
namespace {

pid_t IdOfNode(const std::string& node) { return static_cast<pid_t>(std::strtol(node.c_str(), nullptr, 10)); }

}  // namespace

std::set<pid_t> ListenersAmong(std::span<const pid_t> processes) {
  std::set<pid_t> listeners;
  const auto living = std::ranges::find_if(processes, [](pid_t process) { return !ProgramOf(process).empty(); });
  if (living == processes.end()) return listeners;
  const std::map<uint64_t, SocketState> table = SocketTableOf(*living);
  for (const pid_t process : processes)
    for (const uint64_t inode : SocketsOf(process))
      if (const auto found = table.find(inode);
          found != table.end() && (found->second.listens || (!found->second.is_stream && found->second.peer_port == 0)))
        listeners.insert(process);
  return listeners;
}

std::set<std::string> ResidentPrograms(std::span<const CountedProcess> hooked, const model::Trace& trace,
                                       int64_t length_ns) {
  std::map<pid_t, int> votes;
  for (const model::Occurrence& one : trace.occurrences) {
    const model::Action& action = trace.ActionOf(one);
    if (action.kind == model::StepKind::kAccept) votes[IdOfNode(action.node)] = 0;
    if (action.kind == model::StepKind::kExit && action.text.starts_with("exit") && 2 * one.age_ns < length_ns)
      votes.try_emplace(IdOfNode(action.node), -1);
  }
  std::map<std::string, int> sums;
  for (const CountedProcess& one : hooked)
    if (!std::ranges::contains(hooked, one.parent, &CountedProcess::pid))
      sums[one.program] += votes.try_emplace(one.pid, 1).first->second;
  std::set<std::string> programs;
  for (const auto& [program, sum] : sums)
    if (sum > 0) programs.insert(program);
  return programs;
}

bool IsStopped(pid_t process) { return StatOf(process).value_or({}).state == 'T'; }

size_t ThreadCountOf(pid_t process) {
  std::error_code error;
  const std::filesystem::directory_iterator threads(fmt::format("/proc/{}/task", process), error);
  return static_cast<size_t>(std::distance(threads, {}));
}

void HoldClients(ProcessTree& tree, std::span<const CountedProcess> hooked, const std::set<pid_t>& listeners) {
  std::set<pid_t> serving;
  for (const pid_t pid : tree.Find()) {
    if (listeners.contains(pid) || serving.contains(ParentOf(pid)))
      serving.insert(pid);
    else if (const auto process = tree.Hold(pid); process && !std::ranges::contains(hooked, pid, &CountedProcess::pid))
      process->Signal(SIGSTOP);
  }
}

TestServers::TestServers(std::span<const CountedProcess> hooked, pid_t first, std::set<pid_t> listeners,
                         const std::set<std::string>& residents, const model::Trace& trace) {
  for (const model::Action& action : trace.actions)
    if (action.kind == model::StepKind::kAccept) listeners.insert(IdOfNode(action.node));
  listeners.insert(first);
  for (const CountedProcess& one : hooked)
    if (residents.contains(one.program)) listeners.insert(one.pid);
  const bool has_any =
      std::ranges::any_of(hooked, [&](const CountedProcess& one) { return listeners.contains(one.pid); });
  for (size_t i = 0; i < hooked.size(); ++i) {
    const CountedProcess& one = hooked[i];
    const auto parent = by_id_.find(one.parent);
    const bool is_fork =
        parent != by_id_.end() && processes_[parent->second].program == one.program && one.parent != first;
    if (!is_fork && has_any && !listeners.contains(one.pid)) continue;
    parents_.push_back(is_fork ? parent->second : processes_.size());
    Add(one, i, {.program = one.program, .is_fork = is_fork, .is_first = one.pid == first});
  }
  NumberNodes();
  for (const model::Occurrence& one : trace.occurrences)
    if (const model::Action& action = trace.ActionOf(one); action.kind == model::StepKind::kExit)
      if (const auto server = by_id_.find(IdOfNode(action.node)); server != by_id_.end())
        processes_[server->second].end_ns = one.at_ns;
}

void TestServers::Add(const CountedProcess& process, size_t place, model::TestProcess server) {
  places_[place] = by_id_[process.pid] = processes_.size();
  processes_.push_back(std::move(server));
}

void TestServers::NumberNodes() {
  std::map<std::string, int> all, numbered;
  for (const model::TestProcess& one : processes_) all[one.program] += one.is_fork ? 0 : 1;
  for (size_t i = 0; i < processes_.size(); ++i) {
    model::TestProcess& one = processes_[i];
    one.node = one.is_fork            ? processes_[parents_[i]].node
               : all[one.program] > 1 ? fmt::format("{} {}", one.program, ++numbered[one.program])
                                      : one.program;
  }
}

model::Trace TestServers::Named(const model::Trace& trace) const {
  const auto name_of = [&](const std::string& node) {
    const auto server = by_id_.find(IdOfNode(node));
    return server == by_id_.end() ? "" : processes_[server->second].node;
  };
  model::Trace named;
  std::map<model::Action, size_t> numbers;
  for (model::Occurrence one : trace.occurrences) {
    model::Action action = trace.ActionOf(one);
    action.node = name_of(action.node);
    action.peer = name_of(action.peer);
    if (action.node.empty()) continue;
    const auto [number, is_new] = numbers.try_emplace(action, named.actions.size());
    if (is_new) named.actions.push_back(std::move(action));
    one.action = number->second;
    named.occurrences.push_back(std::move(one));
  }
  return named;
}

}  // namespace csnake::runner
