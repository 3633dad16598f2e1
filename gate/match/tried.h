// gate/match/tried.h — what a campaign tried. Without it, a finding that does not occur may be
// repaired, or nobody looked for it.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "gate/match/story.h"
#include "model/findings/basis.h"
#include "store/campaign/campaign.h"

namespace csnake::gate {

struct Tried {
  Places code = {};                                  // Of the build that was tried.
  Places left_out = {};                              // Of `code`: no fault points.
  std::set<std::string> tests = {};                  // That took part.
  std::map<Place, std::set<std::string>> made = {};  // Where a fault was made, and in which tests.
  std::vector<Recovery> survived = {};               // Triggers of soak trials after which the system came back,
  std::set<size_t> simulated = {};      // and the places of those among them that were made in simulated time.
  std::vector<Story> stayed = {};       // StoryOf() those from outside after which it did not.
  std::vector<Story> unconfirmed = {};  // Of these: fresh systems have not decided on them.
  // All of the above is about the soaks as configured. These are trials under conditions, each with its condition.
  std::vector<Story> survived_conditional = {};
  std::vector<Story> stayed_conditional = {};
  std::vector<Story> unconfirmed_conditional = {};
  std::optional<model::Basis> basis = {};  // Absent: AddBasis() was not called.

  bool nothing() const { return made.empty() && survived.empty() && stayed.empty(); }
};

// Of a build in which nothing was tried.
inline Tried CodeOf(const model::Catalogue& catalogue) {
  return {.code = PlacesOf(catalogue), .left_out = LeftOutOf(catalogue)};
}

// Time: reads every run once. Errors: those of the store.
model::Result<Tried> ReadTried(const store::Campaign& campaign, std::span<const model::Trial> trials,
                               const RateCapacities& rates = {});

// Of one campaign. A trial with a knock-out adds nothing: it is not one of the code as it is.
void AddTrials(const model::Catalogue& catalogue, std::span<const model::Trial> trials, Tried& tried,
               const RateCapacities& rates = {});

// Adds what only campaign/ can tell.
void AddBasis(const model::Catalogue& catalogue, model::Basis basis, Tried& tried);

// The places of a story of an older build that are no fault points in this one, and have not become others.
std::vector<Place> GonePlaces(const Story& before, const Tried& tried);

// Why a story of an older build that is not found now may still be there; empty: it would have been found, so it is
// fixed. That takes faults in all of its loops, in the tests that showed it; or its trigger once more in its soak, and
// no trial after which the same errors stayed. A conditional one needs that trial under its kind of condition, at as
// high a level. What is no fault point any more cannot be tried.
std::string WhyNotChecked(const Story& before, const Tried& tried);

// Whether no campaign can show it again: it is a cycle or a conditional outage, and a loop that it needs is gone.
bool CannotRecur(const Story& before, const Tried& tried);

}  // namespace csnake::gate
