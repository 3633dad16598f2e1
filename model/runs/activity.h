// model/runs/activity.h — what CSnake sees of a server from outside, with hooks or without: its files, sockets and log.
//
// Each activity of each server is a site of the catalogue, so trials, findings, the gate and guards treat it as any
// other. Some are work, and can have a cost. The others are signs of an outage, as errors are.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "model/code/site.h"
#include "model/ids.h"
#include "model/runs/run.h"

namespace csnake::model {

// Numbers are frozen: they stand in the ids of stored trials.
enum class Activity : uint8_t {
  kRead = 0,     // Of files. One iteration is kActivityBytes.
  kWrite = 1,    // The same.
  kSync = 2,     // Of a file.
  kMessage = 3,  // A call that sends or receives on a socket.
  kConnect = 4,
  kAccept = 5,
  kProcess = 6,     // It starts one.
  kLogLine = 7,     // It writes one to its output.
  kSignal = 8,      // Of a soak's `signals`, and of no server: it is out of its bounds for kSignalTickNs.
  kBandwidth = 9,   // kActivityBytes cross its links.
  kDelay = 10,      // A piece of data crosses one. Its cost holds up no other piece.
  kProcessor = 11,  // It computes for kProcessorTickNs.
  kTransfer = 12,   // kActivityBytes are read, are written or cross its links.
  kMemory = 13,     // It holds kActivityBytes of memory for a second.
};

inline constexpr int64_t kActivityBytes = 1024;
inline constexpr int64_t kSignalTickNs = 100'000'000;
inline constexpr int64_t kProcessorTickNs = 1'000'000;

// It stands where a server's name would, for a cost that all of them have. No server can have this name.
inline constexpr std::string_view kAllServers = "*";

inline bool CanCost(Activity activity) { return activity <= Activity::kMessage || activity > Activity::kSignal; }
std::string_view ToName(Activity activity);  // "read", "write", "sync", "message", "connect", and so on.

// `name` is that of the server or the signal.
Fault FaultOf(Activity activity, std::string_view name);
Fault SiblingOf(SiteId site, Activity activity);  // Another activity of the same server.
// Absent for a site in code. The id alone tells, so that a record needs no catalogue to be judged.
std::optional<Activity> ActivityOf(SiteId site);
inline bool IsActivity(const Fault& fault) { return ActivityOf(fault.site).has_value(); }

// `program` is what the server runs.
void AddServer(std::string_view name, std::string_view program, Catalogue& catalogue);
// `bounds` says when it is out of them: "is above 10".
void AddSignal(std::string_view name, std::string_view bounds, Catalogue& catalogue);

// What those two were given. Both are empty for a site that the catalogue lacks.
struct ActivityOwner {
  std::string_view name = {};
  std::string_view detail = {};  // The program, or the bounds.
};
ActivityOwner OwnerOf(const Catalogue& catalogue, SiteId site);

}  // namespace csnake::model
