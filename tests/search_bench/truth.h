// tests/search_bench/truth.h — which planted loops does a scenario set off for good? The judge has no part in this.
#pragma once

#include "blueprint.h"
#include "model/trials/soak.h"

namespace csnake::search_bench {

// Those that still turn an hour after the trigger, under some leader, and that do not turn without it.
Loops TruthOf(const Blueprint& blueprint, const config::Soak& soak, const model::Condition& condition,
              const model::Trigger& trigger);

}  // namespace csnake::search_bench
