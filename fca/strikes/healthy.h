// fca/strikes/healthy.h — what the servers of one test do when nothing is wrong: in its baseline run, in its controls, and
// in the recoveries that completed. Pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "model/trials/held_watch.h"

namespace csnake::fca {

using Outcomes = std::vector<model::BranchOutcome>;  // Sorted.

Outcomes Without(const Outcomes& some, const Outcomes& others);
Outcomes Common(const Outcomes& some, const Outcomes& others);
bool Has(const Outcomes& some, const model::BranchOutcome& one);

// Fewer outcomes differ by chance, for example with the layout of a hash table.
inline constexpr size_t kTellingOutcomes = 3;
// An outcome that a test takes more often belongs to its steady work, and not to a recovery.
inline constexpr uint64_t kRareHits = 64;

// The hits in the last windows of a watch, and how long those were.
uint64_t LateHits(const model::HeldWatch& watch, const model::BranchCount& count);
int64_t LateFromNs(const model::HeldWatch& watch);

// One watch, over all of its servers, because these exchange their roles.
struct Behaviour {
  Outcomes after = {};      // Taken since the event,
  Outcomes calm = {};       // when the event had long been over,
  Outcomes steady = {};     // and in each window of that time.
  Outcomes recurring = {};  // Taken in each of the last windows.
  Outcomes latest = {};     // Taken in the last window.
  // How many processes have each of `after`, and of `recurring`. One server may complete what another cannot.
  std::map<model::BranchOutcome, int> takers = {}, keepers = {};
  std::set<std::string> talking = {};  // The nodes that exchange data with a server in the last windows.
  bool fails_to_connect = false;       // Some node does, in the last windows.
  bool churns = false;                 // The same of opening a connection or starting a process.
  bool has_crash = false;
  bool is_held = false;
  size_t servers = 0;  // That outlived the watch.
  int64_t late_ns = 0;
};
Behaviour BehaviourOf(const model::HeldWatch& watch);

class HealthyTest {
 public:
  explicit HealthyTest(const model::HeldWatch& baseline);

  void AddControl(const model::HeldWatch& control);
  void AddRecovery(const model::HeldWatch& recovered);

  // Whether the latest window is that of some control. Such a run needs neither more windows nor a control of its own.
  bool IsLikeControl(const Behaviour& behaviour) const;
  // What any control keeps doing. That includes the retries against a peer that the test has removed.
  const Outcomes& usual() const { return usual_; }
  // A signal ends one of its servers while others go on, by its driver or by a fail point of the project.
  bool KillsServers() const { return kills_servers_; }
  bool HasHeldControl() const { return !states_.empty(); }
  // The periods of the timers that the controls show, each rounded up to a power of two, the busiest first.
  std::vector<int64_t> TimersNs() const;

  // The baseline run is in it so often that it is a helper, or part of the steady work.
  bool IsBusy(model::FunctionId function) const { return busy_.contains(function); }
  bool WasLogged(const std::string& pattern) const { return lines_.contains(pattern); }          // Without an event.
  bool WasTaken(const model::BranchOutcome& outcome) const { return taken_.contains(outcome); }  // Without an event.
  bool WasTakenInRecovery(const model::BranchOutcome& outcome) const { return recovered_.contains(outcome); }

 private:
  struct State {
    Outcomes calm, steady;
  };

  void AddRun(const model::HeldWatch& watch);

  std::set<model::FunctionId> busy_;
  std::set<std::string> lines_;
  std::set<model::BranchOutcome> taken_, recovered_;
  Outcomes usual_;
  bool kills_servers_ = false;
  std::vector<State> states_;
  std::map<int64_t, size_t> timers_;  // How many functions run with each period.
};

}  // namespace csnake::fca
