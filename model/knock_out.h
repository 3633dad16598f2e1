// model/knock_out.h — which fault points a soak trial can switch off (docs/fault-points.md#knock-outs).
#pragma once

#include "model/site.h"

namespace csnake::model {

// Whether holding the site can change what the program does.
inline bool CanBeKnockedOut(const Site& site) {
  if (!site.excluded.empty()) return false;
  if (HasOutcomes(site.kind)) return true;
  return (site.kind == Kind::kThrow || site.kind == Kind::kErrorReturn) && site.guard >= 0;
}

}  // namespace csnake::model
