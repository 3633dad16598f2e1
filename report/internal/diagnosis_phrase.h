// report/internal/diagnosis_phrase.h — the parts of a diagnosis (model/trials/diagnosis.h) as phrases (phrase.h). Pure.
#pragma once

#include <string>
#include <string_view>

#include "model/trials/diagnosis.h"

namespace csnake::report {

// "`replica`", "the load"; `unknown` for an empty name.
std::string NodePhrase(const std::string& node, std::string_view unknown = "a node");

// What the node does, without its name: "closes its connection to `replica` after 60 s (1.2 MB sent, 40 B received)".
// A log line is given by its template.
std::string StepPhrase(const model::Step& step);
// The same with a log line as it was written, because its numbers often tell which limit was hit.
std::string StepAsWritten(const model::Step& step);

// "`syncWithMaster` (replication.c:2710)"; without debug information "`syncWithMaster` (redis-server)".
std::string FramePhrase(const model::Frame& frame);
// Why a function is named: "begins each round".
std::string ReasonPhrase(const model::NamedFunction& function);
// "`connectWithMaster` (replication.c:2950) in `replica` begins each round". Its stack is not empty.
std::string NamedPhrase(const model::NamedFunction& function);

// "in the first start of the system"; empty without a twin.
std::string_view TwinPhrase(model::Twin twin);
// "`b` no longer sends data to `a` (usually 1.2 kB/s; last seen 3.0 s after the trigger began)".
std::string MissingPhrase(const model::MissingActivity& missing);
// "the connections that `web` has not accepted went from 120 to 511 during the outage (usually 0)".
std::string QueuePhrase(const model::Queue& queue);
// "`web` worked on 95 of 100 connections after their client had given up"; empty if none was seen.
std::string WastePhrase(const model::Diagnosis& diagnosis);

// "restarting `b` with its data".
std::string RemedyPhrase(const model::Remedy& remedy);
// "2 of 2 instances recovered within 3.0 s", "0 of 1 instance recovered within 60 s", "not tried: REASON".
std::string ResultPhrase(const model::Remedy& remedy);
// "2 of 2 untreated instances stayed down for 60 s", where `noun` is "untreated instance".
std::string StayedDownPhrase(const model::StayedDown& count, std::string_view noun);

}  // namespace csnake::report
