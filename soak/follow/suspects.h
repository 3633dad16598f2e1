// soak/follow/suspects.h — which conditions may be necessary to a confirmed outage?
//
// A suspect is a condition that a healthy system lacks, that arose after the trigger, and that can be knocked out. Pure.
#pragma once

#include <cstdint>
#include <vector>

#include "model/code/site.h"
#include "soak/evidence/confirm.h"

namespace csnake::soak {

// An engineer can change a time-out or a limit. Of other conditions many prevent an outage only by doing less work.
// An outage runs much code that a healthy system never does. Most conditions there are its effects, so those come first
// that a healthy system asks too, or that end in an error.
enum class Rank : uint8_t {
  kTimeOut,
  kLimit,
  kInNewCode,  // Time-outs and limits that a healthy system never asks.
  kError,      // Other errors, and other conditions whose answer is reversed.
  kOther,
  kEnded,  // A failure that does not keep firing.
};

struct Suspect {
  model::Fault fault;
  Rank rank = Rank::kOther;
  const model::Site* site = nullptr;
};

// Whether a healthy system asks this condition too, and gets the other answer than in `trial`.
bool IsReversed(const model::Trial& trial, const model::Fault& fault);

// Whether both sites check a timeout with the same words, and so presumably the same timer.
bool AreCopies(const model::Site& one, const model::Site& other);

// By rank. Within one, a time-out comes before the callers that only pass it on, and a setting before other values.
std::vector<Suspect> SuspectsOf(const model::Catalogue& catalogue, const Series& series);

// Whether a time-out or a library error keeps occurring that no ablation can reach. It may sustain the outage.
bool HasUntouchable(const model::Catalogue& catalogue, const Series& series);

}  // namespace csnake::soak
