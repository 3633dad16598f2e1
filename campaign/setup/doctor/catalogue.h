// campaign/setup/doctor/catalogue.h — the catalogue of a project's programs, for `sites` and `doctor`, and what it lacks.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "config/config.h"
#include "model/code/open_sites.h"
#include "model/code/site.h"
#include "model/status.h"

namespace csnake::doctor {

struct HookedCode {
  model::Catalogue catalogue;
  model::Across across;  // By which its open sites were decided.
};

// Reads `binaries`, or else the programs of csnake.yml, and decides their open sites together.
// Errors: those of store::ReadModules; kNothingToTest when no program has hooks.
model::Result<HookedCode> ReadHookedCode(const config::Config& config, const std::vector<std::string>& binaries);

// Whether the site compares with a clock or a limit and is no site. The instrumenter gives no role to a
// comparison for which another site stands.
bool IsUnhookedLimit(const model::Site& site);

// Time-outs and limits with a setting come first, because a missing one is the likeliest reason for a missing finding.
// Sites with the same kind of threshold keep their order.
void SortByThreshold(const model::Catalogue& catalogue, std::vector<const model::Site*>& sites);

inline constexpr const char* kListUnhookedLimits = "csnake sites list --unhooked-limits";

struct UnhookedLimits {
  std::string text;  // Their number, the first few, and the command that lists all.
  size_t count = 0;
  std::vector<const model::Site*> shown;  // The first few; they lie in the catalogue.
};

// Nothing when there are none.
std::optional<UnhookedLimits> FindUnhookedLimits(const model::Catalogue& catalogue);

}  // namespace csnake::doctor
