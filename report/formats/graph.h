// report/formats/graph.h — edges as a graph or a table, for programs that draw or count.
//
//   Subject, which edges => DOT (Graphviz), GraphML (Gephi, networkx), CSV (spreadsheets)
//
// Faults are nodes. Pure.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "report/text/subject.h"

namespace csnake::report {

// Indices into Findings::edges.
std::vector<size_t> EdgesOfFindings(const Subject& subject);  // Of their best cycles, each edge once.
std::vector<size_t> AllEdges(const Subject& subject);

// It also has the sustaining loop of each outage (sustaining_loop.h).
std::string ToDot(const Subject& subject, std::span<const size_t> edges);
std::string ToGraphml(const Subject& subject, std::span<const size_t> edges);
// One edge a line, as RFC 4180 has it. Text that a spreadsheet would take for a formula begins with an apostrophe.
std::string ToCsv(const Subject& subject, std::span<const size_t> edges);

}  // namespace csnake::report
