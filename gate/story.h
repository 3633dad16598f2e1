// gate/story.h — a finding as the gate compares it: between two builds, two machines, two campaigns.
//
//   model::Findings => StoriesOf() => compare.h, baseline.h
//
// A story is a loop that feeds itself, an outage with its line to repair, or damage. Which errors a run happens to show
// on the way, and how often, is no part of it.
// Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "gate/condition.h"
#include "gate/place.h"
#include "model/findings/cycle.h"
#include "model/trials/soak.h"

namespace csnake::gate {

// How much it takes until the system stays down, on its own clocks.
struct Margin {
  std::string soak = {};     // "soak writers, replicas 3".
  std::string trigger = {};  // Text of its place, or "event restart".
  std::string process = {};  // "2 of server"; empty: the first that gets there.
  int64_t survived_ms = 0;   // The longest trigger that was survived; 0: none.
  int64_t stayed_ms = 0;     // The shortest that was not.

  bool operator==(const Margin&) const = default;
};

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
  std::optional<Condition> condition = {};  // Of conditional ones, and of trials under a condition.

  // Of an outage; these are empty in entries of earlier releases.
  std::vector<Place> work = {};           // The loops that take most extra time.
  std::vector<std::string> callers = {};  // Of its cause, the nearest first.
  std::optional<Place> amplifier = {};    // Only of an outage without a line to repair.
  // Of a soak as configured; these are empty in entries of earlier releases too.
  std::set<std::string> triggers = {};  // All that led to it, as in Margin, but in the first of equal members.
  std::optional<double> health = {};    // The share of its health that the system kept.
  bool by_chance = false;               // Some instances recovered from its trigger.
  std::optional<bool> crash = {};       // Of damage or a trial: a process is gone, or the system stands still.
  // The baseline file holds none of the rest.
  bool only_signs = false;  // Nothing in code tells it from other outages of its servers.
  bool shows_no_work = false;
  std::set<std::string> kills = {};          // Of `triggers`: those that take a server away.
  bool open = false;                         // An outage that knock-outs may still show to be damage.
  bool is_note = false;                      // model::Confirmation::IsNote()
  std::vector<std::string> former_ids = {};  // former_ids.h
  std::string production = {};               // report::ProductionPhrase()
  int64_t watched_ms = 0;                    // These two are as in model::Confirmation.
  bool is_metastable = true;
  bool is_suspicion = false;  // Of a trial: its service level was back.

  bool operator==(const Story&) const = default;
};

// Its line to repair, or else its amplifier.
inline std::optional<Place> CauseOf(const Story& story) {
  return story.prevented_by.empty() ? story.amplifier : story.prevented_by.front();
}

// Of `keeps`, so many are stored and compared.
inline constexpr size_t kKeeps = 12;

inline constexpr std::string_view kDamage = "damage";
// "confirmed", "conditional", "plausible", "damage".
inline std::string_view VerdictName(const Story& story) {
  return story.damage ? kDamage : model::ToName(story.verdict);
}

// Of all findings, also of those that die out, in their order: the story at i is that of clusters[i]. Those of
// DamageOf() follow, in its order.
std::vector<Story> StoriesOf(const model::Catalogue& catalogue, const model::Findings& findings);

// Of the soaks as they are configured. What breaks under a cost that CSnake has added is no damage of theirs.
std::vector<model::Damage> DamageOf(const model::Findings& findings);

// The others die out, or soak trials came back.
inline bool MayFeedItself(const Story& story) {
  return story.verdict == model::Verdict::kConfirmed || story.verdict == model::Verdict::kConditional ||
         story.verdict == model::Verdict::kPlausible;
}

// What a soak trial after which the system stayed down tells: no loops, and a margin without `survived_ms`. Whether it
// happens each time, and only then, is not known yet.
Story StoryOf(const model::Catalogue& catalogue, const model::Trial& trial);

// A trigger that a system survived.
struct Recovery {
  std::string soak = {};
  std::string trigger = {};  // As in Margin.
  std::string process = {};
  int64_t trigger_ms = 0;

  bool operator==(const Recovery&) const = default;
};

Recovery RecoveryOf(const model::Catalogue& catalogue, const model::Trial& trial);

inline constexpr std::string_view kEventTrigger = "event ";  // An event's name follows.
std::string NameOf(const model::Catalogue& catalogue, const model::Trigger& trigger);

// Simulated time confirms the outage of a longer trigger (soak/follow/follow.cc), and so it may show its repair too.
inline constexpr int64_t kRealTimeMaxMs = 160'000;

// Tipping points are known to this factor (soak/tuning.h), so less is no change.
inline constexpr double kTippingFactor = 1.5;

// A time of a margin or a recovery in words: "600 ms", "2.0 s".
std::string Span(int64_t ms);

}  // namespace csnake::gate
