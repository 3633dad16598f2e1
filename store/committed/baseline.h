// store/committed/baseline.h — the findings that a project knows of: csnake-baseline.json, committed beside the code.
//
//   StoriesOf() => Baseline => ToText() => a file in git => BaselineFromText() => compare.h
//
// One finding a line, sorted by id, so that a change of the file reads well in a review and merges seldom
// conflict. Pure. Format: store/formats.md#baseline-file.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/findings/cycle.h"
#include "model/status.h"
#include "model/trials/diagnosis_key.h"
#include "store/committed/scenario.h"

namespace csnake::store {

struct Story {
  std::string id = {};  // model::Cluster::id; of damage "d-" and 12 hexadecimal digits, from its soak and trigger.
  model::Verdict verdict = model::Verdict::kPlausible;
  // model::IsDoubtful(): a run more may settle it either way, so it is neither told as new nor taken for fixed.
  bool doubtful = false;
  std::string words = {};  // One line, without line numbers.
  // That feed themselves; errors when there is no loop. Empty: no cycle explains the outage.
  std::vector<Place> loops = {};
  // Confirmed ones: errors that keep occurring while the system is down, strongest first; work if none.
  std::vector<Place> keeps = {};
  std::vector<std::string> tests = {};   // That showed its hops, sorted.
  std::optional<Margin> margin = {};     // Of confirmed and conditional ones.
  std::vector<Place> prevented_by = {};  // The line to repair comes first. Empty: no knock-out has shown one.
  bool damage = false;                   // It is no metastable failure. Its verdict is kConfirmed, and it has a margin.
  std::optional<Condition> condition = {};  // The stress that starts it. If it is confirmed, it lasts without.

  // Of an outage.
  std::vector<Place> work = {};           // The loops that take most extra time.
  std::vector<std::string> callers = {};  // Of its cause, the nearest first.
  std::optional<Place> amplifier = {};    // Only of an outage without a line to repair.
  // Of a soak as configured.
  std::set<TriggerKey> triggers = {};  // All that led to it, in the first of equal members.
  std::optional<double> health = {};   // The share of its health that the system kept.
  bool by_chance = false;              // Some instances recovered from its trigger.
  std::optional<bool> crash = {};      // Of damage or a trial: a process is gone, or the system stands still.
  bool may_be_outage = false;          // Of damage: nobody has checked that nothing sustains it.
  std::optional<model::DiagnosisKey> diagnosis = {};
  std::string id_by_signs = {};  // Where its diagnosis has given it `id`: the id that it has without one.
  // The ids that its other scenarios have without a diagnosis. They count only where it has one.
  std::set<std::string> variant_ids = {};
  // The baseline file holds none of the rest.
  bool only_signs = false;  // Nothing in code tells it from other outages of its servers.
  bool shows_no_work = false;
  std::set<TriggerKey> kills = {};           // Of `triggers`: those that take a server away.
  bool open = false;                         // An outage that knock-outs may still show to be damage.
  bool is_note = false;                      // model::Confirmation::IsNote()
  std::vector<std::string> former_ids = {};  // AliasesOf()
  std::string production = {};               // When production would meet it, in words.
  int64_t watched_ms = 0;                    // These two are as in model::Confirmation.
  bool is_metastable = true;
  bool is_suspicion = false;    // Of a trial: its service level was back.
  std::string split_from = {};  // The id of the finding of which it is a part without its diagnosis.

  bool operator==(const Story&) const = default;
};

// Several flaws may share it.
inline const std::string& IdBySigns(const Story& finding) {
  return finding.id_by_signs.empty() ? finding.id : finding.id_by_signs;
}

// Of `keeps`, so many are stored and compared.
inline constexpr size_t kKeeps = 12;

inline constexpr std::string_view kDamage = "damage";
// "confirmed", "conditional", "plausible", "damage".
inline std::string_view VerdictName(const Story& story) {
  return story.damage ? kDamage : model::ToName(story.verdict);
}

// A trigger at one length.
struct CellKey {
  SoakKey soak = {};
  TriggerKey trigger = {};
  ProcessKey process = {};
  int64_t length_ms = 0;
  auto operator<=>(const CellKey&) const = default;
};

// A cell in which instances recovered.
struct CellTimes {
  CellKey key = {};
  std::optional<int64_t> downtime_ms = {};  // Absent: the soak has no health.
  std::optional<int64_t> recovery_ms = {};  // Absent: it was not measured until the servers were ready.

  bool operator==(const CellTimes&) const = default;
};

// A cell in which no instance recovered. Its trigger names the first of equal members, as Story::triggers does.
struct CellFailure {
  CellKey key = {};
  bool is_permanent = false;
  bool is_unconfirmed = false;  // No finding of the baseline file stood for it when it was written.

  bool operator==(const CellFailure&) const = default;
};

struct Outcomes {
  std::vector<CellTimes> times = {};
  std::vector<CellFailure> failures = {};

  bool operator==(const Outcomes&) const = default;
};

struct Baseline {
  std::vector<Story> stories = {};  // Sorted by id.
  Outcomes outcomes = {};

  bool operator==(const Baseline&) const = default;
};

// The other ids under which a committed file may know an outage.
// `loops`: so many loops of its extra work may have been in the lead.
std::vector<std::string> AliasesOf(const model::Catalogue& catalogue, const model::Findings& findings,
                                   const model::Confirmation& outage, size_t loops);

// Whether it shows so little extra work that a file may list it as a permanent failure.
bool MayPassForDamage(const model::Confirmation& outage);

// The former ids of a story that the baseline lacks. A decision about one of these is about the story; where the
// baseline has the id, its entry says better which finding that is.
std::vector<std::string> FormerIdsOutside(const Baseline& baseline, const Story& story);

// Of what keeps occurring, the kKeeps strongest.
std::string ToText(const Baseline& baseline);

// `name` of the file stands in messages. Errors: kCorrupt  with the reason and, where it can be told, the place.
model::Result<Baseline> BaselineFromText(std::string_view text, const std::string& name);

}  // namespace csnake::store
