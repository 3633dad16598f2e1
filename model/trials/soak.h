// model/trials/soak.h — soak trials: a system runs under steady load, something short happens to it,
// and it recovers or does not.
//
//   plan => record (trial_record.h) => Trial          the trials of one outage => Confirmation or Damage
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "model/runs/run.h"
#include "model/trials/condition.h"
#include "model/trials/held_test.h"
#include "model/trials/margin.h"
#include "model/trials/own_clocks.h"
#include "model/trials/size_check.h"
#include "model/trials/window.h"

namespace csnake::model {

struct Diagnosis;  // diagnosis.h

// A soak of csnake.yml under one choice of its `vary` settings, and under a condition; or a held test.
struct SoakSetup {
  std::string name;
  std::map<std::string, std::string> settings;
  Condition condition = {};
  std::optional<HeldTest> held = {};  // With it, `name` is kHeldTest and there are no settings.

  // The conditions of one soak or test are neighbours.
  auto operator<=>(const SoakSetup& other) const {
    return std::tie(name, settings, held, condition) <=>
           std::tie(other.name, other.settings, other.held, other.condition);
  }
  bool operator==(const SoakSetup&) const = default;
};

inline SoakSetup Under(const Condition& condition, const SoakSetup& setup) {
  return {setup.name, setup.settings, condition, setup.held};
}
inline SoakSetup AsConfigured(const SoakSetup& setup) { return Under({}, setup); }
inline SoakSetup SetupOf(const HeldTest& held) { return {std::string(kHeldTest), {}, {}, held}; }
inline bool IsHeldTest(const SoakSetup& setup) { return setup.held.has_value(); }
inline std::optional<LoweredLimit> LoweredLimitOf(const SoakSetup& setup) {
  return setup.held ? setup.held->limit : std::nullopt;
}

// What is done to the running system: a fault for a while, or an event of csnake.yml. Neither: nothing, for controls.
struct Trigger {
  std::optional<Fault> fault = {};
  std::string event = {};    // Name of an event; empty for a fault.
  std::string program = {};  // Only in this program, where several reach the fault; empty: the first process that does.
  int instance = 0;          // Its how manyth process, by order of start, from 1; 0: `program` says (process_name.h).
  int64_t length_ns = 0;

  bool IsNothing() const { return !fault && event.empty(); }
  // Whether it may come from outside of the code: time that passes, a failing library call, an event. An error that the
  // code returns, throws or decides on without its reason may leave a state that the system never gets into by itself.
  bool IsFromOutside() const {
    return !event.empty() || (fault && (fault->kind == Kind::kDelay || fault->kind == Kind::kLibraryError));
  }
  auto operator<=>(const Trigger&) const = default;
};

// Why a trial is made. It sets how long the system is watched. Numbers are frozen: they stand in stores.
enum class TrialRole : uint8_t {
  kSweep = 1,     // It looks for an outage.
  kConfirm = 2,   // It repeats the trigger of an outage in a fresh system.
  kControl = 3,   // It watches a fresh system for as long, without a trigger.
  kKnockOut = 4,  // It repeats the trigger in a fresh system in which suspects cannot occur.
  kBisect = 5,    // It tries another length of the trigger, or another level of the condition.
  // It has no trigger, and asks what the system bears: the condition of its setup, or a cost that rises step by step in
  // the loop that its `trigger` names.
  kCapacity = 6,
  kLongWatch = 7,  // As kConfirm, with a full observation window.
  kForce = 8,      // It forces a time-out or limit in a healthy system, and counts the extra work.
  kLarger = 9,     // It repeats an outage with more data or load, and with less stress (size_check.h).
  kLogWatch = 10,  // It repeats an outage up to the horizon, because its loop may write a log line only now and then.

};

// Such a trial only measures, and its outcome says nothing about an outage.
inline bool IsProbe(TrialRole role) { return role == TrialRole::kCapacity || role == TrialRole::kForce; }
inline bool Repeats(TrialRole role) { return role == TrialRole::kConfirm || role == TrialRole::kLongWatch; }
std::string_view ToName(TrialRole role);  // "sweep", "confirm", "control", "knock-out", and so on.

// What is to be done in one trial. No two stored trials have the same plan.
struct TrialPlan {
  SoakSetup setup;
  Trigger trigger = {};
  TrialRole role = TrialRole::kSweep;
  // These cannot occur in any process, from before the trigger until the system is at rest. Sorted.
  std::vector<Fault> knocked_out = {};
  int repeat = 0;  // Counts trials that are otherwise alike.
  // It says how the plan is carried out, and does not tell two plans apart: the clock is no condition.
  Clock clock = Clock::kReal;
  // Nor does this. Of a control: the event that it is compared with. It gets the relay if that needs it.
  std::string control_of = {};
  bool is_required = false;  // Nor does this. A gate rests on the trial, so it gets a full observation window.

