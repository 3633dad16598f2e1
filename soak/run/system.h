// soak/run/system.h — one running system, look by look.
//
//   runner::Soak::Now() => Look() => what was counted since the last look => a record
//
// Threads: one at a time.
#pragma once

#include <array>
#include <atomic>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "config/config.h"
#include "model/code/site.h"
#include "model/trials/trial_record.h"
#include "runner/system/soak.h"

namespace csnake::soak {

// Where systems and sites come from. Tests put a simulation here.
struct World {
  std::function<model::Result<std::unique_ptr<runner::Soak>>(const config::Soak&, const model::SoakSetup&, model::Clock,
                                                             const runner::Relaying&)>
      start;
  // The sites of all programs that are known, and of these. Threads: any, at once.
  std::function<model::Result<std::shared_ptr<const model::Catalogue>>(const std::vector<std::string>& modules)> sites;
  double processors = 1;  // On which systems may run.
  // Tells the user why a first start takes long. It may be empty. Threads: any, at once.
  std::function<void(const std::string&)> note = {};
  // Gets OutageSoFar() of a first trial in real time, at most once. It may be empty. Threads: any, at once.
  std::function<void(model::Trial)> still_down = {};
  // As runner::SuspendedNs().
  std::function<int64_t()> suspended_ns = [] { return int64_t{0}; };
};

// Tells whether CSnake has been suspended since this was made. `world` must outlive it.
class SuspensionWatch {
 public:
  explicit SuspensionWatch(const World& world) : world_(world), before_ns_(world.suspended_ns()) {}
  std::string Why() const;  // As model::TrialRecord::spoiled.

 private:
  const World& world_;
  int64_t before_ns_;
};

// One look, with an element for each fault that was known then.
struct Sample {
  model::TrialLook look;
  std::vector<uint64_t> counts = {};
  std::vector<uint64_t> time_us = {};
  std::vector<std::pair<size_t, store::Distances>> margins = {};  // Of the comparisons that were made, by their number.
  runner::Offers offers = {};                                     // Of the load.
};

// Shares the counts of the last sample evenly among all, of which the others have none.
void Spread(std::span<Sample> samples);

class System {
 public:
  // `world` and `stop` must outlive it.
  System(std::unique_ptr<runner::Soak> soak, const World& world, const std::atomic<int>& stop)
      : soak_(std::move(soak)), world_(world), stop_(stop) {}

  // Waits for the time of the next look. Errors: kInterrupted  as asked by `stop`; those of runner::Soak and World.
  // Without `counts` the sample has none, and the next one that has them tells of the time since the last such one.
  model::Result<Sample> Look(bool counts = true);
  // Adds samples to a record whose other looks are of this system too.
  void Append(std::span<const Sample* const> samples, model::TrialRecord& record) const;

  // The processes that have lived since the first call are those of the healthy system. From then on each has a seat,
  // which passes to a new process of the same program when it ends.
  void NoteProcesses();
  void FixSeats();
  // An event has just killed this server or program. It is not missing, nor are the processes that end with it,
  // unless nothing is left to judge. `servers`: those of the soak.
  void ExpectAbsent(std::string name, size_t servers);
  std::string TakenAway() const;       // That name; empty once something has replaced it.
  std::string MissingProgram() const;  // The name of a program whose seat is empty; empty when none is.
  // The process that a trigger means, by order of start; 0: any. Absent: there is none.
  std::optional<uint32_t> ProcessOf(const model::Trigger& trigger) const;
  std::optional<uint32_t> ProcessOf(const model::Condition& condition) const;  // The same of its cost.

  const SuspensionWatch& suspensions() const { return suspensions_; }
  runner::Soak& soak() const { return *soak_; }
  const runner::SoakState& state() const { return state_; }            // As of the last look.
  const std::vector<model::Fault>& faults() const { return faults_; }  // Reached so far; new ones come at the end.
  std::optional<model::Fault> FaultOf(const store::Monitor& monitor) const;

 private:
  // Into `faults_` or `margins_`. Absent: it is no site, or has no margin.
  using Index = std::optional<size_t>;

  model::Result<Index> LearnSite(const store::Monitor& monitor, bool& asked);
  model::Result<void> LearnSites(const runner::SoakState& next);
  Sample Since(const runner::SoakState& next);
  void AddCounts(const runner::SoakState& next, Sample& sample);
  Index LearnHeadroom(const store::LiveMargin& margin, bool outcome);
  std::vector<std::pair<size_t, store::Distances>> DistancesIn(const std::vector<store::LiveMargin>& margins);
  void AppendHeadroom(std::span<const Sample* const> samples, model::TrialRecord& record) const;
  bool IsJustKilled() const;
  void NoteVictims();
  void Reseat();

  std::unique_ptr<runner::Soak> soak_;
  const World& world_;
  const std::atomic<int>& stop_;
  SuspensionWatch suspensions_{world_};
  std::shared_ptr<const model::Catalogue> catalogue_;
  runner::SoakState state_;
  uint64_t held_ = 0;
  uint64_t paid_ = 0;
  std::vector<model::Fault> faults_;
  std::vector<model::Role> roles_;
  std::vector<uint64_t> counts_, time_us_;  // Totals at the last look.
  std::map<std::pair<model::SiteId, uint8_t>, Index> index_;
  std::vector<Index> of_counts_, of_times_;     // For each element of these in the newest state.
  std::vector<model::HeadroomSeries> margins_;  // Measured so far, without their values.
  // By comparison and outcome. Absent: the present catalogue was not asked yet.
  std::unordered_map<uint64_t, std::array<std::optional<Index>, 2>> headroom_numbers_;
  std::optional<std::vector<store::LiveProcess>> seats_;  // `order` and `alive` are those of the present holder.
  std::set<uint32_t> seen_;                               // Processes that cannot take a seat: they are no successors.
  bool fixed_ = false;
  std::string killed_;
  int64_t killed_ns_ = 0;
  size_t servers_ = 0;
  std::set<uint32_t> killed_processes_;
  std::vector<std::string> killed_servers_;
};

}  // namespace csnake::soak
