#include "campaign/gating/assess.h"

#include <algorithm>
#include <string>
#include <utility>

#include "campaign/gating/basis.h"
#include "campaign/gating/project.h"
#include "campaign/impact/stale.h"
#include "gate/rules/gaps.h"
#include "gate/rules/times.h"
#include "model/figures.h"
#include "model/trials/held_test.h"

namespace csnake::campaign {
namespace {

using model::Code;
using model::Result;

// A verdict about another build would be none.
Result<void> CheckBuild(const store::Campaign& campaign, const config::Config& config) {
  const auto meta = campaign.ReadMeta();
  if (!meta) return std::unexpected(meta.error());
  if (!*meta) return model::Fail(Code::kNothingToTest, "nothing was tried yet; `csnake run` makes a campaign");
  return impact::CheckCurrent(config, campaign);
}

// A campaign without any result is told by its cause, where that is known.
model::Error WhyNothing(const model::Error& error, const model::Basis& basis, const gate::Rules& rules) {
  const auto gaps = gate::GapsOf(basis, rules);
  if (error.code != Code::kNothingToTest || gaps.empty()) return error;
  model::Error told{.code = Code::kUnavailable, .message = "the stored campaign made no fault, so it has no result"};
  for (const std::string& gap : gaps) told.message += "; " + gap;
  // With only a profile there is nothing to judge yet, and nothing went wrong.
  const bool failed = std::ranges::any_of(basis.soaks, [](const auto& soak) {
    return !soak.failure.empty() || (soak.required.begun && (soak.left != 0U || soak.required.open > 0));
  });
  return failed || basis.empty_runs > 0 ? told : error;
}

}  // namespace

Result<Assessment> Assess(const config::Config& config, const gate::Known& known, const store::Campaign& campaign,
                          const gate::Wording& wording, const model::Shard& shard) {
  const auto belongs = CheckBuild(campaign, config);
  // The findings of a campaign can still be reported when its programs are other ones, or are not on this machine.
  if (!belongs && belongs.error().code != Code::kMismatch && belongs.error().code != Code::kUnavailable)
    return std::unexpected(belongs.error());
  const auto committed = ReadCommitted(config, known.baseline);
  if (!committed) return std::unexpected(committed.error());
  const auto catalogue = campaign.ReadCatalogue();
  if (!catalogue) return std::unexpected(catalogue.error());
  gate::Scenarios scenarios = gate::ScenariosOf(*committed, *catalogue);
  auto basis = ReadBasis(config, campaign, scenarios.possible, shard);
  if (!basis) return std::unexpected(basis.error());
  std::vector<model::Unmade> unmade;
  for (const model::SoakBasis& soak : basis->soaks)
    unmade.insert(unmade.end(), soak.required.unmade.begin(), soak.required.unmade.end());
  scenarios.impossible.insert(scenarios.impossible.end(), unmade.begin(), unmade.end());
  const gate::Rules rules{.fail_on = config.gate.fail_on,
                          .today = Today(),
                          .one_shard = shard.of > 1,
                          .names_rules = config.origins.contains("gate.fail_on")};
  auto now = ReadNow(campaign, config, wording);
  if (!now) return std::unexpected(belongs ? WhyNothing(now.error(), *basis, rules) : belongs.error());
  gate::AddBasis(now->analysis.catalogue, *std::move(basis), now->tried);
  Assessment assessment{.now = *std::move(now), .judgement = {}};
  assessment.judgement = gate::Judge(known, assessment.now.stories, assessment.now.tried, rules);
  gate::AddUncheckedGuards(committed->guards, scenarios.impossible, assessment.judgement);
  assessment.guards = gate::DueGuards(*committed, *catalogue, unmade, known, rules, assessment.judgement);
  CheckBounds(config, assessment.now.analysis.soak_trials, rules, assessment.judgement);
  AdviseLimits(config, assessment.judgement);
  gate::CheckTimes(known.baseline, assessment.now.cells, assessment.now.tried.code, rules, assessment.judgement);
  const gate::Means means{.has_soaks = !config.soaks.empty(),
                          .has_bounds_or_guards = HasBounds(config) || !committed->guards.empty(),
                          .has_tests = !config.tests.empty(),
                          .has_held_tests = std::ranges::any_of(assessment.now.analysis.soak_trials, model::IsHeldTest,
                                                                &model::Trial::setup),
                          .has_strikes = assessment.now.analysis.strikes > 0};
  if (const std::string why = gate::WhyNothingCanFail(means, rules); !why.empty())
    gate::AddGap(why, assessment.judgement);
  if (std::ranges::contains(config.gate.fail_on, "new-confirmed"))
    for (const std::string& test : assessment.now.analysis.unconfirmed_tests)
      gate::AddGap("the test " + test +
                       " did not recover from a strike, and repeats have not confirmed that yet; `csnake run --strikes "
                       "only` goes on",
                   assessment.judgement);
  for (const std::string& gap : StressGaps(config, *assessment.judgement.basis))
    gate::AddGap(gap, assessment.judgement);
  for (const model::Damage& damage : assessment.now.analysis.findings.damage)
    if (!damage.setup.condition.IsNone())
      assessment.judgement.notes.push_back("a permanent failure under stress, which fails no gate: " +
                                           wording.damage(assessment.now.analysis.catalogue, damage));
  if (const size_t strikes = assessment.now.analysis.strikes; strikes > 0)
    assessment.judgement.notes.push_back("the verdict also rests on " + model::Counted(strikes, "strike") +
                                         " in the tests");
  if (!assessment.now.analysis.findings.complete)
    assessment.judgement.notes.emplace_back("the search for cycles reached its bound: there may be more findings");
  if (!belongs) {
    assessment.other_build = belongs.error();
    assessment.judgement.other_build = belongs.error().message;
  }
  return assessment;
}

}  // namespace csnake::campaign
