// soak/run/recording.h — one trial while it is made: the ablation, the trigger, the observation and `verify`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "soak/run/event_run.h"
#include "soak/run/start.h"

namespace csnake::soak {

// Threads: one at a time. Errors: those of System::Look() and of the soak's events.
class Recording {
 public:
  // `record` is that of BeginRecord(). The other arguments must outlive it.
  Recording(Started& started, model::TrialRecord record, const Healthy& healthy, const World& world)
      : started_(started), system_(*started.system), healthy_(healthy), world_(world), record_(std::move(record)) {}

  // The whole trial. Nothing may follow it.
  model::Result<model::TrialRecord> Run();

  // Its steps, for a caller that does more to the instance.
  model::Result<void> Trigger();
  model::Result<void> Watch();  // Adds as many looks as pass between two verdicts.
  model::Result<void> LookUntil(int64_t until_ns);
  model::TrialRecord& record() { return record_; }
  int64_t now_ns() const { return system_.state().at_ns; }

  std::vector<Sample>& samples() { return samples_; }
  bool ended_load() const { return ended_load_; }

 private:
  const config::Timeouts& timeouts() const { return started_.soak->timeouts; }
  bool Goes() const { return GoesOn(record_); }

  void SetWindow();
  void Remark(const std::string& remark);
  model::Result<void> NoteActions();
  bool IsRacing() const;
  bool Spins() const;
  model::Result<void> Look(size_t looks = 1);
  void NoteClocks();
  void TellIfStillDown();
  uint32_t ReadLogs();
  model::Result<void> RaiseCost(model::SiteId loop);
  model::Result<void> MakeFault(const model::Trigger& trigger, const model::Fault& fault);
  model::Result<void> MakeEvent(const model::Trigger& trigger);
  model::Result<void> Verify(int64_t trigger_ns);
  void NoteLateEvent(const std::string& name);
  model::Result<void> HoldUntil(int64_t end_ns);
  void AddCalls(const std::vector<store::LiveSlot>& before);
  void KeepOutput();

  Started& started_;
  System& system_;
  const Healthy& healthy_;
  const World& world_;
  model::TrialRecord record_;
  EventResult event_;
  std::vector<Sample> samples_;  // Of the looks that this trial added.
  int64_t logs_due_ns_ = 0;
  int64_t tell_due_ns_ = 0;
  int64_t rising_ns_ = 0;  // The present step of a rising cost.
  bool ended_load_ = false;
};

}  // namespace csnake::soak
