#include "fca/edges.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include "fca/all_cores.h"
#include "fca/effects.h"
#include "fca/headroom_edges.h"
#include "fca/helpers.h"
#include "fca/mediators.h"
#include "fca/read_workload.h"
#include "fca/refuted.h"
#include "fca/tuning.h"

namespace csnake::fca {
namespace {

// One workload on its way through the steps. Each step frees what the next does not need.
struct Part {
  store::Workload workload;
  WorkloadTests tests = {};
  std::vector<Finding> findings = {};
  Effects effects = {};
};

// What all profiles together say.
struct Campaign {
  Priors priors;
  OutcomeCounts outcomes;

  bool IsOccurrence(const model::Fault& effect) const { return IsUnusual(effect, outcomes).value_or(false); }
};

model::Result<Campaign> ReadAll(const store::Reader& reader, const model::Catalogue& catalogue,
                                std::vector<Part>& parts) {
  std::vector<std::optional<model::Error>> errors(parts.size());
  OnAllCores(parts.size(), [&](size_t index) {
    if (auto tests = ReadWorkload(reader, catalogue, parts[index].workload))
      parts[index].tests = *std::move(tests);
    else
      errors[index] = tests.error();
  });
  for (const std::optional<model::Error>& error : errors)
    if (error) return std::unexpected(*error);
  Campaign campaign;
  Fits fits;
  for (const Part& part : parts) {
    fits.Merge(part.tests.fits);
    for (const auto& [site, counts] : part.tests.outcomes) {
      std::array<uint64_t, 2>& sums = campaign.outcomes[site];
      sums = {sums[0] + counts[0], sums[1] + counts[1]};
    }
  }
  campaign.priors = fits.Fit();
  return campaign;
}

void CountTests(Part& part, const Campaign& campaign, EdgeReport& report) {
  WorkloadTests& tests = part.tests;
  const auto further =
      std::ranges::count_if(tests.undecided, [&](const model::Fault& effect) { return campaign.IsOccurrence(effect); });
  report.tests += (tests.units + static_cast<size_t>(further)) * tests.experiments.size();
  report.unstable_terms.merge(tests.unstable_terms);
  for (const TestedExperiment& tested : tests.experiments) {
    report.tried.push_back({tested.fault, tested.dose, part.workload.name});
    report.runs += static_cast<uint64_t>(tested.runs);
  }
}

std::vector<Finding> FindingsOf(const WorkloadTests& tests, const Campaign& campaign, double fdr) {
  std::vector<Finding> findings;
  for (uint32_t index = 0; index < tests.candidates.size(); ++index) {
    const Candidate& candidate = tests.candidates[index];
    if (candidate.undecided && !campaign.IsOccurrence(tests.tables.units[candidate.excess.unit].effect)) continue;
    if (const Verdict verdict = Judge(candidate.comparison, campaign.priors); verdict.p <= fdr)
      findings.push_back({.candidate = index, .growth = verdict.growth, .p = verdict.p});
  }
  return findings;
}

void JudgeAll(std::vector<Part>& parts, size_t tests) {
  std::vector<double> p;
  for (const Part& part : parts)
    for (const Finding& finding : part.findings) p.push_back(finding.p);
  const std::vector<double> q = BenjaminiHochberg(p, tests);
  auto next = q.begin();
  for (Part& part : parts)
    for (Finding& finding : part.findings) finding.q = *next++;
}

// A busy machine spoils the times of some tests, so those that have the loop vote.
std::set<model::SiteId> CommonHelpers(const std::vector<Part>& parts) {
  std::map<model::SiteId, int> votes;
  for (const Part& part : parts) {
    const std::set<model::SiteId> own = HelpersIn(part.tests);
    for (const LoopSeconds& one : part.tests.seconds) votes[one.loop] += own.contains(one.loop) ? 1 : -1;
  }
  std::set<model::SiteId> helpers;
  for (const auto& [loop, lead] : votes)
    if (lead >= 0) helpers.insert(loop);
  return helpers;
}

// What one workload showed tells of the edges of others.
void CompleteEffects(std::vector<Part>& parts, const model::Catalogue& catalogue) {
  Caused caused;
  HeldUp held_up;
  for (const Part& part : parts) {
    caused.Add(part.effects.effects);
    held_up.Add(part.effects.structural);
  }
  caused.Sort();
  OnAllCores(parts.size(), [&](size_t index) {
    AddMediators(parts[index].effects.effects, caused, catalogue);
    FindRefuted(parts[index].effects, held_up);
  });
}

void Collect(std::vector<Part>& parts, const model::Catalogue& catalogue, EdgeReport& report) {
  size_t most = 0;
  for (const Part& part : parts) most += part.effects.effects.size() + part.effects.structural.size();
  report.edges.reserve(2 * most);  // Pages that stay untouched cost nothing, and the predicates' edges move none.
  for (Part& part : parts) std::ranges::move(part.effects.structural, std::back_inserter(report.edges));
  for (Part& part : parts) {
    for (Effect& effect : part.effects.effects)
      (effect.shown ? report.edges : report.inconclusive).push_back(std::move(effect.edge));
    part.effects = {};
  }
  std::ranges::move(PredicateEdges(catalogue, report.edges), std::back_inserter(report.edges));
}

}  // namespace

model::Result<EdgeReport> FindEdges(const store::Reader& reader, double fdr) {
  const auto catalogue = reader.ReadCatalogue();
  return catalogue ? FindEdges(reader, *catalogue, fdr) : std::unexpected(catalogue.error());
}

model::Result<EdgeReport> FindEdges(const store::Reader& reader, const model::Catalogue& catalogue, double fdr) {
  if (!(fdr > 0 && fdr < 1))
    return model::Fail(model::Code::kInvalidArgument, "analysing a campaign: fdr must be between 0 and 1");
  const auto workloads = reader.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  std::vector<Part> parts;
  for (const store::Workload& workload : *workloads)
    if (workload.excluded.empty()) parts.push_back({workload});
  const auto campaign = ReadAll(reader, catalogue, parts);
  if (!campaign) return std::unexpected(campaign.error());

  EdgeReport report;
  report.fdr = fdr;
  for (Part& part : parts) CountTests(part, *campaign, report);
  OnAllCores(parts.size(),
             [&](size_t index) { parts[index].findings = FindingsOf(parts[index].tests, *campaign, fdr); });
  JudgeAll(parts, std::max(report.tests, kLeastTests));
  const std::set<model::SiteId> helpers = CommonHelpers(parts);
  StatesPool pool;
  HeadroomEdges headroom;
  for (const Part& part : parts) headroom.Add(part.workload.name, part.tests, pool);
  OnAllCores(parts.size(), [&](size_t index) {
    Part& part = parts[index];
    part.effects = EffectsOf(part.workload.name, part.tests, part.findings, catalogue, helpers, fdr, pool);
    part.tests = {};
  });
  CompleteEffects(parts, catalogue);
  Collect(parts, catalogue, report);
  headroom.MoveTo(report);
  return report;
}

model::Outcomes OutcomesOf(const EdgeReport& report) {
  model::Outcomes outcomes;
  for (const model::Experiment& experiment : report.tried) outcomes.AddTried(experiment);
  for (const model::Edge& edge : report.edges)
    if (!model::IsStructural(edge.type)) outcomes.Add(edge);
  for (const model::Edge& edge : report.inconclusive) outcomes.Add(edge, model::Conclusion::kInconclusive);
  return outcomes;
}

}  // namespace csnake::fca
