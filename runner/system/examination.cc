#include "runner/system/examination.h"

#include <algorithm>
#include <filesystem>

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

std::string WhyCallsAreUnseen(const std::string& program) {
  return IsWrittenInGo(program) ? "it is written in Go" : WhatItsFileForbids(program);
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

// Listing all processes is dear. In simulated time each notes its own start, so the list is made by the real clock.
void Examination::NoteProcesses() {
  const auto now = std::chrono::steady_clock::now();
  const bool lists = now >= list_due_;
  if (lists) list_due_ = now + std::chrono::nanoseconds(kProcessesEveryNs / 2);
  tracer_.NoteProcesses(lists ? NodesOfProcesses() : std::map<pid_t, std::string>(), commands_.NowNs());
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
Examination::Links Examination::OpenLinks(const std::map<pid_t, std::string>& nodes,
                                          const std::map<uint64_t, SocketState>& table) {
  const pid_t any = nodes.begin()->first;
  std::map<uint64_t, uint64_t> ports = ListeningPorts(any);
  ports.merge(ListeningPorts(any, Transport::kUdp));
  for (const auto& [process, node] : nodes)
    for (const uint64_t socket : SocketsOf(process))
      if (ports.contains(socket)) tracer_.NoteListener(static_cast<uint32_t>(ports.at(socket)), node);
  std::map<uint64_t, std::string> peers;
  for (const auto& [socket, state] : table)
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

void Examination::SampleStacks(pid_t process, const std::string& node, bool follows, model::NodeSample& sample) {
  std::vector<CodeAddress> program = {{ProgramOf(process)}};
  const auto [unseen, is_new] = why_unseen_.try_emplace(program.front().path);
  if (is_new) unseen->second = WhyCallsAreUnseen(program.front().path);
  if (!unseen->second.empty()) tracer_.NoteUnseen(node, unseen->second);
  if (program.front().path.ends_with("/java")) program.push_back({"libjvm.so"});
  if (!tracer_.IsNative(node, program)) return;
  const auto stacks = runner::SampleStacks(process);
  if (!stacks)
    return tracer_.NoteLimit("The stacks of " + node + " could not be sampled: " + stacks.error().message + ".");
  for (const std::vector<CodeAddress>& addresses : *stacks)
    if (tracer_.IsNative(node, addresses)) sample.threads.push_back(tracer_.symbols().Name(addresses));
  if (follows && !unseen->second.empty() && node != model::kLoadNode) tracer_.Follow(process, node);
}

model::InstanceSample Examination::Sample(bool follows) {
  model::InstanceSample sample{.at_ns = commands_.NowNs()};
  tracer_.EndFollowing();  // A thread can have only one tracer.
  const std::map<pid_t, std::string> nodes = NodesOfProcesses();
  if (nodes.empty()) return sample;
  const std::map<uint64_t, SocketState> table = SocketTableOf(nodes.begin()->first);
  for (const auto& [link, sockets] : OpenLinks(nodes, table)) {
    sample.links.insert(link);
    if (IsRelayed() && commands_.links()->IsHalfOpen(link.first, link.second)) sample.half_open.insert(link);
  }
  std::map<std::string, std::set<uint64_t>> sockets;
  std::map<std::string, int> sampled;
  for (const auto& [process, node] : nodes) {
    sample.nodes[node].cpu_ns += CpuNsOf(process);
    sockets[node].merge(SocketsOf(process));
    if (sampled[node]++ < kSampledProcesses) SampleStacks(process, node, follows, sample.nodes[node]);
  }
  for (const auto& [node, own] : sockets) {
    model::NodeSample& one = sample.nodes[node];
    one.connections = static_cast<double>(own.size());
    for (const uint64_t socket : own)
      if (const auto state = table.find(socket); state != table.end())
        (state->second.listens ? one.backlog : one.unread) += static_cast<double>(state->second.waiting);
  }
  if (tracer_.IsFollowing()) unfollowed_ns_ += commands_.NowNs() - sample.at_ns;
  return sample;
}

void Examination::EndSampling() {
  tracer_.EndFollowing();
  unfollowed_ns_ = 0;
}

model::Result<void> Examination::Reset(const model::Remedy& remedy) {
  int resets = 0;
  const std::map<pid_t, std::string> nodes = NodesOfProcesses();
  Links links = nodes.empty() ? Links() : OpenLinks(nodes, SocketTableOf(nodes.begin()->first));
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
