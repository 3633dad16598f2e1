#include "runner/system/examination.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "model/trials/node.h"
#include "runner/examine/sampler.h"
#include "runner/examine/sockets.h"
#include "runner/examine/tracer.h"
#include "runner/intercept/keeper/packets.h"
#include "runner/intercept/keeper/preload.h"
#include "runner/process/listeners.h"
#include "runner/system/soak_load.h"
#include "runner/system/soak_servers.h"

namespace csnake::runner {
namespace {

using model::RemedyKind;

constexpr int64_t kProcessesEveryNs = 1'000'000'000;
constexpr int kSampledProcesses = 24;  // Of one node. A server may have one for each client.

// The fields 14 to 17 of its stat: its own time and that of its ended children. The name before them may hold anything.
int64_t TreeCpuNsOf(pid_t process) {
  std::string line, field;
  std::getline(std::ifstream(fmt::format("/proc/{}/stat", process)), line);
  std::istringstream fields(line.substr(line.rfind(')') + 1));
  int64_t ticks = 0;
  for (int number = 3; number <= 17 && fields >> field; ++number) ticks += number >= 14 ? std::stoll(field) : 0;
  return ticks * (1'000'000'000 / sysconf(_SC_CLK_TCK));
}

std::string WhyCallsAreUnseen(const std::string& program) {
  return WhyPastTheLibrary(program).empty() ? WhatItsFileForbids(program) : "it is written in Go";
}

}  // namespace

bool Examination::IsRelayed() const { return commands_.links() != nullptr && commands_.links()->HasLinks(); }

std::map<pid_t, std::string> Examination::NodesOfProcesses() {
  std::map<pid_t, std::string> nodes;
  for (const pid_t process : system_.Find()) {
    const std::string program = ProgramOf(process);
    if (program.empty()) continue;
    if (const SoakServer* server = servers_.OwnerOf(process))
      nodes[process] = server->config().name;
    else if (servers_.all().empty())
      nodes[process] = std::filesystem::path(program).filename();
    else if (load_.Owns(process))
      nodes[process] = model::kLoadNode;
  }
  return nodes;
}

const std::string& Examination::directory() const { return commands_.directory(); }

void Examination::NoteProcesses() {
  tracer_.NoteProcesses(NodesOfProcesses(), commands_.NowNs());
  processes_due_ns_ = commands_.NowNs() + kProcessesEveryNs;
}

void Examination::Look() {
  tracer_.Look(commands_.NowNs());
  if (commands_.NowNs() >= processes_due_ns_) NoteProcesses();
}

model::Trace Examination::Read() {
  tracer_.Look(commands_.NowNs());
  return tracer_.Read(IsRelayed());
}

// The library tells where a connection leads also behind the relay and for Unix sockets. The kernel tells it for programs
// that bypass the library.
Examination::Links Examination::OpenLinks() {
  const std::map<pid_t, std::string> nodes = NodesOfProcesses();
  if (nodes.empty()) return {};
  const pid_t any = nodes.begin()->first;
  std::map<uint64_t, uint64_t> ports = ListeningPorts(any);
  ports.merge(ListeningPorts(any, Transport::kUdp));
  for (const auto& [process, node] : nodes)
    for (const uint64_t socket : SocketsOf(process))
      if (ports.contains(socket)) tracer_.NoteListener(static_cast<uint32_t>(ports.at(socket)), node);
  std::map<uint64_t, std::string> peers;
  for (const auto& [socket, state] : SocketTableOf(any))
    if (state.is_stream && tracer_.owners().contains(state.peer_port))
      peers[socket] = tracer_.owners().at(state.peer_port);
  for (const auto& [link, sockets] : tracer_.OpenedSockets(IsRelayed()))
    for (const uint64_t socket : sockets) peers[socket] = link.second;
  Links links;
  for (const auto& [process, node] : nodes)
    for (const uint64_t socket : SocketsOf(process))
      if (peers.contains(socket)) links[{node, peers.at(socket)}][process].insert(socket);
  return links;
}

void Examination::SampleStacks(pid_t process, const std::string& node, model::NodeSample& sample) {
  std::vector<CodeAddress> program = {{ProgramOf(process)}};
  if (programs_.insert({node, program.front().path}).second)
    if (const std::string why = WhyCallsAreUnseen(program.front().path); !why.empty()) tracer_.NoteUnseen(node, why);
  if (program.front().path.ends_with("/java")) program.push_back({"libjvm.so"});
  if (!tracer_.IsNative(node, program)) return;
  const auto stacks = runner::SampleStacks(process);
  if (!stacks)
    return tracer_.NoteLimit("The stacks of " + node + " could not be sampled: " + stacks.error().message + ".");
  for (const std::vector<CodeAddress>& addresses : *stacks)
    if (tracer_.IsNative(node, addresses)) sample.threads.push_back(tracer_.symbols().Name(addresses));
}

model::InstanceSample Examination::Sample() {
  model::InstanceSample sample{.at_ns = commands_.NowNs()};
  for (const auto& [link, sockets] : OpenLinks()) sample.links.insert(link);
  const std::map<pid_t, std::string> nodes = NodesOfProcesses();
  if (nodes.empty()) return sample;
  const std::map<uint64_t, SocketState> table = SocketTableOf(nodes.begin()->first);
  std::map<std::string, std::set<uint64_t>> sockets;
  std::map<std::string, int> sampled;
  for (const auto& [process, node] : nodes) {
    sample.nodes[node].cpu_ns += TreeCpuNsOf(process);
    sockets[node].merge(SocketsOf(process));
    if (sampled[node]++ < kSampledProcesses) SampleStacks(process, node, sample.nodes[node]);
  }
  for (const auto& [node, own] : sockets) {
    model::NodeSample& one = sample.nodes[node];
    one.connections = static_cast<double>(own.size());
    for (const uint64_t socket : own)
      if (const auto state = table.find(socket); state != table.end())
        (state->second.listens ? one.backlog : one.unread) += static_cast<double>(state->second.waiting);
  }
  return sample;
}

model::Result<void> Examination::Reset(const model::Remedy& remedy) {
  int resets = 0;
  Links links = OpenLinks();
  for (const auto& [process, sockets] : links[{remedy.node, remedy.peer}]) {
    const auto count = ResetSockets(process, sockets);
    if (!count) return std::unexpected(count.error());
    resets += *count;
  }
  if (resets == 0) return model::Fail(model::Code::kNotFound, "no such connection was open");
  return {};
}

model::Result<void> Examination::Begin(const model::Remedy& remedy) {
  if (remedy.kind == RemedyKind::kReset) return Reset(remedy);
  if (remedy.kind == RemedyKind::kPauseLoad) load_.Pause();
  if (remedy.kind == RemedyKind::kRestartLoad || remedy.kind == RemedyKind::kStopLoad) load_.End();
  if (remedy.kind == RemedyKind::kStopLoad) load_.Pause();
  if (remedy.kind == RemedyKind::kRestart) servers_.Find(remedy.node)->Restart();
  if (remedy.kind == RemedyKind::kEmpty) servers_.Find(remedy.node)->Join();
  return {};
}

void Examination::Finish(const model::Remedy& remedy) {
  if (remedy.kind == RemedyKind::kPauseLoad || remedy.kind == RemedyKind::kStopLoad) load_.Continue();
}

}  // namespace csnake::runner
