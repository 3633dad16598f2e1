// model/soak.h — soak trials: a system runs under steady load, something short happens to it,
// and it recovers or does not.
//
//   trigger => trial => outcome          the trials of one trigger, in fresh soaks and at
//                                        several lengths => Confirmation
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/run.h"

namespace csnake::model {

// A soak of csnake.yml under one choice of its `vary` settings.
struct SoakSetup {
  std::string name;
  std::map<std::string, std::string> settings;

  auto operator<=>(const SoakSetup&) const = default;
};

// What is done to the running system: a fault for a while, or an event of csnake.yml. Neither: nothing, for controls.
struct Trigger {
  std::optional<Fault> fault = {};
  std::string event = {};    // Name of an event; empty for a fault.
  std::string program = {};  // Only in this program, where several reach the fault; empty: the first process that does.
  int instance = 0;          // Its how manyth process, by order of start, from 1; 0: any.
  int64_t length_ns = 0;

  bool IsNothing() const { return !fault && event.empty(); }
  // Whether it may come from outside of the code: time that passes, a failing library call, an event. An error that the
  // code returns, throws or decides on without its reason may leave a state that the system never gets into by itself.
  bool IsFromOutside() const {
    return !event.empty() || (fault && (fault->kind == Kind::kDelay || fault->kind == Kind::kLibraryError));
  }
  auto operator<=>(const Trigger&) const = default;
};

// Numbers are frozen: they stand in stores.
enum class Outcome : uint8_t {
  kRecovered = 1,  // Every rate came back into its band.
  kStayed = 2,     // Errors or retries keep occurring above their rate though the trigger is over.
  // Work stopped and does not come back, without errors that feed themselves: a crash, a deadlock, a lost worker.
  kDown = 3,
  kUndecided = 4,  // Neither within the time that a trial may take.
  kNotMade = 5,    // The fault was never reached.
};
std::string_view ToName(Outcome outcome);  // "recovered", "stayed", "does not come back", "undecided", "not made".

// A rate over the course of a trial.
struct RateLine {
  std::optional<Fault> fault = {};  // Absent: the soak's sign of health.
  std::vector<double> per_second;   // In equal windows.
  double usual_low = 0;             // The band in which it moves without a trigger.
  double usual_high = 0;

  bool operator==(const RateLine&) const = default;
};

// What is drawn of a trial.
struct Course {
  int64_t window_ns = 0;
  int trigger_begin = 0;  // Windows [begin, end) had the trigger.
  int trigger_end = 0;
  std::vector<RateLine> rates;  // The load or health first, then what persisted, strongest first.

  bool operator==(const Course&) const = default;
};

// Of the system's logs, with numbers, addresses and times as '#'.
struct LogLine {
  std::string text;
  double per_second = 0;
  double usual = 0;  // A second, in systems that nothing happened to. 0 in a trial.

  bool operator==(const LogLine&) const = default;
};

struct Trial {
  SoakSetup setup;
  Trigger trigger;
  int repeat = 0;      // From 0, among trials of the same trigger.
  bool fresh = false;  // The system was started for this trial.
  Outcome outcome = Outcome::kUndecided;
  int64_t recovery_ns = 0;           // kRecovered: from the end of the trigger until all rates were in their band.
  int64_t watched_ns = 0;            // After the trigger.
  std::vector<Fault> persists = {};  // kStayed: what kept occurring above its rate, strongest first.
  std::vector<Fault> stopped = {};   // kDown: loops that turned all the time and do so no more.
  std::vector<Fault> rose = {};      // What occurred above its rate while the trigger lasted or after it.
  Course course = {};
  std::vector<LogLine> log = {};  // Of fresh systems: lines that repeated after the trigger, most frequent first.
  std::string note = {};          // What a reader should know: why it is undecided, how the system died.

  bool operator==(const Trial&) const = default;
};

// A failure that stayed in fresh soaks with its trigger, and in none without.
struct Confirmation {
  SoakSetup setup;
  Trigger trigger;            // The shortest that stayed each time.
  int64_t recovered_ns = 0;   // The longest that was survived each time; 0: none that was tried.
  int with = 0, with_of = 0;  // Fresh soaks with the trigger: stayed, of so many.
  int without = 0, without_of = 0;
  std::vector<Fault> persists;  // In all of them, strongest first.
  std::vector<Trigger> others;  // That led to the same, each once.
  Course course;                // Of the first fresh soak.
  // Lines that the failing systems repeat, and healthy ones hardly write; most frequent first.
  std::vector<LogLine> log = {};
  // The search for the tipping point was cut short: its two lengths may be far apart, and rest on single trials.
  bool rough = false;

  bool operator==(const Confirmation&) const = default;
};

}  // namespace csnake::model
