#include "campaign/gating/retry.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "campaign/gating/project.h"
#include "campaign/soaks/soak_campaign.h"
#include "campaign/strikes/strike_campaign.h"
#include "campaign/tests/experiments.h"
#include "soak/run/real_world.h"
#include "store/campaign/retries.h"

namespace csnake::campaign {
namespace {

using model::Result;
using store::Retry;
using Outcome = Retry::Outcome;

Result<Retry> StrikeAgain(const Workplace& place, const model::SoakSetup& setup, const model::Trigger& trigger,
                          const std::string& id) {
  constexpr int kTries = 8;  // It may be a race.
  Retry retry{id, Outcome::kCannot, "the test did not reach the point of its strike"};
  int tries = 0;
  const auto note = [&](model::StrikeOutcome outcome, bool is_same) {
    if (is_same || outcome == model::StrikeOutcome::kRecovered)
      retry = {id, is_same ? Outcome::kHappened : Outcome::kDidNot};
    return !is_same && ++tries < kTries;
  };
  return RepeatStrike(place.config, place.campaign, setup, trigger, note, place.stop).transform([&] { return retry; });
}

// The setup brings its condition along, also for the control.
Result<Retry> TriggerAgain(const Workplace& place, const Now& now, const model::SoakSetup& setup,
                           const model::Trigger& trigger, model::Clock seen, const std::string& id) {
  if (model::IsOfStrike(setup)) return StrikeAgain(place, setup, trigger, id);
  soak::Sites sites(place.config.root,
                    {.targets = {}, .catalogue = now.analysis.catalogue, .across = {}, .binaries = {}});
  const auto make = soak::TrialMaker(place.config, sites, soak::ClockToRepeat(place.config, seen), place.stop,
                                     OrdinaryOf(now.analysis, setup), slurm::ForTrials(place.cluster));
  if (!make) return std::unexpected(make.error());
  const auto asked = soak::Ask(setup, trigger, soak::BackedRule(), *make);
  if (!asked) return std::unexpected(asked.error());
  if (asked->answer == soak::Answer::kConfirmed) return Retry{id, Outcome::kHappened};
  return asked->answer == soak::Answer::kRefuted ? Retry{id, Outcome::kDidNot}
                                                 : Retry{id, Outcome::kCannot, asked->why};
}

// The experiments of a stitched cycle get as many runs again.
Result<Retry> InjectAgain(const Workplace& place, const Now& now, const model::Cluster& cluster,
                          const gate::Story& finding) {
  const model::Findings& findings = now.analysis.findings;
  const auto experiments = ExperimentsOf(findings, findings.cycles[cluster.cycles.front()]);
  runner::RunOptions options;
  options.machines = slurm::ForRuns(place.cluster);
  const auto made =
      RunAgain(place.config, experiments, place.config.repeat_min, place.campaign, place.sink, place.stop, options);
  if (!made) return std::unexpected(made.error());
  if (made->interrupted) return model::Fail(model::Code::kInterrupted, "interrupted before the verdict");
  const auto again = Analyze(place.campaign, place.config, {});
  if (!again) return std::unexpected(again.error());
  const bool there = std::ranges::any_of(
      gate::StoriesOf(again->catalogue, again->findings, place.wording),
      [&](const auto& other) { return gate::MayFeedItself(other) && gate::IsSame(finding, other, now.tried.code); });
  return Retry{finding.id, there ? Outcome::kHappened : Outcome::kDidNot};
}

Result<Retry> TryAgain(const Workplace& place, const Now& now, const gate::Finding& finding) {
  const model::Findings& findings = now.analysis.findings;
  if (finding.damage) {
    const model::Damage damage = gate::DamageOf(findings)[*finding.damage];
    return TriggerAgain(place, now, damage.setup, damage.trigger, model::Clock::kReal, finding.story.id);
  }
  const model::Cluster& cluster = findings.clusters[finding.now.value_or(0)];
  if (!cluster.confirmation) return InjectAgain(place, now, cluster, finding.story);
  const model::Confirmation& outage = findings.confirmations[*cluster.confirmation];
  if (model::IsOfStrike(outage.setup)) return StrikeAgain(place, outage.setup, outage.trigger, finding.story.id);
  return TriggerAgain(place, now, outage.setup, TriggerToRepeat(place.config, outage), outage.clock, finding.story.id);
}

void Apply(const Retry& retry, gate::Finding& finding) {
  finding.again = retry.outcome == Outcome::kHappened ? gate::Again::kHappened
                  : retry.outcome == Outcome::kDidNot ? gate::Again::kDidNot
                                                      : gate::Again::kCannot;
  if (!retry.note.empty()) finding.note = retry.note;
}

}  // namespace

Result<void> RetryFatal(const Workplace& place, Assessment& assessment, bool has_made_trials) {
  const Now& now = assessment.now;
  std::vector<Retry> retries;
  for (gate::Finding& finding : assessment.judgement.findings) {
    if (!finding.fatal || !finding.now) continue;
    // A gate that does not judge conditional outages keeps the old trials under stress, so they are not of just now.
    if (has_made_trials && finding.story.margin && finding.story.margin->soak.held_test.empty() && !finding.damage &&
        !gate::OutlastsStress(finding.story)) {
      Apply(retries.emplace_back(finding.story.id, Outcome::kHappened), finding);
      continue;
    }
    // Damage is reproduced in real time, which takes minutes and cannot change the verdict of a gate that already fails.
    if (finding.damage && std::ranges::any_of(assessment.judgement.findings, &gate::Finding::fails)) {
      finding.again = gate::Again::kStored;
      continue;
    }
    const std::string& id = finding.story.id;
    place.sink.OnMessage(runner::Severity::kNote, id + ": reproducing it before the verdict");
    const auto retry = TryAgain(place, now, finding);
    if (!retry && retry.error().code == model::Code::kInterrupted) return std::unexpected(retry.error());
    retries.push_back(retry ? *retry : Retry{id, Outcome::kCannot, retry.error().message});
    Apply(retries.back(), finding);
  }
  return store::WriteRetries(retries, place.campaign);
}

Result<void> RepeatSlowCells(const Workplace& place, const gate::Known& known, const model::Shard& shard,
                             Assessment& assessment) {
  SoakOptions options{.cluster = place.cluster};
  options.session.sweep.shard = shard;
  std::vector<model::TrialPlan>& repeats = options.session.sweep.repeats;
  // If the same repeats are asked for twice, they had no result, and their cell stays a gap.
  while (!assessment.judgement.repeats.empty() && assessment.judgement.repeats != repeats &&
         std::ranges::none_of(assessment.judgement.findings, &gate::Finding::fatal)) {
    repeats = assessment.judgement.repeats;
    place.sink.OnMessage(runner::Severity::kNote, "repeating a trial that fared worse than in the baseline file");
    const auto made = RunSoaks(place.config, options, place.campaign, place.sink, place.stop);
    if (!made) return std::unexpected(made.error());
    if (made->interrupted) return model::Fail(model::Code::kInterrupted, "interrupted before the verdict");
    auto again = Assess(place.config, known, place.campaign, place.wording, shard);
    if (!again) return std::unexpected(again.error());
    assessment = *std::move(again);
  }
  return {};
}

Result<void> RecallRetries(const store::Campaign& campaign, Assessment& assessment) {
  const auto retries = store::ReadRetries(campaign);
  if (!retries) return std::unexpected(retries.error());
  for (gate::Finding& finding : assessment.judgement.findings) {
    if (!finding.fatal) continue;
    const auto found = std::ranges::find(*retries, finding.story.id, &Retry::finding);
    if (found == retries->end())
      finding.again = gate::Again::kStored;
    else
      Apply(*found, finding);
  }
  return {};
}

}  // namespace csnake::campaign
