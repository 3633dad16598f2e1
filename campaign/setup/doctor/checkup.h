// campaign/setup/doctor/checkup.h — what a short try of a soak shows before any trial is made (`csnake doctor`).
//
//   TrySoak() (checkup_run.h) => Checkup => JudgeLoad(), ReachOf() => cli/
//
// The functions here are pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "model/code/site.h"
#include "model/trials/obstacles.h"

namespace csnake::doctor {

struct HealthValue {
  int64_t at_ns = 0;
  double value = 0;
};

// How often a loop without a pause of its own turned around a stall.
struct StalledLoop {
  double usual = 0;   // A second, at rest.
  double during = 0;  // While the stall lasted.
  double in_all = 0;  // From the beginning of the stall to the end of the watch.
};

// The system stood still for a moment, and was watched afterwards.
struct Stall {
  std::string what;  // "a pause of the servers"
  int64_t length_ns = 0;
  int64_t watched_ns = 0;                // From its beginning.
  int64_t reported_ns = 0;               // When the health was last reported before it.
  std::vector<HealthValue> health = {};  // From then on.
  std::vector<StalledLoop> loops = {};
  double failures = 0;   // The count of the most frequent error, time-out or limit that the system lacks at rest.
  bool starved = false;  // The system had to wait for processors meanwhile.
  double messages = 0;   // The most that one server had afterwards beyond its usual ones.
};

struct EventReach {
  std::string name;
  std::set<model::SiteId> first = {};  // Sites that nothing had reached before this event.
  bool tried = true;
  bool is_for_soak = false;  // No try makes it, so it is no defect that this one did not.
  std::string problem = {};  // Why it could not be made.
};

// Everything that was measured.
struct Checkup {
  std::vector<HealthValue> health = {};  // At rest.
  double processors = 0;                 // At rest.
  std::vector<Stall> stalls = {};
  std::string no_stall = {};             // Why `stalls` is empty.
  std::set<model::SiteId> reached = {};  // From the start until the first stall.
  std::vector<EventReach> events = {};   // The stalls come first, as one.
  std::vector<std::string> notes = {};
  int64_t rested_ns = 0;                       // For so long the load ran before the first stall.
  std::set<model::SiteId> seen = {};           // Under load and before any event, with the activities of the servers.
  std::string why_left = {};                   // Why some of `events` were not tried, although a try can make them.
  bool warns = false;                          // One of `notes` limits what the try or the trials can show.
  std::map<std::string, double> signals = {};  // At rest.
  model::Obstacles obstacles = {};
};

double MeanOf(std::span<const HealthValue> values);  // 0 for none.

enum class Pacing : uint8_t { kNotKnown, kOpenLoop, kClosedLoop };

struct LoadVerdict {
  Pacing pacing = Pacing::kNotKnown;
  std::string evidence = {};  // For kNotKnown, the reason.
};

// The rule is that of soak/judge/load_check.h: after a stall, open-loop load makes up for what was missed, or its requests fail.
// Closed-loop load has simply asked less. `usual`: the health at rest, which must be a rate.
LoadVerdict JudgeStall(std::span<const HealthValue> usual, const Stall& stall);
// One stall that shows open-loop load decides, since closed-loop load cannot look like that.
LoadVerdict JudgeLoad(const Checkup& checkup);

// A source file with sites that the load does not reach.
struct UnreachedPart {
  struct Function {
    std::string name;
    size_t unreached = 0;
  };
  std::string file;
  size_t points = 0;
  size_t unreached = 0;
  std::vector<Function> functions = {};          // The largest first.
  std::map<std::string, size_t> by_events = {};  // How many of `unreached` each event reached first.
};

struct Reach {
  size_t points = 0;
  size_t reached = 0;
  size_t by_events = 0;                   // In addition.
  std::vector<UnreachedPart> parts = {};  // The largest first.
};

Reach ReachOf(const model::Catalogue& catalogue, const Checkup& checkup);

}  // namespace csnake::doctor
