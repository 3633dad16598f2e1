#include "cli/soaks.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "report/json_parts.h"
#include "report/outage.h"
#include "report/story.h"
#include "report/timeline.h"

namespace csnake::cli {
namespace {

constexpr size_t kListed = 10;

std::string Slowest(std::vector<model::Trial> trials, const report::NameOfFault& name) {
  std::erase_if(trials, [](const model::Trial& trial) {
    return trial.outcome != model::Outcome::kRecovered || trial.recovery_ns == 0 || trial.trigger.IsNothing() ||
           !trial.knocked_out.empty();
  });
  std::ranges::sort(trials, std::greater(), &model::Trial::recovery_ns);
  std::string text = trials.empty() ? "" : "slowest recoveries:\n";
  for (const model::Trial& trial : std::span(trials).first(std::min(kListed, trials.size())))
    text += fmt::format("  {:>6}  after {} ({})\n", report::FormatSpan(trial.recovery_ns),
                        report::NameOf(trial.trigger, name), report::NameOf(trial.setup));
  return text;
}

std::string Damage(std::span<const model::Damage> all, const report::NameOfFault& name) {
  std::string text = all.empty() ? "" : "does not come back (damage, not a metastable failure):\n";
  for (const model::Damage& damage : all.first(std::min(kListed, all.size()))) {
    text += fmt::format("  after {} ({}), {} of {}: {}\n", report::NameOf(damage.trigger, name),
                        report::NameOf(damage.setup), damage.with, damage.with_of, damage.why);
    if (!damage.prevented_by.empty())
      text += "    does not happen without: " + name(damage.prevented_by.front().fault) + "\n";
    if (!damage.persists.empty() && model::IsError(damage.persists.front().kind))
      text += "    keeps occurring: " + name(damage.persists.front()) + "\n";
  }
  return all.size() > kListed ? text + fmt::format("  and {} more\n", all.size() - kListed) : text;
}

std::string VerdictOf(const soak::Report& report) {
  const soak::Conclusions& found = report.conclusions;
  if (!found.confirmed.empty())
    return fmt::format("{} outage{} confirmed.", found.confirmed.size(), found.confirmed.size() == 1 ? "" : "s");
  if (!found.unconfirmed.empty())
    return "No outage is confirmed yet, but the system stayed down: `csnake soak` goes on with it.";
  const auto not_made = std::ranges::count(report.trials, model::Outcome::kNotMade, &model::Trial::outcome);
  const auto made = std::ssize(report.trials) - not_made;
  const auto recovered = std::ranges::count(report.trials, model::Outcome::kRecovered, &model::Trial::outcome);
  if (made == 0) return "No trial was made.";
  const size_t missing = static_cast<size_t>(not_made) + report.left;
  if (made == recovered && missing == 0) return "The system came back each time.";
  return fmt::format(
      "No outage is confirmed; the system came back in {} of {} trials{}.{}", recovered, made,
      missing == 0 ? "" : fmt::format(", and {} more {} not made", missing, missing == 1 ? "was" : "were"),
      found.damage.empty() ? "" : " Some triggers damage it for good.");
}

}  // namespace

std::string SoakText(const model::Catalogue& catalogue, const soak::Report& report, size_t width) {
  const auto name = [&](const model::Fault& fault) { return report::Describe(catalogue, fault); };
  std::string text;
  for (const std::string& note : report.notes) text += "note: " + note + "\n";
  for (const model::Confirmation& outage : report.conclusions.confirmed)
    text += "\nconfirmed: " + report::Tell(catalogue, outage, width) + "\n";
  for (const model::Trial& outage : report.conclusions.unconfirmed)
    text += fmt::format("stayed down, not confirmed yet: after {} ({}): {}\n", report::NameOf(outage.trigger, name),
                        report::NameOf(outage.setup), outage.note.substr(0, outage.note.find('\n')));
  text += Damage(report.conclusions.damage, name) + Slowest(report.trials, name);
  const double minutes = static_cast<double>(report.elapsed_ns) / 60e9;
  text += fmt::format(
      "{} trials made now in {:.1f} minutes, {:.0f} a minute; {} stayed once and were refuted; {} left\n", report.made,
      minutes, static_cast<double>(report.made) / std::max(minutes, 1.0 / 60), report.conclusions.refuted, report.left);
  return text + VerdictOf(report) + "\n";
}

std::string SoakJson(const model::Catalogue& catalogue, const soak::Report& report) {
  using Json = nlohmann::ordered_json;
  Json confirmed = Json::array();
  for (const model::Confirmation& outage : report.conclusions.confirmed)
    confirmed.push_back(report::SoakJson(catalogue, outage));
  Json damage = Json::array();
  for (const model::Damage& one : report.conclusions.damage)
    damage.push_back({{"name", one.setup.name},
                      {"settings", one.setup.settings},
                      {"trigger", report::TriggerJson(one.trigger)},
                      {"why", one.why}});
  const Json json = {{"verdict", VerdictOf(report)},
                     {"interrupted", report.interrupted},
                     {"trials", {{"made", report.made}, {"stored", report.trials.size()}, {"left", report.left}}},
                     {"refuted", report.conclusions.refuted},
                     {"unconfirmed", report.conclusions.unconfirmed.size()},
                     {"notes", report.notes},
                     {"damage", std::move(damage)},
                     {"confirmed", std::move(confirmed)}};
  return json.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace csnake::cli
