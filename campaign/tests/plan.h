// campaign/tests/plan.h — which experiments are possible, in which order.
//
//   catalogue, profiles => reachable faults => (fault, workload) pairs => round-robin order => explorer.h
//
// Pure and deterministic: same inputs, same plan, whatever runs it.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "config/config.h"
#include "model/code/site.h"
#include "model/runs/run.h"
#include "model/shard.h"
#include "runner/tests/profile.h"

namespace csnake::campaign {

// A test of a narrowed campaign usually reaches most faults near a change. To try each of them in all tests would cost
// a large part of a campaign, so a fault is tried in a few tests unless something speaks for more.
struct Depth {
  size_t tests_each = 0;                                         // 0: all.
  std::set<std::string> first = {};                              // Tests that lost their runs: the few are of these.
  std::set<model::SiteId> everywhere = {};                       // Of the changed functions themselves.
  std::set<std::pair<model::SiteId, std::string>> besides = {};  // A fault's site, and a test that it is tried in too.
};

// Which faults somebody wants to see, of those that are possible. Each condition that is set must hold.
struct Aim {
  std::string kind = {};                 // "delay", "throw", ...
  std::string file = {};                 // Glob over paths relative to root.
  std::string function = {};             // Glob over qualified names.
  std::vector<std::string> faults = {};  // The id of its site begins with one of these.
  std::optional<std::set<model::SiteId>> sites =
      {};  // It is one of these, or it is made in another test than known_tests.
  std::set<std::string> known_tests = {};
  Depth depth = {};  // Of `sites` in known_tests.
  model::Shard shard = {};

  bool Takes(const model::Catalogue& catalogue, const model::Site& site, const std::string& test) const;
};

struct PlanOptions {
  uint64_t seed = 1;
  int64_t delay_max_total_ns = 5'000'000'000;
  std::vector<config::Exclusion> exclusions = {};
  Aim aim = {};
};

struct ExperimentPlan {
  std::vector<model::Experiment> experiments;
  size_t faults = 0;                              // Reached by at least one workload, not excluded.
  std::map<std::string, int64_t> length_ns = {};  // The real time of each workload without a fault.
  std::set<model::SiteId> suspects = {};  // Of outages without a story (soak_story.h): they come before all others.
  std::set<model::Fault> timeouts = {};   // Of the alarms.
  std::set<model::Fault> alarms = {};     // Time-outs and errors by which the system gives something up.
  // The experiments with graded doses of growing work, in their order, each with the factor by which its loop grows.
  std::vector<std::pair<model::Experiment, double>> graded = {};
};

// Round 1 has every fault once, in the reaching workload that covers most sites; round 2 every fault in its narrowest,
// round 3 in its second widest workload, and so on: wide ones show many effects, narrow ones have conditions of their
// own. Ties, and the order within a round, come from a hash of the seed and the ids.
// `profiles` holds the workloads that take part.
ExperimentPlan MakePlan(const model::Catalogue& catalogue, std::span<const runner::WorkloadProfile> profiles,
                        const PlanOptions& options);

// The faults that `profile` can be given: one per hooked site that it reaches.
//
// kNegation and kDetector: the outcome that the profile shows less often is forced; a site whose outcome was never
// seen is left out. kDelay: the loop must iterate. Others: being reached is enough.
std::vector<model::Fault> FaultsOf(const model::Catalogue& catalogue, const runner::WorkloadProfile& profile);

// Counts the experiments that MakePlan() has without an aim, test by test. It refers to the catalogue.
class ExperimentCounter {
 public:
  ExperimentCounter(const model::Catalogue& catalogue, const PlanOptions& options);
  size_t Of(const runner::WorkloadProfile& profile) const;
  // The graded doses, which depend on all tests together.
  size_t GradedIn(const model::Catalogue& catalogue, std::span<const runner::WorkloadProfile> profiles) const;

 private:
  std::unordered_map<model::SiteId, const model::Site*> injected_;
  int64_t delay_max_total_ns_;
};

}  // namespace csnake::campaign
