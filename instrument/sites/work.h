// instrument/sites/work.h — marks a delay with what it slows down: the value for the analysis, and the sentence for people.
#pragma once

#include "model/code/role.h"
#include "model/code/site.h"

namespace csnake::instrument {

// The end of "It is a site because it ...". A plain loop needs no reason.
inline const char* BasisOf(model::Work work) {
  switch (work) {
    case model::Work::kLoop:
      break;
    case model::Work::kSlowCall:
      return "may have to wait for a disk, a network or another system";
    case model::Work::kHandler:
      return "is called by a table, a dispatcher or an event loop";
    case model::Work::kStallingCoroutine:
      return "is in a coroutine: a delay stalls its thread, with all that runs there";
    case model::Work::kAwaitingCoroutine:
      return "is in a coroutine: a delay awaits faults.sleep, and its thread goes on";
  }
  return "";
}

inline void SetWork(model::Site& site, model::Work work) {
  site.role.work = work;
  site.basis = BasisOf(work);
}

}  // namespace csnake::instrument
