// stitcher/internal/distances.h — how far is it back to the start? So that no path is followed that cannot return.
//
// In a large graph nearly every fault lies within eight edges of every other, so to measure from all of them would cost
// the whole graph for each start. Two searches, forwards and backwards from the start, meet in the middle instead: the
// cheaper one goes a step further for each edge that a cycle may have. Together they cover all cycles of that length,
// and distances are measured only over what they have seen.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <vector>

#include "stitcher/internal/link_graph.h"

namespace csnake::stitcher {

class Distances {
 public:
  // It refers to both. Of the scope only `start` and `doubts_max` may change.
  Distances(const LinkGraph& graph, const Scope& scope);

  void Begin();  // At the start of the scope.
  // For cycles of one edge more than at the last call, or of one edge after Begin(). False: no longer cycle exists.
  bool Lengthen();

  // Whoever has arrived at `fault` by the port `in`, on such a cycle, needs so many more edges at least, over lanes
  // that are open and links that hold.
  int From(uint32_t fault, uint32_t in) const;

  struct Onward {
    uint32_t arc = 0;
    int distance = 0;  // The least From() at its end; 0 when it ends at the start.
  };
  // The arcs by which a fault may be left on such a cycle, in their order. Valid until Lengthen().
  std::span<const Onward> OnwardFrom(uint32_t fault);

 private:
  // A lane, without what makes it large.
  struct Step {
    uint32_t arc = 0;
    uint32_t open_below = 0;  // As in Scope.
    uint32_t from = 0;
    uint32_t to = 0;
    uint32_t out = 0;
    uint32_t in = 0;
    uint32_t workload = 0;  // Of the port `in`.
  };
  enum Direction : uint8_t { kForwards, kBackwards };
  // All that the searches ask of a fault, in one line of the processor's cache.
  struct alignas(64) Node {
    std::array<uint32_t, 2> begin{};  // Its steps, by direction: out of it, and into it sorted by workload.
    std::array<uint32_t, 2> size{};
    uint32_t arriving = 0;  // The number of its first port to arrive by,
    uint32_t leaving = 0;   // and to leave by.
    uint32_t turn = 0;      // For which the next three hold.
    std::array<bool, 2> reached{};
    bool all_into = false;   // The backward search has seen all steps into it.
    uint32_t last_into = 0;  // Those that the other has seen: a list in `forward_steps_`.
    uint32_t round = 0;      // For which the next two hold.
    uint32_t last_exit = 0;  // A list in `exits_`.
    uint32_t sorted = 0;     // Index into `onward_`, once it has been asked for.
  };
  // One of the two searches.
  struct Front {
    std::vector<uint32_t> faults;  // Reached last, and not left yet.
    size_t cost = 0;               // Their steps.
  };
  struct Listed {
    Step step;
    uint32_t before = 0;
  };
  struct Arrival {
    uint32_t round = 0;
    uint32_t departure = 0;  // By which it leads back.
    int distance = 0;
  };
  struct Departure {
    uint32_t fault = 0;
    uint32_t out = 0;
    int distance = 0;
  };

  struct Exit {
    Onward onward;
    uint32_t before = 0;
  };

  Step StepOf(uint32_t arc, uint32_t lane) const;
  bool IsOpen(const Step& step) const { return scope_.start < step.open_below; }
  std::span<const Step> StepsOf(uint32_t fault, Direction direction) const;
  Node& NodeOf(uint32_t fault);
  void Reach(uint32_t fault, Direction direction);
  void Follow(const Step& step);
  void Forwards();
  void Backwards();
  bool IsOnCycle(uint32_t fault);
  void Measure();
  void StepBack(const Step& step, int distance);
  void StepBackFromStart();
  void ForEachInto(uint32_t fault, uint32_t workload, const auto& visit);

  const LinkGraph& graph_;
  const Scope& scope_;
  std::vector<Node> nodes_;
  std::array<std::vector<Step>, 2> steps_;  // By direction,
  std::array<Front, 2> fronts_;             // as these are.
  std::vector<uint32_t> own_ports_;         // By which the start may be left.
  int length_ = 0;
  bool met_ = false;    // The two searches have a fault in common.
  uint32_t turn_ = 0;   // Counts starts, so that nothing has to be cleared between them;
  uint32_t round_ = 0;  // this one counts measurements.
  std::vector<Listed> forward_steps_;
  std::vector<Arrival> arrivals_;   // By port.
  std::vector<uint32_t> departed_;  // By port: the round in which it was reached.
  std::vector<Departure> departures_;
  std::vector<Exit> exits_;
  std::vector<std::vector<Onward>> onward_;
};

}  // namespace csnake::stitcher
