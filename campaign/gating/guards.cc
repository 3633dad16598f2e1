#include "campaign/gating/guards.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <string>
#include <utility>

#include "soak/run/real_world.h"
#include "soak/search/required.h"

namespace csnake::campaign {
namespace {

using gate::DueGuard;
using model::Result;
using model::Trial;
using store::Retry;

// An edited guard asks another question.
std::string KeyOf(const gate::Guard& guard) { return "guard " + model::ToHex(model::Hash(ToText(guard))); }

bool StayedDown(const Trial& trial) { return model::Persists(trial.outcome) || trial.outcome == model::Outcome::kDown; }

// Those with its setup and its trigger, at any length.
std::vector<Trial> StoredTrials(const model::TrialPlan& plan, const Now& now) {
  std::vector<Trial> trials;
  std::ranges::copy_if(now.analysis.soak_trials, std::back_inserter(trials), [&](const Trial& one) {
    return one.setup == plan.setup && one.knocked_out.empty() && !model::IsProbe(one.role) &&
           soak::IsSameButLength(one.trigger, plan.trigger);
  });
  return trials;
}

// The required set has made the guard's trial, and its recovery counts unless the system has stayed down too.
soak::MakeTrial WithStoredRecoveries(const model::TrialPlan& wanted, const Now& now, soak::MakeTrial make) {
  std::vector<Trial> stored = StoredTrials(wanted, now);
  if (std::ranges::any_of(stored, StayedDown)) return make;
  std::erase_if(stored, [&](const Trial& one) {
    return one.outcome != model::Outcome::kRecovered || one.clock != wanted.clock ||
           one.trigger.length_ns != wanted.trigger.length_ns;
  });
  return [stored = std::move(stored), make = std::move(make)](const model::TrialPlan& plan) mutable -> Result<Trial> {
    if (stored.empty() || plan.trigger.IsNothing() || plan.clock != stored.back().clock) return make(plan);
    Trial trial = std::move(stored.back());
    stored.pop_back();
    trial.trigger = plan.trigger;
    trial.role = plan.role;
    trial.repeat = plan.repeat;
    return trial;
  };
}

Result<Retry> Run(const Workplace& place, const Now& now, const DueGuard& due) {
  const model::Catalogue& catalogue = now.analysis.catalogue;
  model::TrialPlan wanted = due.plan;
  wanted.clock = soak::ClockToRepeat(place.config, wanted.clock);
  std::error_code ignored;
  if (std::string& program = wanted.trigger.program; !program.empty())
    program = std::filesystem::weakly_canonical(std::filesystem::path(place.config.root) / program, ignored);
  soak::Sites sites(place.config.root, {.targets = {}, .catalogue = catalogue, .across = {}, .binaries = {}});
  const auto fresh = soak::TrialMaker(place.config, sites, wanted.clock, place.stop,
                                      gate::OrdinaryIn(due.guard, catalogue), slurm::ForTrials(place.cluster));
  if (!fresh) return std::unexpected(fresh.error());
  const auto asked =
      soak::Ask(wanted.setup, wanted.trigger, soak::GuardRule(), WithStoredRecoveries(wanted, now, *fresh));
  if (!asked) return std::unexpected(asked.error());
  const std::string key = KeyOf(due.guard);
  const auto [stayed, of] = asked->triggered;
  const std::string count = stayed == 0 ? "" : fmt::format("{} of {} instances stayed down", stayed, of);
  if (asked->answer == soak::Answer::kConfirmed) return Retry{key, Retry::Outcome::kHappened, count};
  if (asked->answer != soak::Answer::kRefuted) return Retry{key, Retry::Outcome::kCannot, asked->why};
  const std::string mild = gate::WhyTooMild(due.guard, asked->last);
  return mild.empty() ? Retry{key, Retry::Outcome::kDidNot, count} : Retry{key, Retry::Outcome::kCannot, mild};
}

void Apply(const Retry& answer, const gate::Guard& guard, gate::Judgement& judgement) {
  const std::string name = "the guard " + guard.id;
  if (answer.outcome == Retry::Outcome::kHappened)
    judgement.violations.push_back(
        {.kind = "guard",
         .subject = guard.id,
         .words = fmt::format("the outage of {} is back ({}): {}", name, answer.note, guard.story)});
  else if (answer.outcome == Retry::Outcome::kCannot)
    gate::AddGap(name + " could not decide: " + answer.note, judgement);
  else if (!answer.note.empty())
    gate::AddLimit(guard.setup, name + " passed, but " + answer.note, judgement);
}

// The required set answers for a guard without a stress setting, as long as the system recovers.
void NameUnanswered(const DueGuard& due, const std::string& why, Assessment& assessment) {
  if (!due.plan.setup.condition.IsNone() || std::ranges::any_of(StoredTrials(due.plan, assessment.now), StayedDown))
    gate::AddUncheckedGuard(due.guard, why, assessment.judgement);
}

// Empty: it is to run.
std::string WhyNotRun(const DueGuard& due, const GuardOptions& options, const Assessment& assessment) {
  if (gate::Conclude(assessment.judgement) == gate::Ending::kFail) return "the build has failed already";
  if (std::ranges::any_of(StoredTrials(due.plan, assessment.now), StayedDown)) return "";
  if (!options.all) return "only a gate with a budget runs it";
  return options.shard.Takes(model::Hash(due.guard.id)) ? "" : "the gate of another shard runs it";
}

}  // namespace

Result<void> RunGuards(const Workplace& place, const GuardOptions& options, Assessment& assessment) {
  if (assessment.guards.empty()) return {};
  auto answers = store::ReadRetries(place.campaign);
  if (!answers) return std::unexpected(answers.error());
  for (const DueGuard& due : assessment.guards) {
    const auto earlier = std::ranges::find(options.earlier, KeyOf(due.guard), &Retry::finding);
    if (!options.all && earlier != options.earlier.end()) {
      answers->push_back(*earlier);
    } else if (const std::string why = WhyNotRun(due, options, assessment); !why.empty()) {
      NameUnanswered(due, why, assessment);
      continue;
    } else {
      place.sink.OnMessage(runner::Severity::kNote, due.guard.id + ": running its guard");
      const auto answer = Run(place, assessment.now, due);
      if (!answer && answer.error().code == model::Code::kInterrupted) return std::unexpected(answer.error());
      answers->push_back(answer ? *answer : Retry{KeyOf(due.guard), Retry::Outcome::kCannot, answer.error().message});
    }
    Apply(answers->back(), due.guard, assessment.judgement);
  }
  return store::WriteRetries(*answers, place.campaign);
}

Result<void> RecallGuards(const store::Campaign& campaign, Assessment& assessment) {
  const auto answers = store::ReadRetries(campaign);
  if (!answers) return std::unexpected(answers.error());
  for (const DueGuard& due : assessment.guards) {
    if (const auto answer = std::ranges::find(*answers, KeyOf(due.guard), &Retry::finding); answer != answers->end())
      Apply(*answer, due.guard, assessment.judgement);
    else
      NameUnanswered(due, "no gate has run it on this campaign", assessment);
  }
  return {};
}

}  // namespace csnake::campaign
