#include "solver/internal/forced.h"

#include <algorithm>
#include <set>
#include <string_view>

namespace csnake::solver {
namespace {

using model::Checks;
using model::Formula;
using model::Op;

// The names of its terms that are not stable, without their versions.
void AddVariables(const Formula& formula, const auto& is_stable, std::set<std::string_view>& names) {
  if (formula.op == Op::kTerm && !is_stable(formula))
    names.insert(std::string_view(formula.name).substr(0, formula.name.rfind('@')));
  for (const Formula& argument : formula.arguments) AddVariables(argument, is_stable, names);
}

bool ComparesAmounts(const Formula& formula) {
  return formula.op == Op::kLess || formula.op == Op::kLessEqual || formula.op == Op::kGreater ||
         formula.op == Op::kGreaterEqual || std::ranges::any_of(formula.arguments, ComparesAmounts);
}

}  // namespace

uint64_t BranchesDeciding(const model::Site& site, size_t frame, const model::Function& function,
                          const std::function<bool(const Formula&)>& is_stable) {
  constexpr uint64_t kAll = ~uint64_t{0};
  if (!model::IsError(site.kind)) return 0;
  const Checks checks = site.role.checks;
  if (checks == Checks::kCount || checks == Checks::kLimit) return frame <= 1 ? kAll : 0;
  if (frame > 0) return 0;

  // A predicate has no condition, and another variant of the function numbers its branches differently.
  const auto own =
      std::ranges::find(function.branches, site.guard >= 0 ? site.guard : site.branch, &model::Branch::number);
  const bool known = function.id == site.function && own != function.branches.end();
  if ((checks == Checks::kTime || checks == Checks::kSize) && (!known || ComparesAmounts(own->condition))) return kAll;
  if (!known) return 0;

  const auto variables_of = [&](const model::Branch& branch) {
    std::set<std::string_view> names;
    AddVariables(branch.condition, is_stable, names);
    return names;
  };
  const auto forced = variables_of(*own);
  if (forced.size() != 1) return 0;
  uint64_t bits = 0;
  for (const model::Branch& branch : function.branches)
    if (branch.number >= 0 && branch.number < 64 && variables_of(branch) == forced)
      bits |= uint64_t{1} << branch.number;
  return bits;
}

}  // namespace csnake::solver
