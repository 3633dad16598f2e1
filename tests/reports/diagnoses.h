// tests/reports/diagnoses.h — findings with a diagnosis of each shape, to try reports on.
#pragma once

#include "model/trials/diagnosis.h"
#include "tests/reports/samples.h"

namespace csnake::report {

// A primary gives up on a replica's slow copy every 61 s. Restarting the replica with empty data cures it.
model::Diagnosis Repeating();
// A follower waits for a leader that sends nothing. A reset cures it.
model::Diagnosis Waiting();
// A server's accept queue stays full. Pausing the load cures it.
model::Diagnosis Overloaded();
// A server has crashed, and no remedy helps.
model::Diagnosis Ended();
// Every text in it tries to end a string, a tag, a span of code or a line, or to colour a terminal.
model::Diagnosis HostileDiagnosis();

// An outage without a line to fix, and a new permanent failure, which both have this diagnosis.
Sample WithDiagnosis(const model::Diagnosis& diagnosis);

}  // namespace csnake::report
