// The sentences that catalogues of version 4 hold in place of a role. They are data that users have stored:
// never reword them, and never share them with the instrumenter.
#include "store/upgrade/catalogue.h"

#include <array>
#include <string_view>
#include <utility>
#include <vector>

#include "model/records.h"

namespace csnake::store {
namespace {

using model::Checks;
using model::Reaction;
using model::Role;
using model::Work;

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

// A linker joins the texts of its objects, and each head holds for the records after it.
std::string UpgradeCatalogue(std::string_view text) {
  constexpr std::string_view kCatalogue4 = "csnake-catalogue\t4", kAcross1 = "csnake-across\t1";
  if (!text.contains(kCatalogue4) && !text.contains(kAcross1)) return std::string(text);
  const auto role_in = [](std::string_view basis) {
    return "\t" + model::EncodeRole(RoleOfVersion4(model::Unescape(basis)));
  };
  std::string upgraded;
  bool lacks_roles = false;
  for (const std::string_view line : model::Split(text, '\n')) {
    const std::vector<std::string_view> fields = model::Split(line, '\t');
    std::string record(line);
    if (line.starts_with("csnake-")) {
      lacks_roles = line == kCatalogue4 || line == kAcross1;
      if (lacks_roles) ++record.back();
    } else if (lacks_roles && fields.size() > 14 && fields[0] == "S") {
      record += role_in(fields[14]);
    } else if (lacks_roles && fields.size() > 4 && fields[0] == "O") {
      const auto names = static_cast<size_t>(fields[4].data() - line.data()) + fields[4].size();
      record.insert(names, role_in(fields[2]) + role_in(fields[4]));
    }
    upgraded += record + "\n";
  }
  return upgraded;
}

}  // namespace csnake::store
