// solver/internal/forced.h — which branches only decide the value that an injection forces?
//
//   if (SendHeartbeat()) failures = 0; else ++failures;
//   if (failures >= limit) Reconnect();
//
// A healthy test forces the limit after a heartbeat that succeeded, and the real limit follows one that failed. The
// injection stands in for that failure, so the first branch says nothing against the link. The catalogue records no
// assignments, so the kind of the forced check decides:
//
//   a count or a limit      every branch of its function and of its caller may have fed it;
//   a time or a size        every branch of its function, unless the condition is a mere flag;
//   any, of one variable    the other branches on that variable alone, which saw its unforced value.
//
// Before a flag, other branches count: `if (sync) ok = Wait(); else ok = IsHealthy(); if (!ok) throw ...` has two errors
// in one place. Conditions on stable terms always count (situations.h).
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>

#include "model/code/site.h"

namespace csnake::solver {

// A bit for each such branch of `function`, which runs in frame number `frame` of a model::LocalState of `site`.
uint64_t BranchesDeciding(const model::Site& site, size_t frame, const model::Function& function,
                          const std::function<bool(const model::Formula& term)>& is_stable);

}  // namespace csnake::solver
