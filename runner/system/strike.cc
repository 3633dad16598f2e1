#include "runner/system/strike.h"

#include <csignal>
#include <fstream>

#include "config/schedule.h"
#include "config/victims.h"
#include "runner/system/links.h"
#include "runner/system/questions.h"

namespace csnake::runner {

using model::Code;
using model::Result;

Result<void> Strike::Begin(const std::atomic<int>& stop) {
  if (config::NeedsLinks(event_) && (commands_.links() == nullptr || !commands_.links()->HasLinks()))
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

Effect Strike::EffectSoFar() const {
  if (!not_made_.empty()) return {.not_made = not_made_};
  Effect effect{.count = Count() - count_before_,
                .holders = holders_,
                .incomplete = bypassed_.empty() ? loads_.failure() : bypassed_};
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
  activity_.StallDisk(server, overlaps_.Count({"stall", server}, is_stalled));
  NoteAsynchronousIo(server);
}

void Strike::Slow(const Member& server, bool is_slow) {
  activity_.AddCost(server, *disturb::StressNamed(event_.stress), is_slow ? event_.cost_ns : -event_.cost_ns);
  if (config::TouchesDisk(event_)) NoteAsynchronousIo(server);
}

// Another stress of the same server is paid too, so the use of this fault's own device is its effect.
uint64_t Strike::Slowed(const Member& server) const {
  return activity_.UsedBy(server, *disturb::StressNamed(event_.stress));
}

void Strike::NoteUnixSocket(const Member& one, const Member& other) {
  if (commands_.links()->TalkOnlyLocally(one, other))
    bypassed_ = "it misses the Unix socket between " + one + " and " + other + "; let them talk over TCP";
}

// The kernel does asynchronous I/O without any call that could be held. Its rings show among the mappings of a process.
void Strike::NoteAsynchronousIo(const Member& server) {
  for (const pid_t process : system_.Find()) {
    if (servers_.OwnerOf(process) != servers_.Find(server)) continue;
    std::ifstream maps("/proc/" + std::to_string(process) + "/maps");
    for (std::string line; std::getline(maps, line);)
      if (line.contains("/[aio]") || line.contains("[io_uring]"))
        bypassed_ = std::string(event_.stress.empty() ? "the stall" : "the slowdown") +
                    " misses the asynchronous I/O of " + server +
                    " (io_submit or io_uring); switch that off in its settings";
  }
}

void Strike::Cut(const Member& from, const Member& to, bool is_cut) {
  commands_.links()->Cut(from, to, overlaps_.Count({"cut", from, to}, is_cut));
  NoteUnixSocket(from, to);
}
uint64_t Strike::Held(const Member& member) const { return commands_.links()->CountsOf(member).held; }
void Strike::Reset(const Member& one, const Member& other, bool is_on) {
  commands_.links()->Reset(one, other, overlaps_.Count({"reset", std::min(one, other), std::max(one, other)}, is_on));
  NoteUnixSocket(one, other);
}
uint64_t Strike::Resets(const Member& member) const { return commands_.links()->CountsOf(member).resets; }

}  // namespace csnake::runner