  auto operator<=>(const TrialPlan& other) const {
    return std::tie(setup, trigger, role, knocked_out, repeat) <=>
           std::tie(other.setup, other.trigger, other.role, other.knocked_out, other.repeat);
  }
  bool operator==(const TrialPlan& other) const { return (*this <=> other) == 0; }
};

// Numbers are frozen: they stand in stores.
enum class Outcome : uint8_t {
  kRecovered = 1,  // The service level is back, and no work keeps failing.
  kStayed = 2,     // The service level is not back. In a soak without health: work keeps failing.
  kDown = 3,       // A process is gone, or the system stands still.
  kUndecided = 4,  // The record ends before there is a verdict.
  kNotMade = 5,    // The trigger or the knock-out did not take place, or the trial is void.
  kSuspected = 6,  // The service level is back, but work keeps failing. Users see it as recovered, with a suspicion.
};
inline bool IsBack(Outcome outcome) { return outcome == Outcome::kRecovered || outcome == Outcome::kSuspected; }
// Whether the system runs on, and is not as it was.
inline bool Persists(Outcome outcome) { return outcome == Outcome::kStayed || outcome == Outcome::kSuspected; }
std::string_view ToName(Outcome outcome);  // "recovered", "stayed", "does not come back", "undecided", "not made".

// What the search has to know about an outcome. Numbers are frozen: they stand in stores.
enum class Caveat : uint8_t {
  kNone = 0,
  kIdleAblation = 1,   // kNotMade: the ablation changed nothing.
  kIdleStress = 2,     // kNotMade: the stress slowed nothing.
  kFellBack = 3,       // kRecovered under its ablation, and it collapsed when the ablation ended.
  kNoSuchProcess = 4,  // kNotMade: the soak lacks the process that its stress names.
};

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

// How often something occurs while the system is down, and in health.
struct Rate {
  Fault fault;
  double per_second = 0;
  double usual = 0;
  double more_time = 0;  // Of a loop: the seconds a second that its extra iterations take.
  // The nearest two callers of most of the extra occurrences; fewer where the stack ends.
  std::vector<FunctionId> callers = {};
  bool reversed = false;  // A healthy system reaches this condition too, and gets the other answer.

  bool operator==(const Rate&) const = default;
};

// The soak's sign of health before the trigger and at the end of the watch.
struct HealthChange {
  double before = 0;
  double after = 0;
  bool back = true;

  bool operator==(const HealthChange&) const = default;
};

// A loop that turned more often in all, from the beginning of the trigger to the end of the watch, than in health.
struct ExtraWork {
  Fault fault;
  double iterations = 0;  // In addition.
  double usual = 0;       // A second; 0: it runs only in a recovery.
  int64_t each_ns = 0;    // What one iteration took; 0: it was not timed.

  bool operator==(const ExtraWork&) const = default;
};

// What a trial with the role kCapacity has shown.
struct Borne {
  double load = 0;  // The system's health, or without one the iterations of its loops a second.
  // Of a rising cost: the most that the system bears, and what one iteration takes without it (0: it was not timed).
  int64_t cost_ns = 0;
  int64_t today_ns = 0;
  Bound bound = Bound::kSystem;  // Without a rising cost: kNone, or kMachine when all processors were busy.
  double processors = 0;         // That the system took.
  double rate_today = 0;         // The soak's own `rate`; 0: it has none.
  double reports = 0;            // Of health, in a second. 0: they were not counted.

  bool operator==(const Borne&) const = default;
};

// What the soak's `verify` said after a trial.
struct Verification {
  bool failed = false;
  std::string note = {};  // Of one that passed, such as the losses that it allows.

