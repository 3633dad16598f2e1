#include "report/text/evidence.h"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>
#include <tuple>

#include "model/trials/strike.h"

namespace csnake::report {
namespace {

using model::Trial;

constexpr double kFewRetries = 0.1;  // Of the requests that were sent.

bool IsControlIn(const model::SoakSetup& setup, const Trial& trial) {
  return trial.setup == setup && trial.trigger.IsNothing() && !model::IsProbe(trial.role) &&
         trial.outcome != model::Outcome::kNotMade;
}

bool HasTriggerOf(const model::Confirmation& outage, const Trial& trial) {
  return trial.trigger.fault == outage.trigger.fault && trial.trigger.event == outage.trigger.event &&
         !model::IsProbe(trial.role);
}

double SumAfter(const std::string& label, const std::string& output) {
  std::istringstream words(output);
  double sum = 0;
  for (std::string word; words >> word;)
    if (double number = 0; word == label && words >> word && std::istringstream(word) >> number) sum += number;
  return sum;
}

}  // namespace

std::vector<const Trial*> TrialsOf(const model::Confirmation& outage, std::span<const Trial> trials) {
  std::vector<const Trial*> some;
  for (const Trial& trial : trials)
    if (IsControlIn(outage.setup, trial) || (trial.setup == outage.setup && HasTriggerOf(outage, trial)))
      some.push_back(&trial);
  std::ranges::stable_sort(some, {}, [](const Trial* one) {
    return std::tuple(one->trigger.IsNothing(), !one->knocked_out.empty(), !model::Persists(one->outcome),
                      -one->watched_ns);
  });
  return some;
}

std::vector<const Trial*> TrialsAtOtherStress(const model::Confirmation& outage, std::span<const Trial> trials) {
  std::vector<const Trial*> some;
  const std::optional<model::Fault>& slowed = outage.setup.condition.slowed;
  for (const Trial& trial : trials)
    if (slowed && trial.setup.condition.slowed == slowed && trial.setup != outage.setup &&
        AsConfigured(trial.setup) == AsConfigured(outage.setup) && HasTriggerOf(outage, trial))
      some.push_back(&trial);
  return some;
}

const Trial* ControlOf(const Trial& trial, std::span<const Trial> trials) {
  if (trial.trigger.IsNothing()) return nullptr;
  const auto length = [](const Trial& one) { return one.trigger.length_ns + one.watched_ns; };
  const Trial* longest = nullptr;
  for (const Trial& one : trials)
    if (IsControlIn(trial.setup, one) && (longest == nullptr || length(one) > length(*longest))) longest = &one;
  return longest;
}

std::string ReproCommand(const std::string& id, const model::Confirmation& outage) {
  return "csnake repro " + id +
         (outage.clock == model::Clock::kSimulated && !model::IsOfStrike(outage.setup) ? " --clock real" : "");
}

std::string ClientRetriesIn(const model::Confirmation& outage, std::span<const Trial> trials) {
  const std::vector<const Trial*> behind = TrialsOf(outage, trials);
  const std::string output = behind.empty() ? "" : behind.front()->output;
  const double sent = SumAfter("sent/s:", output);
  if (sent <= 0 || !output.contains("repeated/s:")) return "";
  const double share = SumAfter("repeated/s:", output) / sent;
  return fmt::format(
      "At the end of the outage's trial, {:.0f} % of the load's requests were retries{}", 100 * share,
      share < kFewRetries ? ", so they hardly sustain it." : ". They sustain it if it recovers with `--retries 0`.");
}

}  // namespace csnake::report
