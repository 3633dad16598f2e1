#include "model/findings/outcomes.h"

#include <algorithm>

namespace csnake::model {
namespace {

template <typename Key, typename Value>
const Value& FindOrNone(const std::map<Key, Value>& all, const Key& key) {
  static const Value kNone;
  const auto found = all.find(key);
  return found == all.end() ? kNone : found->second;
}

}  // namespace

void Outcomes::Add(const Edge& edge, Conclusion conclusion) {
  Conclusion& best = by_cause_[edge.cause][edge.effect];
  best = std::max(best, conclusion);
  ++by_workload_[edge.workload][edge.effect];
  rows_[ExperimentOf(edge)].emplace(edge.effect, conclusion);
}

const Effects& Outcomes::Of(const Experiment& experiment) const { return FindOrNone(rows_, experiment); }

const Effects& Outcomes::EffectsOf(const Fault& cause) const { return FindOrNone(by_cause_, cause); }

const std::map<Fault, int>& Outcomes::In(const std::string& workload) const {
  return FindOrNone(by_workload_, workload);
}

}  // namespace csnake::model
