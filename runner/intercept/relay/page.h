// runner/intercept/relay/page.h — what csnake, the supervisors and the relay share: the files of one folder.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>

#include "model/disturb/disk.h"

namespace csnake::relay {

inline constexpr char kPageFile[] = "page";       // From csnake: a Page.
inline constexpr char kBellFile[] = "bell";       // From csnake: a named pipe, which gets a byte after each change.
inline constexpr char kLineFile[] = "line";       // From the relay: the socket at which supervisors join.
inline constexpr char kFilterFile[] = "filter.";  // From the relay: the seccomp filter of the node with that number.

inline constexpr char kNodeVariable[] = "CSNAKE_RELAY";  // "NUMBER:FOLDER" makes a command a node.
inline constexpr char kTryArgument[] = "--try";          // With it, csnake-relay only makes some calls of a node.

inline constexpr char kDomain[] = ".csnake.test";  // It follows the name of a server. No real name server knows it.

inline constexpr size_t kNameMax = 256;
inline constexpr size_t kNodesMax = 126;  // Each needs a time to live of its own (datagrams.h).
inline constexpr int64_t kCostBytes = CSNAKE_DISK_COST_BYTES;

enum DiskWork : uint8_t { kRead, kWrite, kSync, kDiskWorks };

// runner/system/links.h explains the settings and the counts.
struct Settings {
  bool cut_to[kNodesMax];
  bool resets[kNodesMax];
  int64_t link_ns;  // For kCostBytes.
  int64_t delay_ns;
  std::array<int64_t, kDiskWorks> disk_ns;  // For kCostBytes, or for one sync.
  bool is_stalled, is_full;
  bool keeps_unsynced, has_no_power;
  bool forgets_accepted[kNodesMax], forgets_opened[kNodesMax];  // Its connections with that node.
  uint32_t moves;                                               // How often it has changed its address.
  bool is_name_hidden, is_name_failing;
};

// How one node reaches another past the relay (bypasses.h).
enum Bypass : uint8_t {
  kUnixSocket = 1,
  kMulticast = 2,
  kDirectStream = 4,
  kOtherProtocol = 8,
  kUnslowedDatagrams = 16,  // A cut still drops them.
};

struct Counts {
  std::atomic<uint64_t> bytes, sent_bytes, pieces, held, resets, disk[kDiskWorks], stalled, stalled_syncs, paid;
  std::atomic<uint64_t> lost, refused_writes, failed_lookups;
  std::atomic<uint8_t> bypasses[kNodesMax];  // By the node that it has called: a set of Bypass.
  // By the node that it has called, as of the last Obey(): it holds connections to that node, and all of them are lost.
  std::atomic<bool> is_half_open[kNodesMax];
};

struct Page {
  size_t nodes;  // These five are fixed before the relay starts.
  bool has_links, has_names;
  bool has_disk[kNodesMax];
  char names[kNodesMax][kNameMax];  // Of servers; empty for other nodes.

  // csnake writes the settings, raises `asked`, rings the bell, and waits until `obeyed` is equal.
  Settings settings[kNodesMax];
  std::atomic<uint64_t> asked, obeyed;

  Counts counts[kNodesMax];
  std::atomic<bool> has_missed;  // The calls of this node, for the reason in this clause:
  size_t missed_node;
  char missed_because[256];
};

}  // namespace csnake::relay
