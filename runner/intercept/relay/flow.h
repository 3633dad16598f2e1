// runner/intercept/relay/flow.h — one direction of a TCP connection.
//
// Data is held and never dropped, so the kernel's timers, which are real, have nothing to send again. Under a cut nothing
// is read, so the sender blocks. A close and a reset travel as data does.
#pragma once

#include <list>
#include <vector>

#include "runner/intercept/relay/loop.h"
#include "runner/intercept/relay/node.h"

namespace csnake::relay {

// The relay's socket towards one node.
struct End {
  void Note(uint32_t flags);  // Of epoll, which tells only of changes.
  void Abort();               // The node sees a reset.

  runner::Descriptor file;
  bool can_read = false, can_write = true;
  bool has_news = false;  // No cut has counted what came last.
  bool has_hung_up = false, is_broken = false;
};

class Flow {
 public:
  explicit Flow(Link link) : link_(link) {}
  ~Flow();
  Flow(const Flow&) = delete;
  Flow& operator=(const Flow&) = delete;

  // Moves what it may, and returns when to call it again unless an end changes.
  int64_t Advance(End& from, End& to, int64_t now_ns);
  void Obey(int64_t now_ns);  // After a change of the settings.

  const Link& link() const { return link_; }
  bool HoldsData() const { return !pieces_.empty(); }
  int64_t passed_ns() const { return passed_ns_; }
  bool IsClosed() const { return given_ == Kind::kClose; }
  bool IsReset() const { return given_ == Kind::kReset; }

 private:
  enum class Kind : uint8_t { kData, kClose, kReset };
  struct Piece {
    Kind kind;
    int64_t passed_ns;
    std::vector<char> data;
    size_t sent = 0;
  };

  bool WantsToTake(const End& from, const End& to) const;
  void Take(End& from, int64_t now_ns);
  void Give(End& to, int64_t now_ns);
  void Account(const Piece& piece, int sign);

  Link link_;
  std::list<Piece> pieces_;
  int64_t bytes_ = 0;
  int64_t passed_ns_ = 0;                           // Of the newest piece.
  Kind taken_ = Kind::kData, given_ = Kind::kData;  // Last.
  bool is_held_ = false;
};

}  // namespace csnake::relay
