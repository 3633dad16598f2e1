#include "cli/soaks.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "campaign/damage.h"
#include "report/json_parts.h"
#include "report/outage.h"
#include "report/story.h"
#include "report/timeline.h"

namespace csnake::cli {
namespace {

constexpr size_t kListed = 10;

std::string Slowest(std::vector<model::Trial> trials, const report::NameOfFault& name) {
  std::erase_if(trials, [](const model::Trial& trial) {
    return trial.outcome != model::Outcome::kRecovered || trial.recovery_ns == 0 || trial.trigger.IsNothing();
  });
  std::ranges::sort(trials, std::greater(), &model::Trial::recovery_ns);
  std::string text = trials.empty() ? "" : "slowest recoveries:\n";
  for (const model::Trial& trial : std::span(trials).first(std::min(kListed, trials.size())))
    text += fmt::format("  {:>6}  after {} ({})\n", report::FormatSpan(trial.recovery_ns),
                        report::NameOf(trial.trigger, name), report::NameOf(trial.setup));
  return text;
}

std::string Damage(const campaign::SoakReport& report, const report::NameOfFault& name) {
  const auto damaged = campaign::DamageOf(report.trials, report.confirmed);
  std::string text = damaged.empty() ? "" : "does not come back (damage, not a metastable failure):\n";
  for (const auto& [trial, why] : std::span(damaged).first(std::min(kListed, damaged.size()))) {
    text += fmt::format("  after {} ({}): {}\n", report::NameOf(trial.trigger, name), report::NameOf(trial.setup), why);
    if (!trial.persists.empty() && model::IsError(trial.persists.front().kind))
      text += "    keeps occurring: " + name(trial.persists.front()) + "\n";
  }
  return damaged.size() > kListed ? text + fmt::format("  and {} more\n", damaged.size() - kListed) : text;
}

std::string VerdictOf(const campaign::SoakReport& report) {
  if (!report.confirmed.empty())
    return fmt::format("{} outage{} confirmed.", report.confirmed.size(), report.confirmed.size() == 1 ? "" : "s");
  if (!report.unconfirmed.empty())
    return "No outage is confirmed yet, but the system stayed down: `csnake soak` goes on with it.";
  const auto made =
      std::ssize(report.trials) - std::ranges::count(report.trials, model::Outcome::kNotMade, &model::Trial::outcome);
  const auto recovered = std::ranges::count(report.trials, model::Outcome::kRecovered, &model::Trial::outcome);
  if (made == 0) return "No trial was made.";
  const auto not_made = std::ssize(report.trials) - made;
  const size_t missing = static_cast<size_t>(not_made) + report.left;
  if (made == recovered && missing == 0) return "The system came back each time.";
  return fmt::format(
      "No outage is confirmed; the system came back in {} of {} trials{}.", recovered, made,
      missing == 0 ? "" : fmt::format(", and {} more {} not made", missing, missing == 1 ? "was" : "were"));
}

}  // namespace

std::string SoakText(const model::Catalogue& catalogue, const campaign::SoakReport& report, size_t width) {
  const auto name = [&](const model::Fault& fault) { return report::Describe(catalogue, fault); };
  std::string text;
  for (const std::string& note : report.notes) text += "note: " + note + "\n";
  for (const model::Confirmation& outage : report.confirmed)
    text += "\nconfirmed: " + report::Tell(catalogue, outage, width) + "\n";
  for (const campaign::Outage& outage : report.unconfirmed)
    text += fmt::format("stayed down, not confirmed yet: after {} ({})\n", report::NameOf(outage.trigger, name),
                        report::NameOf(outage.setup));
  text += Damage(report, name) + Slowest(report.trials, name);
  const double minutes = static_cast<double>(report.elapsed_ns) / 60e9;
  text += fmt::format(
      "{} trials made now in {:.1f} minutes, {:.0f} a minute; {} stayed once and were refuted; {} left\n", report.made,
      minutes, static_cast<double>(report.made) / std::max(minutes, 1.0 / 60), report.refuted.size(), report.left);
  return text + VerdictOf(report) + "\n";
}

std::string SoakJson(const model::Catalogue& catalogue, const campaign::SoakReport& report) {
  using Json = nlohmann::ordered_json;
  Json confirmed = Json::array();
  for (const model::Confirmation& outage : report.confirmed) confirmed.push_back(report::SoakJson(catalogue, outage));
  Json damage = Json::array();
  for (const auto& [trial, why] : campaign::DamageOf(report.trials, report.confirmed))
    damage.push_back({{"name", trial.setup.name},
                      {"settings", trial.setup.settings},
                      {"trigger", report::TriggerJson(trial.trigger)},
                      {"why", why}});
  const Json json = {{"verdict", VerdictOf(report)},
                     {"interrupted", report.interrupted},
                     {"trials", {{"made", report.made}, {"stored", report.trials.size()}, {"left", report.left}}},
                     {"refuted", report.refuted.size()},
                     {"unconfirmed", report.unconfirmed.size()},
                     {"notes", report.notes},
                     {"damage", std::move(damage)},
                     {"confirmed", std::move(confirmed)}};
  return json.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace csnake::cli
