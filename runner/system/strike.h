// runner/system/strike.h — one fault in a real system, from its beginning to its end.
//
//   config::SoakEvent => the holders of its roles => its kind (model/disturb/) => servers, programs, links, loads
#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/disturb/trigger.h"
#include "runner/system/added_loads.h"
#include "runner/system/open_files.h"
#include "runner/system/soak.h"
#include "runner/system/soak_events.h"
#include "runner/system/soak_servers.h"

namespace csnake::runner {

// Counts the faults that need the same action, such as the cut of one link, so that only the last of them undoes it.
class Overlaps {
 public:
  // Returns whether any fault still needs the action.
  bool Count(const std::vector<std::string>& action, bool begins) { return (faults_[action] += begins ? 1 : -1) > 0; }
  bool IsNeeded(const std::vector<std::string>& action) { return faults_[action] > 0; }

 private:
  std::map<std::vector<std::string>, int> faults_;
};

// Threads: one at a time.
class Strike final : private disturb::Cluster {
 public:
  // The parts of the system outlive it.
  Strike(config::SoakEvent event, const SoakCommands& commands, SoakServers& servers, SoakEvents& programs,
         SoakActivity& activity, ProcessTree& system, Overlaps& overlaps)
      : event_(std::move(event)),
        commands_(commands),
        servers_(servers),
        programs_(programs),
        activity_(activity),
        system_(system),
        overlaps_(overlaps),
        loads_(commands, system) {}

  // As those of Soak.
  model::Result<void> Begin(const std::atomic<int>& stop);
  model::Result<void> Finish();
  Effect EffectSoFar() const;
  bool lasts() const { return applied_ > 0; }
  void Look();

 private:
  using Member = disturb::Member;

  model::Result<void> RunCommand() override;
  model::Result<void> Send(const Member& member, disturb::Signal signal) override;
  model::Result<void> TakeDown(const Member& member, disturb::Ending ending) override;
  model::Result<void> Start(const Member& member, disturb::Folder folder) override;
  model::Result<void> StartLater(const Member& server, int64_t delay_ns) override;
  model::Result<void> StopTogether(const Member& server) override;
  uint64_t Reached() const override { return reached_.size(); }
  void Supervise(const Member& server) override { servers_.Find(server)->Supervise(); }
  void SwitchBuild(const Member& server) override { servers_.Find(server)->SwitchBuild(); }
  void HideName(const Member& server) override;
  void ChangeAddress(const Member& server) override { commands_.links()->ChangeAddress(server); }
  void Set(disturb::Defect defect, const Member& member, const Member& other, bool is_on) override;
  uint64_t Met(disturb::Defect defect, const Member& member) const override;
  void Forget(const Member& member, const Member& other, disturb::Connections which) override;
  uint64_t Forgotten(const Member& member) const override { return commands_.links()->CountsOf(member).lost; }
  model::Result<void> SetAddedLoads(int copies) override { return loads_.Set(copies); }
  uint64_t WorkingLoads() const override { return loads_.working(); }

  model::Result<void> Release(const Member& server);
  void Cut(const Member& from, const Member& to, bool is_cut);
  void StallDisk(const Member& server, bool is_stalled);
  void CutPower(const Member& server, bool is_off);
  void Slow(const Member& server, bool is_slow);
  std::vector<pid_t> ProcessesOf(const Member& server) const;
  OpenFiles FilesOf(const Member& server) const;
  bool NoteIoUring(const Member& server);
  void NoteChangedFiles(const Member& server);
  std::string WhyIncomplete() const;
  model::Result<void> Reach(const Member& member, model::Result<void> result);
  uint64_t Count() const;

  config::SoakEvent event_;
  const SoakCommands& commands_;
  SoakServers& servers_;
  SoakEvents& programs_;
  SoakActivity& activity_;
  ProcessTree& system_;
  Overlaps& overlaps_;
  AddedLoads loads_;
  config::Holders holders_;
  std::vector<disturb::Target> targets_;
  size_t applied_ = 0;  // The fault lasts for so many of the first targets.
  std::set<Member> reached_;
  std::set<Member> held_down_;
  std::shared_ptr<JointStop> joint_stop_ = std::make_shared<JointStop>();
  uint64_t count_before_ = 0;
  std::string not_made_;
  std::string bypassed_;                       // Of a disk.
  std::set<std::pair<Member, Member>> links_;  // That it has struck.
  struct Stall {
    uint64_t syncs_before = 0;
    std::optional<OpenFiles> files = {};  // At the first look, when the calls that were under way have ended.
  };
  std::map<Member, Stall> stalls_;
};

}  // namespace csnake::runner
