// gate/rules/times.h — has a cell become clearly worse than in the baseline file?
//
//   the baseline's outcomes + cells.h => CheckTimes() => a violation, the trials that would decide, or a note
//
// A time is clearly longer if it exceeds twice the stored time by more than 2 s. Losing a failover counts too, and so
// does a known outage that has spread to a cell which recovered before. One instance may have met a split vote, so such a
// cell fails the build only when its repeats agree. Pure.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "gate/match/cells.h"

namespace csnake::gate {

struct Judgement;
struct Rules;

// `judgement` has its findings already. It gets the repeats of one undecided cell, the quickest to decide, and a gap for
// each such cell.
void CheckTimes(const Baseline& before, std::span<const Cell> now, const Places& code, const Rules& rules,
                Judgement& judgement);

// One sentence for each cell with a clearly longer time in any instance.
std::vector<std::string> SlowerCells(const Outcomes& before, std::span<const Cell> now, const Places& code);

// For each soak, the measurements that only one side has. `old_side` and `new_side` name the sides.
std::vector<std::string> OneSidedTimes(const Outcomes& before, std::span<const Cell> now, const Places& code,
                                       const std::string& old_side, const std::string& new_side);

}  // namespace csnake::gate
