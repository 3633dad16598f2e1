// soak/axes/bisection.h — from which level on does a system fail? A level is a length, a cost or a rate.
//
//   Next() => a trial => Add() => Next() ... => holds(), fails()
//
// It bisects on a logarithmic scale. Near the edge chance decides, so both ends are then tried until two trials agree.
// Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "soak/evidence/vote.h"

namespace csnake::soak {

class Bisection {
 public:
  // It stays between the two, and ends when its ends are at most `ratio` apart.
  Bisection(int64_t least, int64_t most, double ratio) : least_(least), most_(most), ratio_(ratio) {}
  // `failed` is absent for a trial without a verdict.
  void Add(int64_t level, std::optional<bool> failed);
  std::optional<int64_t> Next() const;  // Absent: no trial would tell more.

  int64_t holds() const;  // The highest level up to `most` at which most trials did not fail; 0: none.
  int64_t fails() const;  // The lowest above that at which most did; 0: none.
  bool IsRough() const;   // The two are further apart than `ratio`, and a trial could still narrow that.
  Votes::Result FailsAt(int64_t level) const;  // Whatever the other levels have shown.

 private:
  std::optional<int64_t> Between() const;

  int64_t least_;
  int64_t most_;
  double ratio_;
  std::map<int64_t, Votes> tried_;
};

}  // namespace csnake::soak
