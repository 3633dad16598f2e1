#include "runner/intercept/relay/tcp_timers.h"

namespace csnake::relay {
namespace {

// The defaults of tcp(7).
constexpr int64_t kConnectNs = 127 * kSecond, kRetriesNs = 924'600 * kMs;
constexpr int kIdleSeconds = 7200, kIntervalSeconds = 75, kProbes = 9;

}  // namespace

int64_t TcpTimers::Of(int level, int name, int usual) const {
  const auto found = values_.find({level, name});
  return found == values_.end() || found->second <= 0 ? usual : found->second;
}

int64_t TcpTimers::IdleNs() const { return Of(IPPROTO_TCP, TCP_KEEPIDLE, kIdleSeconds) * kSecond; }

int64_t TcpTimers::ConnectNs() const { return UserTimeoutNs() > 0 ? Smaller(UserTimeoutNs(), kConnectNs) : kConnectNs; }

// The probes before the silence were answered, and each began the idle time anew.
int64_t TcpTimers::FirstProbeNs(int64_t heard_ns, int64_t silent_ns) const {
  if (Of(SOL_SOCKET, SO_KEEPALIVE, 0) == 0) return kNever;
  return heard_ns + ((Larger(0, silent_ns - heard_ns) / IdleNs() + 1) * IdleNs());
}

// Keep-alive rests while data is unacknowledged. A user timeout replaces the number of probes.
int64_t TcpTimers::EndNs(int64_t heard_ns, int64_t silent_ns, int64_t sent_ns) const {
  if (sent_ns != kNever) return sent_ns + (UserTimeoutNs() > 0 ? UserTimeoutNs() : kRetriesNs);
  const int64_t probe_ns = FirstProbeNs(heard_ns, silent_ns);
  if (probe_ns == kNever) return kNever;
  const int64_t interval_ns = Of(IPPROTO_TCP, TCP_KEEPINTVL, kIntervalSeconds) * kSecond;
  return probe_ns + (UserTimeoutNs() > 0 ? Larger(UserTimeoutNs() - IdleNs(), interval_ns)
                                         : Of(IPPROTO_TCP, TCP_KEEPCNT, kProbes) * interval_ns);
}

// The relay does not see a close.
void SocketTimers::Note(const Call& call, ino_t socket) {
  constexpr size_t kLeastGrowth = 1024;
  constexpr int kMostSeconds = 32'767;  // The kernel refuses more for keep-alive.
  int value = 0;
  const auto name = static_cast<int>(call[2]);
  if (call[4] < sizeof value || !call.Read(call[3], &value, sizeof value)) return;
  if (name != TCP_USER_TIMEOUT && value > kMostSeconds) return;
  timers_[socket].Set(static_cast<int>(call[1]), name, value);
  if (timers_.size() <= sweep_at_ + kLeastGrowth) return;
  const std::set<ino_t> open = open_sockets_();
  std::erase_if(timers_, [&](const auto& one) { return !open.contains(one.first); });
  sweep_at_ = 2 * timers_.size();
}

TcpTimers SocketTimers::Of(ino_t socket) const {
  const auto found = timers_.find(socket);
  return found == timers_.end() ? TcpTimers() : found->second;
}

TcpTimers SocketTimers::OfAccepted(ino_t listener, uint16_t own_port, uint16_t relay_port) {
  if (timers_.empty()) return {};
  if (!by_ports_) by_ports_ = ReadTcpSockets();
  const auto found = by_ports_->find({own_port, relay_port});
  TcpTimers timers = found == by_ports_->end() ? TcpTimers() : Of(found->second);
  timers.Inherit(Of(listener));
  return timers;
}

}  // namespace csnake::relay
