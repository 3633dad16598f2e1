#include "campaign/soaks/trial_words.h"

#include <fmt/format.h>

#include "config/units.h"
#include "model/runs/activity.h"
#include "model/trials/held_test.h"
#include "soak/judge/signs.h"
#include "soak/run/start.h"

namespace csnake::soak {
namespace {

using model::Outcome;
using model::TrialRole;

std::string Seconds(int64_t length_ns) { return fmt::format("{:.1f} s", static_cast<double>(length_ns) / 1e9); }

// " at service.cc:36", or nothing for a site that is not in the code.
std::string AtLine(const model::Catalogue& catalogue, const model::Fault& fault) {
  const model::Site* site = catalogue.Find(fault.site);
  if (site == nullptr || model::IsActivity(fault)) return "";
  return fmt::format(" at {}:{}", site->file.substr(site->file.rfind('/') + 1), site->line);
}

std::string ServerOf(const model::Catalogue& catalogue, const model::Fault& activity) {
  const std::string_view name = model::OwnerOf(catalogue, activity.site).name;
  return name.empty() ? "a server" : name == model::kAllServers ? "all servers" : std::string(name);
}

std::string StressOf(const model::Catalogue& catalogue, const model::Fault& slowed) {
  const auto activity = model::ActivityOf(slowed.site);
  if (!activity) return "latency" + AtLine(catalogue, slowed);
  return fmt::format("{} stress on {}", model::ToName(*activity), ServerOf(catalogue, slowed));
}

std::string TriggerOf(const model::Catalogue& catalogue, const model::TrialPlan& plan) {
  const model::Trigger& trigger = plan.trigger;
  if (plan.role == TrialRole::kCapacity)
    return trigger.fault ? "rising " + StressOf(catalogue, *trigger.fault) : "steady load";
  if (trigger.IsNothing()) return "no fault";
  const auto& fault = trigger.fault;
  const std::string text = fault ? (IsWork(*fault) ? "stall" : "error") + AtLine(catalogue, *fault) : trigger.event;
  return trigger.length_ns > 0 ? text + " for " + config::FormatDuration(trigger.length_ns) : text;
}

const char* PurposeOf(TrialRole role) {
  switch (role) {
    case TrialRole::kConfirm:
    case TrialRole::kLongWatch:
      return " (repeat)";
    case TrialRole::kControl:
      return " (control)";
    case TrialRole::kKnockOut:
      return " (ablation)";
    case TrialRole::kBisect:
      return " (threshold)";
    case TrialRole::kLarger:
      return " (larger system)";
    case TrialRole::kLogWatch:
      return " (waiting for log lines)";
    case TrialRole::kSweep:
    case TrialRole::kCapacity:
    case TrialRole::kForce:
      break;
  }
  return "";
}

}  // namespace

std::string WordsFor(const model::Catalogue& catalogue, const model::TrialPlan& plan, bool names_soak) {
  const model::Condition& condition = plan.setup.condition;
  std::string text =
      (names_soak || model::IsHeldTest(plan.setup) ? NameOf(plan.setup) + ", " : "") + TriggerOf(catalogue, plan);
  if (condition.rate > 0) text += fmt::format(", rate {}", condition.rate);
  for (const auto& [name, value] : condition.scales) text += fmt::format(", {} = {}", name, value);
  return text + (condition.slowed ? ", " + StressOf(catalogue, *condition.slowed) : "") + PurposeOf(plan.role);
}

std::string ResultInWords(const model::Trial& trial) {
  const std::string note = trial.note.substr(0, trial.note.find('\n'));
  if (trial.outcome == Outcome::kNotMade) return "skipped: " + note;
  if (model::IsProbe(trial.role)) return "measured";
  if (trial.outcome == Outcome::kDown) return "permanent failure: " + note;
  if (trial.outcome == Outcome::kStayed) return "did not recover within " + Seconds(trial.watched_ns);
  if (trial.outcome == Outcome::kUndecided) return "undecided";
  if (trial.trigger.IsNothing()) return "healthy";
  return std::string(trial.outcome == Outcome::kSuspected ? "recovered, but errors continue" : "recovered") +
         (trial.unavailable_ns ? ", downtime " + Seconds(*trial.unavailable_ns) : "");
}

}  // namespace csnake::soak
