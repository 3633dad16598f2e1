// store/upgrade/setup.h — the setup of a trial, a record or a sweep.
#pragma once

#include <cstdint>

#include "schema.pb.h"

namespace csnake::store {

// A held test was once written as settings of a soak.
//
// A system could once run on clocks that were faster by a factor. That becomes the scale `clock_factor`: its outages
// stay conditional, and since no soak has that scale, none is repeated at the wrong speed. Returns the factor, by which
// the caller multiplies its lengths to get those that the system saw.
int64_t UpgradeSetup(schema::SoakSetup& setup);

// Damaged bytes may hold any length, so the product saturates.
int64_t TimesFactor(int64_t length_ns, int64_t factor);

}  // namespace csnake::store
