#include "campaign/strikes/strike_findings.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "fca/strikes/explain.h"

namespace csnake::campaign {
namespace {

constexpr size_t kIdDigits = 12, kTagDigits = 3;

std::string NameOfEvent(const model::Catalogue& catalogue, const model::StrikeEvent& event) {
  constexpr std::array<std::string_view, 6> kVerbs = {"hold",  "reset", "restart",
                                                      "pause", "stall", "lose a message of"};
  const std::string function = fca::FrameOf(catalogue, event.point.at).function;
  return fmt::format("{} {} in {}", kVerbs.at(std::to_underlying(event.kind)), event.point.program,
                     function.empty() ? "function " + model::ToHex(event.point.at.function.value) : function);
}

}  // namespace

model::SoakSetup SetupOfStrike(const model::Strike& strike) {
  return model::SetupOf({.test = strike.test, .loop = {}});
}

model::Trigger TriggerOfStrike(const model::Catalogue& catalogue, const model::Strike& strike) {
  model::Trigger trigger{.length_ns = strike.events.back().length_ns};
  for (const model::StrikeEvent& event : strike.events)
    trigger.event += (trigger.event.empty() ? "" : ", then ") + NameOfEvent(catalogue, event);
  // A gate must not take another strike in the same function for this one.
  uint64_t hash = model::kHashSeed;
  for (const auto& [point, kind, length_ns, link, send] : strike.events)
    for (const uint64_t part : std::initializer_list<uint64_t>{point.at.branch, point.at.holds ? 1U : 0U, point.rank,
                                                               point.hit, link, send.value})
      hash = model::HashMix(hash, part);
  trigger.event += " #" + model::ToHex(hash).substr(0, kTagDigits);
  return trigger;
}

void AddStrikeFindings(const model::Catalogue& catalogue, std::span<const model::StrikeFinding> found,
                       model::Findings& findings) {
  for (const model::StrikeFinding& one : found) {
    const model::SoakSetup setup = SetupOfStrike(one.strike);
    const model::Trigger trigger = TriggerOfStrike(catalogue, one.strike);
    auto diagnosis = std::make_shared<const model::Diagnosis>(one.diagnosis);
    std::vector<model::Trigger> others;
    for (const model::Strike& strike : one.others)
      if (model::Trigger other = TriggerOfStrike(catalogue, strike);
          other.event != trigger.event && !std::ranges::contains(others, other.event, &model::Trigger::event))
        others.push_back(std::move(other));
    if (one.outcome == model::StrikeOutcome::kCrashed) {
      findings.damage.push_back({.setup = setup,
                                 .trigger = trigger,
                                 .why = one.diagnosis.node + " crashes",
                                 .with = one.with,
                                 .with_of = one.with_of,
                                 .diagnosis = std::move(diagnosis),
                                 .others = std::move(others)});
      continue;
    }
    const auto place = std::ranges::find_if(findings.clusters, [&](const model::Cluster& cluster) {
      return findings.cycles[cluster.cycles.front()].verdict != model::Verdict::kConfirmed;
    });
    findings.clusters.insert(place, {.id = "c-" + one.fingerprint.substr(0, kIdDigits),
                                     .cycles = {findings.cycles.size()},
                                     .confirmation = findings.confirmations.size()});
    findings.cycles.push_back({.fingerprint = one.fingerprint, .verdict = model::Verdict::kConfirmed});
    findings.confirmations.push_back({.setup = setup,
                                      .trigger = trigger,
                                      .with = one.with,
                                      .with_of = one.with_of,
                                      .without_of = one.controls,
                                      .persists = {},
                                      .others = std::move(others),
                                      .course = {},
                                      .explanation = model::Explanation::kUnexplained,
                                      .clock = one.clock,
                                      .watched_ns = one.watched_ns,
                                      .is_metastable = one.outcome == model::StrikeOutcome::kRepeats,
                                      .diagnosis = std::move(diagnosis)});
  }
}

}  // namespace csnake::campaign
