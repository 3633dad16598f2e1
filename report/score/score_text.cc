// A score in words and as JSON.
#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <functional>
#include <nlohmann/json.hpp>
#include <optional>

#include "report/score/score.h"
#include "report/text/condition.h"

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

using report::FormatCost;
using Json = nlohmann::ordered_json;

enum class Which : uint8_t { kConfirmed, kConditional };

std::vector<ScoredOutage> OutagesOf(const Score& score, Which which = Which::kConfirmed) {
  std::vector<ScoredOutage> some = score.outages;
  std::erase_if(some, [&](const ScoredOutage& one) { return one.conditional != (which == Which::kConditional); });
  return some;
}

auto CountOutages(const Score& score, bool ScoredOutage::* flag, Which which = Which::kConfirmed) {
  return std::ranges::count(OutagesOf(score, which), true, flag);
}

template <typename Test>
auto CountEntries(const Score& score, Role role, Test test) {
  return std::ranges::count_if(score.entries,
                               [&](const ScoredEntry& one) { return one.role == role && std::invoke(test, one); });
}

bool IsOnlyConditional(const ScoredEntry& entry) { return entry.confirmed_by.empty() && entry.HasOutage(); }

std::string_view SoakOutcome(const ScoredEntry& entry) {
  if (!entry.HasOutage()) return "";
  return IsOnlyConditional(entry) ? ", conditional in a soak" : ", confirmed by a soak";
}

// What one iteration of the slowed loop takes today; absent: it was not timed.
std::optional<double> CostToday(const ScoredOutage& outage) {
  if (!outage.condition.slowed || !outage.vulnerability || outage.vulnerability->today <= 0) return std::nullopt;
  return outage.vulnerability->today;
}

std::optional<double> ShareOf(const ScoredOutage& outage) {
  if (!outage.vulnerability || outage.vulnerability->capacity <= 0) return std::nullopt;
  return outage.vulnerability->Share();
}

std::string ConditionLine(const ScoredOutage& outage) {
  const model::Condition& condition = outage.condition;
  std::vector<std::string> parts;
  if (const auto today = CostToday(outage); condition.slowed)
    parts.push_back(fmt::format(
        "{}{}, stress {}, today {}", outage.slowed, outage.loops_named.empty() ? "" : ", the loop of its cycle",
        FormatCost(static_cast<double>(condition.cost_ns)), today ? FormatCost(*today) : "not timed"));
  if (condition.rate > 0) parts.push_back(fmt::format("rate {}", condition.rate));
  if (!condition.scales.empty()) parts.push_back(report::ScalesText(condition.scales));
  if (const auto share = ShareOf(outage))
    parts.push_back(
        fmt::format("from {:.0f} % of capacity{}", 100 * *share, outage.vulnerability->rough ? ", roughly" : ""));
  if (outage.vulnerability && outage.vulnerability->IsNearCapacity()) parts.emplace_back("only a note");
  parts.emplace_back(outage.real ? "true" : outage.decoy_alone ? "a DECOY" : "no known cycle");
  return fmt::format("            conditional: {}\n", fmt::join(parts, "; "));
}

std::string ConditionalLines(const Score& score) {
  std::string text = fmt::format(
      "with conditions: {} of {} planted cycles confirmed or conditional, {} of them with their loop named; {} "
      "conditional outages, {} of them true, {} name a decoy alone\n"
      "{} plausible findings are untested\n",
      CountEntries(score, Role::kPlanted, &ScoredEntry::HasOutage), score.Count(Role::kPlanted),
      CountEntries(score, Role::kPlanted, &ScoredEntry::loop_named), OutagesOf(score, Which::kConditional).size(),
      CountOutages(score, &ScoredOutage::real, Which::kConditional),
      CountOutages(score, &ScoredOutage::decoy_alone, Which::kConditional), score.untested.size());
  if (const auto& times = score.first_true)
    text += fmt::format("the first true outage was confirmed after {:.0f} s{}\n", times->confirmed_s,
                        times->explained_s ? fmt::format(", and explained after {:.0f} s", *times->explained_s) : "");
  return text;
}

Json OrNull(const std::optional<double>& number) { return number ? Json(*number) : Json(); }

std::optional<double> MedianOf(const std::vector<int>& sorted) {
  if (sorted.empty()) return std::nullopt;
  return (sorted[(sorted.size() - 1) / 2] + sorted[sorted.size() / 2]) / 2.0;
}

