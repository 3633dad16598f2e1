#include "report/text/condition.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <vector>

#include "model/findings/cycle.h"
#include "model/runs/activity.h"
#include "model/runs/process_name.h"
#include "report/internal/activity_phrase.h"
#include "report/internal/phrase.h"
#include "report/text/outage.h"
#include "report/text/timeline.h"

namespace csnake::report {
namespace {

using model::Figure;

std::string Parts(const model::Catalogue& catalogue, const model::Condition& condition, bool with_place) {
  std::vector<std::string> parts;
  if (!condition.scales.empty()) parts.push_back(Words(ScalesText(condition.scales)));
  if (condition.rate > 0) parts.push_back("a rate of " + Figure(static_cast<double>(condition.rate)));
  if (const disturb::Stress* stress = condition.slowed ? disturb::StressOf(condition.slowed->site) : nullptr) {
    const std::string level = FormatStress(*stress, static_cast<double>(condition.cost_ns));
    parts.push_back(ActivityName(catalogue, *condition.slowed) +
                    (stress->IsWorseWhenLower() ? " at " + level : " " + level + " slower"));
  } else if (condition.slowed) {
    const Step step = StepOf(catalogue, *condition.slowed);
    parts.push_back(fmt::format("{}{} {} slower{}", Code(step.who),
                                with_place && !step.place.empty() ? " (" + Words(step.place) + ")" : "",
                                FormatCost(static_cast<double>(condition.cost_ns)), WhereSlowed(condition)));
  }
  return fmt::format("{}", fmt::join(parts, " and "));
}

std::string With(const std::string& condition) { return condition.empty() ? "" : ", with " + condition; }

}  // namespace

std::string WhereSlowed(const model::Condition& condition) {
  if (condition.slowed_in.empty()) return "";
  const bool of_server = !model::ProcessNameFromText(condition.slowed_in).server.empty();
  return " in " +
         Words(of_server ? ProcessPhrase({.program = condition.slowed_in}) : "process " + condition.slowed_in) +
         " alone";
}

std::string FormatLevel(const model::Vulnerability& vulnerability, double level) {
  if (vulnerability.activity && level > 0) return FormatStress(*disturb::StressOf(vulnerability.activity->site), level);
  return vulnerability.knob == model::Vulnerability::Knob::kCost ? FormatCost(level) : Figure(level);
}

std::string NameOf(const model::Catalogue& catalogue, const model::Condition& condition) {
  return ToPlain(Parts(catalogue, condition, false));
}

std::string NameOf(const model::Catalogue& catalogue, const model::SoakSetup& setup) {
  return NameOf(setup) + With(NameOf(catalogue, setup.condition));
}

std::string PhraseOf(const model::Catalogue& catalogue, const model::Condition& condition) {
  return Parts(catalogue, condition, true);
}

std::string PhraseOf(const model::Catalogue& catalogue, const model::SoakSetup& setup) {
  return Words(NameOf(setup)) + With(PhraseOf(catalogue, setup.condition));
}

std::string_view VerdictNameOf(const model::Confirmation& outage) {
  return model::ToName(outage.IsConditional() ? model::Verdict::kConditional : model::Verdict::kConfirmed);
}

}  // namespace csnake::report
