// runner/system/links.h — the relay of one system, as CSnake steers it.
//
// A member is a server by its name, or the load by model::kLoadMember. Commands that prepare or ask the system are none,
// and reach every server. Every setting holds for connections that exist and for later ones, also after a restart.
#pragma once

#include <cstdint>
#include <string>

#include "model/runs/activity.h"
#include "model/status.h"

namespace csnake::runner {

// Of one member, since the system began.
struct LinkCounts {
  uint64_t bytes = 0;  // That it has sent and received.
  uint64_t sent_bytes = 0;
  uint64_t pieces = 0;  // In which they crossed.
  uint64_t held = 0;    // Pieces, datagrams and connections from it or to it that met a cut.
  uint64_t resets = 0;  // Its connections that Reset() has ended.
  uint64_t read_bytes = 0, written_bytes = 0, syncs = 0;  // Of files, where its disk is relayed.
  uint64_t stalled = 0, stalled_syncs = 0;                // Calls that met its stalled disk.
  uint64_t paid = 0;                                      // Pieces and calls that had a cost.
};

// A setting is in force when the system next runs. Threads: one at a time.
class Links {
 public:
  Links() = default;
  Links(const Links&) = delete;
  Links& operator=(const Links&) = delete;
  virtual ~Links() = default;

  virtual void Cut(const std::string& from, const std::string& to, bool is_cut) = 0;  // One direction.
  // Resets the connections between the two, and while it stays on each new one.
  virtual void Reset(const std::string& one, const std::string& other, bool is_on) = 0;
  // The time for model::kActivityBytes. All links of the member share it, each direction by itself. 0: none.
  virtual void SetBandwidth(const std::string& member, int64_t each_ns) = 0;
  // One way, in both directions. A link has the longer delay of its two ends.
  virtual void SetDelay(const std::string& member, int64_t delay_ns) = 0;
  // Of kRead, kWrite or kSync, as the activity library charges it.
  virtual void SetDiskCost(const std::string& member, model::Activity activity, int64_t each_ns) = 0;
  virtual void StallDisk(const std::string& member, bool is_stalled) = 0;  // All its calls on files wait.

  virtual bool HasLinks() const = 0;
  virtual bool HasDiskOf(const std::string& member) const = 0;
  virtual LinkCounts CountsOf(const std::string& member) const = 0;
  // How the two have reached each other past the relay since links have had a fault, with a remedy. Empty is the rule.
  // `slows`: the fault is a bandwidth or a delay.
  virtual std::string BypassBetween(const std::string& one, const std::string& other, bool slows) const = 0;
  virtual std::string Failure() = 0;  // Why the relay has ended, or has missed a member's calls. Empty is the rule.
};

// Why this machine runs no relay, as a sentence that says what to do. Empty: it does. It is tried once.
const std::string& WhyNoRelay();

}  // namespace csnake::runner
