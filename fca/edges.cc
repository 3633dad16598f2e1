#include "fca/edges.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "fca/in_order.h"
#include "fca/mediators.h"
#include "fca/refuted.h"
#include "fca/tuning.h"
#include "fca/workload_pass.h"

namespace csnake::fca {
namespace {

struct Tested {
  WorkloadTests tests;
  std::set<std::string> unstable_terms;
};

model::Result<Tested> TestWorkload(const store::Reader& reader, const model::Catalogue& catalogue,
                                   const Campaign& campaign, double fdr, const store::Workload& workload) {
  WorkloadPass pass(catalogue, campaign, fdr);
  const auto read = reader.ForEachRun(workload.name, [&pass](const model::Run& run) { pass.Add(run); });
  if (!read) return std::unexpected(read.error());
  auto tests = pass.Finish();
  if (!tests) return std::unexpected(tests.error());
  return Tested{*std::move(tests), pass.unstable_terms()};
}

void JudgeAll(std::vector<WorkloadTests>& workloads, size_t tests) {
  std::vector<double> p;
  for (const WorkloadTests& workload : workloads)
    for (const Finding& finding : workload.findings) p.push_back(finding.p);
  const std::vector<double> q = BenjaminiHochberg(p, tests);
  auto next = q.begin();
  for (WorkloadTests& workload : workloads)
    for (Finding& finding : workload.findings) finding.q = *next++;
}

model::EdgeType TypeOf(const model::Fault& cause, const model::Fault& effect) {
  const bool delayed = !model::IsError(cause.kind);
  if (model::IsError(effect.kind)) return delayed ? model::EdgeType::kErrorByDelay : model::EdgeType::kErrorByError;
  return delayed ? model::EdgeType::kGrowthByDelay : model::EdgeType::kGrowthByError;
}

int CountWith(const std::vector<const Finding*>& contexts, std::vector<bool> Finding::* runs) {
  std::vector<bool> any((contexts.front()->*runs).size(), false);
  for (const Finding* finding : contexts)
    for (size_t run = 0; run < any.size(); ++run) any[run] = any[run] || (finding->*runs)[run];
  return static_cast<int>(std::ranges::count(any, true));
}

// The contexts in which one experiment showed one effect.
model::Edge MakeEdge(const WorkloadTests& workload, const std::vector<const Finding*>& contexts) {
  const TestedExperiment& tested = workload.experiments[contexts.front()->experiment];
  model::Edge edge;
  edge.cause = tested.experiment.fault;
  edge.effect = contexts.front()->unit.effect;
  edge.type = TypeOf(edge.cause, edge.effect);
  edge.workload = tested.experiment.workload;
  edge.dose = tested.experiment.dose;
  edge.injected_runs = tested.runs;
  edge.plain_runs = workload.plain_runs;
  edge.injected_with = CountWith(contexts, &Finding::injected_with);
  edge.plain_with = CountWith(contexts, &Finding::plain_with);
  edge.cause_states = ToContextStates(tested.cause_states);
  Contexts effect_states;
  Increase increase;
  for (const Finding* finding : contexts) {
    increase.low += finding->increase.low;
    increase.mid += finding->increase.mid;
    increase.high += finding->increase.high;
    edge.goes_on |= finding->goes_on;
    edge.injected_mean += finding->injected_mean;
    edge.plain_mean += finding->plain_mean;
    edge.q = std::min(edge.q, finding->q);
    effect_states[finding->unit.callers].Merge(finding->states);
  }
  edge.effect_states = ToContextStates(effect_states);
  const double injected = tested.injected / tested.runs;
  if (!model::IsError(edge.effect.kind))
    edge.gain = GainOf(increase, workload.times.SecondsOf(edge.effect.site), injected);
  else
    edge.gain = GainOf(increase, injected);
  return edge;
}

// Enters what the workload's experiments showed, and appends the edges that follow from nesting.
void Conclude(const WorkloadTests& workload, const model::Catalogue& catalogue, EdgeReport& report) {
  for (const TestedExperiment& tested : workload.experiments) {
    report.outcomes.AddTried(tested.experiment);
    report.runs += static_cast<uint64_t>(tested.runs);
  }
  std::map<std::pair<size_t, model::Fault>, std::vector<const Finding*>> effects;
  for (const Finding& finding : workload.findings)
    effects[{finding.experiment, finding.unit.effect}].push_back(&finding);
  const auto in_doubt = [&](const Finding* finding) { return finding->q > report.fdr; };
  std::vector<model::Edge> shown;
  for (auto& [key, contexts] : effects) {
    const int64_t first_ns = (*std::ranges::min_element(contexts, {}, &Finding::first_ns))->first_ns;
    const bool inconclusive = std::ranges::all_of(contexts, in_doubt);
    if (!inconclusive) std::erase_if(contexts, in_doubt);
    model::Edge edge = MakeEdge(workload, contexts);
    if (GrewAtClock(workload.nesting, workload.shapes, catalogue, edge)) continue;
    if (!inconclusive) shown.push_back(edge);
    report.outcomes.Add(
        {std::move(edge), inconclusive ? model::Conclusion::kInconclusive : model::Conclusion::kShown, first_ns});
  }
  std::ranges::move(StructuralEdges(workload.nesting, workload.shapes, shown), std::back_inserter(report.edges));
}

Slept SleptIn(const std::vector<WorkloadTests>& workloads) {
  Slept slept;
  for (const WorkloadTests& workload : workloads)
    for (const TestedExperiment& tested : workload.experiments)
      if (tested.experiment.fault.kind == model::Kind::kDelay && tested.runs >= model::kTellingRuns)
        slept[tested.experiment] = tested.injected / tested.runs;
  return slept;
}

Nested NestedIn(const std::vector<WorkloadTests>& workloads) {
  Nested nested;
  for (const WorkloadTests& workload : workloads)
    if (!workload.experiments.empty()) nested[workload.experiments.front().experiment.workload] = workload.nested;
  return nested;
}

}  // namespace

model::Result<EdgeReport> FindEdges(const store::Reader& reader, double fdr) {
  if (!(fdr > 0 && fdr < 1))
    return model::Fail(model::Code::kInvalidArgument, "analysing a campaign: fdr must be between 0 and 1");
  const auto catalogue = reader.ReadCatalogue();
  if (!catalogue) return std::unexpected(catalogue.error());
  const auto names = reader.ReadWorkloads();
  if (!names) return std::unexpected(names.error());
  const auto campaign = MeasureCampaign(reader, *catalogue, *names);
  if (!campaign) return std::unexpected(campaign.error());

  EdgeReport report;
  report.fdr = fdr;
  std::vector<const store::Workload*> taking_part;
  for (const store::Workload& workload : *names)
    if (workload.excluded.empty()) taking_part.push_back(&workload);
  std::vector<WorkloadTests> workloads;
  std::optional<model::Error> error;
  const auto test = [&](size_t index) { return TestWorkload(reader, *catalogue, *campaign, fdr, *taking_part[index]); };
  InOrder(taking_part.size(), test, [&](model::Result<Tested> tested) {
    if (!tested) {
      if (!error) error = tested.error();
      return;
    }
    report.tests += tested->tests.tests;
    report.unstable_terms.merge(tested->unstable_terms);
    workloads.push_back(std::move(tested->tests));
  });
  if (error) return std::unexpected(*error);
  JudgeAll(workloads, std::max(report.tests, kLeastTests));
  for (const WorkloadTests& workload : workloads) Conclude(workload, *catalogue, report);
  for (const auto& [experiment, effects] : report.outcomes.rows())
    for (const auto& [fault, effect] : effects)
      if (effect.conclusion == model::Conclusion::kShown)
        report.edges.emplace_back(effect.edge).mediators = MediatorsOf(effect, report.outcomes, *catalogue);
  FindRefuted(report.edges, report.outcomes, SleptIn(workloads), NestedIn(workloads));
  std::ranges::move(PredicateEdges(*catalogue, report.edges), std::back_inserter(report.edges));
  return report;
}

}  // namespace csnake::fca
