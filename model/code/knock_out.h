// model/code/knock_out.h — which sites a soak trial can switch off (docs/code.md#sites#ablations).
#pragma once

#include "model/code/asynchronous.h"
#include "model/code/site.h"

namespace csnake::model {

// Whether holding the site lets the program go on as if the condition had been otherwise.
inline bool CanBeKnockedOut(const Site& site) {
  // The code behind a test of a result uses a value that a failed call did not deliver.
  if (!site.excluded.empty() || (site.role.checks == Checks::kResult && !IsGivenError(site))) return false;
  if (HasOutcomes(site.kind)) return true;
  return (site.kind == Kind::kThrow || site.kind == Kind::kErrorReturn) && site.guard >= 0;
}

}  // namespace csnake::model
