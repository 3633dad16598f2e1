// soak/evidence/compare.h — does a trial show a given outage?
//
//   the trials of an outage => SignatureOf() => Compare() with any other trial
//
// Confirming, ablating and shrinking each vary a scenario, and ask this one question of its trials. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <set>

#include "soak/evidence/background.h"

namespace csnake::soak {

// What an outage has beyond its controls. The default stands for any outage of a system that runs on.
struct Signature {
  bool counts_crash = false;        // A lost process or a frozen system is this outage too.
  std::optional<double> loss = {};  // Of health. Absent: the service level is back, and the outage only wastes work.
  std::set<model::Fault> failures = {};  // That keep occurring.
  bool has_work = false;
  double extra = 0;       // Iterations a second of the slowed loop, beyond the usual ones.
  int64_t lasted_ns = 0;  // The longest time for which it was observed.
};

// `stayed` is not empty.
Signature SignatureOf(const Trials& stayed, const Background& background);

enum class Match : uint8_t {
  kSame,
  kGone,     // The system has recovered, or what is left is a lesser failure.
  kOther,    // It has crashed, which says nothing about the outage.
  kUnknown,  // The trial has no verdict.
};

// `background` is that of the trial's own stress.
Match Compare(const Signature& outage, const model::Trial& trial, const Background& background);

// Whether `trial` shows any outage of a system that runs on.
inline bool Stays(const model::Trial& trial, const Background& background) {
  return trial.caveat != model::Caveat::kFellBack && Compare({}, trial, background) == Match::kSame;
}

// Whether a repeat in the row of `seen` has its trigger, and lacks its outage.
bool HasHealed(const model::Trial& seen, const Trials& row, const Background& background);

// Whether `control` has the outage of `stayed` without any trigger.
bool ShowsToo(const model::Trial& control, const model::Trial& stayed);

}  // namespace csnake::soak
