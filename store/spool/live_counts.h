// store/spool/live_counts.h — how often everything happened so far in a system that is still running.
//
//   spools that their processes write (instrument/hooks/spool.h) => Read(), many times a second => rates
//                                                          live_spool.h
//
// Unlike spool_reader.h it reads counts alone, keeps the files mapped, and looks at the slots of
// processes that have ended once.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/runs/run.h"
#include "model/status.h"
#include "store/spool/live_sums.h"

namespace csnake::store {

// Order of start of processes that do not see the run's page (instrument/hooks/page.h).
inline constexpr uint32_t kCannotFollow = uint32_t{1} << 31;

// A process that wrote a spool. One that runs another program by exec is a new one.
struct LiveProcess {
  int pid = 0;
  // Of its start among the processes of the run, from 1. Beyond kCannotFollow: no fault can be armed in it.
  uint32_t order = 0;
  std::string program;  // Absolute path, or the end of a long one.
  int instance = 0;     // Its how manyth process, by order of start, from 1.
  bool alive = true;    // And still runs that program.
  int parent = 0;       // Its parent's pid when it began.

  bool operator==(const LiveProcess&) const = default;
};

struct Monitor {
  uint32_t process = 0;  // LiveProcess::order; 0: see LiveCounts.
  model::SiteId site;
  uint8_t value = 0;  // Negations and detectors: the outcome.

  auto operator<=>(const Monitor&) const = default;
};

// Since each process began, sorted. A site that was reached and never occurred is there with 0.
using Counts = std::vector<std::pair<Monitor, uint64_t>>;
std::optional<uint64_t> CountOf(const Counts& counts, const Monitor& monitor);

// Of each loop, in ns, since the system began and over all threads and processes: how long its iterations took, waiting
// included. It is estimated from those that were timed (model::Observation::timed). Sorted.
using LoopTimes = std::vector<std::pair<model::SiteId, uint64_t>>;

// What one thread counted at one site with the same two callers.
struct LiveSlot {
  Monitor monitor;
  uint32_t thread = 0;  // Within its process. A thread that starts later may take over the number of one that ended.
  std::array<model::FunctionId, 2> callers = {};
  uint64_t count = 0;
};

// What is wrong with a program of older wrappers in a soak; the program's name goes before it.
inline constexpr std::string_view kOldWrappersInSoak =
    "was built by an older csnake-cc and cannot take a trigger while it runs; rebuild it from scratch";

class LiveSpool;

// A system may start processes without end. Of those that have ended, the last kEndedMax have their own counts; what
// the earlier ones counted is added up as process 0. So the sum over all processes never falls.
//
// Threads: one at a time. Cost of Read(): linear in the slots of living processes (live_counts_bench).
class LiveCounts {
 public:
  static constexpr size_t kEndedMax = 64;
  enum class Ended { kKeep, kDelete };  // Spools of processes that have ended, once they are read.

  // `directory` may still be empty.
  explicit LiveCounts(std::string directory, Ended ended = Ended::kKeep);
  LiveCounts(LiveCounts&&) noexcept;
  LiveCounts& operator=(LiveCounts&&) noexcept;
  ~LiveCounts();

  // A spool that makes no sense, or only half so, is left out until it does.
  // Errors: kUnavailable  the directory cannot be listed;
  //         kMismatch     a process writes spool 3, so no fault can be armed in it while it runs.
  model::Result<Counts> Read();
  // As of the last Read(), by order of start: the living ones and the last that have ended.
  const std::vector<LiveProcess>& processes() const { return processes_; }
  const LoopTimes& times() const { return times_; }  // As of the last Read().
  std::vector<LiveSlot> Slots() const;               // Of the living processes; those that the last Read() knew.

 private:
  model::Result<void> Find(const std::vector<std::string>& paths);
  void ReadProcess(LiveProcess& process);
  void Join(std::vector<LiveProcess>::iterator ended);

  std::string directory_;
  Ended ended_;
  std::map<uint32_t, std::pair<std::string, std::unique_ptr<LiveSpool>>> spools_;  // By order: those still read.
  std::set<std::string> known_;  // Paths of spools that were found and are still there.
  uint32_t cannot_follow_ = kCannotFollow;
  std::map<std::string, int> instances_;  // Started so far, by program.
  std::vector<LiveProcess> processes_;
  std::map<uint32_t, LiveSums<Monitor>> counts_;  // By Monitor::process.
  LiveSums<model::SiteId> time_sums_;
  LoopTimes times_;
};

}  // namespace csnake::store
