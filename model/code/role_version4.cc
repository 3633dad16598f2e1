// The sentences that catalogues of version 4 hold in place of a role. They are data that users have stored:
// never reword them, and never share them with the instrumenter.
#include <array>
#include <string_view>
#include <utility>

#include "model/code/role.h"

namespace csnake::model {
namespace {

constexpr auto kWholeSentences = std::to_array<std::pair<std::string_view, Work>>({
    {"may have to wait for a disk, a network or another system", Work::kSlowCall},
    {"is called by a table, a dispatcher or an event loop", Work::kHandler},
    {"is in a coroutine: a delay stalls its thread, with all that runs there", Work::kStallingCoroutine},
    {"is in a coroutine: a delay awaits faults.sleep, and its thread goes on", Work::kAwaitingCoroutine},
});

constexpr auto kBeginnings = std::to_array<std::pair<std::string_view, Checks>>({
    {"looks at a state", Checks::kState},
    {"looks at a count", Checks::kCount},
    {"looks at a limit", Checks::kLimit},
    {"looks at a size", Checks::kSize},
    {"looks at time", Checks::kTime},
    {"looks at how a timed wait ended", Checks::kWait},
    {"looks at a result", Checks::kResult},
});

constexpr auto kEndings = std::to_array<std::pair<std::string_view, Reaction>>({
    {"what it guards leaves early", Reaction::kOnlyLeaves},
    {"leaves early after handling it", Reaction::kGivesUp},
    {"the case of its failure leaves early", Reaction::kGivesUp},
    {"a loop waits for it", Reaction::kWaits},
});

}  // namespace

Role RoleOfVersion4(std::string_view basis) {
  if (basis.empty()) return {};
  for (const auto& [sentence, work] : kWholeSentences)
    if (basis == sentence) return {.work = work};
  Role role{.reaction = Reaction::kHandles};
  for (const auto& [beginning, checks] : kBeginnings)
    if (basis.starts_with(beginning)) role.checks = checks;
  for (const auto& [ending, reaction] : kEndings)
    if (basis.ends_with(ending)) role.reaction = reaction;
  return role;
}

}  // namespace csnake::model
