#include "report/text/brief.h"

#include <fmt/format.h>

#include "model/disturb/production.h"
#include "model/runs/activity.h"
#include "model/trials/cause.h"
#include "model/trials/held_test.h"
#include "report/internal/outage_phrase.h"
#include "report/internal/phrase.h"
#include "report/text/condition.h"
#include "report/text/production.h"
#include "report/text/timeline.h"

namespace csnake::report {
namespace {

using model::Catalogue;
using model::Confirmation;

std::string What(const Catalogue& catalogue, const Confirmation& outage) {
  if (outage.health && outage.health->after < outage.health->before / 2)
    return fmt::format("Health falls from {} to {}, and stays there.", FormatRate(outage.health->before),
                       FormatRate(outage.health->after));
  for (const model::Rate& rate : outage.failures)
    if (model::ActivityOf(rate.fault.site) == model::Activity::kSignal)
      return fmt::format("The signal {} stays out of its bounds.",
                         Code(std::string(model::OwnerOf(catalogue, rate.fault.site).name)));
  if (HasUnsteadyHealth(outage)) return "Health keeps collapsing and catching up.";
  if (outage.health && !outage.health->back) return "A part of the health does not come back.";
  return "Work keeps failing, and is begun again.";
}

std::string When(const Catalogue& catalogue, const Confirmation& outage) {
  const std::string after = "It follows " + TriggerPhrase(catalogue, outage.trigger, true);
  if (!outage.IsConditional()) return after + ".";
  const std::string premise = ProductionPremise(catalogue, outage);
  const model::SizeCheck size = outage.size.value_or(model::SizeCheck());
  return after + (premise.empty() ? ", with " + PhraseOf(catalogue, outage.setup.condition) : ", when " + premise) +
         (size.Holds()        ? ". It holds at a larger size."
          : size.Disappears() ? ". It disappears at a larger size."
                              : ".");
}

// The usual remedies depend on whether the outage repeats one long recovery, or many small requests.
std::string Remedy(const Confirmation& outage, const Condition& check) {
  if (outage.setup.condition.recovery_ns == 0 && !model::IsHeldTest(outage.setup))
    return "limit the work that follows it, for example with a retry budget, a backoff or a bounded queue";
  return fmt::format("{}, or let the recovery resume where it stopped",
                     check.noun == "timeout" ? "restart its timer whenever the recovery makes progress"
                                             : "make sure that a slow recovery does not run into it");
}

// The step with the timeout may be only a part of the recovery, so the recovery's length is an upper bound for the timeout.
std::string SettingToLookFor(const Confirmation& outage) {
  const disturb::Production terms = disturb::ProductionOf(outage).value_or(disturb::Production());
  if (terms.recovery_ns == 0 || !outage.vulnerability) return "";
  const model::Vulnerability& levels = *outage.vulnerability;
  const double finished_ns = terms.recovery_ns - (terms.iterations * (levels.stays_from - levels.heals_below));
  return fmt::format(
      "A recovery of {0} fails{1}. So look in the settings for a timeout of at most {0}, or for a buffer that fills in "
      "that time, and raise it so that the longest recovery in production fits.",
      FormatCost(terms.recovery_ns),
      levels.heals_below > 0 ? ", and a recovery of " + FormatCost(finished_ns) + " succeeds" : "");
}

// Only an ablation names a cause, so without one this says where to look.
std::string Change(const Catalogue& catalogue, const Confirmation& outage) {
  if (const auto cause = model::CauseOf(outage)) {
    const Condition check = ConditionOf(catalogue, *cause);
    return fmt::format("{} the {}: {}.",
                       outage.prevented_by.empty() || outage.prevented_by.front().jointly ? "Begin with" : "Fix",
                       check.Name(), Remedy(outage, check));
  }
  const std::string unknown = "No line is known yet. ";
  if (const std::string setting = SettingToLookFor(outage); !setting.empty())
    return unknown + setting + (outage.log.empty() ? "" : " The log lines that repeat may name it.");
  return unknown + (outage.log.empty() ? "Look at the server and the work that this finding names."
                                       : "Look for a timeout or limit in the log lines that repeat.");
}

}  // namespace

Brief BriefOf(const Catalogue& catalogue, const Confirmation& outage) {
  const std::string after = TriggerOfLength(outage, outage.watched_after_ns, "");
  const std::string watched = outage.watched_ns == 0 ? ""
                                                     : " CSnake observed this for " + FormatSpan(outage.watched_ns) +
                                                           (after.empty() ? "." : ", after " + after + ".");
  return {What(catalogue, outage) + watched, When(catalogue, outage), Change(catalogue, outage)};
}

}  // namespace csnake::report
