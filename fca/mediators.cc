#include "fca/mediators.h"

#include <algorithm>

#include "model/code/timeouts.h"

namespace csnake::fca {

using model::Edge;
using model::Fault;

namespace {

bool IsTimeout(const model::Catalogue& catalogue, const model::Fault& fault) {
  const model::Site* site = catalogue.Find(fault.site);
  return site != nullptr && model::TellingRank(*site) == 0 && model::IsHandledCase(*site, fault.value != 0);
}

using Row = std::span<Effect>;  // The effects of one experiment.

const Fault& FaultOf(const Effect& effect) { return effect.edge.effect; }

bool IsCertain(const Effect& effect) {
  const Edge& error = effect.edge;
  return effect.shown && model::IsError(error.effect.kind) && error.effect != error.cause && error.plain_mean == 0 &&
         error.injected_with == error.injected_runs;
}

class Table {
 public:
  explicit Table(std::span<Effect> effects) {
    while (!effects.empty()) {
      const Edge& first = effects.front().edge;
      const auto end = std::ranges::find_if(effects, [&](const Effect& other) {
        return other.edge.cause != first.cause || other.edge.dose != first.dose;
      });
      for (const Effect& effect : rows_.emplace_back(effects.begin(), end))
        having_.emplace_back(FaultOf(effect), rows_.size() - 1);
      effects = {end, effects.end()};
    }
    std::ranges::sort(having_);
  }

  const std::vector<Row>& rows() const { return rows_; }

  // Whether each experiment that has the effect, or may have it, has the error or injects it.
  bool ComesOnlyWith(const Fault& effect, const Fault& error) const {
    return std::ranges::all_of(std::ranges::equal_range(having_, effect, {}, &Having::first), [&](const Having& one) {
      const Row& row = rows_[one.second];
      return row.front().edge.cause == error || std::ranges::binary_search(row, error, {}, FaultOf);
    });
  }

 private:
  using Having = std::pair<Fault, size_t>;  // An effect, and a row with it.
  std::vector<Row> rows_;
  std::vector<Having> having_;
};

// `caused`: by the error, anywhere.
bool IsMediator(const Effect& error, const Effect& effect, std::span<const Fault> caused, const Table& table,
                const model::Catalogue& catalogue) {
  const Edge& edge = effect.edge;
  if (!effect.shown || &error == &effect) return false;
  if (edge.cause == edge.effect && edge.cause.kind == model::Kind::kDelay && IsTimeout(catalogue, FaultOf(error)))
    return true;
  if (model::IsError(edge.effect.kind) && (edge.plain_mean > 0 || error.first_ns > effect.first_ns)) return false;
  return std::ranges::binary_search(caused, edge.effect) && table.ComesOnlyWith(edge.effect, FaultOf(error));
}

}  // namespace

void Caused::Add(std::span<const Effect> effects) {
  for (const Effect& effect : effects)
    if (effect.shown && model::IsError(effect.edge.cause.kind)) effects_[effect.edge.cause].push_back(FaultOf(effect));
}

void Caused::Sort() {
  for (auto& [error, effects] : effects_) {
    std::ranges::sort(effects);
    effects.erase(std::ranges::unique(effects).begin(), effects.end());
  }
}

std::span<const Fault> Caused::By(const Fault& error) const {
  const auto found = effects_.find(error);
  return found == effects_.end() ? std::span<const Fault>() : found->second;
}

void AddMediators(std::span<Effect> effects, const Caused& caused, const model::Catalogue& catalogue) {
  const Table table(effects);
  std::vector<const Effect*> errors;
  for (const Row& row : table.rows()) {
    errors.clear();
    for (const Effect& effect : row)
      if (IsCertain(effect)) errors.push_back(&effect);
    std::ranges::sort(errors, {}, [](const Effect* error) { return std::pair(error->first_ns, error); });
    for (const Effect* error : errors) {
      const std::span<const Fault> by_error = caused.By(FaultOf(*error));
      for (Effect& effect : row)
        if (IsMediator(*error, effect, by_error, table, catalogue))
          effect.edge.mediators.push_back({FaultOf(*error), error->edge.effect_states});
    }
  }
}

}  // namespace csnake::fca
