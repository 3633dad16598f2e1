// stitcher/strength.h — whether a cycle returns so little that no larger load would make it sustain itself.
//
// When a failure repeats the very work that was slow, the work that returns is slow as well, however little it costs in
// a test. In all other cycles what returns has the cost that was measured: the slow loop merely waits behind other work,
// or nothing fails and only a state differs. Then a second of delay has to bring back at least a millisecond. Pure.
#pragma once

#include <map>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "model/code/site.h"
#include "model/findings/cycle.h"

namespace csnake::stitcher {

inline constexpr double kLeastGain = 1e-3;

// `cycle` is indices into the edges.
bool IsTooWeak(const model::Catalogue& catalogue, const std::vector<model::Edge>& edges,
               const std::vector<size_t>& cycle);

// The least delay at which a check fires, by any test: the edges that a cycle shows need not be those that measured it.
class TippingPoints {
 public:
  explicit TippingPoints(const std::vector<model::Edge>& edges);  // Keeps the reference.

  // The greatest of its hops; none if no hop has one.
  std::optional<double> SecondsOf(const model::Cycle& cycle) const;

 private:
  const std::vector<model::Edge>& edges_;
  std::map<std::pair<model::Fault, model::Fault>, double> seconds_;  // By loop and check.
};

// Even a failure that repeats the slow work proves little if that work would have to grow 100,000-fold. Such a cycle is
// doubtful, unless a tipping point says how much delay it needs. True cycles of Redis had gains from 2e-5 in its tests.
inline constexpr double kNegligibleGain = 1e-5;
inline constexpr std::string_view kNegligibleDoubt =
    "a second of delay brings back less than 10 microseconds of work, and no test measured a tipping point; a soak "
    "trial decides";

bool IsNegligible(const model::Cycle& cycle, const TippingPoints& tipping);

}  // namespace csnake::stitcher
