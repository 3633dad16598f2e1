// soak/judge/signs.h — which faults of a trial are work. model/runs/failures.h says which are failures.
#pragma once

#include "model/runs/activity.h"
#include "model/runs/failures.h"
#include "model/runs/run.h"

namespace csnake::soak {

using model::ChecksLimit;
using model::ChecksTime;
using model::ComparesWithBound;
using model::IsExplicit;

inline bool IsWork(const model::Fault& fault) { return fault.kind == model::Kind::kDelay; }

// A connection that was accepted, or a process that was started. A mere attempt to connect may reach nobody.
inline bool BeginsWork(const model::Fault& fault) {
  const auto activity = model::ActivityOf(fault.site);
  return activity == model::Activity::kAccept || activity == model::Activity::kProcess;
}

}  // namespace csnake::soak
