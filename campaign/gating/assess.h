// campaign/gating/assess.h — judges the stored campaign. `csnake gate` and `csnake report` both do it here, so they agree.
//
//   stored campaign + csnake.yml + baseline + triage => Assess() => Assessment => retry.h, guards.h
#pragma once

#include <optional>

#include "campaign/gating/known.h"
#include "config/config.h"
#include "gate/rules/scenarios.h"
#include "gate/rules/verdict.h"
#include "model/shard.h"
#include "store/campaign/campaign.h"

namespace csnake::campaign {

struct Assessment {
  Now now;
  gate::Judgement judgement;  // Nobody has tried its fatal findings again yet.
  // Why the campaign says nothing about the programs as they are now. The judgement is inconclusive then.
  std::optional<model::Error> other_build = {};
  std::vector<gate::DueGuard> guards = {};  // The judgement lacks their answers (guards.h).
};

// `shard`: the share of the plan that the campaign answers for.
// Errors: kNothingToTest  nothing was tried; kUnavailable  all that was tried recorded nothing; those of ReadNow().
model::Result<Assessment> Assess(const config::Config& config, const gate::Known& known,
                                 const store::Campaign& campaign, const gate::Wording& wording,
                                 const model::Shard& shard = {});

}  // namespace csnake::campaign
