// gate/match/story.h — a finding as the gate compares it: between two builds, two machines, two campaigns.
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

#include "gate/match/condition.h"
#include "gate/match/place.h"
#include "model/findings/cycle.h"
#include "model/trials/soak.h"
#include "store/committed/baseline.h"

namespace csnake::gate {

using store::Baseline;
using store::IdBySigns;
using store::kDamage;
using store::kKeeps;
using store::Margin;
using store::Story;

// Its line to repair, or else its amplifier.
inline std::optional<Place> CauseOf(const Story& story) {
  return story.prevented_by.empty() ? story.amplifier : story.prevented_by.front();
}

// The stress only helps to start the outage.
inline bool OutlastsStress(const Story& outage) {
  return outage.condition && outage.verdict == model::Verdict::kConfirmed;
}

// The sentences of report/, which stands above gate/ and so is passed in.
struct Wording {
  std::string (*finding)(const model::Catalogue&, const model::Findings&, const model::Cycle&);
  std::string (*production)(const model::Catalogue&, const model::Confirmation&);
  std::string (*fault)(const model::Catalogue&, const model::Fault&);  // Without its line, which moves.
  std::string (*damage)(const model::Catalogue&, const model::Damage&);
};

// Of all findings, also of those that die out, in their order: the story at i is that of clusters[i]. Those of
// DamageOf() follow, in its order.
std::vector<Story> StoriesOf(const model::Catalogue& catalogue, const model::Findings& findings,
                             const Wording& wording);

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
  SoakKey soak = {};
  TriggerKey trigger = {};
  ProcessKey process = {};
  int64_t trigger_ms = 0;
  std::optional<model::Kind> fault = {};

  bool operator==(const Recovery&) const = default;
};

Recovery RecoveryOf(const model::Catalogue& catalogue, const model::Trial& trial);

// Simulated time confirms the outage of a longer trigger (soak/follow/follow.cc), and so it may show its repair too.
inline constexpr int64_t kRealTimeMaxMs = 160'000;

// Tipping points are known to this factor (soak/tuning.h), so less is no change.
inline constexpr double kTippingFactor = 1.5;

// A time of a margin or a recovery in words: "600 ms", "2.0 s".
std::string Span(int64_t ms);

}  // namespace csnake::gate
