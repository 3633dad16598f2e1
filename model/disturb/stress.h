// model/disturb/stress.h — the kinds of stress: disturbances that stay, in controls too. Each has its file in stresses/.
//
// A stress is a cost in an activity (model/runs/activity.h) of one server or of all, and its level is the nanoseconds that one
// iteration takes more. A trial counts only if something has paid that cost.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/runs/activity.h"
#include "model/trials/soak.h"

namespace csnake::disturb {

// What one server has used since its system began.
struct Usage {
  uint64_t read_bytes = 0, written_bytes = 0, syncs = 0;
  uint64_t messages = 0;
  uint64_t link_bytes = 0;  // Each direction has its own limit, so at each look only the busier one counts.
  uint64_t link_pieces = 0;
  uint64_t processor_ns = 0;
  uint64_t memory_byte_seconds = 0;
};

// The devices of one server. Each time is that of an iteration, and 0 takes the cost away.
class Devices {
 public:
  virtual ~Devices() = default;
  virtual void SlowDisk(model::Activity activity, int64_t each_ns) = 0;
  virtual void SlowMessages(int64_t each_ns) = 0;
  virtual void NarrowLinks(int64_t each_ns) = 0;
  virtual void DelayLinks(int64_t each_ns) = 0;
  virtual void SlowProcessor(int64_t each_ns) = 0;
  virtual void LimitMemory(int64_t each_ns) = 0;
};

// Names in `conditions`. Only the first is asked for by a file that has no such key.
inline constexpr std::string_view kCost = "cost";
inline constexpr std::string_view kRelayedDisk = "relayed_disk";
inline constexpr std::string_view kInAllServers = "all_servers";

inline constexpr int64_t kThrottledKibNs = 102'400;  // 10 MB/s.

struct Stress {
  // How a level is told: "4 MB/s", "20 ms", "5 times", "300 MB".
  enum class Unit : uint8_t { kSpeed, kTime, kFactor, kSize };
  // What brings it about. A server is unseen when its calls bypass the activity library.
  enum class Way : uint8_t { kLibrary, kLibraryOrRelay, kRelay, kSignals };

  struct Words {
    std::string_view name;        // Before a server: "the disk reads of".
    std::string_view verb;        // Between a server and a rate: "reads".
    std::string_view premise;     // With {} for a server and a level.
    std::string_view plural;      // After "slow".
    std::string_view each;        // After "per".
    std::string_view device;      // After "a faster".
    std::string_view row = {};    // In the table of what a soak survives,
    std::string_view topic = {};  // and there before "with a trigger".
    std::string_view idle = {};   // Why there is nothing to slow.
  };

  model::Activity activity;
  std::string_view condition;
  Unit unit;
  Way way;
  int64_t most_ns = INT64_MAX;       // The lowest level is 1.
  int64_t throttled_ns = INT64_MAX;  // A throttled cloud machine is no slower than this level.
  bool adds_up = true;               // Work lasts as long as the costs of its iterations together.
  bool is_shared = false;            // All threads of a server queue for one device.
  Words words;
  uint64_t (*count)(const Usage& usage);  // Its iterations.
  void (*apply)(Devices& devices, int64_t each_ns) = nullptr;
  // Of a joint stress, which applies these at one level. It only slows recoveries, so it has no ramp and no row.
  std::span<const Stress* const> parts = {};

  bool IsWorseWhenLower() const { return unit == Unit::kSpeed || unit == Unit::kSize; }  // As it is told.
  bool NeedsRelay(bool is_unseen) const { return way == Way::kRelay || (way == Way::kLibraryOrRelay && is_unseen); }
};

std::span<const Stress* const> Stresses();         // Of one device each.
std::span<const Stress* const> AllStresses();      // With the joint ones.
const Stress* StressOf(model::SiteId site);        // Null for code, and for a sign of an outage.
const Stress* StressNamed(std::string_view name);  // By the name of its activity, or null.
bool IsOfAllServers(model::SiteId site);
bool Covers(model::SiteId site, std::string_view server);    // Whether it is a stress of that server, or of all.
bool Applies(model::SiteId site, const Stress& stress);      // Whether it is that stress, or has it as a part.
std::span<const Stress* const> PartsOf(model::SiteId site);  // Empty unless it is a joint stress.

// A ramp has it as its trigger. For a trial without a cost, it is no activity.
inline model::SiteId SlowedSite(const model::Condition& condition, const model::Trigger& trigger) {
  return condition.slowed.value_or(trigger.fault.value_or(model::Fault())).site;
}

// What `conditions` has to allow for a cost at this site. `is_unseen`: its server is, or one of all.
std::vector<std::string_view> ConditionsOf(model::SiteId site, bool is_unseen);
bool NeedsOnlyCost(model::SiteId site, bool is_unseen);
std::vector<std::string> ConditionsBeyondCost();

// Its count only sizes a cost. Other activities tell of the same work, so a trial that does not slow it ignores it.
bool IsGauge(model::SiteId site);

}  // namespace csnake::disturb
