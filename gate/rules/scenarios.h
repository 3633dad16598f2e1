// gate/rules/scenarios.h — the trials that repeat what a project has committed: its guards, and the outages of its baseline file.
//
//   baseline + guards + the code and the soaks as they are now => ScenariosOf() => the required set (soak/search/required.h)
//
// Pure.
#pragma once

#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "gate/rules/guard.h"
#include "gate/rules/verdict.h"
#include "model/findings/basis.h"

namespace csnake::gate {

// What csnake.yml says of a soak under one choice of its `vary` settings.
struct SoakOutline {
  model::SoakSetup setup = {};
  std::set<std::string> events = {};
  bool has_rate = false;
  std::set<std::string> fixed = {};  // Of `events`: those with a `length`.
  std::map<std::string, int64_t> scales = {};
};

struct Committed {
  std::vector<Story> stories = {};  // Of the baseline file.
  std::vector<Guard> guards = {};
  std::vector<SoakOutline> soaks = {};
  bool conditional = false;  // Those under a condition count too.
};

struct Scenarios {
  std::vector<model::Scenario> possible = {};
  std::vector<model::Unmade> impossible = {};  // Their soak, event or site is gone.
};

Scenarios ScenariosOf(const Committed& committed, const model::Catalogue& catalogue);

// Whether a campaign could still make the trial of a stored cell: its soak and its event or site are there.
bool CanRecur(const CellKey& key, std::span<const SoakOutline> soaks, const Places& code);

// Lists each guard among `unmade` as not checked, unless the judgement speaks of its finding already.
void AddUncheckedGuards(std::span<const Guard> guards, std::span<const model::Unmade> unmade, Judgement& judgement);

struct DueGuard {
  Guard guard;
  model::TrialPlan plan;
};

// The guards that fail the build when their outage is back. The judgement names those whose finding has a triage
// decision. A guard that cannot run is a gap, because the change that broke it may also have brought its outage back.
std::vector<DueGuard> DueGuards(const Committed& committed, const model::Catalogue& catalogue,
                                std::span<const model::Unmade> unmade, const Known& known, const Rules& rules,
                                Judgement& judgement);

// Names the guard in the last line and in every report.
void AddUncheckedGuard(const Guard& guard, const std::string& why, Judgement& judgement);

}  // namespace csnake::gate