std::string OutageLine(const ScoredOutage& outage) {
  return fmt::format(
      "outage    {}; first line: {}{}; counts for {}{}; {}, {} ablations\n", outage.trigger,
      outage.first_line.empty() ? "none" : outage.first_line, outage.leads_with_limit ? ", a planted limit" : "",
      outage.entries.empty() ? "no known cycle" : fmt::format("{}", fmt::join(outage.entries, ", ")),
      outage.decoy_alone ? "; names a DECOY alone" : "", model::ToName(outage.explanation), outage.knock_outs);
}

std::string ExplanationLines(const Score& score) {
  const std::vector<int> trials = ExplanationTrials(score.outages);
  const auto median = MedianOf(trials);
  return fmt::format(
      "first lines: {} of {} outages lead with a planted timeout or limit of their cycle; {} name a decoy alone\n"
      "explanations: {} finished, {} open{}\n",
      CountOutages(score, &ScoredOutage::leads_with_limit), OutagesOf(score).size(),
      CountOutages(score, &ScoredOutage::decoy_alone), trials.size(), OutagesOf(score).size() - trials.size(),
      median ? fmt::format("; trials: {}; median {:g}", fmt::join(trials, " "), *median) : "");
}

Json ConditionJson(const ScoredOutage& outage) {
  const auto& found = outage.vulnerability;
  return {{"true", outage.real},
          {"loop_named", !outage.loops_named.empty()},
          {"slowed", outage.slowed},
          {"cost_ns", outage.condition.cost_ns},
          {"today_ns", OrNull(CostToday(outage))},
          {"rate", outage.condition.rate},
          {"scales", outage.condition.scales},
          {"stays_from", found ? Json(found->stays_from) : Json()},
          {"share", OrNull(ShareOf(outage))},
          {"rough", found && found->rough},
          {"near_capacity", found && found->IsNearCapacity()}};
}

Json OutagesJson(const Score& score, Which which) {
  Json list = Json::array();
  for (const ScoredOutage& outage : OutagesOf(score, which)) {
    list.push_back({{"trigger", outage.trigger},
                    {"first_line", outage.first_line},
                    {"counts_for", outage.entries},
                    {"leads_with_limit", outage.leads_with_limit},
                    {"decoy_alone", outage.decoy_alone},
                    {"explanation", model::ToName(outage.explanation)},
                    {"knock_outs", outage.knock_outs}});
    if (outage.conditional) list.back().update(ConditionJson(outage));
  }
  return list;
}

}  // namespace

std::string ToText(const Score& score, const Effort& effort) {
  std::string text;
  for (const ScoredEntry& entry : score.entries) {
    text += fmt::format("{:<9} {:<32} {}{}\n", ToWord(entry.role), entry.id, Outcome(entry), SoakOutcome(entry));
    if (entry.miss) text += "            no outage: " + entry.miss->words + "\n";
    for (const std::string& hop : entry.hops) text += "            " + hop + "\n";
  }
  for (const FalseCluster& one : score.false_clusters)
    text += fmt::format("false     {} {}  {}\n", one.id, one.representative, one.why);
  for (const ScoredOutage& outage : score.outages)
    text += OutageLine(outage) + (outage.conditional ? ConditionLine(outage) : "");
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
        score.Count(Role::kUnplanted), score.Confirmed(Role::kDecoy), score.Count(Role::kDecoy),
        OutagesOf(score).size(), CountOutages(score, &ScoredOutage::real));
  if (score.soaked) text += ExplanationLines(score) + ConditionalLines(score);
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
                       {"conditional", !entry.conditional_by.empty()},
                       {"loop_named", entry.loop_named},
                       {"missed_at", entry.miss ? ToName(entry.miss->stage) : ""},
                       {"missed_why", entry.miss ? entry.miss->words : ""},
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
              {"outages", OutagesOf(score).size()},
              {"true_outages", CountOutages(score, &ScoredOutage::real)},
              {"outages_leading_with_limit", CountOutages(score, &ScoredOutage::leads_with_limit)},
              {"outages_of_decoy_alone", CountOutages(score, &ScoredOutage::decoy_alone)},
              {"knock_outs", ExplanationTrials(score.outages)},
              {"knock_outs_median", OrNull(median)},
              {"outage_list", OutagesJson(score, Which::kConfirmed)},
              {"confirmed_or_conditional", CountEntries(score, Role::kPlanted, &ScoredEntry::HasOutage)},
              {"loops_named", CountEntries(score, Role::kPlanted, &ScoredEntry::loop_named)},
              {"conditional_decoys", CountEntries(score, Role::kDecoy, IsOnlyConditional)},
              {"conditional_list", OutagesJson(score, Which::kConditional)},
              {"first_true_s", score.first_true ? Json(score.first_true->confirmed_s) : Json()},
              {"first_true_explained_s", score.first_true ? OrNull(score.first_true->explained_s) : Json()},
              {"untested", score.untested},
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
