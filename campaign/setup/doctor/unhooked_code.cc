#include "campaign/setup/doctor/unhooked_code.h"

#include <fmt/format.h>

#include <set>

#include "model/code/unhooked.h"

namespace csnake::doctor {

std::optional<UnhookedCode> FindUnhookedCode(const model::Catalogue& catalogue) {
  std::string first;
  size_t units = 0;
  for (const auto& [file, reason] : catalogue.units)
    if (!reason.empty() && ++units == 1) first = fmt::format("{}: {}", file, reason);
  std::set<model::FunctionId> functions;
  for (const auto& [id, site] : catalogue.sites) {
    if (!site.excluded.starts_with(model::kDoesNotCompile) && !site.excluded.contains(model::kCannotBeRead)) continue;
    functions.insert(site.function);
    if (first.empty()) first = fmt::format("{}:{}: {}", site.file, site.line, site.excluded);
  }
  if (first.empty()) return std::nullopt;
  return UnhookedCode{
      .text = fmt::format("{} of {} units and {} single {} could not be hooked, such as {}. `csnake sites list --why` "
                          "lists all",
                          units, catalogue.units.size(), functions.size(),
                          functions.size() == 1 ? "function" : "functions", first),
      .fields = {{"units", units}, {"functions", functions.size()}}};
}

}  // namespace csnake::doctor
