// model/trials/survival.h — what the system of one soak survives, as far as its trials have shown. Every command and report
// tells it from this value.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/trials/headroom_summary.h"
#include "model/trials/soak.h"

namespace csnake::model {

// A trigger, and how long the system was not as before after it. Each time is the longest of its trials.
struct Aftermath {
  Trigger trigger = {};
  int64_t lasted_ns = 0;  // From the end of the trigger.
  // Instances that stayed down, of so many. A trigger that was survived counts those of the shorter ones too.
  int stayed = 0, of = 0;
  // These are of a recovery, and count from the beginning of the trigger. The last two are those of Trial.
  int64_t whole_ns = 0;
  std::optional<int64_t> unavailable_ns = {};
  std::optional<int64_t> back_ns = {};
  int suspicions = 0;  // Instances whose service level was back, and whose suspicion is still open.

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
  int64_t overloaded_ns = 0;  // A cost up to `cost_ns` that proved too high in a longer trial; 0: none did.

  bool operator==(const Slowest&) const = default;
};

// What triggers did while an activity had a cost.
struct Strained {
  Fault activity = {};
  Tolerance tolerance = {};
  int64_t survived_ns = 0;  // The highest cost below `failed_ns` at which they were survived.
  int64_t failed_ns = 0;    // The lowest at which one was not.

  bool operator==(const Strained&) const = default;
};

struct EventSurvival {
  std::string name = {};
  bool is_command = false;  // It belongs to no single server, role or program.
  Tolerance tolerance = {};

  bool operator==(const EventSurvival&) const = default;
};

// The two times of one instance that recovered, as EventResult describes them.
struct RecoveryTimes {
  std::optional<int64_t> downtime_ns = {};
  int64_t recovery_ns = 0;

  bool operator==(const RecoveryTimes&) const = default;
};

// Whether the service was down for all of a fault. Health comes once a second, so a fault below 3 s tells nothing.
inline bool LastsThrough(int64_t downtime_ns, int64_t length_ns) {
  constexpr int64_t kSecondNs = 1'000'000'000;
  return length_ns >= 3 * kSecondNs && downtime_ns >= length_ns - kSecondNs - (length_ns / 20);
}

inline constexpr int64_t kTimeNoiseMs = 2'000;  // Health is reported once a second, and a time has two ends.

// A time beyond this is clearly longer than `before_ms`. A randomised election timeout varies by a factor of two.
inline int64_t ClearlyLongerMs(int64_t before_ms) { return (2 * before_ms) + kTimeNoiseMs; }

// One cell of the resilience matrix: the trials of one event at one length, as the soak is configured.
struct EventResult {
  Trigger trigger = {};
  std::string fault = {};   // "pause", or the name of an event that no kind and victim describe.
  std::string victim = {};  // A server, role or program; empty: the event has no single victim.
  // Instances by their outcome. Those with an open suspicion have recovered.
  int recovered = 0, suspicions = 0, stayed_down = 0, failed_permanently = 0;
  // The worst of the instances that recovered: the time below half of the usual health, absent without health; and the
  // time until service and servers were back, from the end of the fault, or from its start if it has no length.
  std::optional<int64_t> downtime_ns = {};
  int64_t recovery_ns = 0;
  std::vector<TrialPlan> trials = {};  // Those that did not recover come first.
  std::vector<RecoveryTimes> instances = {};
  // Each instance served again only when its victim was back, and no longer fault has shown a failover.
  bool no_failover = false;
  std::string verify_note = {};  // Of the first instance that recovered with one.
  std::string kind = {};         // Of its event.
  bool strikes_by_name = false;  // Its victim is one server, whatever role that has in an instance,
  bool has_equals = false;       // and the server is one of a `count`.

  bool operator==(const EventResult&) const = default;
};

// What was not tried for one reason.
struct Untried {
  std::vector<std::string> what = {};     // "join", "slow syncs", "event backup".
  std::vector<std::string> servers = {};  // Empty: it is about the whole soak.
  std::string why = {};

  bool operator==(const Untried&) const = default;
};

struct ServerSurvival {
  std::string name = {};                                       // Of a server, or of a role or program that events name.
  std::map<std::string, Tolerance, std::less<>> by_kind = {};  // Of the events that strike it alone, for every kind.
  std::vector<Slowest> slowest = {};
  std::vector<Strained> strained = {};

  bool operator==(const ServerSurvival&) const = default;
};

// What one of the soak's `scales` was raised to.
struct ScaleSurvival {
  std::string name = {};
  int64_t today = 0;
  Tolerance tolerance = {};
  int64_t survived = 0;    // The highest value below `failed` at which triggers were survived.
  int64_t failed = 0;      // The lowest at which one was not.
  int64_t overloaded = 0;  // The lowest at which the system is unhealthy without any.

  bool operator==(const ScaleSurvival&) const = default;
};

struct Survival {
  SoakSetup setup = {};
  std::vector<ServerSurvival> servers = {};
  Tolerance stall = {};  // Of all loops together.
  std::vector<EventSurvival> by_event = {};
  std::vector<Untried> untried = {};
  std::vector<std::pair<std::string, std::string>> limits =
      {};  // Declared ones, with their reasons. `untried` has them too.
  std::vector<ScaleSurvival> scales = {};
  std::vector<EventResult> results = {};  // In the order of the soak's events, and then by length.
  std::vector<EventResult> stalls = {};   // The same of the triggers in code, which the matrix does not show.

  int64_t rate = 0;      // Of the soak; 0: it has no `{rate}`.
  int64_t capacity = 0;  // The highest rate that it has carried; 0: not measured.
  Bound bound = Bound::kSystem;
  bool is_capacity_final = false;

  std::vector<SeenHeadroom> nearest = {};  // The first few of HeadroomSummary::nearest.
  std::vector<Aftermath> slow = {};        // Recoveries that outlasted a usual watch, the slowest first.

  size_t made = 0;
  size_t simulated = 0;  // Of `made`.
  size_t skipped = 0;    // Their trigger or condition did not take place, or they were void.
  size_t events = 0;
  size_t events_tried = 0;
  // Planned trials, as configured and under a condition. More may follow from them. Absent: no sweep has planned them.
  std::optional<size_t> left = {};
  std::optional<size_t> left_conditional = {};
  int64_t left_ns = 0;  // Of real time, at the pace of the stored trials.

  bool operator==(const Survival&) const = default;
};

}  // namespace csnake::model
