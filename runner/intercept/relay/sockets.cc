#include "runner/intercept/relay/sockets.h"

#include <netinet/tcp.h>
#include <sys/syscall.h>

#include <cerrno>

#include "runner/intercept/relay/copies.h"
#include "runner/intercept/relay/messages.h"

namespace csnake::relay {
namespace {

int64_t TellPeer(const Call& call, Address peer) {
  socklen_t room = 0, size = peer.size();
  const bool is_told = call.Read(call[2], &room, sizeof room) &&
                       call.Write(call[1], &peer, room < size ? room : size) && call.Write(call[2], &size, sizeof size);
  return is_told ? 0 : kGoOn;
}

}  // namespace

// The relay does not see a close, and its copy would keep the port. 0 stands for all ports.
void Sockets::Sweep(uint16_t port) {
  constexpr size_t kLeastGrowth = 64, kLooksForCopy = 8;
  std::set<const Caller*> listed;
  std::set<ino_t> open;
  for (auto at = copies_.begin(); at != copies_.end();) {
    Copy& copy = at->second;
    const bool is_meant = port != 0 ? copy.Own().port() == port : copy.late_datagrams == 0;
    if (is_meant && listed.insert(copy.caller).second) copy.caller->ListSockets(open);
    at = is_meant && !open.contains(at->first) ? copies_.erase(at) : std::next(at);
  }
  if (port == 0) sweep_at_ = copies_.size() + kLeastGrowth + open.size() / kLooksForCopy;
}

void Sockets::Forget(const Caller& caller) {
  streams_.Forget(caller);
  std::erase_if(copies_, [&](const auto& one) { return one.second.caller == &caller; });
}

void Sockets::LookForUnseen() const {
  for (const auto& [inode, copy] : copies_)
    if (!copy.is_udp && copy.file && TcpStateOf(*copy.file) != TCP_CLOSE)
      copy.caller->node->Miss("it connects or listens without a system call, as with io_uring");
}

int64_t Sockets::Make(const Call& call) {
  const auto flags = static_cast<int>(call[1]), protocol = static_cast<int>(call[2]);
  const int type = flags & ~(SOCK_NONBLOCK | SOCK_CLOEXEC);
  if (protocol == IPPROTO_MPTCP) return -EPROTONOSUPPORT;  // As in many kernels. Programs then take TCP.
  const bool is_udp = type == SOCK_DGRAM && (protocol == 0 || protocol == IPPROTO_UDP);
  const bool is_tcp = type == SOCK_STREAM && (protocol == 0 || protocol == IPPROTO_TCP);
  if ((!is_udp && !is_tcp) || !call.SharesNetwork()) return kGoOn;
  if (copies_.size() >= sweep_at_) {
    LookForUnseen();
    Sweep(0);
  }
  Copy copy{Descriptor(socket(static_cast<int>(call[0]), flags, protocol)), &call.caller(), is_udp};
  if (!copy.file && errno != EMFILE) return -errno;
  struct stat status{};
  fstat(Must(*copy.file, "make a socket"), &status);
  if (is_udp) datagrams_.Mark(copy);
  const int64_t answer = call.AnswerWith(*copy.file, (flags & SOCK_CLOEXEC) != 0);
  if (answer == kNoAnswer) copies_.insert_or_assign(status.st_ino, std::move(copy));
  return answer;
}

int64_t Sockets::Listen(const Call& call, Copies::iterator place) {
  if (listen(*place->second.file, static_cast<int>(call[1])) != 0) return -errno;
  const Address own = Address::Of(*place->second.file);
  for (auto [at, end] = listeners_.equal_range(own.port()); at != end;) {
    const Listener& old = at->second;
    const bool is_replaced = old.node == &call.node() ? old.address.host() == own.host() : own.FitFor(old.address) > 0;
    if (is_replaced && old.node != &call.node() && OptionOf(*place->second.file, SOL_SOCKET, SO_REUSEPORT) > 0 &&
        open_sockets_().contains(old.inode))
      sharing_ = &call.node();
    at = is_replaced ? listeners_.erase(at) : std::next(at);
  }
  listeners_.emplace(own.port(), Listener{own, &call.node(), place->first});
  copies_.erase(place);
  return 0;
}

// `server`: the one whose address `to` is, or null. That address leads to any of its listeners.
const Sockets::Listener* Sockets::ListenerFor(const Address& to, const Node* server) const {
  const Listener* found = nullptr;
  int best = 0;
  for (auto [at, end] = listeners_.equal_range(to.port()); at != end; ++at) {
    const Listener& one = at->second;
    if (const int fit = one.address.FitFor(to) + (server != nullptr ? 1 : 0);
        fit > best && (server == nullptr || one.node == server)) {
      best = fit;
      found = &one;
    }
  }
  return found != nullptr && to.IsOfThisMachine() ? found : nullptr;
}

// A server that calls another by its name comes from its own address, since peers may pass that on.
Route Sockets::RouteOf(const Call& call, int file, const Address& to) const {
  Node& caller = call.node();
  Node* const server = names_.ServerAt(to);
  const Listener* const listener = ListenerFor(to, server);
  Route route{&call.caller(),
              {&caller, listener != nullptr ? listener->node : server},
              Address::Of(file).WithoutPort(),
              to,
              to};
  if (listener != nullptr) route.listener = listener->inode;
  if (server == nullptr) return route;
  route.is_stale = to.FourHost() != Names::HostOf(*server);
  if (listener != nullptr && listener->address.FitFor(to) == 0) route.to = listener->address.AsDestination();
  const uint32_t bound = route.from.FourHost().value_or(INADDR_ANY);
  const uint32_t host = bound != INADDR_ANY || caller.folder.empty() ? bound : Names::HostOf(caller);
  route.from = route.to.FourHost() ? Address::OfFourHost(route.to.family(), host, 0) : route.to.WithoutPort();
  return route;
}

// The relay also begins a connection that it does not carry. Otherwise a node could listen before the kernel does that.
int64_t Sockets::Connect(const Call& call, Copies::iterator place, const Address& to) {
  const int file = *place->second.file;
  const Route route = RouteOf(call, file, to);
  const bool is_carried =
      route.link.to != nullptr && (route.link.to != route.link.from || names_.ServerAt(to) != nullptr);
  const int64_t answer = is_carried ? streams_.Connect(file, place->first, route) : BeginConnect(file, to);
  if (TcpStateOf(file) != TCP_CLOSE)
    copies_.erase(place);
  else if (answer == -EINPROGRESS)
    place->second = {.file = {}, .caller = place->second.caller, .has_refusal = true};
  return answer;
}

// The relay makes this bind() or connect() of a UDP socket itself, so that it knows the port before it drops its copy.
// Only the caller's own rights may decide about a privileged port, so such a socket keeps its copy.
int64_t Sockets::GivePort(const Call& call, Copy& copy, const Address& address) {
  const bool binds = call.number() == SYS_bind;
  if (copy.Own().port() != 0 || (binds && address.port() != 0 && ntohs(address.port()) < IPPORT_RESERVED)) return kGoOn;
  if ((binds ? bind : connect)(*copy.file, &address.any, address.size()) != 0) return -errno;
  datagrams_.Release(call, copy);
  return 0;
}

void Sockets::NoteUnixSocket(const Call& call, ino_t inode) {
  constexpr size_t kConnectedMax = 1 << 16;
  if (connected_.contains(inode)) return;
  for (const Outgoing& one : Sends(call) ? OutgoingOf(call) : std::vector<Outgoing>{{call[1], call[2]}}) {
    if (connected_.size() > kConnectedMax) connected_.clear();
    if (one.name == 0) connected_.insert(inode);
    const std::string name = one.name == 0 ? "" : call.UnixNameAt(one.name, one.name_bytes);
    if (name.empty()) continue;
    if (call.number() == SYS_bind)
      unix_owners_[name] = &call.node();
    else if (const auto owner = unix_owners_.find(name); owner != unix_owners_.end())
      bypasses_.Note(inode, {&call.node(), owner->second}, kUnixSocket);
  }
}

int64_t Sockets::Answer(const Call& call) {
  if (call.number() == SYS_socket) return Make(call);
  const struct stat file = call.FileOf(call[0]);
  if (!S_ISSOCK(file.st_mode)) return kGoOn;
  if (call.number() == SYS_setsockopt) {
    timers_.Note(call, file.st_ino);
    return kGoOn;
  }
  if (call.number() == SYS_getpeername) {
    const Address* const peer = streams_.PeerOf(file.st_ino);
    return peer != nullptr ? TellPeer(call, *peer) : kGoOn;
  }
  const auto place = copies_.find(file.st_ino);
  if (place == copies_.end()) {
    if (call.number() == SYS_connect && names_.IsOtherResolver(call.UnixNameAt(call[1], call[2]))) return -ENOENT;
    if (call.number() != SYS_listen) NoteUnixSocket(call, file.st_ino);
    return kGoOn;
  }
  // After a refusal the caller may try again with the same socket.
  if (Copy& copy = place->second; !copy.file && !copy.is_udp) {
    if (call.number() == SYS_connect ? std::exchange(copy.has_refusal, false) : call.number() != SYS_listen)
      return kGoOn;
    copy.file = call.CopyOf(call[0]);
    if (!copy.file) {
      call.node().Miss(
          "it uses a socket again after a refusal, and this machine forbids pidfd_getfd; allow SYS_PTRACE");
      return kGoOn;
    }
  }
  const bool is_udp = place->second.is_udp;
  if (call.number() == SYS_listen) return is_udp ? kGoOn : Listen(call, place);
  if (Sends(call) && is_udp) return datagrams_.Send(call, file.st_ino);
  if (Sends(call)) return (FlagsOf(call) & MSG_FASTOPEN) != 0 ? -EOPNOTSUPP : kGoOn;  // As where that is turned off.
  const auto address = AddressAt(call, call[1], call[2]);
  if (!address) return kGoOn;
  if (call.number() == SYS_bind) {
    if (address->port() != 0) Sweep(address->port());
    const auto own = copies_.find(file.st_ino);  // Another thread may have closed the socket.
    return is_udp && own != copies_.end() ? GivePort(call, own->second, *address) : kGoOn;
  }
  if (address->port() == 0) return kGoOn;
  const Address to = address->AsDestination();
  if (!is_udp) return Connect(call, place, to);
  if (const auto server = names_.NameServerFor(to)) {
    if (!place->second.file) place->second.file = call.CopyOf(call[0]);
    const int64_t answer = connect(*place->second.file, &server->any, server->size()) == 0 ? 0 : -errno;
    datagrams_.Release(call, place->second);
    return answer;
  }
  datagrams_.NotePeer(call, file.st_ino, to);
  return GivePort(call, place->second, *address);
}

}  // namespace csnake::relay
