#include "report/text/tested.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>

#include "report/internal/outage_phrase.h"
#include "report/internal/phrase.h"
#include "report/text/condition.h"

namespace csnake::report {
namespace {

constexpr size_t kNamed = 4;  // Places in one sentence.

model::Verdict VerdictOf(const model::Findings& findings, const model::Cluster& cluster) {
  return findings.cycles[cluster.cycles.front()].verdict;
}

std::string Survival(const model::Catalogue& catalogue, const model::Survived& trial, bool has_errors) {
  const char* errors = trial.errors_occurred ? ", though all errors of the cycle occurred"
                                             : ", but not all errors of the cycle occurred";
  return fmt::format("In {}, the system recovered from {}{}.", PhraseOf(catalogue, trial.setup),
                     TriggerPhrase(catalogue, trial.trigger, true), has_errors ? errors : "");
}

std::string Outage(const model::Catalogue& catalogue, const model::Stayed& trial) {
  return fmt::format("In {}, the system did not recover from {}. {}", PhraseOf(catalogue, trial.setup),
                     TriggerPhrase(catalogue, trial.trigger, true),
                     trial.finding.empty() ? "No further trial has shown that this cycle kept it down."
                                           : "That outage belongs to finding " + trial.finding + ".");
}

std::string Unreached(const model::Catalogue& catalogue, const std::vector<model::Fault>& faults) {
  std::vector<std::string> places;
  for (const model::Fault& fault : faults) {
    const Step step = StepOf(catalogue, fault);
    places.push_back((step.place.empty() ? "" : Words(step.place) + " in ") + Code(step.who));
  }
  if (places.size() > kNamed) {
    places[kNamed] = fmt::format("and {} more", places.size() - kNamed);
    places.resize(kNamed + 1);
  }
  return fmt::format("No soak reaches {} under load; a soak that runs this code can put the cycle to the test.",
                     fmt::join(places, ", "));
}

}  // namespace

bool IsTested(const model::Findings& findings, const model::Cluster& cluster) {
  return !cluster.survived.empty() || VerdictOf(findings, cluster) == model::Verdict::kRecovers;
}

bool AwaitsTest(const model::Findings& findings, const model::Cluster& cluster) {
  return VerdictOf(findings, cluster) == model::Verdict::kPlausible && cluster.survived.empty() &&
         cluster.stayed.empty() && cluster.unreached.empty();
}

std::vector<std::string> TestsOf(const model::Catalogue& catalogue, const model::Findings& findings,
                                 const model::Cluster& cluster) {
  if (cluster.confirmation) return {};
  if (AwaitsTest(findings, cluster))
    return {"It has not been put to the test, or its soak trials have not decided yet."};
  const bool has_errors = std::ranges::any_of(model::FaultsOf(findings, findings.cycles[cluster.cycles.front()]),
                                              model::IsError, &model::Fault::kind);
  std::vector<std::string> sentences;
  sentences.reserve(cluster.survived.size() + cluster.stayed.size() + 1);
  for (const model::Survived& trial : cluster.survived) sentences.push_back(Survival(catalogue, trial, has_errors));
  for (const model::Stayed& trial : cluster.stayed) sentences.push_back(Outage(catalogue, trial));
  if (!cluster.unreached.empty()) sentences.push_back(Unreached(catalogue, cluster.unreached));
  return sentences;
}

}  // namespace csnake::report
