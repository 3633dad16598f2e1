// campaign/strikes/strike_findings.h — the failures that strikes have confirmed, as findings among all others. Pure.
//
// Such a finding is an outage of a held test. Its trigger is an event whose name says what was done where.
#pragma once

#include <span>

#include "model/findings/cycle.h"
#include "model/trials/strike.h"

namespace csnake::campaign {

model::SoakSetup SetupOfStrike(const model::Strike& strike);
// The event is "reset ovsdb-server in raft_run #3f2". It has no line number, because it stands in baseline files.
model::Trigger TriggerOfStrike(const model::Catalogue& catalogue, const model::Strike& strike);

// A loop or a wait becomes a confirmed finding, behind those that soaks have confirmed. A crash is a permanent failure.
void AddStrikeFindings(const model::Catalogue& catalogue, std::span<const model::StrikeFinding> found,
                       model::Findings& findings);

}  // namespace csnake::campaign
