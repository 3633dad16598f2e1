#include "cli/retry.h"

#include <algorithm>
#include <string>
#include <vector>

#include "campaign/again.h"
#include "campaign/experiments.h"
#include "campaign/soak_campaign.h"
#include "cli/interrupt.h"
#include "store/retries.h"

namespace csnake::cli {
namespace {

using model::Result;
using store::Retry;
using Outcome = Retry::Outcome;

// A confirmed outage is tried in fresh systems.
Result<Retry> TriggerAgain(const config::Config& config, const Now& now, const model::Confirmation& outage,
                           const std::string& id) {
  const auto make = [&](const model::Confirmation& one) {
    return campaign::Repeat(config, now.analysis.catalogue, one, Interrupted());
  };
  const auto answer = campaign::HappensAgain(campaign::Surely(outage), {}, make);
  if (!answer) return std::unexpected(answer.error());
  if (answer->again == campaign::Again::kUndecided) return Retry{id, Outcome::kCannot, answer->why};
  return Retry{id, answer->again == campaign::Again::kHappens ? Outcome::kHappened : Outcome::kDidNot};
}

// The experiments of a stitched cycle get as many runs again.
Result<Retry> InjectAgain(const config::Config& config, const Now& now, const model::Cluster& cluster,
                          const gate::Story& story, store::Campaign& campaign, runner::ProgressSink& sink) {
  const model::Findings& findings = now.analysis.findings;
  const auto experiments = campaign::ExperimentsOf(findings, findings.cycles[cluster.cycles.front()]);
  const auto made = campaign::RunAgain(config, experiments, config.repeat_min, campaign, sink, Interrupted());
  if (!made) return std::unexpected(made.error());
  if (made->interrupted) return model::Fail(model::Code::kInterrupted, "interrupted before the verdict");
  const auto again = campaign::Analyze(campaign, config, {});
  if (!again) return std::unexpected(again.error());
  const bool there = std::ranges::any_of(gate::StoriesOf(again->catalogue, again->findings), [&](const auto& other) {
    return gate::MayFeedItself(other) && gate::IsSame(story, other, now.tried.code);
  });
  return Retry{story.id, there ? Outcome::kHappened : Outcome::kDidNot};
}

void Apply(const Retry& retry, gate::Finding& finding) {
  finding.again = retry.outcome == Outcome::kHappened ? gate::Again::kHappened
                  : retry.outcome == Outcome::kDidNot ? gate::Again::kDidNot
                                                      : gate::Again::kCannot;
  if (!retry.note.empty()) finding.note = retry.note;
}

}  // namespace

Result<void> RetryFatal(const config::Config& config, store::Campaign& campaign, runner::ProgressSink& sink,
                        Assessment& assessment) {
  const Now& now = assessment.now;
  std::vector<Retry> retries;
  for (gate::Finding& finding : assessment.judgement.findings) {
    if (!finding.fatal || !finding.now) continue;
    const model::Cluster& cluster = now.analysis.findings.clusters[*finding.now];
    const std::string& id = finding.story.id;
    sink.OnMessage(runner::Severity::kNote, id + ": reproducing it before the verdict");
    const auto retry = cluster.confirmation
                           ? TriggerAgain(config, now, now.analysis.findings.confirmations[*cluster.confirmation], id)
                           : InjectAgain(config, now, cluster, finding.story, campaign, sink);
    if (!retry && retry.error().code == model::Code::kInterrupted) return std::unexpected(retry.error());
    retries.push_back(retry ? *retry : Retry{id, Outcome::kCannot, retry.error().message});
    Apply(retries.back(), finding);
  }
  return store::WriteRetries(retries, campaign);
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

}  // namespace csnake::cli
