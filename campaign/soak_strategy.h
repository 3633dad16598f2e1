// campaign/soak_strategy.h — which soak trial comes next.
//
//   Survey of each setup => Offer()        Next() => trial => Learn() => Next() => ...        => ConfirmationsOf()
//
//   sweep      events, then faults of findings, at each length; then all loops, then errors that come from outside,
//              longer triggers in later rounds, but at once after a trigger that was the first to raise an error.
//              Setups take turns of kTurn faults, so that each has what promises most in it early
//   confirm    what stayed: kFresh fresh systems with the trigger and as many without, in turn; after the
//              first, stalls of the loops that have more to do (feedback.h)
//   tipping    the longest trigger that is survived, the shortest that is not (tipping_point.h)
//
// What stayed is confirmed at once; a second outage of a setup waits until each setup had its first turn. The
// tipping point of the first outage follows, so that one finding is whole early; those of others wait until
// every fault had its first turn.
// Pure and deterministic: same surveys and same trials in the same order, same requests. Threads: one at a time.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <vector>

#include "campaign/shard.h"
#include "campaign/tipping_point.h"
#include "campaign/trial_executor.h"
#include "model/soak.h"

namespace csnake::campaign {

struct SweepOptions {
  std::vector<model::Fault> first = {};              // Faults of findings, best first: they are tried before others.
  std::optional<std::set<model::SiteId>> only = {};  // Absent: all.
  std::set<std::string> events = {};                 // With `only`: these events as well.
  std::set<model::SoakSetup> whole = {};             // With `only`: in these setups all are tried nevertheless.
  Shard shard = {};                                  // Of these, and of the events.
  // So many trials without a trigger in each setup, and nothing else: counts false alarms.
  int untriggered = 0;
};

// An outage that was seen, and what is known of it.
struct Outage {
  enum class State { kConfirming, kTipping, kConfirmed, kRefuted };
  State state = State::kConfirming;
  model::SoakSetup setup;
  model::Trigger trigger;
  std::vector<model::Fault> persists;       // In the trial that showed it first.
  std::vector<model::Trigger> others = {};  // That led to the same.
  int asked = 0;                            // Fresh soaks, with and without in turn.
  int with = 0, with_of = 0, without = 0, without_of = 0;
  int lengthened = 0;         // How often its trigger was doubled, because a fresh soak survived it.
  size_t first_fresh = 0;     // Index into SoakStrategy::trials(), once `with` > 0.
  model::Trigger stall = {};  // That was asked for last.
  bool tipping_asked = false;
  TippingPoint tipping = {};
};

class SoakStrategy {
 public:
  explicit SoakStrategy(SweepOptions options) : options_(std::move(options)) {}

  void Offer(const model::SoakSetup& setup, const std::vector<config::SoakEvent>& events, const Survey& survey);
  // The next trial, rather one of `running`, so that no system is started for it. Absent: nothing to do now; more may
  // come when those that were asked for have been learnt.
  std::optional<TrialRequest> Next(const model::SoakSetup* running);
  void Learn(const TrialRequest& request, const model::Trial& trial);

  // Whether trials of the first turn are left in this setup.
  bool HasTurn(const model::SoakSetup& setup) const;

  size_t left() const { return sweep_.size(); }  // Trials of the sweep; others may follow from them.
  size_t pending() const { return pending_; }    // Asked for and not learnt.
  std::map<model::SoakSetup, size_t> LeftBySetup() const;
  const std::vector<Outage>& outages() const { return outages_; }
  // All that were learnt, in order: confirmations.h says what they confirm.
  const std::vector<model::Trial>& trials() const { return trials_; }

 private:
  struct Planned {
    int round = 0;
    size_t turn = 0;
    size_t order = 0;
    TrialRequest request;
    std::tuple<int, size_t, size_t> Place() const { return {round, turn, order}; }
  };

  std::optional<TrialRequest> NextOf(Outage& outage);
  std::optional<TrialRequest> AskStall(Outage& outage, const model::Trigger& stall);
  // `one_each`: only the first outage of each setup.
  std::optional<TrialRequest> NextOf(Outage::State state, bool one_each = false);
  std::optional<TrialRequest> NextOfSweep(const model::SoakSetup* running);
  void LearnFresh(Outage& outage, bool control, const model::Trial& trial);
  static void LearnTipping(Outage& outage, const model::Trial& trial);
  void LearnStay(const model::Trial& trial);
  void LearnRecovery(const model::Trial& trial);
  void Refute(Outage& outage);
  bool IsDamage(const model::Trial& trial) const;  // It lacks feedback in every process.
  void RefuteDamage();
  void Postpone(const model::SoakSetup& setup);
  void Abandon(const model::SoakSetup& setup);
  void DropLonger(const model::SoakSetup& setup, const model::Trigger& trigger);

  SweepOptions options_;
  std::deque<Planned> sweep_;  // Sorted by place.
  std::vector<Outage> outages_;
  std::vector<model::Trial> trials_;
  std::map<model::SoakSetup, std::vector<Reached>> reached_;  // Of the setups that have not been abandoned.
  std::map<std::pair<model::SoakSetup, model::Fault>, model::Trigger> raised_;  // By which trigger first.
  size_t pending_ = 0;
};

}  // namespace csnake::campaign
