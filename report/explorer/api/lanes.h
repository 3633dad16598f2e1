// report/explorer/api/lanes.h — one soak trial node by node, beside its control.
#pragma once

#include <optional>
#include <string>

#include "report/explorer/api/snapshot.h"
#include "report/explorer/api/values.h"

namespace csnake::explorer {

// It reads two records from disk. Absent: there is no such trial, or its record cannot be read. A trial without a record
// has no lanes.
std::optional<Value> LanesAnswer(const Snapshot& snapshot, const std::string& trial_id);

}  // namespace csnake::explorer
