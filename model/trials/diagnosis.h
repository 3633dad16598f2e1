// model/trials/diagnosis.h — why a confirmed outage lasts: what repeats, where it fails, and what ends it.
//
//   traces of a failed instance and of its twins (trace.h) => soak/diagnose/ => Diagnosis => store/, report/
//
// A diagnosis is made after the verdict, and never decides whether an outage occurred. `remedies` and `lifted` are
// experiments. All other parts are observations. Numbers of enums are frozen: they stand in stores.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/trials/soak.h"

namespace csnake::model {

// One call on a stack.
struct Frame {
  std::string function = {};  // Empty: its program has no symbols.
  std::string file = {};      // As the debug information has it; empty without that.
  int line = 0;
  std::string module = {};  // The file name of the program or library.
  uint64_t offset = 0;      // In that file, for a later look-up.

  bool operator==(const Frame&) const = default;
};
// The innermost call comes first. The frames of CSnake and of the C and C++ libraries are left out.
using Stack = std::vector<Frame>;

enum class StepKind : uint8_t {
  kLog = 1,    // The node writes a line. `text` is its template, with '#' for each number.
  kError = 2,  // A call fails. `text` is "connect: Connection refused", or "open dump.rdb: No such file or directory".
  kConnect = 3,  // It opens a connection to `peer`.
  kAccept = 4,   // It takes a connection of `peer`, which has waited for `age_ns`.
  kClose = 5,    // It closes a connection before `peer` does. `text` is empty, or kUnanswered.
  kClosed = 6,   // It finds that `peer` has closed a connection.
  kStart = 7,    // A process begins. `text` is its program.
  kExit = 8,     // A process ends. `text` is "exit 1" or "signal 9"; empty if nobody has asked.
  kSend = 9,     // It sends data to `peer`.
  kReceive = 10,
  // In a test with hooks: a condition has an outcome. `text` is its line of source, then " is true" or " is false".
  kBranch = 11,
};
// Of kClose: the node had opened the connection, and has received nothing since it last sent.
inline constexpr std::string_view kUnanswered = "unanswered";
std::string_view ToName(StepKind kind);  // "log", "error", "connect", "accept", "close", "closed", and so on.

// One thing that a node does. A node is a server, kLoadNode (node.h), or a program of a soak without servers.
struct Step {
  StepKind kind = StepKind::kLog;
  std::string node = {};
  std::string peer = {};  // The node at the other end. Empty: there is none, or it is not known.
  std::string text = {};
  int64_t at_ns = 0;                    // From the beginning of its round.
  int64_t age_ns = 0;                   // Of the connection or process that ends, or the wait of kAccept.
  uint64_t sent = 0, received = 0;      // Bytes, in the life of the connection that ends; or of kSend and kReceive.
  int times = 1;                        // In one round. Where rounds overlap it is 1.
  std::vector<std::string> lines = {};  // Of kLog, as they were written; a few at most.
  Stack stack = {};
  bool is_shared = false;  // The failing and the healthy round both have it.

  bool operator==(const Step&) const = default;
};

enum class Shape : uint8_t {
  kUnknown = 0,     // No comparison showed a difference.
  kRepeats = 1,     // A round repeats and fails.
  kWaits = 2,       // Something waits for ever.
  kOverloaded = 3,  // A queue does not drain.
  kEnded = 4,       // A process has ended. `failing` has its last steps.
};
std::string_view ToName(Shape shape);  // "unknown", "repeats", "waits", "overloaded", "ended".

// Where the healthy round was seen.
enum class Twin : uint8_t {
  kNone = 0,
  kWithoutStress = 1,   // In an instance that recovered once the stress was lifted.
  kShorterTrigger = 2,  // In an instance that recovered from a shorter trigger.
  kCured = 3,           // In an instance that recovered after the cure.
  kControl = 4,         // In a healthy instance under its load.
  kFirstStart = 5,      // In the first start of the system.
  kHeldControl = 6,     // In a run of the test that was held at the same point, without the event.
};
std::string_view ToName(Twin twin);  // "none", "without_stress", "shorter_trigger", "cured", "control", and so on.

// Something that healthy instances keep doing, and the failed one has stopped.
struct MissingActivity {
  Step step = {};                       // As a healthy instance does it.
  double usual = 0;                     // Bytes a second of kSend and kReceive; otherwise times a second.
  std::optional<int64_t> last_ns = {};  // When the failed instance last did it, from the beginning of the trigger.

  bool operator==(const MissingActivity&) const = default;
};

// What piles up in front of a node.
struct Queue {
  enum class Kind : uint8_t {
    kBacklog = 1,      // Connections that it has not accepted.
    kUnread = 2,       // Bytes that it has not read.
    kConnections = 3,  // Connections that it holds open.
    kSignal = 4,       // The value of the soak's signal `name`. Its node is not known.
  };
  Kind kind = Kind::kBacklog;
  std::string node = {};
  std::string name = {};
  double first = 0, last = 0;  // In the outage, at the first and at the last sample.
  double usual = 0;

