// A system that exists only as numbers: its sites, which test reaches which, and what each experiment causes.
//
// The proportions follow the campaigns of the targets, and the skew follows what is known of large programs:
//   - There are 10 edges for each site, 200 for each test, and 1.2 experiments for each site.
//   - One site in 50 is shared code, which tests reach by Zipf's law: some are in every test. The others are
//     reached by the tests of their part of the system.
//   - The experiments of a test and the effects of an experiment have Pareto distributions. Two in five have no effect.
//   - Faults spread in one direction, but one effect in 50 goes back. That makes cycles which nobody planted.
//   - Loops lie within each other. Options differ between tests, so the solver refuses some links.
// A planted cycle has each hop in another test, and its errors have other causes and effects too. A decoy is a cycle
// whose hops need opposite options, or a race: its slow loop only makes a reader find an empty queue.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <vector>

#include "model/code/site.h"
#include "model/runs/run.h"

namespace csnake::generated {

// The same words give the same number, on any machine.
uint64_t Draw(std::initializer_list<uint64_t> words);
double Share(std::initializer_list<uint64_t> words);  // In (0, 1).

struct Point {
  enum class Origin : uint8_t { kOrdinary, kPlanted, kOppositeOptions, kRace };

  model::Fault fault;
  size_t function = 0;
  Origin origin = Origin::kOrdinary;
  std::optional<size_t> parent = {};  // The loop around it.
  bool periodic = false;
  bool noisy = false;  // A loop's count varies; an error occurs in one run of ten.
  double level = 0;    // Faults spread to higher levels.
};

struct Experiment {
  size_t cause = 0;
  std::vector<size_t> effects = {};  // Sorted.
  bool later = false;                // One of the further 1 %.
};

struct Test {
  std::string name;
  std::vector<size_t> reach = {};  // Points, sorted.
  std::vector<Experiment> experiments = {};
};

struct Planted {
  std::vector<model::Fault> faults;
  bool decoy = false;
};

struct System {
  uint64_t seed = 0;
  model::Catalogue catalogue = {};
  std::vector<model::FunctionId> functions = {};
  std::vector<Point> points = {};
  std::vector<Test> tests = {};  // Sorted by name.
  std::vector<Planted> planted = {};
};

// One whose campaign has about so many edges.
System MakeSystem(size_t edges, uint64_t seed);

}  // namespace csnake::generated
