// report/explorer/api/answers.h — what the page shows, made from a snapshot: one function for each address of openapi.yaml.
//
// Pure, but for those that read source or one run from disk. What does not exist is absent.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "report/explorer/api/triage.h"
#include "report/explorer/api/values.h"

namespace csnake::explorer {

// What the project's committed files say about findings: id -> {"status": "known", "triage": {...}}; either may be
// missing. With `histories` a decision tells what was decided before.
using Marks = std::map<std::string, Value>;
Marks MarksOf(const Snapshot& snapshot, const Decisions& decisions, const Histories& histories = {});

Value OverviewAnswer(const Snapshot& snapshot, bool read_only);
Value HealthAnswer(const Snapshot& snapshot);

Value FindingsAnswer(const Snapshot& snapshot, const Marks& marks);
std::optional<Value> FindingAnswer(const Snapshot& snapshot, const Marks& marks, const Conclusions& conclusions,
                                   const std::string& id);
// Of the best cycle of a finding, for each fault: the most alike of the situations in which it occurred and was
// injected.
Value SituationsOf(const Snapshot& snapshot, const model::Cycle& cycle);

Value MapAnswer(const Snapshot& snapshot);
std::optional<Value> SiteAnswer(const Snapshot& snapshot, model::SiteId site);
std::optional<Value> SourceAnswer(const Snapshot& snapshot, model::SiteId site, int lines);

Value RunsAnswer(const Snapshot& snapshot);
std::optional<Value> RunAnswer(const Snapshot& snapshot, const Conclusions& conclusions, const std::string& id);
Value TrialsAnswer(const Snapshot& snapshot);

// How many findings have each verdict; doubtful ones are counted as such.
Value VerdictsOf(const model::Findings& findings);

}  // namespace csnake::explorer
