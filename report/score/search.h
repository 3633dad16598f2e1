// report/score/search.h — how far the soak trials came with a known cycle, and how long an outage took to find.
//
//   stored trials and sweeps => ReadSearch() => Search => WhyMissed(), TimeTo()
//
// The stages: targets/truth.md. All but ReadSearch() is pure.
#pragma once

#include <cstdint>
#include <optional>
#include <regex>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/code/site.h"
#include "model/findings/cycle.h"
#include "model/status.h"
#include "report/score/truth.h"
#include "store/campaign/campaign.h"

namespace csnake::score {

struct Search {
  std::vector<model::Trial> trials = {};  // The oldest first.
  std::set<model::SiteId> reached = {};   // By any system. Empty: the campaign does not say.
};

// Of the soaks whose name matches. Errors: those of the store.
model::Result<Search> ReadSearch(const store::Campaign& campaign, std::vector<model::Trial> trials,
                                 const std::regex& soaks);

// A later one is further.
enum class Stage : uint8_t {
  kUnreached,
  kNoCost,
  kNoStall,
  kNoVerdict,
  kRecovered,
  kDamage,
  kRefuted,
  kControlsFailed,
  kUnconfirmed,
  kOtherLines,
};
std::string_view ToName(Stage stage);  // As the enumerators, with underscores: "no_cost".

struct Miss {
  Stage stage = Stage::kNoCost;
  std::string words = {};
};

// The furthest that the search came with a cycle for which no outage counts.
Miss WhyMissed(const model::Catalogue& catalogue, const model::Findings& findings, const Search& search,
               const Entry& entry);

// In seconds since the first trial of the search began.
struct Times {
  double confirmed_s = 0;                  // The last trial that the confirmation needed has ended,
  std::optional<double> explained_s = {};  // and the last ablation of its line. Absent: the explanation is open.
};
// Absent: the search lacks the trials that confirmed it.
std::optional<Times> TimeTo(const model::Confirmation& outage, const Search& search);

}  // namespace csnake::score
