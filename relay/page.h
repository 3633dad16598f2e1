// relay/page.h — what csnake, the supervisors and the relay share: the files of one folder.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>

namespace csnake::relay {

inline constexpr char kPageFile[] = "page";       // From csnake: a Page.
inline constexpr char kBellFile[] = "bell";       // From csnake: a named pipe, which gets a byte after each change.
inline constexpr char kLineFile[] = "line";       // From the relay: the socket at which supervisors join.
inline constexpr char kFilterFile[] = "filter.";  // From the relay: the seccomp filter of the member with that number.

inline constexpr char kMemberVariable[] = "CSNAKE_RELAY";  // "NUMBER:FOLDER" makes a command a member.
inline constexpr char kTryArgument[] = "--try";            // With it, csnake-relay only makes some calls of a member.

inline constexpr size_t kMembersMax = 126;  // Each needs a time to live of its own (datagrams.h).
inline constexpr int64_t kCostBytes = 1024;

enum DiskWork : uint8_t { kRead, kWrite, kSync, kDiskWorks };

// runner/system/links.h explains the settings and the counts.
struct Settings {
  bool cut_to[kMembersMax];
  bool resets[kMembersMax];
  int64_t link_ns;  // For kCostBytes.
  int64_t delay_ns;
  std::array<int64_t, kDiskWorks> disk_ns;  // For kCostBytes, or for one sync.
  bool is_stalled;
};

struct Counts {
  std::atomic<uint64_t> bytes, pieces, held, resets, disk[kDiskWorks], stalled, paid;
  // By member: this member has called it over TCP or UDP, which faults reach, or over a Unix socket, which they miss.
  std::atomic<bool> has_called[kMembersMax], has_called_locally[kMembersMax];
};

struct Page {
  size_t members;  // These three are fixed before the relay starts.
  bool has_links;
  bool has_disk[kMembersMax];

  // csnake writes the settings, raises `asked`, rings the bell, and waits until `obeyed` is equal.
  Settings settings[kMembersMax];
  std::atomic<uint64_t> asked, obeyed;

  Counts counts[kMembersMax];
  std::atomic<bool> has_missed;  // The calls of this member, for the reason in this clause:
  size_t missed_member;
  char missed_because[256];
};

}  // namespace csnake::relay
