#include "campaign/gating/one_guard.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "campaign/gating/known.h"
#include "runner/tests/project.h"
#include "soak/run/real_world.h"

namespace csnake::campaign {
namespace {

using model::Result;

// What the guard does in the code and the soak as they are now. Errors: kUnavailable  it cannot check anything.
Result<model::TrialPlan> PlanOfGuard(const config::Config& config, const gate::Guard& guard,
                                     const model::Catalogue& catalogue) {
  const auto soak = std::ranges::find(config.soaks, guard.setup.name, &config::Soak::name);
  const auto lacks = [&](const std::string& name, int64_t value) {
    return model::Fail(model::Code::kUnavailable,
                       fmt::format("the guard {0} cannot check anything: it needs the {1} {2}, and soak {3} has no "
                                   "{{{1}}} any more; delete the guard, or write it anew from a finding",
                                   guard.id, name, value, soak->name));
  };
  const model::Condition& condition = guard.setup.condition;
  if (condition.rate > 0 && soak != config.soaks.end() && soak->rate <= 0) return lacks("rate", condition.rate);
  for (const auto& [name, value] : condition.scales)
    if (soak != config.soaks.end() && !soak->scales.contains(name)) return lacks(name, value);
  const auto setup = gate::SetupIn(guard, catalogue);
  if (!setup) return std::unexpected(setup.error());
  auto trigger = gate::TriggerIn(guard, catalogue);
  if (!trigger) return std::unexpected(trigger.error());
  std::error_code ignored;
  if (std::string& program = trigger->program; !program.empty())
    program = std::filesystem::weakly_canonical(std::filesystem::path(config.root) / program, ignored);
  return model::TrialPlan{*setup, *trigger};
}

bool HasAllOrdinary(const gate::Guard& guard, const model::Catalogue& catalogue) {
  const gate::Places code = gate::PlacesOf(catalogue);
  return std::ranges::none_of(guard.ordinary,
                              [&](const gate::Place& place) { return gate::Find(place, code).empty(); });
}

std::string AdviceOn(const model::Condition& condition, const soak::Asked& answer) {
  if (answer.last.caveat == model::Caveat::kIdleStress)
    return "; if the fix does without that loop, this guard has done its job";
  if (answer.last.caveat == model::Caveat::kNoSuchProcess)
    return "; the guard's slowed_in has to name a process of the soak";
  return condition.IsNone() ? "" : "; this machine may be too slow for the guard's stress setting";
}

GuardOutcome OutcomeOfGuard(const gate::Guard& guard, const soak::Asked& asked) {
  if (asked.answer == soak::Answer::kConfirmed) return {.ending = gate::Ending::kFail, .asked = asked};
  if (asked.answer != soak::Answer::kRefuted)
    return {.why = asked.why + AdviceOn(guard.setup.condition, asked), .asked = asked};
  const std::string mild = gate::WhyTooMild(guard, asked.last);
  return {.ending = mild.empty() ? gate::Ending::kPass : gate::Ending::kInconclusive, .why = mild, .asked = asked};
}

}  // namespace

Result<gate::Guard> ReadGuard(const config::Config& config, const std::string& file) {
  const std::string path = std::filesystem::path(config.root) / file;
  if (!std::filesystem::is_regular_file(path))
    return model::Fail(model::Code::kNotFound, "there is no guard " + path + "; `csnake guard FP` writes one");
  return ReadText(path).and_then([&](const std::string& text) { return store::GuardFromText(text, file); });
}

Result<GuardOutcome> RunGuard(const config::Config& config, const gate::Guard& guard, const GuardListener& listener,
                              runner::ProgressSink& sink, const std::atomic<int>& stop) {
  runner::Project project;
  if (const auto good = runner::AddPrograms(config, project, sink); !good) return std::unexpected(good.error());
  const auto hooked = runner::CheckSoakable(config, project);
  soak::Sites sites(config.root, std::move(project));
  // A fault point may be in a program that only the soak's script names.
  if (!hooked || !PlanOfGuard(config, guard, *sites.Now()) || !HasAllOrdinary(guard, *sites.Now())) {
    const auto started = soak::LearnPrograms(config, AsConfigured(guard.setup), sites, stop);
    if (!started && started.error().code == model::Code::kInterrupted) return std::unexpected(started.error());
    if (!hooked && sites.Modules().empty()) return std::unexpected(hooked.error());
  }
  const auto catalogue = sites.Now();
  const auto wanted = PlanOfGuard(config, guard, *catalogue);
  if (!wanted) return GuardOutcome{.why = wanted.error().message};
  listener.on_begin(*catalogue, wanted->setup);
  const auto make = soak::TrialMaker(config, sites, soak::ClockToRepeat(config, guard.clock), stop,
                                     gate::OrdinaryIn(guard, *catalogue));
  if (!make) return std::unexpected(make.error());
  const auto asked = soak::Ask(wanted->setup, wanted->trigger, soak::GuardRule(), [&](const model::TrialPlan& plan) {
    auto trial = (*make)(plan);
    if (trial) listener.on_trial(*trial);
    return trial;
  });
  if (!asked) return std::unexpected(asked.error());
  return OutcomeOfGuard(guard, *asked);
}

}  // namespace csnake::campaign
