// gate/rules/verdict.h — may this build pass?
//
//   baseline + triage + stories + what was tried => Judge() => Judgement
//     => what would fail the build is made to happen again (campaign/gating/) =>
//       Conclude() => one sentence, one exit code
//
// A build fails for a new story that soak trials confirmed and that happened again just now. No other story does:
// flaky tests are left out, a busy machine does not make an outage twice, moved and renamed code keeps its findings.
// gate.fail_on can ask for more, and so can bounds and guards. A build passes only if it has no gap (gaps.h). Pure.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "gate/match/cells.h"
#include "gate/match/compare.h"
#include "gate/rules/result.h"
#include "store/committed/baseline.h"
#include "store/committed/triage.h"

namespace csnake::gate {

using store::Decision;
using store::State;

// Whether it was possible to make a finding happen once more. kStored: a report runs nothing, so the stored trials stand.
enum class Again { kNotTried, kHappened, kDidNot, kCannot, kStored };

struct Finding {
  Story story = {};  // As it is now; of what is gone, as the baseline has it.
  Status status = Status::kNew;
  std::optional<size_t> now = {};         // Index into the stories of now.
  std::optional<size_t> damage = {};      // Index into DamageOf(). `now` is beyond the clusters then.
  std::optional<Decision> decision = {};  // From the triage, also one that expired.
  bool expired = false;
  bool may_be_old = false;    // It is new, and the baseline's campaign has not survived its trigger either.
  bool is_new_again = false;  // The baseline has it only in a milder form.
  bool fatal = false;         // It fails the build, unless it does not happen again.
  Again again = Again::kNotTried;
  std::string note = {};  // What came of that; how its tipping point fell; why it was not checked.

  bool fails() const { return fatal && (again == Again::kHappened || again == Again::kStored); }
};

struct Judgement {
  std::vector<Finding> findings = {};   // New ones first, then known, fixed, not checked.
  std::vector<std::string> notes = {};  // About recovery times, and decisions that nothing needs.
  // Triggers after which a system stayed down, and on which fresh systems have not decided. Damage is among `findings`.
  std::vector<Margin> stayed_down = {};
  std::vector<std::string> gaps = {};  // What had to be checked and was not (gaps.h).
  std::string other_build = {};        // Why the campaign is not of the build that is asked about; empty: it is.
  std::optional<model::Basis> basis = {};
  std::vector<Violation> violations = {};
  std::vector<std::string> unchecked_guards = {};  // The ids of their findings.
  std::vector<std::string> broken_guards = {};     // Of `gaps`: a guard names what the project does not have.
  // These come from times.h.
  std::vector<model::TrialPlan> repeats = {};  // They would decide a cell that is a gap so far.
  Overruns overruns = {};                      // The slower cells among `violations`.
  std::vector<CellKey> no_failover = {};       // Without their lengths.
  std::vector<std::string> uncompared = {};    // Soaks of which the baseline file has no times.
};

// What is known from before. Nothing of it need exist.
struct Known {
  Baseline baseline = {};
  std::vector<Decision> decisions = {};
};

inline constexpr std::string_view kNewConfirmed = "new-confirmed", kNewDamage = "new-damage",
                                  kNewPlausible = "new-plausible", kNewConditional = "new-conditional",
                                  kSlowerRecovery = "slower-recovery";

struct Rules {
  std::vector<std::string> fail_on = {std::string(kNewConfirmed)};  // "new-" and a VerdictName(), or kSlowerRecovery.
  std::string today = {};                                           // "2027-01-31".
  bool one_shard = false;    // The campaign is one shard: no trigger of a soak need fall into it.
  bool names_rules = false;  // The project has set `fail_on`.

  bool Has(std::string_view rule) const { return std::ranges::count(fail_on, rule) > 0; }
};

Judgement Judge(const Known& known, std::span<const Story> stories, const Tried& tried, const Rules& rules);

// Adds a gap, unless another one ends with the same words.
void AddGap(const std::string& gap, Judgement& judgement);

// Adds a limit to the basis of a soak. Every report shows it.
void AddLimit(const model::SoakSetup& setup, const std::string& limit, Judgement& judgement);

// After `again` of the fatal findings was filled in.
Ending Conclude(const Judgement& judgement);

// "600 ms of PLACE, in process 2 of server".
std::string TriggerText(const Margin& margin);

}  // namespace csnake::gate
