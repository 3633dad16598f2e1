// tests/reports/samples.h — findings to try reports on: usual ones, long ones, and such as someone
// would write to break a format.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "report/text/subject.h"

namespace csnake::report {

struct Sample {
  model::Catalogue catalogue = {};
  model::Findings findings = {};
  std::map<std::string, Judged> judged = {};
  std::map<std::string, std::string> sources = {};
  std::optional<GateResult> verdict = {};

  Subject subject() const {
    return {.catalogue = catalogue,
            .findings = findings,
            .project = "blockstore",
            .campaign = "blockstore-1-1797500000",
            .judged = judged,
            .sources = sources,
            .verdict = verdict};
  }
};

// A plausible cycle of 1 to 8 steps, with names as C++ has them.
Sample CycleOf(int steps);
// An outage that a release without knock-outs confirmed: with a cycle that explains it, or without.
Sample OutageOf(int steps);
// An outage with a time-out to repair, a limit that it needs too, and a bystander. `with_cycle`: tests showed a cycle.
Sample Cascade(bool with_cycle);
// The same outage, whose knock-outs are still to be made or did not prevent it.
Sample WithoutCause(model::Explanation explanation);
// The same outage, but only with 1.6 ms in a loop that takes 4 µs today.
Sample UnderCost();
// The same at a rate of 4,000 instead of 1,000, where the load tool gave up at 5,000.
Sample UnderRate();
// Three plausible findings: the system survived the first, no soak reaches the second, and the third is untested.
Sample PutToTheTest();
// An outage and three cycles, with a verdict of the gate on each, and two findings that are gone.
Sample Judgements();
// Names, source and decisions that try to end a string, a tag, a cell, a command.
Sample Hostile();
// No finding, a soak that did not run, and a trigger after which another one stayed down.
Sample Unchecked();

// Every sample by name, also one without findings.
std::vector<std::pair<std::string, Sample>> AllSamples();

}  // namespace csnake::report
