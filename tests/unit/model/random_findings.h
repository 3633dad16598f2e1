// tests/unit/model/random_findings.h — edges, cycles and clusters with something in every field.
//
// The structured bindings name all fields of a struct: a new field does not compile until it is named here, and then
// the tests notice who forgets it.
#pragma once

#include <tuple>

#include "model/findings/cycle.h"
#include "tests/unit/model/random_values.h"

namespace csnake::model {

// References to all of them, in order.
inline auto FieldsOf(Edge& edge) {
  auto& [cause, effect, type, workload, dose, injected_runs, injected_with, plain_runs, plain_with, injected_mean,
         plain_mean, q, cause_states, effect_states, mediators, gain, grown, not_by, goes_on, tipping] = edge;
  return std::tie(cause, effect, type, workload, dose, injected_runs, injected_with, plain_runs, plain_with,
                  injected_mean, plain_mean, q, cause_states, effect_states, mediators, gain, grown, not_by, goes_on,
                  tipping);
}

class RandomFindings : public RandomValues {
 public:
  using RandomValues::RandomValues;

  Edge SomeEdge() {
    Edge edge;
    std::apply([this](auto&... fields) { (Fill(fields), ...); }, FieldsOf(edge));
    return edge;
  }

  Findings SomeFindings() {
    Findings findings;
    auto& [edges, cycles, clusters, confirmations, damage, survival, complete] = findings;  // Trials give three anew.
    for (size_t i = 1 + Below(4); i > 0; --i) edges.push_back(SomeEdge());
    for (size_t i = Below(4); i > 0; --i) cycles.push_back(SomeCycle(edges.size()));
    for (size_t i = 0; i < cycles.size(); ++i) {
      clusters.push_back({"c-" + Text(), {Below(cycles.size()), i}});
      Fill(clusters.back().loops);
    }
    Fill(complete);
    return findings;
  }

 private:
  Cycle SomeCycle(size_t edges) {
    Cycle cycle;
    auto& [fingerprint, indices, needs, decided, gain, verdict, reason, doubt] = cycle;
    for (size_t i = 1 + Below(4); i > 0; --i) indices.push_back(Below(edges));
    Fill(fingerprint), Fill(needs), Fill(decided), Fill(gain), Fill(doubt);
    reason = static_cast<Reason>(Below(static_cast<size_t>(Reason::kReturnsLess) + 1));
    verdict = VerdictOf(reason);
    return cycle;
  }

  void Fill(bool& value) { value = Below(2) == 0; }
  void Fill(int& value) { value = static_cast<int>(Below(1'000)); }
  void Fill(int64_t& value) { value = static_cast<int64_t>(Below(1'000'000'000)); }
  void Fill(uint64_t& value) { value = Below(SIZE_MAX); }
  void Fill(double& value) { value = static_cast<double>(Below(1'000'000)) / 1e6; }
  void Fill(std::string& value) { value = Text(); }
  template <typename Tag>
  void Fill(Id<Tag>& value) {
    Fill(value.value);
  }
  void Fill(EdgeType& value) { value = static_cast<EdgeType>(1 + Below(7)); }
  void Fill(Fault& value) {
    value = {SiteId{Below(SIZE_MAX)}, static_cast<Kind>(1 + Below(7)), static_cast<uint8_t>(Below(2))};
  }
  void Fill(Dose& value) {
    Fill(value.first_hit), Fill(value.hits), Fill(value.delay_ns), Fill(value.total_ns);
    Fill(value.server.main_loop), Fill(value.server.number);
  }
  void Fill(Tipping& value) {
    Fill(value.seconds), Fill(value.usual_headroom), Fill(value.least_headroom), Fill(value.dose_seconds);
    Fill(value.comparison);
  }
  void Fill(Gain& value) { Fill(value.low), Fill(value.mid), Fill(value.high); }
  void Fill(LocalFrame& value) { Fill(value.function), Fill(value.seen), value.taken = value.seen & Below(SIZE_MAX); }
  void Fill(LocalState& value) {
    for (LocalFrame& frame : value.frames) Fill(frame);
  }
  void Fill(ContextStates& value) {
    Fill(value.callers[0]), Fill(value.callers[1]), Fill(value.states), Fill(value.complete);
  }
  void Fill(States& value) {
    States::Contexts contexts;
    Fill(contexts);
    value = std::move(contexts);
  }
  void Fill(Mediator& value) { Fill(value.fault), Fill(value.states); }
  template <typename Value>
  void Fill(std::vector<Value>& values) {
    values.resize(Below(3));
    for (Value& value : values) Fill(value);
  }
};

}  // namespace csnake::model
