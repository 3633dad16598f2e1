// runner/examine/log_join.h — gives each line of a node's output the time and the stack of the call that wrote it.
//
// The output has the whole lines, also those of programs that bypass the C library. The notes have pieces of them. Pure.
#pragma once

#include <cstdint>
#include <deque>
#include <string>

#include "runner/examine/noted.h"

namespace csnake::runner {

class LogJoin {
 public:
  void AddPiece(Noted piece);
  // `line` has its node and text, and the time at which it was read. Its pieces were added before.
  Noted Join(Noted line);

 private:
  std::deque<Noted> pieces_;
  int64_t read_ns_ = 0, written_ns_ = 0;  // Of the last line that had a piece.
};

}  // namespace csnake::runner
