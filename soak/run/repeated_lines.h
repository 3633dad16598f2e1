// soak/run/repeated_lines.h — the lines of a system's logs that its trial keeps. Pure.
#pragma once

#include <cstdint>

#include "config/config.h"
#include "model/trials/trial_record.h"
#include "runner/system/log_tally.h"

namespace csnake::soak {

// Sets the record's `log` from a tally that covers `length_ns`. A remark tells if some lines were not read.
void AddRepeatedLines(const runner::LogTally& tally, const config::Soak& soak, int64_t length_ns,
                      model::TrialRecord& record);

}  // namespace csnake::soak
