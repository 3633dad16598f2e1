#include "runner/intercept/relay/bypasses.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "runner/intercept/relay/address.h"

namespace csnake::relay {
namespace {

// The relay carries the first four, and Note() tells of Unix sockets. The others reach no peer's program.
bool IsKnown(std::string_view protocol) {
  constexpr std::string_view kKnown[] = {"TCP",     "TCPv6", "UDP",    "UDPv6", "UNIX", "UNIX-STREAM",
                                         "NETLINK", "PING",  "PINGv6", "ALG",   ""};
  return std::ranges::count(kKnown, protocol) > 0;
}

}  // namespace

void Bypasses::Note(ino_t socket, Link link, Bypass bypass) {
  link.Note(bypass);
  noted_.insert_or_assign(socket, std::pair(link, bypass));
  if (noted_.size() > survey_at_) Survey();
}

// It also forgets the sockets that are closed.
std::map<ino_t, Bypasses::Socket> Bypasses::Survey() {
  constexpr size_t kLeastGrowth = 1024;
  std::map<ino_t, Socket> open;
  for (const auto& [key, caller] : callers_)
    if (caller.node != nullptr)
      for (auto& [inode, protocol] : caller.Protocols()) open[inode] = {caller.node, std::move(protocol)};
  std::erase_if(noted_, [&](const auto& one) { return !open.contains(one.first); });
  survey_at_ = (2 * noted_.size()) + kLeastGrowth;
  return open;
}

// One end of a relayed connection is the relay's.
void Bypasses::FindDirectStreams(const std::map<ino_t, Socket>& open) const {
  std::map<std::pair<uint16_t, uint16_t>, Node*> ends;
  for (const auto& [ports, inode] : ReadTcpSockets())
    if (const auto found = open.find(inode); found != open.end()) ends[ports] = found->second.node;
  for (const auto& [ports, node] : ends)
    if (const auto peer = ends.find({ports.second, ports.first}); peer != ends.end() && peer->second != node)
      Link{node, peer->second}.Note(kDirectStream);
}

void Bypasses::Obey() {
  const bool has_fault = std::ranges::any_of(nodes_, &Node::HasLinkFault);
  if (has_fault == std::ranges::any_of(nodes_, &Node::HadLinkFault)) return;
  for (const Node& node : nodes_)
    if (has_fault) std::ranges::fill(node.counts().bypasses, 0);
  const std::map<ino_t, Socket> open = Survey();
  for (const auto& [socket, noted] : noted_) noted.first.Note(noted.second);
  std::map<std::string, std::set<Node*>> users;
  for (const auto& [inode, socket] : open)
    if (!IsKnown(socket.protocol)) users[socket.protocol.substr(0, socket.protocol.find("v6"))].insert(socket.node);
  for (const auto& [protocol, nodes] : users)
    for (Node* from : nodes)
      for (Node* to : nodes) Link{from, to}.Note(kOtherProtocol);
  FindDirectStreams(open);
}

}  // namespace csnake::relay
