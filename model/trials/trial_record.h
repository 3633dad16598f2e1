// model/trials/trial_record.h — everything that was measured in one soak trial, before anybody judged it.
//
//   soak/run/recorder.h => TrialRecord => store/        TrialRecord => soak/judge/judge.h => Trial
//
// A record needs no catalogue and no other trial to be judged, so a changed rule can be tried on stored ones.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/code/role.h"
#include "model/trials/soak.h"

namespace csnake::model {

// What happened between one look at the system and the next.
struct TrialLook {
  int64_t length_ns = 0;
  std::optional<double> health = {};  // The soak reported this value meanwhile.
  uint32_t missing = 0;               // Processes that a healthy system has and that do not run.
  uint64_t held = 0;                  // Times that the ablation changed what a process did.
  int64_t cpu_ns = 0;                 // Processor time of the system.
  // These are read about once a second, and are 0 in the looks between (runner::Pressure).
  int64_t longest_wait_ns = 0;
  int64_t machine_busy_ns = 0;
  bool unready = false;  // A server that was started again runs, and is not ready yet.
  int64_t cost_ns = 0;   // Of a rising cost: what was added to each iteration meanwhile.
  uint64_t paid = 0;     // Iterations that were slowed by a cost, rising or steady.
  // `health` is the mean of so many reports. It is 0 without health, and where they were not counted.
  uint32_t reports = 0;
  bool load_restarted = false;  // The load ended and was started again.
  // For each of the soak's signals: how far it is from its nearest bound, below 0 beyond it. Absent: it has no value.
  std::vector<std::optional<double>> headroom = {};
  uint32_t server_restarts = 0;  // Servers that ended by themselves, and are started again.
  uint32_t complaints = 0;       // Log lines that tell of trouble (log_lines.h).
  int64_t folder_bytes = 0;      // In the {dir} of all servers and of the load, as of a moment ago.

  bool operator==(const TrialLook&) const = default;
};

// One fault over the course of a trial, summed over all processes.
struct Series {
  Fault fault;
  Role role = {};
  std::vector<uint64_t> counts = {};   // One for each look.
  std::vector<uint64_t> time_us = {};  // Loops: the time spent in them, one for each look. Otherwise empty.
  uint64_t in_health = 0;              // Its count in TrialRecord::healthy_ns.
  bool ordinary = false;               // A guard names it as no sign of an outage.

  bool operator==(const Series&) const = default;
};

// How far one time-out or limit was from firing, in all processes together.
struct HeadroomSeries {
  Fault fault;  // With the outcome that is the failure. A check of time also has a series for the other value.
  // One for each look: the least and the greatest distance from firing, in the unit of its comparison. A timed wait
  // has nanoseconds: what was left of it, and its length. Both are negative where it was not asked.
  std::vector<float> least = {};
  std::vector<float> most = {};
  bool is_wait = false;

  bool operator==(const HeadroomSeries&) const = default;
};

// How often a fault occurred with these callers, in the processes that lived at the end of the trial.
struct CallCount {
  Fault fault;
  std::array<FunctionId, 2> callers = {};
  uint64_t before = 0;  // In TrialRecord::before_ns.
  uint64_t after = 0;   // Since the trigger began.

  bool operator==(const CallCount&) const = default;
};

// What one server, or the load, wrote during a trial.
struct ServerLog {
  std::string name;
  std::string text = {};  // Each line begins with its time in the trial.
  // It held these when the trigger began. Only the roles that the event names are known.
  std::vector<std::string> roles = {};

  bool operator==(const ServerLog&) const = default;
};

// One fault of an event, and the looks for which it lasted.
struct FaultSpan {
  std::string kind;
  std::vector<std::string> victims = {};
  size_t begin = 0, end = 0;

  bool operator==(const FaultSpan&) const = default;
};

struct TrialRecord {
  TrialPlan plan;
  bool fresh = false;   // The system was started for this trial.
  int64_t made_ns = 0;  // Unix time.
  // The looks before `trigger_begin` are the newest in which this system was at rest.
  std::vector<TrialLook> looks = {};
  size_t trigger_begin = 0;
  size_t trigger_end = 0;
  std::optional<size_t> released = {};  // Of an ablation: the first look without it.
  std::vector<Series> series = {};      // Every fault whose site was reached.
  // All healthy time of this soak that was seen so far, also in other systems, and its mean health.
  int64_t healthy_ns = 0;
  std::optional<double> healthy_health = {};
  double processors = 1;      // That CSnake may use.
  std::string not_made = {};  // Why the trigger did not take place.
  std::string missing = {};   // The program of a process that does not run at the end.
  std::string ending = {};    // How the soak's command ended: "exit 1"; empty: it ran to the end of the trial.
  bool ended_well = false;    // It ended with 0.
  int64_t before_ns = 0;      // From the start of the system to the trigger.
  std::vector<CallCount> calls = {};
  std::vector<LogLine> log = {};
  std::string output = {};
  std::vector<HeadroomSeries> margins = {};
  double rate_today = 0;                  // The soak's own `rate`; 0: it has none.
  bool health_is_whole = false;           // Each value of health is known to cover all of the load.
  std::vector<std::string> remarks = {};  // As Trial::remarks.
  std::string unfinished = {};            // Says that the event's command still ran at the last look.
  std::string shared = {};                // Says which file the system shared with another one.
  int64_t real_ns = 0;  // In simulated time: how long the looks from `trigger_begin` on took on the machine's clock.
  std::string needs_real_time = {};  // Why simulated time cannot be trusted for this system; empty is the rule.
  std::string taken_away = {};       // The server or program that the trigger has killed, while it is absent.
  std::vector<ServerLog> logs = {};
  std::vector<std::string> struck = {};  // These three are as in Trial.
  std::optional<uint64_t> effect = {};
  bool fixed_length = false;
  bool has_page_cache = false;
  Verification verified = {};
  std::string spoiled = {};  // Says which part of CSnake failed during the trial, so that it is void.
  Window window = {};
  Dips usual_dips = {};         // Those that controls have too.
  double health_deviation = 0;  // Of one value of health, in `healthy_ns`.
  double absent_share = 0;      // Of the health: what `taken_away` may have served.
  std::vector<FaultSpan> faults = {};
  bool lacks_process = false;  // `not_made` says that the soak lacks the process that the stress names.
  std::string unready = {};    // A server that runs and is not ready, at the last look.
  OwnClocks own_clocks = {};

  bool operator==(const TrialRecord&) const = default;
};

}  // namespace csnake::model
