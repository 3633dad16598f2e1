#include "report/brief.h"

#include <fmt/format.h>

#include "model/activity.h"
#include "model/cause.h"
#include "report/condition.h"
#include "report/internal/outage_phrase.h"
#include "report/internal/phrase.h"
#include "report/production.h"
#include "report/timeline.h"

namespace csnake::report {
namespace {

using model::Catalogue;
using model::Confirmation;

std::string What(const Catalogue& catalogue, const Confirmation& outage) {
  if (outage.health && outage.health->after < outage.health->before / 2)
    return fmt::format("Goodput falls from {} to {}, and stays there.", FormatRate(outage.health->before),
                       FormatRate(outage.health->after));
  for (const model::Rate& rate : outage.failures)
    if (model::ActivityOf(rate.fault.site) == model::Activity::kSignal)
      return fmt::format("The signal {} stays out of its bounds.",
                         Code(std::string(model::OwnerOf(catalogue, rate.fault.site).name)));
  if (outage.health && !outage.health->back) return "A part of the goodput does not come back.";
  return "Work keeps failing, and is begun again.";
}

std::string When(const Catalogue& catalogue, const Confirmation& outage) {
  const std::string after =
      "It follows " + TriggerPhrase(catalogue, OnSystemClocks(outage.setup, outage.trigger), true);
  if (!outage.IsConditional()) return after + ".";
  const std::string premise = ProductionPremise(catalogue, outage);
  const model::SizeCheck size = outage.size.value_or(model::SizeCheck());
  return after + (premise.empty() ? ", with " + PhraseOf(catalogue, outage.setup.condition) : ", when " + premise) +
         (size.Holds()        ? ". It holds at a larger size."
          : size.Disappears() ? ". It disappears at a larger size."
                              : ".");
}

// Only an ablation names a cause, so without one this says where to look.
std::string Change(const Catalogue& catalogue, const Confirmation& outage) {
  if (const auto cause = model::CauseOf(outage))
    return fmt::format("{} the {}, or the work that follows it.",
                       outage.prevented_by.empty() || outage.prevented_by.front().jointly ? "Begin with" : "Fix",
                       ConditionOf(catalogue, *cause).Name());
  return outage.log.empty() ? "No line is known yet. Look at the server and the work that this finding names."
                            : "No line is known yet. Look for a timeout or limit in the log lines that repeat.";
}

}  // namespace

Brief BriefOf(const Catalogue& catalogue, const Confirmation& outage) {
  const std::string watched =
      outage.watched_ns == 0
          ? ""
          : " CSnake observed this for " + FormatSpan(OnSystemClocks(outage.setup, outage.watched_ns)) + ".";
  return {What(catalogue, outage) + watched, When(catalogue, outage), Change(catalogue, outage)};
}

}  // namespace csnake::report
