#include "runner/intercept/relay/streams.h"

#include <fcntl.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/syscall.h>

#include <cerrno>

#include "runner/intercept/relay/call.h"

namespace csnake::relay {
namespace {

constexpr uint32_t kChanges = EPOLLIN | EPOLLOUT | EPOLLRDHUP | EPOLLET;
constexpr size_t kDoorsMax = 256;

// It gets no SO_RCVBUF: a fixed buffer drops small segments during a cut, and then the kernel's timer decides.
Descriptor NewSocket(int family) {
  constexpr int kSendBuffer = 128 << 10;
  Descriptor file(Must(socket(family, SOCK_STREAM | SOCK_NONBLOCK, 0), "make a socket"));
  SetOption(*file, IPPROTO_TCP, TCP_NODELAY, 1);
  SetOption(*file, SOL_SOCKET, SO_SNDBUF, kSendBuffer);
  if (family == AF_INET6) SetOption(*file, IPPROTO_IPV6, IPV6_V6ONLY, 0);
  return file;
}

// Strangers are turned away. The wait is for a loaded kernel, which hands packets on loopback to a thread.
Descriptor AcceptFrom(int door, const Address& caller) {
  constexpr int kPatienceMs = 10'000;
  while (true) {
    Address peer;
    socklen_t bytes = sizeof peer;
    Descriptor file(accept4(door, &peer.any, &bytes, SOCK_NONBLOCK));
    if (file && peer.port() == caller.port() && peer.host() == caller.host()) return file;
    pollfd entry{door, POLLIN, 0};
    if (!file && (errno != EAGAIN || poll(&entry, 1, kPatienceMs) == 0)) Must(-1, "accept a connection");
  }
}

}  // namespace

// A caller that blocks makes its call too. The kernel then ignores the address, and waits for the handshake.
// The call bypasses the simulated clock, which would stand still until a connect that we hold is over.
int64_t BeginConnect(int file, const Address& to) {
  const int flags = fcntl(file, F_GETFL);
  SetOption(file, IPPROTO_TCP, TCP_FASTOPEN_CONNECT, 0);  // It would put the handshake off.
  fcntl(file, F_SETFL, flags | O_NONBLOCK);
  const int error = syscall(SYS_connect, file, &to.any, to.size()) == 0 ? 0 : errno;
  fcntl(file, F_SETFL, flags);
  return error == EINPROGRESS && (flags & O_NONBLOCK) == 0 ? kGoOn : -error;
}

// Each destination has its own, so that callers have as many ports as without the relay.
int Streams::DoorTo(const Address& to) {
  if (doors_.size() > kDoorsMax) doors_.clear();
  Descriptor& door = doors_[{to.family(), to.host(), to.port()}];
  if (door) return *door;
  door = NewSocket(to.family());
  const Address host = to.WithoutPort();
  Must(bind(*door, &host.any, host.size()), "get a port");
  Must(listen(*door, SOMAXCONN), "listen");
  return *door;
}

std::shared_ptr<Descriptor> Streams::HoleTo(const Address& to) {
  std::erase_if(holes_, [](const auto& one) { return one.second.expired(); });
  std::weak_ptr<Descriptor>& known = holes_[{to.family(), to.host(), to.port()}];
  if (auto hole = known.lock()) return hole;
  auto hole = std::make_shared<Descriptor>(NewSocket(to.family()));
  const Address host = to.WithoutPort();
  Must(bind(**hole, &host.any, host.size()), "get a port");
  SetOption(**hole, SOL_SOCKET, SO_REUSEPORT, 1);  // Before bind(), it could get the port of a server that has it too.
  // A listener whose queue is full drops each SYN. A socket filter would do the same, but needs CAP_NET_ADMIN for TCP.
  Must(listen(**hole, 0), "listen");
  BeginConnect(*NewSocket(to.family()), Address::Of(**hole));
  known = hole;
  return hole;
}

// Ends the caller's wait. The simulated clock would take a connect() to that port for one to an outsider.
void Streams::Meet(Place place) {
  auto& [inode, one] = *place;
  const Address own = Address::Of(**one.hole);
  one.near.file = NewSocket(own.family());
  SetOption(*one.near.file, SOL_SOCKET, SO_REUSEPORT, 1);
  Must(bind(*one.near.file, &own.any, own.size()), "get a port");
  one.near.is_broken =
      syscall(SYS_connect, *one.near.file, &one.caller, one.caller.size()) != 0 && errno != EINPROGRESS;
  loop_.Watch(*one.near.file, Loop::kStream, 2 * inode, kChanges);
  one.hole.reset();
}

// From the caller's own IP address, which gossip may pass on. On loopback a refusal is there at once.
int Streams::Dial(Place place) {
  auto& [inode, one] = *place;
  Descriptor file = NewSocket(one.route.to.family());
  SetOption(*file, IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, 1);
  if (bind(*file, &one.route.from.any, one.route.from.size()) != 0) return errno;
  if (connect(*file, &one.route.to.any, one.route.to.size()) != 0 && errno != EINPROGRESS) return errno;
  if (TcpStateOf(*file) == TCP_CLOSE) {
    if (OptionOf(*file, SOL_SOCKET, SO_ERROR) == ECONNREFUSED) return ECONNREFUSED;
    one.far.is_broken = true;
  }
  loop_.Watch(*file, Loop::kStream, 2 * inode + 1, kChanges);
  one.far.file = std::move(file);
  return 0;
}

// The caller gives its handshake up, and begins one with a port at which nobody listens. The kernel's own timeout would take
// real time. The relay keeps no copy of the socket meanwhile, because that would stay in the caller's epoll sets after a close.
// Where the kernel forbids a new copy, the connect succeeds and is reset at once.
void Streams::Refuse(Place place) {
  const Connection& one = place->second;
  const Descriptor waiting = std::move(one.route.caller->CopySockets({place->first})[place->first]);
  if (!waiting) {
    Meet(place);
    return Close(place, true);
  }
  const Descriptor closed = NewSocket(one.route.asked.family());
  const Address host = one.route.asked.WithoutPort();
  Must(bind(*closed, &host.any, host.size()), "get a port");
  const sockaddr nowhere{.sa_family = AF_UNSPEC, .sa_data = {}};
  syscall(SYS_connect, *waiting, &nowhere, sizeof nowhere);
  BeginConnect(*waiting, Address::Of(*closed));
  Close(place, true);
}

int64_t Streams::Connect(int file, ino_t inode, const Route& route) {
  const Link link = route.link;
  const Address& to = route.asked;
  if (const auto old = connections_.find(inode); old != connections_.end()) Close(old, true);
  const Place place = connections_.try_emplace(inode, route, loop_.now_ns()).first;
  Connection& one = place->second;
  if (const int error = one.IsCut() || link.Resets() ? 0 : Dial(place); error != 0) {
    Close(place, true);
    return error == ECONNREFUSED ? BeginConnect(file, to) : -error;
  }
  if (!link.Resets() && (one.IsCut() || TcpStateOf(*one.far.file) == TCP_SYN_SENT)) one.hole = HoleTo(to);
  const int door = one.hole ? **one.hole : DoorTo(to);
  const int64_t answer = BeginConnect(file, Address::Of(door));
  if (TcpStateOf(file) == TCP_CLOSE) {
    Close(place, true);
    return answer;
  }
  one.caller = Address::Of(file);
  if (one.IsCut()) link.Count(&Counts::held);
  if (one.hole) {
    drop_ns_ = Smaller(drop_ns_, loop_.now_ns() + kSecond);
    return answer;
  }
  one.near.file = AcceptFrom(door, one.caller);
  loop_.Watch(*one.near.file, Loop::kStream, 2 * inode, kChanges);
  return answer;
}

const Address* Streams::PeerOf(ino_t inode) const {
  const auto found = connections_.find(inode);
  return found == connections_.end() || found->second.hole ? nullptr : &found->second.route.asked;
}

void Streams::Close(Place place, bool resets) {
  for (End* end : {&place->second.near, &place->second.far})
    if (resets) end->Abort();
  wakes_.erase({place->second.wake_ns, place->first});
  connections_.erase(place);
}

// The listener never hears of a caller that has given up, so a long cut collects nothing.
void Streams::DropAbandoned() {
  drop_ns_ = kNever;
  std::optional<std::set<ino_t>> open;
  for (auto next = connections_.begin(); next != connections_.end();) {
    const auto place = next++;
    if (!place->second.hole) continue;
    if (!open) open = open_sockets_();
    if (!open->contains(place->first))
      Close(place, true);
    else if (loop_.now_ns() >= place->second.begun_ns + timers_.Of(place->first).ConnectNs())
      Refuse(place);
    else
      drop_ns_ = loop_.now_ns() + kSecond;
  }
}

void Streams::ForgetIfAsked(Connection& one) {
  const auto& [from, to] = one.route.link;
  const bool is_near = from->settings.forgets_opened[to->number];
  if (one.hole || one.is_lost || (!is_near && !to->settings.forgets_accepted[from->number])) return;
  (is_near ? one.near : one.far).Abort();
  one.is_lost = true;
  one.is_disowned = (is_near ? from : to)->settings.has_no_power;
  one.route.link.Count(&Counts::lost);
}

int64_t Streams::TimeOut(Place place, bool is_near) {
  auto& [inode, one] = *place;
  End& end = is_near ? one.near : one.far;
  const Flow& sent = is_near ? one.out : one.back;
  std::optional<Silence>& silence = is_near ? one.near_silence : one.far_silence;
  if (!end.file || (!one.is_lost && !sent.link().IsCut())) {
    silence.reset();
    return kNever;
  }
  const int64_t now_ns = loop_.now_ns();
  if (!silence)
    silence = {is_near ? timers_.Of(inode)
                       : timers_.OfAccepted(one.route.listener, one.route.to.port(), Address::Of(*end.file).port()),
               now_ns};
  if (end.can_read || sent.HoldsData()) silence->sent_ns = Smaller(silence->sent_ns, now_ns);
  const int64_t heard_ns = Larger(one.begun_ns, Larger(one.out.passed_ns(), one.back.passed_ns()));
  const int64_t end_ns = one.is_disowned && !sent.link().IsCut()
                             ? Smaller(silence->sent_ns, silence->timers.FirstProbeNs(heard_ns, silence->since_ns))
                             : silence->timers.EndNs(heard_ns, silence->since_ns, silence->sent_ns);
  if (end_ns > now_ns) return end_ns;
  end.Abort();
  return kNever;
}

int64_t Streams::Carry(Connection& one) {
  const int64_t now_ns = loop_.now_ns();
  const int64_t out_ns = one.out.Advance(one.near, one.far, now_ns);
  const bool was_broken = one.near.is_broken;
  const int64_t back_ns = one.back.Advance(one.far, one.near, now_ns);
  return one.near.is_broken != was_broken ? now_ns : Smaller(out_ns, back_ns);
}

void Streams::Advance(Place place) {
  auto& [inode, one] = *place;
  const bool resets = one.out.link().Resets();
  if (resets) one.out.link().Count(&Counts::resets);
  if (!resets && one.hole && one.IsCut()) return;
  if (!resets && one.hole && !one.far.file && Dial(place) != 0) return Refuse(place);
  if (!resets && one.hole && TcpStateOf(*one.far.file) == TCP_SYN_SENT) return;
  if (one.hole) Meet(place);
  if (resets) return Close(place, true);
  const int64_t now_ns = loop_.now_ns();
  int64_t wake_ns = Smaller(TimeOut(place, true), TimeOut(place, false));
  if (!one.is_lost) wake_ns = Smaller(wake_ns, Carry(one));
  if (one.out.IsReset() || one.back.IsReset() || (one.near.is_broken && one.far.is_broken)) return Close(place, true);
  if (one.out.IsClosed() && one.back.IsClosed()) return Close(place, false);
  wakes_.erase({one.wake_ns, inode});
  one.wake_ns = Larger(wake_ns, now_ns);
  if (wake_ns != kNever) wakes_.emplace(one.wake_ns, inode);
}

void Streams::OnEvent(const Loop::Event& event) {
  const auto place = connections_.find(event.key / 2);
  if (place == connections_.end()) return;
  (event.key % 2 == 0 ? place->second.near : place->second.far).Note(event.flags);
  Advance(place);
}

// Each gets one turn, so that a busy connection does not keep the others waiting.
int64_t Streams::Advance() {
  if (drop_ns_ <= loop_.now_ns()) DropAbandoned();
  std::vector<ino_t> due;
  for (auto at = wakes_.begin(); at != wakes_.end() && at->first <= loop_.now_ns(); ++at) due.push_back(at->second);
  for (const ino_t inode : due) Advance(connections_.find(inode));
  return Smaller(drop_ns_, wakes_.empty() ? kNever : wakes_.begin()->first);
}

void Streams::Forget(const Caller& caller) {
  for (auto next = connections_.begin(); next != connections_.end();)
    if (const auto place = next++; place->second.hole && place->second.route.caller == &caller) Close(place, true);
}

void Streams::Obey() {
  DropAbandoned();
  timers_.ForgetPorts();
  for (auto place = connections_.begin(); place != connections_.end();) {
    ForgetIfAsked(place->second);
    place->second.out.Obey(loop_.now_ns());
    place->second.back.Obey(loop_.now_ns());
    Advance(place++);
  }
  NoteHalfOpen();
}

void Streams::NoteHalfOpen() {
  for (const auto& [flag, was_set] : std::exchange(half_open_, {})) *flag = false;
  for (const auto& [inode, one] : connections_) {
    if (one.hole || one.route.is_stale || !one.near.file) continue;
    const auto& [from, to] = one.route.link;
    half_open_.try_emplace(&from->counts().is_half_open[to->number], true).first->second &= one.is_lost;
  }
  for (const auto& [flag, is_set] : half_open_) *flag = is_set;
}

}  // namespace csnake::relay
