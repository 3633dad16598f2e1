// gate/match/cells.h — the outcome of each trigger at each length, as a campaign has it and as the baseline file keeps it.
//
//   model::Survival => CellsOf() => UpdateOutcomes() => the baseline file
//                                => times.h, verdict.h
//
// The cells are those of the resilience matrix, and the stalls of code. Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "gate/match/story.h"
#include "model/trials/survival.h"
#include "store/committed/baseline.h"

namespace csnake::gate {

using store::CellFailure;
using store::CellKey;
using store::CellTimes;
using store::Outcomes;
std::string CellText(const CellKey& key);  // "event crash leader of 6 s", without its soak.
std::string SecondsText(int64_t ms);       // "4.3 s".

// A cell of a campaign.
struct Cell {
  CellKey key = {};
  TriggerKey first_peer = {};  // Its trigger in the first of equal nodes.
  model::SoakSetup setup = {};
  model::EventResult result = {};
};
std::vector<Cell> CellsOf(const model::Catalogue& catalogue, std::span<const model::Survival> soaks);

// Whether `now` is what has become of `before`, a cell of an older build.
bool IsSame(const CellKey& before, const CellKey& now, const Places& code);

// Whether the outage lists this trigger of this soak, and needs no stress.
bool ListsTrigger(const Story& outage, const CellKey& key, const Places& code);

// Takes over what `now` has measured. An older cell that was not measured stays, unless `can_recur` denies it.
// `findings` are those of the new baseline file.
Outcomes UpdateOutcomes(const Outcomes& before, std::span<const Cell> now, std::span<const Story> findings,
                        const Places& code, const std::function<bool(const CellKey&)>& can_recur);

// The failure that the baseline's campaign saw and did not get to confirm, if `outage` may be that; otherwise null.
const CellFailure* UnconfirmedFailureOf(const Story& outage, const Outcomes& before, const Places& code);

// Whether the baseline's campaign has recovered from a trigger of `outage` at its length, or at a longer one.
bool WasSurvived(const Story& outage, const Outcomes& before, const Places& code);

// "event a, event b of 6 s and 3 more".
std::string ListOf(std::span<const CellKey> keys);

}  // namespace csnake::gate