  bool operator==(const Verification&) const = default;
};

// A trial as it was judged.
struct Trial {
  SoakSetup setup;
  Trigger trigger;
  int repeat = 0;
  bool fresh = false;  // The system was started for this trial.
  Outcome outcome = Outcome::kUndecided;
  int64_t recovery_ns = 0;  // IsBack(): from the end of the trigger until the service level was back.
  int64_t watched_ns = 0;   // After the trigger.
  // Unless it recovered: what keeps occurring above its usual rate. `failures` come first, then other answers that a
  // healthy system lacks, then work.
  std::vector<Fault> persists = {};
  // kDown: loops that turned all the time and do so no more. kStayed: the messages of servers that have fallen silent.
  std::vector<Fault> stopped = {};
  std::vector<Fault> rose = {};  // What occurred above its rate since the trigger began; the earliest first.
  Course course = {};
  std::vector<LogLine> log = {};  // Lines that repeated after the trigger, in the order of their first appearance.
  std::string note = {};          // What a reader should know: why it is undecided, how the system died.
  TrialRole role = TrialRole::kSweep;
  std::vector<Fault> knocked_out = {};
  std::vector<Fault> failures = {};         // Of `persists`: the errors, time-outs and limits.
  std::vector<Rate> rates = {};             // Of `persists` in its order, and under a cost of further loops.
  std::optional<HealthChange> health = {};  // Absent: the soak reports none.
  bool settled = false;                     // kRecovered, but other rates stay changed.
  bool is_void = false;                     // kNotMade because of the machine or the load tool; it is made again.
  int64_t made_ns = 0;                      // Unix time.
  std::string output = {};                  // The end of what the soak printed.
  std::vector<Margin> margins = {};         // Of a sweep: the time-outs and limits that were asked, the nearest first.
  std::vector<ExtraWork> extra = {};  // Of a recovery: loops, or just the slowed one. Of a control: all that it had.
  std::optional<Borne> borne = {};    // Of kCapacity, and of a trial whose system was overloaded before its trigger.
  // What limits the verdict: a time-out of csnake.yml that expired, or health that is ambiguous. `note` has them too.
  std::vector<std::string> remarks = {};
  Clock clock = Clock::kReal;
  // From the beginning of the trigger to the verdict. The first is 0 in real time.
  int64_t simulated_ns = 0;
  int64_t real_ns = 0;
  // From the beginning of the trigger: for how long in all the service had less than half of its health, and when every
  // server was ready again with its signals within their bounds. Absent: the soak does not tell, or none came back.
  std::optional<int64_t> unavailable_ns = {};
  std::optional<int64_t> back_ns = {};
  // kStayed: it may have extra work that no count shows, because a server is saturated or its activity is not seen.
  bool hides_work = false;
  // Of an event: the members that it struck, and the count that proves its effect.
  std::vector<std::string> struck = {};
  std::optional<uint64_t> effect = {};
  bool fixed_length = false;  // Its event has a `length`, so no other one is tried.
  Window window = {};
  // It took longer than the calm time to recover. If it still improved at the horizon, `recovery_ns` is extrapolated.
  bool is_slow = false;
  std::optional<Dips> dips = {};  // Of a control: in all of its life. Of kStayed: in the later half of its window.
  Caveat caveat = Caveat::kNone;
  double stress = 0;            // The greatest share of the time that its cost took, over a few seconds.
  bool grows = false;           // A signal or a folder was still growing when the trigger ended.
  std::string unready = {};     // kStayed: a server that runs, and has not become ready again.
  bool has_page_cache = false;  // Its slowed disk had one.
  Verification verified = {};
  OwnClocks own_clocks = {};

  bool operator==(const Trial&) const = default;
};

// What a control keeps doing is ordinary, and so no suspicion.
inline bool HasSuspicion(const Trial& trial) {
  return trial.outcome == Outcome::kSuspected && trial.role != TrialRole::kControl;
}

inline TrialPlan PlanOf(const Trial& trial) {
  return {trial.setup, trial.trigger, trial.role, trial.knocked_out, trial.repeat, trial.clock};
}

// A condition that is necessary to an outage: the outage does not happen when the condition is knocked out.
struct Prevention {
  Fault fault;
  int with = 0, with_of = 0;  // Fresh systems with the trigger and the knock-out: stayed down, of so many.
  bool keeps_firing = false;  // In the outage it occurs long after the trigger.
  bool jointly = false;       // Each of the others sustains the outage too, so all were knocked out together.

