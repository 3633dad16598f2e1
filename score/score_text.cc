// A score in words and as JSON.
#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>

#include "score/score.h"

namespace csnake::score {
namespace {

std::string_view ToWord(Role role) {
  switch (role) {
    case Role::kPlanted:
      return "planted";
    case Role::kUnplanted:
      return "unplanted";
    case Role::kDecoy:
      break;
  }
  return "decoy";
}

std::string Outcome(const ScoredEntry& entry) {
  const bool decoy = entry.role == Role::kDecoy;
  if (!entry.found_by.empty()) return (decoy ? "REPORTED as " : "found as ") + entry.found_by.front();
  return decoy ? "not reported" : entry.role == Role::kPlanted ? "MISSED" : "not found";
}

using Json = nlohmann::ordered_json;

auto CountOutages(const Score& score, bool ScoredOutage::* which) {
  return std::ranges::count(score.outages, true, which);
}

std::optional<double> MedianOf(const std::vector<int>& sorted) {
  if (sorted.empty()) return std::nullopt;
  return (sorted[(sorted.size() - 1) / 2] + sorted[sorted.size() / 2]) / 2.0;
}

std::string OutageLine(const ScoredOutage& outage) {
  return fmt::format(
      "outage    {}; first line: {}{}; counts for {}{}; {}, {} knock-outs\n", outage.trigger,
      outage.first_line.empty() ? "none" : outage.first_line, outage.leads_with_limit ? ", a planted limit" : "",
      outage.entries.empty() ? "no known cycle" : fmt::format("{}", fmt::join(outage.entries, ", ")),
      outage.decoy_alone ? "; names a DECOY alone" : "", model::ToName(outage.explanation), outage.knock_outs);
}

std::string ExplanationLines(const Score& score) {
  const std::vector<int> trials = ExplanationTrials(score.outages);
  const auto median = MedianOf(trials);
  return fmt::format(
      "first lines: {} of {} outages lead with a planted time-out or limit of their cycle; {} name a decoy alone\n"
      "explanations: {} finished, {} open{}\n",
      CountOutages(score, &ScoredOutage::leads_with_limit), score.outages.size(),
      CountOutages(score, &ScoredOutage::decoy_alone), trials.size(), score.outages.size() - trials.size(),
      median ? fmt::format("; trials: {}; median {:g}", fmt::join(trials, " "), *median) : "");
}

Json OutagesJson(const Score& score) {
  Json list = Json::array();
  for (const ScoredOutage& outage : score.outages)
    list.push_back({{"trigger", outage.trigger},
                    {"first_line", outage.first_line},
                    {"counts_for", outage.entries},
                    {"leads_with_limit", outage.leads_with_limit},
                    {"decoy_alone", outage.decoy_alone},
                    {"explanation", model::ToName(outage.explanation)},
                    {"knock_outs", outage.knock_outs}});
  return list;
}

}  // namespace

std::string ToText(const Score& score, const Effort& effort) {
  std::string text;
  for (const ScoredEntry& entry : score.entries) {
    text += fmt::format("{:<9} {:<32} {}{}\n", ToWord(entry.role), entry.id, Outcome(entry),
                        entry.confirmed_by.empty() ? "" : ", confirmed by a soak");
    for (const std::string& hop : entry.hops) text += "            " + hop + "\n";
  }
  for (const FalseCluster& one : score.false_clusters)
    text += fmt::format("false     {} {}  {}\n", one.id, one.representative, one.why);
  for (const ScoredOutage& outage : score.outages) text += OutageLine(outage);
  text += fmt::format(
      "{} of {} planted cycles found, {} of {} unplanted ones, {} of {} decoys reported; {} cycles in {} clusters, {} "
      "of them true, "
      "{} whose growth the system limits; {} doubtful and {} damped set apart\n",
      score.Found(Role::kPlanted), score.Count(Role::kPlanted), score.Found(Role::kUnplanted),
      score.Count(Role::kUnplanted), score.Found(Role::kDecoy), score.Count(Role::kDecoy), score.cycles, score.clusters,
      score.clusters - score.false_clusters.size(), score.Limited(), score.doubtful, score.damped);
  text += fmt::format("{} of {} stories name a loop and an error of one real cycle\n", score.well_told, score.clusters);
  if (score.soaked)
    text += fmt::format(
        "soak trials: {} of {} planted cycles confirmed, {} of {} unplanted ones, {} of {} decoys; {} outages, {} of "
        "them true\n",
        score.Confirmed(Role::kPlanted), score.Count(Role::kPlanted), score.Confirmed(Role::kUnplanted),
        score.Count(Role::kUnplanted), score.Confirmed(Role::kDecoy), score.Count(Role::kDecoy), score.outages.size(),
        CountOutages(score, &ScoredOutage::real));
  if (score.soaked) text += ExplanationLines(score);
  return text +
         fmt::format("recall {:.0f} %, precision over clusters {:.0f} %; {} experiments, {} runs with a fault{}\n",
                     100 * score.Recall(), 100 * score.Precision(), effort.experiments, effort.runs,
                     effort.wall_s > 0 ? fmt::format(", {:.0f} s", effort.wall_s) : "");
}

std::string ToJson(const Score& score, const Effort& effort) {
  const auto median = MedianOf(ExplanationTrials(score.outages));
  Json entries = Json::array(), wrong = Json::array();
  for (const ScoredEntry& entry : score.entries)
    entries.push_back({{"id", entry.id},
                       {"decoy", entry.role == Role::kDecoy},
                       {"unplanted", entry.role == Role::kUnplanted},
                       {"found_by", entry.found_by},
                       {"confirmed", !entry.confirmed_by.empty()},
                       {"hops", entry.hops}});
  for (const FalseCluster& one : score.false_clusters)
    wrong.push_back(
        {{"id", one.id}, {"representative", one.representative}, {"why", one.why}, {"limited", one.limited}});
  return Json{{"schema", 1},
              {"recall", score.Recall()},
              {"precision", score.Precision()},
              {"planted", score.Count(Role::kPlanted)},
              {"found", score.Found(Role::kPlanted)},
              {"unplanted", score.Count(Role::kUnplanted)},
              {"unplanted_found", score.Found(Role::kUnplanted)},
              {"confirmed", score.Confirmed(Role::kPlanted)},
              {"confirmed_decoys", score.Confirmed(Role::kDecoy)},
              {"outages", score.outages.size()},
              {"true_outages", CountOutages(score, &ScoredOutage::real)},
              {"outages_leading_with_limit", CountOutages(score, &ScoredOutage::leads_with_limit)},
              {"outages_of_decoy_alone", CountOutages(score, &ScoredOutage::decoy_alone)},
              {"knock_outs", ExplanationTrials(score.outages)},
              {"knock_outs_median", median ? Json(*median) : Json()},
              {"outage_list", OutagesJson(score)},
              {"entries", entries},
              {"cycles", score.cycles},
              {"clusters", score.clusters},
              {"true_clusters", score.clusters - score.false_clusters.size()},
              {"well_told_clusters", score.well_told},
              {"limited_clusters", score.Limited()},
              {"doubtful_clusters", score.doubtful},
              {"doubtful_true_clusters", score.doubtful_true},
              {"damped_clusters", score.damped},
              {"false_clusters", wrong},
              {"experiments", effort.experiments},
              {"runs", effort.runs},
              {"wall_s", effort.wall_s}}
             .dump(1, ' ', false, Json::error_handler_t::replace) +
         "\n";
}

}  // namespace csnake::score