  bool operator==(const Queue&) const = default;
};
std::string_view ToName(Queue::Kind kind);  // "backlog", "unread", "connections", "signal".

// A function to look at.
struct NamedFunction {
  enum class Why : uint8_t {
    kFails = 1,    // It takes the failing step, or calls the function that does.
    kSampled = 2,  // Threads of the failed instance are in it far more often than those of its twin.
    kRetries = 3,  // It begins each round.
    kMissing = 4,  // It makes the missing activity in a healthy instance.
  };
  Why why = Why::kFails;
  std::string node = {};
  Stack stack = {};  // It begins with the function, which has a name.
  // Of kSampled: the samples with a thread in this function, in the failed instance and in its twin, of so many each.
  int samples = 0, twin_samples = 0, samples_of = 0;
  std::string call = {};  // Of kSampled: the C library's function in which the thread was, such as "read"; or empty.

  bool operator==(const NamedFunction&) const = default;
};
std::string_view ToName(NamedFunction::Why why);  // "fails", "sampled", "retries", "missing".

// From the gentlest to the harshest.
enum class RemedyKind : uint8_t {
  kPauseLoad = 1,    // The load stands still for `length_ns`. It keeps its memory and its connections.
  kReset = 2,        // The connections that `node` has opened to `peer` are reset.
  kRestartLoad = 3,  // The load is started anew at once.
  kStopLoad = 4,     // The load is ended, and started anew after `length_ns`.
  kRestart = 5,      // `node` is restarted with its data.
  kEmpty = 6,        // `node` is restarted with empty data.
};
std::string_view ToName(RemedyKind kind);  // "pause_load", "reset", "restart_load", "stop_load", "restart", "empty".

struct Remedy {
  RemedyKind kind = RemedyKind::kPauseLoad;
  std::string node = {};
  std::string peer = {};
  int64_t length_ns = 0;
  // Failed instances that got it: recovered, of so many. The first may have got gentler remedies before, in vain.
  int recovered = 0, of = 0;
  int64_t watched_ns = 0;      // The shortest observation after it that ended without a recovery.
  int64_t back_ns = 0;         // The longest time from its end to a recovery.
  std::string not_tried = {};  // Why `of` is 0: "the kernel refused access to the socket".

  bool operator==(const Remedy&) const = default;
};

// Instances that were left alone for so long after the trigger or the lifting of the stress: stayed down, of so many.
struct StayedDown {
  int down = 0, of = 0;
  int64_t watched_ns = 0;

  bool operator==(const StayedDown&) const = default;
};

struct Diagnosis {
  // The trial whose outage was made again. The diagnosis holds for as long as that trial is stored.
  SoakSetup setup = {};
  Trigger trigger = {};
  int64_t trial_made_ns = 0;

  Shape shape = Shape::kUnknown;
  std::string node = {};  // That takes the failing step, waits, is overloaded or has ended. Empty: not known.
  // One round in order; of kWaits and kEnded, the last steps of `node`. Any shape but kUnknown may have them.
  std::vector<Step> failing = {};
  std::optional<size_t> departs = {};  // In `failing`: the first step that the healthy round lacks,
  std::optional<size_t> fails = {};    // and the failing step. Of kWaits it is the last thing that `node` did.
  int rounds = 0;                      // That were observed; 0: `failing` does not repeat.
  int64_t period_ns = 0;               // From one to the next.
  bool overlaps = false;               // Many are under way at once, and `failing` follows one of them.
  std::vector<Step> healthy = {};
  Twin twin = Twin::kNone;
  std::vector<MissingActivity> missing = {};  // The most telling first.
  std::string waits_for = {};                 // Of kWaits: the node from which `node` gets nothing any more; or empty.
  bool is_half_open = false;  // The connections of `node` to `waits_for` have silently lost their other end.
  std::optional<Queue> queue = {};
  // Connections that `node` worked on after their client had given up, of so many that it accepted. 0 of 0: not seen.
  int wasted = 0, wasted_of = 0;

  std::vector<NamedFunction> functions = {};  // The likeliest first.
  // With hooks: the first check after the trigger whose outcome keeps occurring here, and never in a healthy recovery.
  std::optional<Fault> first_check = {};
  std::vector<std::string> debug_packages = {};  // They would give names or line numbers that are missing.

  std::vector<Remedy> remedies = {};  // That were tried, the gentlest first.
  // In `remedies`: it ended the outage, and did so again alone in a second instance, while `untreated` stayed down.
  std::optional<size_t> cure = {};
  StayedDown untreated = {};
  StayedDown lifted = {};  // Failed instances whose stress was taken away. `of` is 0 without such a stress.

  // What could not be observed or tried, in whole sentences: a refused attach, a runtime without native stacks.
  std::vector<std::string> limits = {};
  bool is_complete = false;  // False: it was cut short, so a remedy that it does not list may still work.
  int64_t real_ns = 0;       // That it took.

  const Step* FailingStep() const { return fails ? &failing[*fails] : nullptr; }
  const Remedy* Cure() const { return cure ? &remedies[*cure] : nullptr; }
  // The stress only helped to start the outage, and is no condition of it.
  bool OutlastsStress() const { return lifted.of > 1 && lifted.down == lifted.of; }
  bool operator==(const Diagnosis&) const = default;
};

}  // namespace csnake::model