  bool operator==(const Prevention&) const = default;
};

// A time-out or limit that keeps firing in an outage, and the extra work that forcing it gave a healthy system.
struct Amplifier {
  Fault fault;
  int64_t forced_ns = 0;
  ExtraWork work = {};  // Of the slowed loop.

  bool operator==(const Amplifier&) const = default;
};

// What the knock-outs say about a confirmed outage. Each fails the gate as a confirmed finding.
enum class Explanation : uint8_t {
  kOpen,         // Knock-outs are still to be made.
  kCascade,      // A necessary condition keeps firing, and extra work keeps running.
  kUnexplained,  // No knock-out that could be made prevents the outage, and nothing shows that it is damage.
};
std::string_view ToName(Explanation explanation);  // "open", "cascade", "unexplained".

// The trials with one trigger of one length at one level: a point in the picture of a Vulnerability.
struct TriedPoint {
  double level = 0;
  int64_t length_ns = 0;  // 0: an event without a length.
  int recovered = 0;
  int stayed = 0;

  bool operator==(const TriedPoint&) const = default;
};

// From where on a system has an outage. A level is a value of {rate} or of a scale, or the nanoseconds that one iteration
// of the slowed loop takes in all, with what it takes today.
struct Vulnerability {
  enum class Knob : uint8_t { kRate, kCost, kScale };
  Knob knob = Knob::kRate;
  double today = 0;  // The soak as configured. Of a cost 0: the loop was not timed.
  // The most that the system bears without a trigger. 0: the loop runs only in a recovery, so any cost is borne.
  double capacity = 0;
  Bound bound = Bound::kSystem;
  double stays_from = 0;                // The lowest level at which the system stayed down.
  double heals_below = 0;               // The highest below that at which it recovered; 0: none that was tried.
  bool rough = false;                   // The search for these two was cut short.
  std::vector<TriedPoint> points = {};  // Sorted by level and length.
  bool is_bandwidth = false;            // An iteration is kActivityBytes of a disk or link (activity.h).
  std::optional<Fault> activity = {};   // Of a cost in an activity. Its kind of stress gives the unit of a level.
  double iterations = 0;                // Of the slowed work in a recovery without the cost; 0: no trial has told.

