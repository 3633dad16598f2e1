#include "cli/soaks.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <utility>
#include <vector>

#include "cli/terminal/colour.h"
#include "model/disturb/production.h"
#include "model/trials/configured.h"
#include "model/trials/log_lines.h"
#include "model/trials/times.h"
#include "report/formats/json_parts.h"
#include "report/text/account.h"
#include "report/text/condition.h"
#include "report/text/diagnosis.h"
#include "report/text/headroom.h"
#include "report/text/judgement.h"
#include "report/text/log_text.h"
#include "report/text/outage.h"
#include "report/text/story.h"
#include "report/text/survival.h"
#include "report/text/timeline.h"
#include "report/text/verdict.h"

namespace csnake::cli {
namespace {

constexpr size_t kListed = 10;

bool OnlyMeasures(const model::Trial& trial) { return model::IsProbe(trial.role); }

// "300 ms of delay in kv::Log::Apply (src/apply.cc:120) (soak writers)".
std::string TriggerIn(const model::Catalogue& catalogue, const model::SoakSetup& setup, const model::Trigger& trigger) {
  const auto name = [&](const model::Fault& fault) { return report::Describe(catalogue, fault); };
  return fmt::format("{} ({})", report::NameOf(trigger, name), report::NameOf(catalogue, setup));
}

std::string Slowest(const model::Catalogue& catalogue, std::vector<model::Trial> trials) {
  const auto recovery_ns = [](const model::Trial& trial) { return model::TimesOf(trial).recovery_ns; };
  std::erase_if(trials, [&](const model::Trial& trial) {
    return !model::IsBack(trial.outcome) || recovery_ns(trial) == 0 || !trial.knocked_out.empty() ||
           !model::IsAsConfigured(trial);
  });
  std::ranges::sort(trials, std::greater(), recovery_ns);
  std::string text = trials.empty() ? "" : "slowest recoveries:\n";
  for (const model::Trial& trial : std::span(trials).first(std::min(kListed, trials.size())))
    text += fmt::format("  {:>6}  after {}\n", report::FormatSpan(recovery_ns(trial)),
                        TriggerIn(catalogue, trial.setup, trial.trigger));
  return text;
}

std::string VerdictWithoutOutage(const soak::Report& report) {
  size_t made = 0, recovered = 0, skipped = 0;
  const size_t left = report.left + report.left_conditional;
  for (const model::Trial& trial : report.trials) {
    if (OnlyMeasures(trial)) continue;
    ++(trial.outcome == model::Outcome::kNotMade ? skipped : made);
    recovered += model::IsBack(trial.outcome) ? 1 : 0;
  }
  if (made == 0)
    return std::ranges::any_of(report.trials, OnlyMeasures) ? "No trial with a trigger was made."
                                                            : "No trial was made.";
  if (made == recovered && skipped + left == 0) return "The system came back each time.";
  return fmt::format("No outage is confirmed; the system recovered in {} of {} trials{}.{}{}{}", recovered, made,
                     std::ranges::any_of(report.trials, OnlyMeasures) ? ", apart from those that only measure" : "",
                     skipped == 0 ? "" : fmt::format(" CSnake skipped {} more.", skipped),
                     left == 0 ? "" : fmt::format(" The search has {} more planned.", left),
                     report.conclusions.damage.empty() ? "" : " Some triggers cause a permanent failure.");
}

std::string VerdictOf(const soak::Report& report) {
  const soak::Conclusions& found = report.conclusions;
  const auto count = [&](auto test) { return static_cast<size_t>(std::ranges::count_if(found.confirmed, test)); };
  const size_t notes = count(&model::Confirmation::IsNote);
  const size_t conditional = count(&model::Confirmation::IsConditional) - notes;
  const size_t confirmed = found.confirmed.size() - conditional - notes;
  const bool open = std::ranges::any_of(found.unconfirmed, model::IsAsConfigured);
  if (confirmed > 0)
    return fmt::format("{} confirmed{}.", report::Counted(confirmed, "outage"),
                       conditional > 0 ? fmt::format(", and {} conditional", conditional) : "");
  if (conditional > 0)
    return fmt::format("{} found: the system does not recover under a stress setting.{}",
                       report::Counted(conditional, "conditional outage"),
                       open ? " It also stayed down as configured: `csnake soak` goes on with that." : "");
  if (notes > 0 && found.unconfirmed.empty())
    return fmt::format("The system stays down only near its capacity, which gives {}.", report::Counted(notes, "note"));
  if (found.unconfirmed.empty()) return VerdictWithoutOutage(report);
  if (std::ranges::all_of(found.unconfirmed, model::HasSuspicion))
    return "No outage is confirmed. The service came back, but a suspicion is open: `csnake soak` goes on with it.";
  return fmt::format("No outage is confirmed yet, but the system stayed down{}: `csnake soak` goes on with it.",
                     open ? "" : " under a stress setting");
}

std::vector<model::Confirmation> Ranked(std::vector<model::Confirmation> outages) {
  std::ranges::stable_sort(outages, {}, disturb::RankInProduction);
  return outages;
}

std::string CountsOf(const soak::Report& report) {
  std::string text = fmt::format("{} made in {:.1f} minutes; {} left as configured",
                                 report::Counted(static_cast<size_t>(report.made), "trial"),
                                 static_cast<double>(report.elapsed_ns) / 60e9, report.left);
  if (report.left_conditional > 0) text += fmt::format(", and {} under stress settings", report.left_conditional);
  if (const auto refuted = static_cast<size_t>(report.conclusions.refuted); refuted > 0)
    text += ". Further trials did not confirm " + report::Counted(refuted, "suspected outage");
  return text + ".\n";
}

// Only a permanent failure of the soak as configured has an id.
std::string HowToRepeat(const model::Catalogue& catalogue, const model::Damage& damage) {
  model::Findings alone;
  alone.damage = {damage};
  const std::vector<gate::Story> stories = gate::StoriesOf(catalogue, alone, report::kWording);
  return stories.empty() ? "" : "    to see it again: csnake repro " + stories.front().id + "\n";
}

}  // namespace

std::string DamageText(const model::Catalogue& catalogue, std::span<const model::Damage> all) {
  constexpr size_t kLogLinesListed = 3;
  std::string text = all.empty() ? "" : "permanent failures:\n";
  for (const model::Damage& damage : all.first(std::min(kListed, all.size()))) {
    // No command shows a permanent failure by itself, so all of its diagnosis stands here.
    if (damage.diagnosis) {
      text += report::TerminalText(report::DiagnosedOf(catalogue, damage), false, "  ") +
              HowToRepeat(catalogue, damage) + "\n";
      continue;
    }
    text +=
        fmt::format("  after {}, {} of {}: {}; observed for {}\n", TriggerIn(catalogue, damage.setup, damage.trigger),
                    damage.with, damage.with_of, damage.why, report::FormatSpan(damage.watched_ns));
    for (const auto& [ending, trials] : damage.other_endings)
      text += fmt::format("    in {} of the others: {}\n", trials, ending);
    if (const std::string stuck = report::StuckServer(catalogue, damage.unready, damage.stopped); !stuck.empty())
      text += "    " + report::OneLine(stuck) + "\n";
    for (const model::LogLine& line : model::MostTelling(damage.log, kLogLinesListed))
      text += "    its log repeats: " + report::OneLine(line.text) + "\n";
    if (!damage.prevented_by.empty())
      text += "    does not happen without: " + report::Describe(catalogue, damage.prevented_by.front().fault) + "\n";
    if (!damage.persists.empty() && model::IsError(damage.persists.front().kind))
      text += "    keeps occurring: " + report::Describe(catalogue, damage.persists.front()) + "\n";
    text += HowToRepeat(catalogue, damage);
  }
  if (all.size() > kListed) text += fmt::format("  and {} more\n", all.size() - kListed);
  if (const auto open = std::ranges::count(all, nullptr, &model::Damage::diagnosis); open > 0)
    text += fmt::format("  No diagnosis was made of {}. `csnake soak --diagnose` makes one, except of lost writes.\n",
                        all.size() == 1 ? "it" : fmt::format("{} of them", open));
  return text;
}

std::string SoakText(const model::Catalogue& catalogue, const soak::Report& report, const report::Overruns& overruns,
                     size_t width) {
  std::string text;
  for (const std::string& note : report.notes) text += "note: " + note + "\n";
  for (const model::Confirmation& outage : Ranked(report.conclusions.confirmed))
    text +=
        fmt::format("\n{}\n{}: {}\n", report::TerminalText(report::DiagnosedOf(catalogue, outage)),
                    outage.IsNote() ? "note" : report::VerdictNameOf(outage), report::Tell(catalogue, outage, width));
  for (const model::Trial& outage : report.conclusions.unconfirmed)
    text += fmt::format(
        "{}, not {} yet: after {}: {}\n", model::HasSuspicion(outage) ? "recovered with a suspicion" : "stayed down",
        model::IsAsConfigured(outage) ? "confirmed" : "repeated", TriggerIn(catalogue, outage.setup, outage.trigger),
        outage.note.substr(0, outage.note.find('\n')));
  text += DamageText(catalogue, report.conclusions.damage) + Slowest(catalogue, report.trials);
  text += report::HeadroomText(catalogue, report.margins);
  text += (text.empty() ? "" : "\n") +
          report::SurvivalText(catalogue, report.survival, overruns, {.has_colours = HasColours()});
  return text + CountsOf(report) + VerdictOf(report) + "\n";
}

std::string SoakJson(const model::Catalogue& catalogue, const soak::Report& report, const report::Overruns& overruns) {
  using Json = nlohmann::ordered_json;
  Json confirmed = Json::array(), conditional = Json::array();
  for (const model::Confirmation& outage : Ranked(report.conclusions.confirmed))
    (outage.IsConditional() ? conditional : confirmed).push_back(report::SoakJson(catalogue, outage));
  const auto unconfirmed = std::ranges::count_if(report.conclusions.unconfirmed, model::IsAsConfigured);
  const Json json = {{"verdict", VerdictOf(report)},
                     {"interrupted", report.interrupted},
                     {"trials",
                      {{"made", report.made},
                       {"skipped", report.skipped},
                       {"stored", report.trials.size()},
                       {"left", report.left},
                       {"left_conditional", report.left_conditional}}},
                     {"refuted", report.conclusions.refuted},
                     {"unconfirmed", unconfirmed},
                     {"unconfirmed_conditional", std::ssize(report.conclusions.unconfirmed) - unconfirmed},
                     {"notes", report.notes},
                     {"margins", report::MarginsJson(catalogue, report.margins)},
                     {"survival", report::SurvivalJson(catalogue, report.survival, overruns)},
                     {"damage", report::DamageJson(catalogue, report.conclusions.damage)},
                     {"confirmed", std::move(confirmed)},
                     {"conditional", std::move(conditional)}};
  return json.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace csnake::cli
