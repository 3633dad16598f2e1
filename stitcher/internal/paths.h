// stitcher/internal/paths.h — a path of faults, and which edges along it are still possible.
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "stitcher/internal/link_graph.h"

namespace csnake::stitcher {

// A way along the path that links everywhere: by which port it left the first fault, by which it reached the last.
struct Way {
  uint32_t first_out = 0;
  uint32_t in = 0;
  bool measured = false;  // Some lane of it is not structural.
  int doubts = 0;         // Doubtful links.
  int delays = 0;         // The fewest of all ways that agree in the rest.
};

struct Path {
  std::vector<uint32_t> faults;
  std::vector<uint32_t> arcs;
  std::vector<Way> ways;
  std::vector<solver::Condition> required;  // Stable conditions that hold whichever way is meant. Sorted.
  double q = 0;                             // Sum over the arcs.
};

class PathExtender {
 public:
  PathExtender(const LinkGraph& graph, solver::Compatibility& compatible, const Scope& scope);

  // Writes into `longer` the ways and conditions of `path` followed by `arc`; false when no way is left, or what they
  // all require contradicts itself. Does not touch `faults` and `arcs`.
  bool Extend(const Path& path, const Arc& arc, Path& longer);

  // `path` ends at the fault where it began: does some way link with its own beginning?
  bool Closes(const Path& path) const;

  // Whether a way had too many delays since the last call.
  bool TakeLackOfDelays() { return std::exchange(lacked_delays_, false); }

 private:
  void AddWay(const Way& way, std::vector<Way>& ways);
  void Require(const Path& path, const Arc& arc, Path& longer);

  const LinkGraph& graph_;
  solver::Compatibility& compatible_;
  const Scope& scope_;
  bool carries_conditions_;
  bool lacked_delays_ = false;
};

}  // namespace csnake::stitcher
