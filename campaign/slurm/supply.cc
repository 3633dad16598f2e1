#include "campaign/slurm/supply.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

namespace csnake::slurm {
namespace {

using model::Code;
using model::Fail;
using model::Result;
using runner::Severity;

Clock::duration PauseAfter(int setbacks) {
  constexpr int kDoublingsMax = 10;
  return std::min<Clock::duration>(kLongestWait, kAskEvery * (1 << std::clamp(setbacks, 0, kDoublingsMax)));
}

}  // namespace

Result<void> Supply::Step(const Roll& roll, Clock::time_point now) {
  Note(roll);
  const bool has_jobs = !coming_.empty() || !roll.live.empty() || !to_cancel_.empty();
  if ((has_jobs || refusals_ > 0 || !answers_) && now >= look_at_) Look(roll, now);
  if (!stuck_.empty() && heard_.empty())
    return Fail(
        Code::kUnavailable,
        "Slurm will never start the tasks, and gives this reason: " + stuck_ +
            ". --slurm-cpus and arguments such as --slurm-arg=--time=15 have to fit the partition and your account");
  if (fruitless_ >= kFailedStartsMax && !failure_.empty() && coming_.empty() && roll.live.empty())
    return Fail(Code::kUnavailable, "no Slurm task begins its work. " + failure_);
  const size_t before = coming_.size();
  auto asked = answers_ && now >= submit_at_ ? Ask(roll, now) : Result<void>();
  if (coming_.size() > before && roll.live.empty()) Hurry();  // All work waits for these tasks.
  return asked;
}

void Supply::Note(const Roll& roll) {
  for (const auto* tasks : {&roll.live, &roll.spent, &roll.lost})
    for (const std::string& task : *tasks) {
      if (!heard_.insert(task).second) continue;
      coming_.erase(task);
      fruitless_ = 0;
      failure_.clear();
    }
  for (const std::string& task : roll.lost) to_cancel_.try_emplace(task);
  // A node that is down would keep its place among our tasks for ever.
  std::erase_if(coming_, [&](const auto& task) {
    if (task.second.node.empty() || roll.demand.nodes.contains(task.second.node)) return false;
    to_cancel_.try_emplace(task.first);
    return heard_.insert(task.first).second;
  });
  if (roll.has_silent || (answers_ && !to_cancel_.empty())) Hurry();
}

// Something is amiss, so the next listings come soon.
void Supply::Hurry() {
  pause_ = kAskEvery;
  look_at_ = std::min(look_at_, looked_ + kAskEvery);
}

// A task that Slurm does not list is over. What is left after the last attempt is cancelled by name at the end.
void Supply::Cancel(const std::set<std::string>& listed) {
  std::erase_if(to_cancel_,
                [&](const auto& task) { return !listed.contains(task.first) || task.second >= kCancelsMax; });
  std::vector<std::string> tasks;
  for (auto& [task, attempts] : to_cancel_) {
    tasks.push_back(task);
    ++attempts;
  }
  if (!tasks.empty() && queue_.Cancel(tasks)) to_cancel_.clear();
}

void Supply::Look(const Roll& roll, Clock::time_point now) {
  looked_ = now;
  look_at_ = now + pause_;
  pause_ = std::min<Clock::duration>(kListAtLeast, pause_ + pause_ / 2);
  const auto listed = queue_.List();
  if (!listed && listed.error().code == Code::kInterrupted) return;
  if (std::exchange(answers_, listed.has_value()) != listed.has_value())
    say_(listed ? Severity::kNote : Severity::kWarning,
         listed ? "Slurm answers again"
                : "Slurm does not answer; tasks that run go on, and CSnake keeps asking. " + listed.error().message);
  if (!listed) return;
  std::set<std::string> known;
  stopped_ = roll.live;
  for (const Listed& task : *listed) {
    known.insert(task.task);
    if (task.runs) stopped_.erase(task.task);
    if (heard_.contains(task.task)) continue;
    // A submission that got no answer may have been accepted.
    coming_.try_emplace(task.task, Coming{now}).first->second.missed = false;
    if (task.is_stuck) stuck_ = task.reason;
    if (!task.runs) TellWait(task, now);
  }
  Cancel(known);
  for (auto task = coming_.begin(); task != coming_.end();) {
    if (!known.contains(task->first)) Hurry();
    if (known.contains(task->first) || !std::exchange(task->second.missed, true)) {
      ++task;
      continue;
    }
    const std::string why = queue_.WhyFailed(task->first);
    failure_ = fmt::format("Task {} ended before it began: {}", task->first, why);
    if (!roll.live.empty()) Once(Severity::kWarning, "a Slurm task ended before it began, and others go on: " + why);
    submit_at_ = now + PauseAfter(fruitless_ - 1);
    task = coming_.erase(task);
  }
}

void Supply::TellWait(const Listed& task, Clock::time_point now) {
  if (now - coming_.at(task.task).since >= kTellWait)
    Once(Severity::kNote, "tasks wait in Slurm's queue, which gives this reason: " + task.reason);
}

Result<void> Supply::Ask(const Roll& roll, Clock::time_point now) {
  const auto room = [&] { return most_ - static_cast<int>(roll.live.size() + coming_.size()); };
  for (const std::string& node : roll.demand.nodes) {
    if (room() <= 0 || std::ranges::any_of(coming_, [&](const auto& task) { return task.second.node == node; }))
      continue;
    if (auto good = Submit(1, node, now); !good || refusals_ > 0) return good;
  }
  const auto on_the_way = std::ranges::count_if(coming_, [](const auto& task) { return task.second.node.empty(); });
  const int tasks = std::min({roll.demand.anywhere - static_cast<int>(on_the_way), room(), array_});
  return tasks > 0 ? Submit(tasks, "", now) : Result<void>();
}

Result<void> Supply::Submit(int tasks, const std::string& node, Clock::time_point now) {
  const auto array = queue_.Submit(tasks, node);
  if (!array) Hurry();  // It may have been accepted all the same.
  // What Slurm has accepted once is no mistake of the user, and hours of work should not end for it.
  if (!array && !array.error().passes && !accepted_)
    return Fail(Code::kUnavailable, "Slurm refuses the tasks: " + array.error().why);
  if (!array) {
    Once(Severity::kWarning, "Slurm takes no more tasks for now; CSnake asks again for fewer. " + array.error().why);
    array_ = std::max(1, tasks / 2);
    submit_at_ = now + PauseAfter(tasks > 1 ? 0 : refusals_);
    ++refusals_;
    return {};
  }
  for (const std::string& task : *array) coming_[task] = {now, node};
  accepted_ = true;
  refusals_ = 0;
  ++fruitless_;
  array_ = std::min(kArrayMax, 2 * array_);
  submit_at_ = now + kAskEvery;
  return {};
}

void Supply::Once(Severity severity, const std::string& text) {
  if (told_.insert(text).second) say_(severity, text);
}

}  // namespace csnake::slurm
