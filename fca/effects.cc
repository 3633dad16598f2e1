#include "fca/effects.h"

#include <algorithm>
#include <limits>

namespace csnake::fca {
namespace {

model::EdgeType TypeOf(const model::Fault& cause, const model::Fault& effect) {
  const bool delayed = !model::IsError(cause.kind);
  if (model::IsError(effect.kind)) return delayed ? model::EdgeType::kErrorByDelay : model::EdgeType::kErrorByError;
  return delayed ? model::EdgeType::kGrowthByDelay : model::EdgeType::kGrowthByError;
}

class Maker {
 public:
  Maker(const std::string& workload, const WorkloadTests& tests, StatesPool& pool)
      : workload_(workload), tests_(tests), states_(tests.tables, pool) {}

  const Candidate& CandidateOf(const Finding& finding) const { return tests_.candidates[finding.candidate]; }
  const model::Fault& EffectOf(const Finding& finding) const {
    return tests_.tables.units[CandidateOf(finding).excess.unit].effect;
  }
  const TestedExperiment& ExperimentOf(const Finding& finding) const {
    return tests_.experiments[CandidateOf(finding).experiment];
  }
  SharedStates& states() { return states_; }

  // `contexts`: the findings of one experiment and effect. Those in doubt count only when all are.
  Effect Make(std::span<const Finding> contexts, double fdr) {
    Effect effect;
    effect.shown = std::ranges::any_of(contexts, [fdr](const Finding& one) { return one.q <= fdr; });
    effect.first_ns = std::numeric_limits<int64_t>::max();
    counted_.clear();
    for (const Finding& finding : contexts) {
      effect.first_ns = std::min(effect.first_ns, CandidateOf(finding).excess.first_ns);
      if (!effect.shown || finding.q <= fdr) counted_.push_back(finding);
    }
    Fill(effect.edge);
    return effect;
  }

 private:
  int CountWith(int first_run, int runs) const {
    int with = 0;
    for (auto run = static_cast<uint32_t>(first_run); run < static_cast<uint32_t>(first_run + runs); ++run)
      with += std::ranges::any_of(counted_, [&](const Finding& finding) {
        return (tests_.marks[CandidateOf(finding).marks + run] & (finding.growth ? kShowedGrowth : kShowedPresence)) !=
               0;
      });
    return with;
  }

  void Fill(model::Edge& edge) {
    const TestedExperiment& tested = ExperimentOf(counted_.front());
    edge.cause = tested.fault;
    edge.effect = EffectOf(counted_.front());
    edge.type = TypeOf(edge.cause, edge.effect);
    edge.workload = workload_;
    edge.dose = tested.dose;
    edge.injected_runs = tested.runs;
    edge.plain_runs = tests_.plain_runs;
    edge.injected_with = CountWith(0, tested.runs);
    edge.plain_with = CountWith(tested.runs, tests_.plain_runs);
    edge.cause_states = states_.Of(tested.cause_states);
    Increase increase;
    contexts_.clear();
    for (const Finding& finding : counted_) {
      const Candidate& candidate = CandidateOf(finding);
      increase.low += candidate.increase.low;
      increase.mid += candidate.increase.mid;
      increase.high += candidate.increase.high;
      edge.goes_on |= candidate.excess.goes_on;
      edge.injected_mean += candidate.injected_mean;
      edge.plain_mean += candidate.plain_mean;
      edge.q = std::min(edge.q, finding.q);
      contexts_.push_back(candidate.excess.states);
    }
    edge.effect_states = states_.Of(contexts_);
    const double injected = tested.injected / tested.runs;
    if (model::IsError(edge.effect.kind)) {
      edge.gain = GainOf(increase, injected);
    } else {
      const auto loop = std::ranges::lower_bound(tests_.seconds, edge.effect.site, {}, &LoopSeconds::loop);
      edge.gain = GainOf(increase, loop->seconds, injected);
    }
  }

  const std::string& workload_;
  const WorkloadTests& tests_;
  SharedStates states_;
  std::vector<Finding> counted_;     // Of the effect in hand,
  std::vector<ContextId> contexts_;  // as these are.
};

}  // namespace

Effects EffectsOf(const std::string& workload, const WorkloadTests& tests, std::span<const Finding> findings,
                  const model::Catalogue& catalogue, const std::set<model::SiteId>& helpers, double fdr,
                  StatesPool& pool) {
  Effects result;
  Maker maker(workload, tests, pool);
  Structure structure(tests.nests, maker.states());
  std::vector<Growth> grown;
  result.effects.reserve(findings.size());  // `grown` points into it.
  while (!findings.empty()) {
    const TestedExperiment& tested = maker.ExperimentOf(findings.front());
    const auto end = std::ranges::find_if(findings, [&](const Finding& other) {
      return &maker.ExperimentOf(other) != &tested || maker.EffectOf(other) != maker.EffectOf(findings.front());
    });
    const Effect& effect = result.effects.emplace_back(maker.Make({findings.begin(), end}, fdr));
    findings = {end, findings.end()};
    if (!model::IsGrowth(effect.edge.type)) continue;
    if (const Growth growth{&effect.edge, tested.holds_more};
        helpers.contains(effect.edge.effect.site) || structure.GrewAtClock(growth, catalogue))
      result.effects.pop_back();
    else if (effect.shown)
      grown.push_back(growth);
  }
  result.structural = structure.EdgesOf(std::move(grown));
  result.nested = structure.Pairs();
  for (const TestedExperiment& tested : tests.experiments)
    if (tested.fault.kind == model::Kind::kDelay && tested.runs >= model::kTellingRuns)
      result.slept[{tested.fault, tested.dose}] = tested.injected / tested.runs;
  return result;
}

}  // namespace csnake::fca
