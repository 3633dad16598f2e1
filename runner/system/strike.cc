#include "runner/system/strike.h"

#include <csignal>
#include <fstream>

#include "config/soaks/schedule.h"
#include "config/soaks/victims.h"
#include "model/disturb/triggers/clock_jump.h"
#include "model/trials/node.h"
#include "runner/system/links.h"
#include "runner/system/questions.h"

namespace csnake::runner {

using model::Code;
using model::Result;

Result<void> Strike::Begin(const std::atomic<int>& stop) {
  const Links* const links = commands_.links();
  if ((config::NeedsLinks(event_) && (links == nullptr || !links->HasLinks())) ||
      (config::TouchesDisk(event_) && links == nullptr))
    return model::Fail(Code::kUnavailable, "the event \"" + event_.name + "\" needs a system with the relay");
  for (const std::string& role : config::RolesIn(commands_.soak(), event_)) {
    auto names = AskForHolders(commands_, role, stop);
    if (!names && names.error().code != Code::kNotFound) return std::unexpected(names.error());
    if (!names) {
      not_made_ = names.error().message;
      return {};
    }
    holders_[role] = *std::move(names);
  }
  config::Holders struck = holders_;
  if (config::TakesTurns(commands_.soak(), event_) && struck.contains(event_.victims.back()))
    struck.at(event_.victims.back()).resize(1);
  targets_ = config::TargetsOf(commands_.soak(), event_, struck);
  // A role may have many holders, and no file has said that the cluster can spare them all.
  const disturb::Fate fate = config::KindOf(event_).fate;
  if (event_.automatic && (fate == disturb::Fate::kStaysAway || fate == disturb::Fate::kLosesData)) targets_.resize(1);
  for (const disturb::Target& target : targets_)
    if (fate == disturb::Fate::kStaysAway &&
        !(std::ofstream(commands_.KilledFile(), std::ios::app) << target.victim << '\n'
                                                               << std::flush))
      return model::Fail(Code::kUnavailable, "cannot write " + commands_.KilledFile());
  count_before_ = Count();
  for (; applied_ < targets_.size(); ++applied_)
    if (auto good = config::KindOf(event_).apply(*this, targets_[applied_], true); !good) return good;
  return {};
}

Result<void> Strike::Finish() {
  const disturb::Trigger& kind = config::KindOf(event_);
  for (const disturb::Target& target : std::span(targets_).first(std::exchange(applied_, 0)))
    if (auto good = kind.HasLength() ? kind.apply(*this, target, false) : Result<void>(); !good) return good;
  return {};
}

uint64_t Strike::Count() const {
  const auto count = config::KindOf(event_).count;
  if (count == nullptr) return Reached();
  uint64_t sum = 0;
  for (const disturb::Target& target : targets_) sum += count(*this, target);
  return sum;
}

std::string Strike::WhyIncomplete() const {
  for (const auto& [one, other] : links_)
    if (const std::string way = commands_.links()->BypassBetween(one, other, !event_.stress.empty()); !way.empty())
      return "it misses " + way;
  return bypassed_.empty() ? loads_.failure() : bypassed_;
}

void Strike::Look() {
  loads_.Look();
  for (auto& [server, stall] : stalls_)
    if (!stall.files) stall.files = FilesOf(server);
}

Effect Strike::EffectSoFar() const {
  if (!not_made_.empty()) return {.not_made = not_made_};
  Effect effect{.count = Count() - count_before_, .holders = holders_, .incomplete = WhyIncomplete()};
  for (const disturb::Target& target : targets_)
    if (!target.victim.empty()) effect.struck.push_back(target.victim);
  return effect;
}

Result<void> Strike::Reach(const Member& member, Result<void> result) {
  if (result) reached_.insert(member);
  return result;
}

Result<void> Strike::RunCommand() {
  std::vector<std::string> words = event_.run;
  for (std::string& word : words) {
    if (auto good = commands_.Check(word); !good) return good;
    word = commands_.Fill(word, nullptr);
  }
  return Reach("", programs_.Run(event_.name, words));
}

Result<void> Strike::Send(const Member& member, disturb::Signal signal) {
  if (signal == disturb::Signal::kKill)
    return Reach(member, event_.of_server ? servers_.Send(member, SIGKILL) : programs_.Kill(event_));
  if (signal == disturb::Signal::kStop) {
    auto paused = event_.of_server ? servers_.Send(member, SIGSTOP) : programs_.Pause(event_);
    if (paused && event_.of_server) overlaps_.Count({"pause", member}, true);
    return Reach(member, std::move(paused));
  }
  if (!event_.of_server)
    programs_.Continue(event_);
  else if (!overlaps_.Count({"pause", member}, false))
    servers_.Continue(member);
  return {};
}

Result<void> Strike::TakeDown(const Member& member, disturb::Ending ending) {
  // The signal 0 only asks whether it runs.
  auto sent = servers_.Send(member, ending == disturb::Ending::kSudden ? SIGKILL : 0);
  if (!sent) return sent;
  servers_.Find(member)->TakeDown();
  if (held_down_.insert(member).second) overlaps_.Count({"down", member}, true);
  return Reach(member, {});
}

Result<void> Strike::StopTogether(const Member& server) {
  return TakeDown(server, disturb::Ending::kGentle).transform([&] { servers_.Find(server)->TakePartIn(joint_stop_); });
}

// Only the fault that has taken a server down may start it, or that fault would end early.
Result<void> Strike::Release(const Member& server) {
  if (held_down_.erase(server) > 0)
    overlaps_.Count({"down", server}, false);
  else if (overlaps_.IsNeeded({"down", server}))
    return model::Fail(Code::kNotFound, "server " + server + " is still down from an earlier fault");
  return {};
}

Result<void> Strike::StartLater(const Member& server, int64_t delay_ns) {
  return Reach(server, Release(server).transform([&] { servers_.Find(server)->Restart(delay_ns); }));
}

Result<void> Strike::Start(const Member& member, disturb::Folder folder) {
  if (event_.of_server && folder == disturb::Folder::kKept) return StartLater(member, 0);
  if (event_.of_server) {
    if (auto released = Release(member); !released) return released;
    // A later power loss must not bring back the files of the folder that is emptied now.
    for (const bool keeps : {false, true})
      if (commands_.relaying().keeps_unsynced) commands_.links()->KeepUnsynced(member, keeps);
    servers_.Find(member)->Join();
    return Reach(member, {});
  }
  // The configuration of a server says best how to start it.
  const auto found = programs_.Find(member, event_.match);
  return Reach(member, found && servers_.RestartOwnersOf(*found) ? Result<void>() : programs_.Restart(event_));
}

void Strike::StallDisk(const Member& server, bool is_stalled) {
  if (is_stalled)
    stalls_[server] = {commands_.links()->CountsOf(server).stalled_syncs};
  else
    NoteChangedFiles(server);
  commands_.links()->StallDisk(server, overlaps_.Count({"stall", server}, is_stalled));
  NoteIoUring(server);
}

// The relay does not see a sync through io_uring, and would take data that is durable.
void Strike::CutPower(const Member& server, bool is_off) {
  if (is_off && NoteIoUring(server)) commands_.links()->KeepUnsynced(server, false);
  commands_.links()->CutPower(server, overlaps_.Count({"power", server}, is_off));
  std::vector<Member> others = config::NodesOf(commands_.soak(), {});
  std::ranges::replace(others, server, Member(model::kLoadNode));
  for (const Member& other : others) {
    Cut(server, other, is_off);
    Cut(other, server, is_off);
  }
}

void Strike::Slow(const Member& server, bool is_slow) {
  activity_.AddCost(server, *disturb::StressNamed(event_.stress), is_slow ? event_.cost_ns : -event_.cost_ns);
  if (config::TouchesDisk(event_)) NoteIoUring(server);
  if (!config::NeedsLinks(event_)) return;
  links_.emplace(server, model::kLoadNode);
  for (const config::Server& other : commands_.soak().servers) links_.emplace(server, other.name);
}

std::vector<pid_t> Strike::ProcessesOf(const Member& server) const {
  std::vector<pid_t> own;
  for (const pid_t process : system_.Find())
    if (servers_.OwnerOf(process) == servers_.Find(server)) own.push_back(process);
  return own;
}

OpenFiles Strike::FilesOf(const Member& server) const {
  const auto& all = commands_.soak().servers;
  return OpenFilesOf(ProcessesOf(server), commands_.FolderOf(&*std::ranges::find(all, server, &config::Server::name)));
}

bool Strike::NoteIoUring(const Member& server) {
  if (!UsesIoUring(ProcessesOf(server))) return false;
  bypassed_ = "it misses the asynchronous I/O of " + server + " (io_uring); switch that off in its settings";
  return true;
}

// A write to a mapping needs no disk until it is synced. So a server that waits in a sync has met the stall.
void Strike::NoteChangedFiles(const Member& server) {
  const auto found = stalls_.extract(server);
  if (!found || !found.mapped().files) return;
  const OpenFiles before = *found.mapped().files, after = FilesOf(server);
  const bool has_held_sync = commands_.links()->CountsOf(server).stalled_syncs > found.mapped().syncs_before;
  if (const std::string name = FirstChanged(before.written, after.written); !name.empty())
    bypassed_ = "the file " + name + " of " + server + " changed during the stall, by no call that CSnake can hold";
  if (const std::string name = FirstChanged(before.mapped, after.mapped); !name.empty() && !has_held_sync)
    bypassed_ = "the file " + name + " of " + server +
                " changed during the stall through a mapping (mmap), and nothing was synced; let it sync its writes";
}

void Strike::Cut(const Member& from, const Member& to, bool is_cut) {
  commands_.links()->Cut(from, to, overlaps_.Count({"cut", from, to}, is_cut));
}

void Strike::Set(disturb::Defect defect, const Member& member, const Member& other, bool is_on) {
  using enum disturb::Defect;
  Links* const links = commands_.links();
  if (!other.empty()) links_.emplace(member, other);
  switch (defect) {
    case kCut:
      return Cut(member, other, is_on);
    case kReset:
      return links->Reset(member, other,
                          overlaps_.Count({"reset", std::min(member, other), std::max(member, other)}, is_on));
    case kStalledDisk:
      return StallDisk(member, is_on);
    case kFullDisk:
      NoteIoUring(member);
      return links->FillDisk(member, overlaps_.Count({"full", member}, is_on));
    case kNoPower:
      return CutPower(member, is_on);
    case kFailingName:
      return links->FailName(member, overlaps_.Count({"name", member}, is_on));
    case kWrongClock: {
      const int64_t jump_ns =
          event_.jump_ns != 0 ? event_.jump_ns : std::chrono::nanoseconds(disturb::kUsualJump).count();
      return commands_.wall_clocks().Shift(member, is_on ? jump_ns : -jump_ns);
    }
    case kSlow:
      return Slow(member, is_on);
  }
}

uint64_t Strike::Met(disturb::Defect defect, const Member& member) const {
  using enum disturb::Defect;
  const LinkCounts counts = commands_.links() != nullptr ? commands_.links()->CountsOf(member) : LinkCounts();
  switch (defect) {
    case kCut:
      return counts.held;
    case kReset:
      return counts.resets;
    case kStalledDisk:
      return counts.stalled;
    case kFullDisk:
      return counts.refused_writes;
    case kNoPower:
      return 0;
    case kFailingName:
      return counts.failed_lookups;
    case kWrongClock:
      return commands_.wall_clocks().WrongReadings(member);
    case kSlow:  // Another stress of the same server is paid too, so the use of this fault's own device is its effect.
      return activity_.UsedBy(member, *disturb::StressNamed(event_.stress));
  }
  std::unreachable();
}

// A Unix socket joins two processes of one machine, and cannot be lost in this way. So no link is noted as bypassed.
void Strike::Forget(const Member& member, const Member& other, disturb::Connections which) {
  commands_.links()->Forget(member, other, which == disturb::Connections::kAll);
}

void Strike::HideName(const Member& server) {
  if (Links* const links = commands_.links()) links->HideName(server, true);
}

}  // namespace csnake::runner
