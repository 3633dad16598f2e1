// runner/system/links.h — the relay of one system (runner/intercept/relay/README.md), as CSnake starts and steers it.
//
// A node is a server by its name, or the load by model::kLoadNode. Commands that prepare or ask the system are none,
// and reach every server; where servers have names, they are the node kHelpers, which no fault strikes. Every setting holds for connections that exist and for later ones, also after a restart.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "model/runs/activity.h"
#include "model/status.h"
#include "runner/process/descriptor.h"
#include "runner/process/process.h"
#include "runner/system/relaying.h"

namespace csnake::relay {
struct Page;
struct Settings;
}  // namespace csnake::relay

namespace csnake::runner {

inline constexpr char kHelpers[] = "(helpers)";

std::string HostNameOf(const std::string& server);  // For {host:NAME}.

// Of one node, since the system began.
struct LinkCounts {
  uint64_t bytes = 0;  // That it has sent and received.
  uint64_t sent_bytes = 0;
  uint64_t pieces = 0;  // In which they crossed.
  uint64_t held = 0;    // Pieces, datagrams and connections from it or to it that met a cut.
  uint64_t resets = 0;  // Its connections that Reset() has ended.
  uint64_t read_bytes = 0, written_bytes = 0, syncs = 0;  // Of files, where its disk is relayed.
  uint64_t stalled = 0, stalled_syncs = 0;                // Calls that met its stalled disk.
  uint64_t paid = 0;                                      // Pieces and calls that had a cost.
  uint64_t lost = 0;                                      // Its connections that either end has forgotten.
  uint64_t refused_writes = 0;                            // Calls that met its full disk.
  uint64_t failed_lookups = 0;                            // Of its name.
};

// It must outlive the processes of its nodes. A setting is in force when the system next runs. Threads: one at a time.
class Links {
 public:
  // `directory` is that of the run, `network` is for Command::network, and `clock` is null in real time.
  // Errors: kInvalidArgument  there are too many nodes, or a disk is that of none;
  //         kUnavailable      it does not start.
  static model::Result<std::shared_ptr<Links>> Start(std::vector<std::string> nodes, const Relaying& relaying,
                                                     const std::string& directory, int network, SimulatedClock* clock);
  void GiveTo(const std::string& node, Command& command) const;

  void Cut(const std::string& from, const std::string& to, bool is_cut);  // One direction.
  // Resets the connections between the two, and while it stays on each new one.
  void Reset(const std::string& one, const std::string& other, bool is_on);
  // The time for model::kActivityBytes. All links of the node share it, each direction by itself. 0: none.
  void SetBandwidth(const std::string& node, int64_t each_ns);
  // One way, in both directions. A link has the longer delay of its two ends.
  void SetDelay(const std::string& node, int64_t delay_ns);
  // Of kRead, kWrite or kSync, as the activity library charges it.
  void SetDiskCost(const std::string& node, model::Activity activity, int64_t each_ns);
  void StallDisk(const std::string& node, bool is_stalled);  // All its calls on files wait.
  void FillDisk(const std::string& server, bool is_full);
  // What is in its {dir} now is durable, and later changes are noted for a power loss. Without that, all is durable.
  void KeepUnsynced(const std::string& server, bool keeps);
  void CutPower(const std::string& server, bool is_off);  // Its files change when the power returns.
  // `node` forgets the connections that it has accepted from `other`, and perhaps those that it has opened too.
  void Forget(const std::string& node, const std::string& other, bool also_opened);
  void ChangeAddress(const std::string& server);
  void HideName(const std::string& server, bool is_hidden);
  void FailName(const std::string& server, bool fails);

  bool HasLinks() const;
  bool HasLostPower() const { return has_lost_power_; }  // Any server, ever.
  bool HasDiskOf(const std::string& node) const;
  LinkCounts CountsOf(const std::string& node) const;
  // Whether `node` has opened connections to `peer`, and the other end of each is gone without its knowing.
  bool IsHalfOpen(const std::string& node, const std::string& peer);
  // How the two have reached each other past the relay since links have had a fault, with a remedy. Empty is the rule.
  // `slows`: the fault is a bandwidth or a delay.
  std::string BypassBetween(const std::string& one, const std::string& other, bool slows) const;
  std::string Failure();  // Why the relay has ended, or has missed a node's calls. Empty is the rule.

 private:
  Links(std::vector<std::string> nodes, Command command, std::shared_ptr<relay::Page> page, Descriptor bell,
        Process process);
  size_t NumberOf(const std::string& node) const;
  relay::Settings& Of(const std::string& node);
  bool Knows(const std::string& node);
  template <typename Value>
  void Set(Value& setting, Value value);
  void Tell();

  const std::vector<std::string> nodes_;
  const Command command_;
  const std::shared_ptr<relay::Page> page_;
  const Descriptor bell_;
  Process process_;
  std::string failure_;
  bool has_lost_power_ = false;
};

// Why this machine runs no relay, as a sentence that says what to do. Empty: it does. It is tried once.
const std::string& WhyNoRelay();

}  // namespace csnake::runner
