// report/text/judgement.h — the judgement of a gate in words, for the build log and for reports. Pure.
#pragma once

#include <map>
#include <string>

#include "gate/rules/verdict.h"
#include "report/text/judged.h"
#include "report/text/verdict.h"

namespace csnake::report {

extern const gate::Wording kWording;

// "only with a higher rate, from 60 % of the capacity". Empty without a stress.
std::string ConditionText(const gate::Story& outage);

// All that a build log should tell, but the last line.
std::string ToText(const gate::Judgement& judgement);
// The last line: the verdict in words. `pictures`: where drawings of findings are, as
// "DIR/ID.svg"; empty: there are none.
std::string Sentence(const gate::Judgement& judgement, const std::string& pictures);
// "1 new, 3 known, 1 fixed"; "no finding".
std::string Counts(const gate::Judgement& judgement);
// For reports.
GateResult VerdictOf(const gate::Judgement& judgement);
// What reports show beside each finding, by its id.
std::map<std::string, Judged> JudgedOf(const gate::Judgement& judgement);

}  // namespace csnake::report
