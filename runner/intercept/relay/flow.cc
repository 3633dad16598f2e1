#include "runner/intercept/relay/flow.h"

#include <sys/socket.h>

#include <cerrno>

namespace csnake::relay {
namespace {

constexpr int64_t kPieceMax = 64 << 10, kPieceLeast = 1460;
constexpr int64_t kWindow = 4 << 20;       // Bytes on their way in one flow, as TCP's own limit is.
constexpr int64_t kAllWindows = 64 << 20;  // Beyond it, each flow has one small piece.
// A flow takes the bandwidth for so long at a time, and so long ahead that it stays busy when the relay wakes late.
constexpr int64_t kTurnNs = 5 * kMs;

int64_t all_bytes = 0;

}  // namespace

void End::Note(uint32_t flags) {
  if ((flags & EPOLLIN) != 0) can_read = has_news = true;
  can_write |= (flags & EPOLLOUT) != 0;
  has_hung_up |= (flags & EPOLLRDHUP) != 0;
  is_broken |= (flags & EPOLLERR) != 0;
}

void End::Abort() {
  constexpr linger kAtOnce{1, 0};
  if (file) setsockopt(*file, SOL_SOCKET, SO_LINGER, &kAtOnce, sizeof kAtOnce);
  file = {};
  is_broken = can_write = true;
}

Flow::~Flow() { all_bytes -= bytes_; }

void Flow::Account(const Piece& piece, int sign) {
  const int64_t bytes = sign * static_cast<int64_t>(2 * sizeof piece + piece.data.size());
  bytes_ += bytes;
  all_bytes += bytes;
}

bool Flow::WantsToTake(const End& from, const End& to) const {
  const bool has_more = from.is_broken ? taken_ != Kind::kReset : from.can_read && taken_ == Kind::kData;
  return has_more && to.can_write && (pieces_.empty() || (bytes_ < kWindow && all_bytes < kAllWindows));
}

void Flow::Take(End& from, int64_t now_ns) {
  static char block[kPieceMax];
  int64_t most = all_bytes < kAllWindows ? kPieceMax : kPieceLeast;
  if (link_.EachNs() > 0) most = Smaller(most, Larger(kPieceLeast, kTurnNs * kCostBytes / link_.EachNs()));
  const ssize_t size = recv(*from.file, block, static_cast<size_t>(most), MSG_DONTWAIT);
  const bool is_empty = size < 0 && errno == EAGAIN && !from.is_broken;
  from.can_read = size == most || (size > 0 && from.has_hung_up);
  if (is_empty) return;
  from.is_broken |= size < 0;
  if (size <= 0) taken_ = from.is_broken ? Kind::kReset : Kind::kClose;
  passed_ns_ = size > 0 ? link_.Carry(size, now_ns) : now_ns;
  pieces_.push_back({taken_, passed_ns_, {block, block + Larger(size, 0)}});
  Account(pieces_.back(), 1);
}

void Flow::Give(End& to, int64_t now_ns) {
  while (!pieces_.empty() && to.can_write && pieces_.front().passed_ns + link_.DelayNs() <= now_ns) {
    Piece& piece = pieces_.front();
    if (piece.kind == Kind::kClose) shutdown(*to.file, SHUT_WR);
    if (piece.sent < piece.data.size() && !to.is_broken) {
      const ssize_t sent =
          send(*to.file, &piece.data[piece.sent], piece.data.size() - piece.sent, MSG_NOSIGNAL | MSG_DONTWAIT);
      if (sent >= 0)
        piece.sent += static_cast<size_t>(sent);
      else if (errno == EAGAIN)
        to.can_write = false;
      else
        to.is_broken = true;
      continue;
    }
    given_ = piece.kind;
    Account(piece, -1);
    pieces_.pop_front();
  }
}

int64_t Flow::Advance(End& from, End& to, int64_t now_ns) {
  const bool is_new = std::exchange(from.has_news, false) || !is_held_;
  is_held_ = link_.IsCut() && (!pieces_.empty() || (from.can_read && taken_ == Kind::kData));
  if (is_held_ && is_new) link_.Count(&Counts::held);
  if (link_.IsCut()) return kNever;
  if (WantsToTake(from, to) && passed_ns_ - kTurnNs <= now_ns) Take(from, now_ns);
  Give(to, now_ns);
  if (from.is_broken && !to.can_write) given_ = Kind::kReset;  // A reset needs no room.
  return Smaller(WantsToTake(from, to) ? passed_ns_ - kTurnNs : kNever,
                 pieces_.empty() || !to.can_write ? kNever : pieces_.front().passed_ns + link_.DelayNs());
}

void Flow::Obey(int64_t now_ns) {
  if (!link_.HasNewBandwidth()) return;
  passed_ns_ = now_ns;
  for (Piece& piece : pieces_) piece.passed_ns = Smaller(piece.passed_ns, now_ns);
}

}  // namespace csnake::relay
