// campaign/impact/affected.h — which stored runs changed code makes worthless, and which faults are worth trying again.
//
//   Changes + the runs and edges from before the change => AffectedBy() => campaign/renew.h
//
// A test that entered a changed function, with or without a fault, loses its runs. Worth trying are the faults of the
// changed functions, of what they call, of their callers and of the readers of what they assign; the faults under which
// they are entered; the faults with an edge from or to them, and all faults of the findings through them. follow_up.h adds to these as new edges appear. Pure.
#pragma once

#include <set>
#include <string>
#include <utility>

#include "campaign/impact/changes.h"
#include "model/findings/cycle.h"
#include "store/campaign/reader.h"

namespace csnake::impact {

struct Affected {
  size_t functions = 0;                                          // That changed or use what changed, and have sites.
  std::set<model::SiteId> sites = {};                            // To be tried again.
  std::set<model::SiteId> changed = {};                          // Those of them in the changed functions.
  std::set<std::pair<model::SiteId, std::string>> entries = {};  // A fault and the test in which it leads into these.
  std::set<std::string> tests = {};                              // Whose stored runs say nothing any more.
  size_t reached = 0;  // Sites that each of these reaches, summed: about the experiments that they had.
  std::set<std::string> changed_tests = {};  // Nor theirs: they changed themselves, and may show anything.
};

// `campaign` and `findings`: as stored before the change. Time: reads every run when functions changed.
// Errors: those of the reader.
model::Result<Affected> AffectedBy(const Changes& changes, const store::Reader& campaign,
                                   const model::Findings& findings, const model::Catalogue& now);

}  // namespace csnake::impact
