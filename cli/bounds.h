// cli/bounds.h — the bounds that csnake.yml sets on downtime and recovery time, for the gate and for every matrix.
#pragma once

#include <span>

#include "config/config.h"
#include "gate/verdict.h"
#include "model/trials/soak.h"
#include "report/text/overrun.h"

namespace csnake::cli {

bool HasBounds(const config::Config& config);

void CheckBounds(const config::Config& config, std::span<const model::Trial> trials, const gate::Rules& rules,
                 gate::Judgement& judgement);

report::Overruns OverrunsOf(const config::Config& config, std::span<const model::Trial> trials);

}  // namespace csnake::cli
