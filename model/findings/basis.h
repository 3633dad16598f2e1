// model/findings/basis.h — what a verdict rests on: how much a stored campaign tried, and what it planned and did not do.
//
//   store/ + csnake.yml => campaign/gating/basis.h => Basis => gate/rules/gaps.h (is it enough?) and report/text/verdict.h (in words)
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/trials/obstacles.h"
#include "model/trials/soak.h"

namespace csnake::model {

// A trial that repeats a guard, or an outage of the baseline file.
struct Scenario {
  std::string id;  // Of the finding.
  TrialPlan plan;
};

// A scenario that can no longer be made.
struct Unmade {
  std::string id;
  std::string why;
};

// The trials of one soak without which no gate passes (soak/search/required.h).
struct RequiredSet {
  bool begun = false;       // A campaign has set out to make them.
  bool surveyed = true;     // False: nobody knows the soak's kinds of thread, so the set lacks their stalls.
  size_t trials = 0;        // In the set.
  size_t open = 0;          // Of these: not made, or cut off.
  std::string why = {};     // Of an open one that was tried in vain, so that more time would not help.
  int64_t enough_ns = 0;    // For the whole set, made anew.
  size_t beyond_reach = 0;  // Time-outs and limits that its stalls brought nearer, and are too short to fire.
  std::vector<Unmade> unmade = {};
};

// A soak of csnake.yml under one choice of its `vary` settings. Trials without a trigger are not counted.
struct SoakBasis {
  SoakSetup setup = {};
  size_t trials = 0;                // The trigger was made, and the system recovered or stayed down.
  size_t undecided = 0;             // The trigger was made, and the time for a trial ended first.
  size_t not_made = 0;              // The load did not reach the site.
  std::optional<size_t> left = {};  // Planned trials that the budget left. Absent: the campaign does not say.
  std::string failure = {};         // Why its last sweep could not go on; empty: it could.
  bool fails_by_itself = false;     // Systems without a trigger fail too, so its trials confirm nothing.
  std::vector<std::string> notes = {};
  // The system stayed down after these, and fresh systems have neither confirmed nor refuted that.
  std::vector<Trial> unconfirmed = {};
  // All of the above is about the soak as configured. These are the same of its trials under conditions.
  size_t conditional_trials = 0;
  std::optional<size_t> conditional_left = {};
  std::vector<Trial> conditional_unconfirmed = {};
  RequiredSet required = {};
  Obstacles obstacles = {};
};

// A test that takes no part.
struct LeftOut {
  std::string test;
  std::string why;
};

struct Basis {
  size_t tests = 0;       // That take part.
  size_t unprofiled = 0;  // Tests that were never run.
  std::vector<LeftOut> left_out = {};
  size_t faults = 0;            // That were injected in a test.
  size_t runs = 0;              // Stored ones, with and without a fault.
  size_t empty_runs = 0;        // Of these: their record was lost.
  std::string empty_why = {};   // How the first of them lost it.
  size_t thin_runs = 0;         // Of the others: a part of their record was lost.
  size_t experiments = 0;       // That have a run.
  size_t experiments_left = 0;  // That are possible and have none.
  // Further runs of these might close a cycle. Counted only where gate.fail_on asks for findings of the tests.
  size_t experiments_in_doubt = 0;
  std::vector<SoakBasis> soaks = {};
  std::vector<std::string> missing_shards = {};  // "2/3": other shards made soak trials, and this one did not.
  int64_t enough_budget_s = 0;                   // With it a gate would make the required sets of all soaks.
};

}  // namespace csnake::model
