// model/survival.h — what the system of one soak survives, as far as its trials have shown. Every command and report
// tells it from this value.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/margin_summary.h"
#include "model/soak.h"

namespace csnake::model {

// A trigger of the soak as configured, and how long the system was not as before after it.
struct Aftermath {
  Trigger trigger = {};
  int64_t lasted_ns = 0;

  bool operator==(const Aftermath&) const = default;
};

// Of one kind of trigger at all its lengths. Both are absent when none was tried.
struct Tolerance {
  std::optional<Aftermath> survived = {};  // The longest below `failed`, with its slowest recovery.
  std::optional<Aftermath> failed = {};    // The shortest from which it did not recover, with its longest watch.

  bool operator==(const Tolerance&) const = default;
};

// The highest cost in an activity (activity.h) at which the system carried its load.
struct Slowest {
  Fault activity = {};
  int64_t cost_ns = 0;
  Bound bound = Bound::kSystem;

  bool operator==(const Slowest&) const = default;
};

struct ServerSurvival {
  std::string name = {};  // Of a server, or of a program that events name.
  Tolerance pause = {};
  Tolerance restart = {};
  Tolerance join = {};
  std::vector<Slowest> slowest = {};

  bool operator==(const ServerSurvival&) const = default;
};

struct Survival {
  SoakSetup setup = {};
  std::vector<ServerSurvival> servers = {};
  Tolerance stall = {};  // Of all loops together.

  int64_t rate = 0;      // Of the soak; 0: it has no `{rate}`.
  int64_t capacity = 0;  // The highest rate that it has carried; 0: not measured.
  Bound bound = Bound::kSystem;
  bool is_capacity_final = false;

  std::vector<SeenMargin> nearest = {};  // The first few of MarginSummary::nearest.
  std::vector<Aftermath> slow = {};      // Recoveries that outlasted a usual watch, the slowest first.

  size_t made = 0;
  size_t skipped = 0;  // Their trigger or condition did not take place, or they were void.
  size_t events = 0;
  size_t events_tried = 0;
  // Planned trials, as configured and under a condition. More may follow from them. Absent: no sweep has planned them.
  std::optional<size_t> left = {};
  std::optional<size_t> left_conditional = {};
  int64_t left_ns = 0;  // Of real time, at the pace of the stored trials.

  bool operator==(const Survival&) const = default;
};

}  // namespace csnake::model
