// store/upgrade/trials.h — trials and their records.
//
//   no role => no observation window => today's fields
//
// Each function completes a parsed record in place, and leaves one of this release as it is. The record may be damaged:
// the decoder checks it afterwards.
#pragma once

#include "schema.pb.h"

namespace csnake::store {

void Upgrade(schema::Trial& trial);
void Upgrade(schema::TrialRecord& record);

}  // namespace csnake::store
