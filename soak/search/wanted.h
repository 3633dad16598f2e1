// soak/search/wanted.h — what the steps of the search are given, and how they ask for a trial.
#pragma once

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "config/config.h"
#include "model/code/site.h"
#include "model/findings/basis.h"
#include "model/shard.h"
#include "soak/evidence/table.h"
#include "soak/survey.h"

namespace csnake::soak {

// The catalogue is whole only after a survey: a soak may start programs that csnake.yml does not name.
using FindScenarios = std::function<std::vector<model::Scenario>(const model::Catalogue&)>;

struct SweepOptions {
  std::vector<model::Fault> first = {};              // Faults of findings, best first: they are tried before others.
  std::optional<std::set<model::SiteId>> only = {};  // Absent: all.
  std::set<std::string> events = {};                 // With `only`: these events as well.
  bool aims_at_finding = false;                      // `only` is from a finding, whose work may need any event.
  model::Shard shard = {};                           // Of these, and of the events.
  // So many trials without a trigger in each setup, and nothing else: counts false alarms.
  int untriggered = 0;
  bool as_configured = false;  // No trial is made under a condition.
  FindScenarios scenarios = {};
  bool required_first = false;  // The required set (required.h) goes before all but the confirmation of a new outage.
  bool required_only = false;   // As configured, nothing else is tried, but its outages are confirmed and explained.
  std::vector<model::Trigger> order = {};    // Of the required set, without lengths. The others follow.
  model::Clock clock = model::Clock::kReal;  // That each soak tries first.
  uint64_t seed = 1;                         // It orders trials that are about as likely.
  // They led to outages without a line in an earlier build. They and their ablations go before the search.
  std::vector<model::TrialPlan> unexplained = {};
  std::vector<model::TrialPlan> repeats = {};  // These trials are made, and nothing else.

  bool IsFirst(const std::optional<model::Fault>& fault) const { return std::ranges::count(first, fault) > 0; }
};

bool IsChosen(const model::Trigger& trigger, const SweepOptions& options);
// What decides whether a plan is chosen: its slowed loop, or else its trigger.
model::Trigger SubjectOf(const model::TrialPlan& plan);

// What the search needs to know of a soak, besides its trials.
struct Subject {
  model::SoakSetup setup;
  std::span<const config::SoakEvent> events = {};
  Survey survey = {};
  std::span<const std::string> conditions = {};  // As config::Soak.
  double rate = 0;                               // 0: it has no `{rate}`.
  int64_t longest_timeout_ns = 0;                // As config::Soak.
  std::span<const config::SoakEvent> searched_events = {};
  std::map<std::string, int64_t> scales = {};  // As config::Soak.
  int64_t horizon_ns = 0;                      // The same.
  std::span<const config::SoakEvent> double_events = {};

  const config::SoakEvent* FindEvent(std::string_view name) const;  // Null when there is none.
  // Whether it is an event beyond the required set.
  bool IsSearched(const model::Trigger& trigger) const {
    return !trigger.event.empty() && std::ranges::count(events, trigger.event, &config::SoakEvent::name) == 0;
  }
  bool IsRare(const model::Trigger& trigger) const;  // It is an event of a rare kind, which no file asks for.
  Allowance allowance() const { return {longest_timeout_ns, horizon_ns}; }
  bool May(std::string_view condition) const;
  bool LacksHooks(std::string_view server) const;
};

// It points into `soak`, and has no survey yet.
Subject SubjectOf(const config::Soak& soak, model::SoakSetup setup);

enum class Priority : uint8_t {
  kConfirm,   // An outage of the soak as configured, which decides a gate.
  kRequired,  // What a running gate needs.
  kExplain,   // The line to repair of an outage as configured.
  kFirst,     // The first trial of each event and kind of thread, and a clear outage under stress.
  kNext,      // What later trials build on, and the edge of a finding.
  kLikely,    // Exploration that a measurement speaks for.
  kRest,      // All other exploration.
  kLast,      // It would only repeat or refine what is known.
};

struct Wanted {
  model::TrialPlan plan;  // Its clock is real where nothing else will do, and otherwise the fastest that the soak has.
  Priority priority = Priority::kRest;
  bool is_conditional = false;  // It belongs to the search for a vulnerable state.
  int trials = 1;               // It is worth its time only if the budget has room for so many like it.
};

// One soak, as each kind of exploration sees it.
struct Searched {
  const model::Catalogue& catalogue;
  const Subject& subject;
  const Table& table;
  const SweepOptions& options;

  model::Clock clock() const { return subject.survey.clock; }
  bool MaySlow(const model::Fault& device) const;      // False for code.
  bool IsOfRole(const model::Trigger& trigger) const;  // False if its victim is only a further one of equal nodes.
  Wanted Explore(model::TrialPlan plan, Priority priority) const;  // As a part of the search for a vulnerable state.
};

// The trials of the soak as configured that recovered from a trigger from outside.
Trials RecoveriesAsConfigured(const Table& table);

}  // namespace csnake::soak
