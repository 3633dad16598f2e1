#include "runner/system/strike.h"

#include <csignal>
#include <fstream>

#include "config/soaks/schedule.h"
#include "config/soaks/victims.h"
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

Result<void> Strike::Start(const Member& member, disturb::Folder folder) {
  if (event_.of_server) {
    // Only the fault that has taken a server down may start it, or that fault would end early.
    if (held_down_.erase(member) > 0)
      overlaps_.Count({"down", member}, false);
    else if (overlaps_.IsNeeded({"down", member}))
      return model::Fail(Code::kNotFound, "server " + member + " is still down from an earlier fault");
    folder == disturb::Folder::kEmpty ? servers_.Find(member)->Join() : servers_.Find(member)->Restart();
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

uint64_t Strike::Stalled(const Member& server) const { return commands_.links()->CountsOf(server).stalled; }

void Strike::Slow(const Member& server, bool is_slow) {
  activity_.AddCost(server, *disturb::StressNamed(event_.stress), is_slow ? event_.cost_ns : -event_.cost_ns);
  if (config::TouchesDisk(event_)) NoteIoUring(server);
  if (!config::NeedsLinks(event_)) return;
  links_.emplace(server, model::kLoadNode);
  for (const config::Server& other : commands_.soak().servers) links_.emplace(server, other.name);
}

// Another stress of the same server is paid too, so the use of this fault's own device is its effect.
uint64_t Strike::Slowed(const Member& server) const {
  return activity_.UsedBy(server, *disturb::StressNamed(event_.stress));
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

void Strike::NoteIoUring(const Member& server) {
  if (UsesIoUring(ProcessesOf(server)))
    bypassed_ = "it misses the asynchronous I/O of " + server + " (io_uring); switch that off in its settings";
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
  links_.emplace(from, to);
}
uint64_t Strike::Held(const Member& member) const { return commands_.links()->CountsOf(member).held; }
void Strike::Reset(const Member& one, const Member& other, bool is_on) {
  commands_.links()->Reset(one, other, overlaps_.Count({"reset", std::min(one, other), std::max(one, other)}, is_on));
  links_.emplace(one, other);
}
uint64_t Strike::Resets(const Member& member) const { return commands_.links()->CountsOf(member).resets; }

}  // namespace csnake::runner
