#include "report/text/trials.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <ranges>

#include "model/ids.h"
#include "model/runs/activity.h"
#include "model/trials/held_test.h"
#include "model/trials/times.h"
#include "report/internal/activity_phrase.h"
#include "report/internal/characters.h"
#include "report/internal/vulnerability_phrase.h"
#include "report/text/condition.h"
#include "report/text/log_text.h"
#include "report/text/outage.h"
#include "report/text/story.h"
#include "report/text/timeline.h"

namespace csnake::report {
namespace {

constexpr size_t kListed = 5;
constexpr size_t kIdDigits = 8;

uint64_t HashOf(uint64_t seed, const model::Fault& fault) {
  return model::HashMix(model::HashMix(seed, fault.site.value), fault.value);
}

std::string Detail(std::string_view name, std::string_view text) {
  return fmt::format("      {}: {}\n", name, OneLine(text));
}

std::string Faults(const model::Catalogue& catalogue, std::string_view name, const std::vector<model::Fault>& faults,
                   bool whole) {
  const size_t shown = whole ? faults.size() : std::min(kListed, faults.size());
  std::string text;
  for (size_t i = 0; i < shown; ++i) text += Detail(name, DescribeEffect(catalogue, faults[i]));
  return shown == faults.size() ? text : text + Detail(name, fmt::format("{} more", faults.size() - shown));
}

bool IsCapacity(const model::Trial& trial) { return trial.role == model::TrialRole::kCapacity; }

std::string CostText(double cost_ns, const model::Trigger& rising) {
  const disturb::Stress* stress = rising.fault ? disturb::StressOf(rising.fault->site) : nullptr;
  return fmt::format(
      "{} per {}{}", FormatCost(cost_ns), stress != nullptr ? stress->words.each : "iteration",
      stress != nullptr && IsBandwidth(*rising.fault) ? ", which allows " + FormatBandwidth(cost_ns) : "");
}

std::string WhatWasDone(const model::Catalogue& catalogue, const model::Trial& trial) {
  if (IsCapacity(trial))
    return trial.trigger.fault ? "rising latency in " + DescribeEffect(catalogue, *trial.trigger.fault) : "no trigger";
  const auto name = [&](const model::Fault& fault) { return Describe(catalogue, fault); };
  return NameOf(trial.trigger, name);
}

std::string Heading(const model::Catalogue& catalogue, const model::Trial& trial) {
  const bool measured = model::IsProbe(trial.role) && trial.outcome != model::Outcome::kNotMade;
  const bool recovered = !measured && model::IsBack(trial.outcome);
  const std::string what = fmt::format("{}{}: {}", trial.fresh ? "fresh " : "", NameOf(catalogue, trial.setup),
                                       WhatWasDone(catalogue, trial));
  return fmt::format("{:<18} {:>6}  {}  {:<9}  {}\n", measured ? "measured" : model::ToName(trial.outcome),
                     recovered ? FormatSpan(model::TimesOf(trial).recovery_ns) : "", IdOf(trial),
                     model::ToName(trial.role), OneLine(what));
}

std::string Findings(const model::Catalogue& catalogue, const model::Trial& trial, bool whole) {
  std::string text;
  if (trial.is_void) text += Detail("void", "it says nothing about the system, and is made again");
  if (trial.clock == model::Clock::kSimulated)
    text += Detail("simulated time", FormatSpan(trial.simulated_ns) + " in " + FormatSpan(trial.real_ns));
  if (IsCapacity(trial)) return text + (trial.borne ? Detail("sustained", WordsOf(*trial.borne, trial.trigger)) : "");
  if (trial.role == model::TrialRole::kForce)
    return text + Faults(catalogue, "extra work",
                         {std::from_range, trial.extra | std::views::transform(&model::ExtraWork::fault)}, whole);
  if (whole && !trial.struck.empty()) text += Detail("struck", fmt::to_string(fmt::join(trial.struck, ", ")));
  if (whole && trial.effect) text += Detail("effect", std::to_string(*trial.effect));
  if (trial.health)
    text +=
        Detail("health",
               fmt::format("{} before, {} after{}", FormatRate(trial.health->before), FormatRate(trial.health->after),
                           trial.health->back || trial.verified.failed ? "" : "; it or a signal is not back"));
  if (trial.is_slow) text += Detail("slow recovery", "only a `recovery` bound fails it");
  if (model::HasSuspicion(trial))
    text +=
        Detail("suspicion", "the service is back, but work keeps failing; controls and longer trials decide on that");
  if (trial.settled)
    text += Detail("settled in another state", "the service is as before, but other rates stay changed");
  return text + Faults(catalogue, "keeps occurring", trial.persists, whole) +
         Faults(catalogue, "stopped", trial.stopped, whole);
}

std::string_view LastLine(std::string_view output) {
  output = output.substr(0, output.find_last_not_of(" \t\r\n") + 1);
  return output.substr(output.rfind('\n') + 1);
}

std::string Remarks(const model::Trial& trial, bool whole) {
  const std::string_view note = trial.note;
  const size_t end = std::min(note.find('\n'), note.size());
  const std::string text = note.empty() ? "" : Detail("note", note.substr(0, end));
  if (!whole) return text + Quoted(LastLine(trial.output));
  return text + Quoted(note.substr(std::min(end + 1, note.size()))) + (trial.output.empty() ? "" : "      output:\n") +
         Quoted(trial.output);
}

}  // namespace

// Users note these ids, so the hashed texts are frozen.
std::string IdOf(const model::Trial& trial) {
  const model::Trigger& trigger = trial.trigger;
  uint64_t hash =
      model::Hash(fmt::format("{}\n{}\n{}\n{} {} {} {}", NameOf(trial.setup), trigger.event, trigger.program,
                              trigger.instance, trigger.length_ns, model::ToName(trial.role), trial.repeat));
  hash = HashOf(hash, trigger.fault.value_or(model::Fault{}));
  for (const model::Fault& fault : trial.knocked_out) hash = HashOf(hash, fault);
  if (const model::Condition& condition = trial.setup.condition; !condition.IsNone())
    hash = HashOf(model::Hash(fmt::format("{} {} 1 {}{}", condition.rate, condition.cost_ns, condition.recovery_ns,
                                          condition.slowed_in),
                              hash),
                  condition.slowed.value_or(model::Fault{}));
  if (const auto& held = trial.setup.held) hash = model::HashMix(hash, held->loop.value);
  if (!trial.setup.condition.scales.empty()) hash = model::Hash(ScalesText(trial.setup.condition.scales), hash);
  return model::ToHex(hash).substr(0, kIdDigits);
}

std::string WordsOf(const model::Borne& borne, const model::Trigger& rising) {
  std::string text = "a load of " + FormatRate(borne.load);
  if (borne.cost_ns > 0) text += " with an injected latency of " + CostText(static_cast<double>(borne.cost_ns), rising);
  if (borne.today_ns > 0) text += " (today " + FormatCost(static_cast<double>(borne.today_ns)) + ")";
  text += fmt::format(", on {:.2f} processors", borne.processors);
  const bool gave_up = borne.bound == model::Bound::kLoadTool || borne.bound == model::Bound::kMachine;
  return gave_up || borne.cost_ns > 0 ? text + "; " + BoundPhrase(borne.bound) : text;
}

std::string TrialList(const model::Catalogue& catalogue, const std::vector<model::Trial>& trials, bool whole) {
  std::string text;
  for (const model::Trial& trial : trials)
    text += Heading(catalogue, trial) + Faults(catalogue, "disabled", trial.knocked_out, whole) +
            Findings(catalogue, trial, whole) + Remarks(trial, whole);
  return text;
}

std::string Quoted(std::string_view output) {
  std::string text;
  for (size_t begin = 0; begin < output.size();) {
    const size_t end = std::min(output.find('\n', begin), output.size());
    std::string_view line = output.substr(begin, end - begin);
    if (line.ends_with('\r')) line.remove_suffix(1);
    text += "      | " + CleanText(line) + "\n";
    begin = end + 1;
  }
  return text;
}

std::string_view OutcomeOfRepeat(const model::Trial& trial) {
  return model::ToName(model::HasSuspicion(trial) ? model::Outcome::kStayed : trial.outcome);
}

std::string GuardLine(const model::Trial& trial) {
  const bool has_only_errors = model::Persists(trial.outcome) && trial.health && trial.health->back;
  return fmt::format("{} the trigger: {}{}{}\n", trial.trigger.IsNothing() ? "without" : "with", OutcomeOfRepeat(trial),
                     trial.note.empty() ? "" : ": " + trial.note, has_only_errors ? ", but health is normal" : "");
}

}  // namespace csnake::report