  // The share of its capacity from which the system is vulnerable; 0: at any load. Findings are ranked by it.
  double Share() const { return capacity > 0 ? stays_from / capacity : 0; }
  static constexpr double kNearCapacity = 0.805;  // Over 80 %, as a report rounds it.
  // With a capacity that may be higher, the share may be lower.
  bool IsNearCapacity() const { return Share() >= kNearCapacity && bound == Bound::kSystem && !rough; }
  bool operator==(const Vulnerability&) const = default;
};

// An outage that stayed in fresh soaks with its trigger and in none without, and that is no damage.
struct Confirmation {
  SoakSetup setup;
  Trigger trigger;            // The shortest that stayed each time.
  int64_t recovered_ns = 0;   // The longest that was survived each time; 0: none that was tried.
  int with = 0, with_of = 0;  // Fresh soaks with the trigger, on both clocks: stayed, of so many.
  int without = 0, without_of = 0;
  std::vector<Fault> persists;  // In most of them, in the order of Trial::persists.
  std::vector<Trigger> others;  // That led to the same, each once.
  Course course;                // Of the first fresh soak.
  // Lines that the failing systems repeat, and healthy ones hardly write, in the order of their first appearance.
  std::vector<LogLine> log = {};
  // The search for the tipping point was cut short: its two lengths may be far apart, and rest on single trials.
  bool rough = false;
  Explanation explanation = Explanation::kOpen;
  std::vector<Prevention> prevented_by = {};  // The line to repair comes first.
  int knock_outs = 0;                         // Trials that were made for the explanation.
  std::optional<HealthChange> health = {};    // Absent: the soak reports none.
  // Of the first of `prevented_by`, then of the other failures that keep occurring.
  std::vector<Rate> failures = {};
  std::vector<Rate> work = {};  // The loops with more to do: the slowed one, or the busiest worker, comes first.
  // Recorded calls that follow the first of `prevented_by`: its own function, then each a callee of the one before.
  // It ends in the function of `work.front()` where one thread does both; otherwise it ends where the thread hands the
  // work on. Empty without `prevented_by`.
  std::vector<FunctionId> path = {};
  // Absent: neither the rate nor a cost was varied for it.
  std::optional<Vulnerability> vulnerability = {};
  // Other loops with a cost in which the same failures stayed, in trials that were not repeated: level and loop.
  std::vector<Condition> other_conditions = {};
  Clock clock = Clock::kReal;  // Of the fresh soaks with the trigger. It is real for an outage that can fail a gate.
  std::optional<Amplifier> amplifier = {};  // The strongest. It is sought only under a cost.
  int64_t watched_ns = 0;                   // The longest that one of its instances was observed after the trigger.
  double stress = 0;                        // As its first trial.
  bool is_metastable = true;                // Repeated work was measured. Otherwise it is only called an outage.
  // The same outage, confirmed in other scenarios. Each may have been a finding of its own, whose id still resolves.
  std::vector<Confirmation> variants = {};
  std::optional<SizeCheck> size = {};  // Only where a slowed device or loop of a soak stands in for more data or load.
  std::vector<Fault> stopped = {};     // These two are as in most of its trials.
  std::string unready = {};
  bool has_page_cache = false;  // As its first trial.
  // `trigger` is the shortest, and its evidence may come from longer ones. These are the lengths of the trigger
  int64_t repeated_ns = 0;                          // behind `with`,
  int64_t ablated_ns = 0;                           // behind `prevented_by`,
  int64_t watched_after_ns = 0;                     // and behind `watched_ns`.
  int shortest = 0, shortest_of = 0;                // Instances with `trigger` itself: stayed down, of so many.
  std::shared_ptr<const Diagnosis> diagnosis = {};  // Null: none was made yet.
  bool outlasts_stress = false;                     // As its diagnosis has shown.
  // Only its diagnosis tells it from this outage, of which it would be a variant. Null: its trials tell it from all others.
  std::shared_ptr<const Confirmation> split_from = {};

  // Whether its trials have rates, or ablations were made. Otherwise only `persists` tells what sustains it.
  bool IsMeasured() const { return knock_outs > 0 || !prevented_by.empty() || !failures.empty() || !work.empty(); }
  // Whether it lasts only under a cost, another scale, or more than the configured rate.
  bool IsConditional() const { return BeginsUnderStress() && !outlasts_stress; }
  bool BeginsUnderStress() const {
    const Condition& condition = setup.condition;
    return condition.slowed || !condition.scales.empty() ||
           (vulnerability && static_cast<double>(condition.rate) > vulnerability->today);
  }
  // Almost any system that retries stays down near its capacity. So this one is a note on spare capacity, and no finding.
  bool IsNearCapacity() const { return IsConditional() && vulnerability && vulnerability->IsNearCapacity(); }
  // Nor is an outage a finding if it needs a device that production does not have.
  bool IsNote() const { return IsNearCapacity() || (size && size->needs_rare_device); }
  bool operator==(const Confirmation&) const = default;
};

// The system does not come back, though nothing sustains its failure: a crash, a deadlock, a lost lease.
struct Damage {
  SoakSetup setup;
  Trigger trigger;
  std::string why = {};                       // One line.
  int with = 0, with_of = 0;                  // Trials with this trigger: did not come back, of so many.
  std::vector<Fault> persists = {};           // As Trial::persists.
  std::vector<Prevention> prevented_by = {};  // None of them keeps firing.
  int64_t watched_ns = 0;                     // As in Confirmation.
  std::vector<Fault> stopped = {};            // These two are as in its first trial.
  std::string unready = {};
  std::vector<LogLine> log = {};                    // As in Confirmation.
  std::map<std::string, int> other_endings = {};    // Trials of `with_of` that failed in another way, by their words.
  std::shared_ptr<const Diagnosis> diagnosis = {};  // As in Confirmation.
  std::vector<Trigger> others = {};                 // Their diagnoses have the same failing step and the same cure.

  bool operator==(const Damage&) const = default;
};

}  // namespace csnake::model
