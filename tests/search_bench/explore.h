// tests/search_bench/explore.h — searches a generated system as campaign/soaks/session.h would, on two modelled cores.
#pragma once

#include <functional>
#include <memory>
#include <stdexcept>
#include <vector>

#include "config/config.h"
#include "model/trials/soak.h"
#include "runner/system/soak.h"
#include "soak/search/wanted.h"

namespace csnake::search_bench {

template <typename T>
T Must(model::Result<T> result) {
  if (!result) throw std::runtime_error(result.error().message);
  return *std::move(result);
}

struct Launch {
  model::Condition condition = {};  // The caller sets its cost.
  model::Clock clock = model::Clock::kReal;
  runner::Relaying relaying = {};
  uint64_t number = 0;
};

struct Target {
  config::Config config;
  model::Catalogue catalogue = {};
  // The instance adds the real time that it would take to `spent_ns`.
  std::function<std::unique_ptr<runner::Soak>(const config::Soak&, const Launch&, int64_t& spent_ns)> start;
  uint64_t seed = 0;
};

// The random one draws its triggers and stresses, and follows an outage up as the search does.
enum class Explorer : uint8_t { kSearch, kRandom };

// One call of `csnake soak`, or the trials of one gate.
struct Call {
  Explorer explorer = Explorer::kSearch;
  int64_t budget_ns = 0;
  soak::SweepOptions options = {.clock = model::Clock::kSimulated};
  std::vector<model::Trial> stored = {};  // Of earlier calls.
};

struct Explored {
  std::vector<model::Trial> trials;  // In the order in which they ended.
  std::vector<double> ended_s;
  std::vector<size_t> milestones;  // After so many trials, other outages were confirmed than before.
  std::vector<model::TrialPlan>
      confirmed;  // The first trial of each outage that the running search had confirmed at its end.
};

Explored Explore(const Target& target, const Call& call);

}  // namespace csnake::search_bench
