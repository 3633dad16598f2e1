// report/text/story.h — findings in words.
#pragma once

#include <string>
#include <string_view>

#include "model/code/site.h"
#include "model/findings/cycle.h"

namespace csnake::report {

// "delay in kv::Log::Apply (src/apply.cc:120)", "slow fsync in kv::Log::Sync (src/log.cc:80)".
// A negation tells its outcome.
std::string Describe(const model::Catalogue& catalogue, const model::Fault& fault);
// As an effect a delay is more work, not a slower one: "the loop in kv::Log::Apply (src/apply.cc:120)".
std::string DescribeEffect(const model::Catalogue& catalogue, const model::Fault& effect);

// How an edge leads from its cause to its effect: "causes", "slows the loop around it:".
std::string_view Effect(const model::Edge& edge);
// What shows an edge: "Failover.SlowDisk: 5 of 5 runs with the fault, 0 of 5 without, q 0.001".
std::string Evidence(const model::Edge& edge);

// Why a finding has its verdict: one clause, empty for none.
std::string_view Explain(model::Reason reason);

// One line: "Log::Apply is slow -> Log::Report throws TimeOut -> Log::Apply has more to do". Of more than
// five steps the middle is left out.
std::string Arrows(const model::Catalogue& catalogue, const model::Findings& findings, const model::Cycle& cycle);

// What soak trials confirmed of the finding that this cycle leads; null when nothing. `cycle`: one of findings.cycles.
const model::Confirmation* ConfirmationOf(const model::Findings& findings, const model::Cycle& cycle);

// The finding that this cycle leads, without line numbers: the line to repair of a confirmed one, otherwise Arrows().
std::string OneLine(const model::Catalogue& catalogue, const model::Findings& findings, const model::Cycle& cycle);

// The cycle as a sentence.
std::string Story(const model::Catalogue& catalogue, const model::Findings& findings, const model::Cycle& cycle);
// The same sentence, in which `backquotes` mark what is code.
std::string MarkedStory(const model::Catalogue& catalogue, const model::Findings& findings, const model::Cycle& cycle);

// Of a cluster: the outage that soak trials confirmed, otherwise its best cycle.
std::string StoryOf(const model::Catalogue& catalogue, const model::Findings& findings, const model::Cluster& cluster);

// The functions whose loops can begin it too, besides those of its best cycle: "Log::Flush,
// Peer::Send"; empty when there are none.
std::string OtherLoops(const model::Catalogue& catalogue, const model::Findings& findings,
                       const model::Cluster& cluster);

// "finding c-3f2a90b1c4d5", or which way of it the cycle is. `cycle`: one of findings.cycles.
std::string HeadingOf(const model::Findings& findings, const model::Cycle& cycle);

// `context` lines before and after the site, read below `root`; empty when the file cannot be read.
std::string SourceLines(std::string_view root, const model::Site& site, int context);

// The whole cycle for a terminal. With a source root, `context` lines of source around each fault (0: none).
std::string Show(const model::Catalogue& catalogue, const model::Findings& findings, const model::Cycle& cycle,
                 std::string_view source_root, int context);

// Of the doses that have the effect of this edge in its test, the one with the shortest delay; that of the edge for an
// error. The edges must be in the order of stitcher::FindCycles.
model::Dose ShortestDose(const model::Findings& findings, size_t edge);

}  // namespace csnake::report
