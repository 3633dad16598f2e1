// soak/evidence/vote.h — the one rule for repeats: k of n trials decide.
#pragma once

#include <cstdint>

namespace csnake::soak {

// So many trials say yes, unless so many say no first. Further trials keep that share, so a few of many change nothing.
struct Quorum {
  int yes = 1;
  int no = 1;
};

struct Votes {
  enum class Result : uint8_t { kOpen, kYes, kNo, kUnknown };
  static constexpr int kUnknownMax = 2;  // Trials without a verdict, until nobody asks again.

  int yes = 0;
  int no = 0;
  int unknown = 0;

  Result By(Quorum quorum) const {
    const bool has_share = yes * (quorum.no - 1) >= no * quorum.yes;
    if (yes >= quorum.yes && has_share) return Result::kYes;
    if (no >= quorum.no) return Result::kNo;
    return unknown >= kUnknownMax ? Result::kUnknown : Result::kOpen;
  }
};

}  // namespace csnake::soak
