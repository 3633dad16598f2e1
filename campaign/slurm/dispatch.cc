#include "campaign/slurm/dispatch.h"

#include <algorithm>
#include <cmath>

namespace csnake::slurm {
namespace {

constexpr double kRounding = 1e-6;  // Of a sum of shares.

}  // namespace

void Dispatch::Add(uint64_t id, Room room) {
  work_.emplace(id, Piece{std::move(room)});
  waiting_.insert(id);
}

std::optional<std::string> Dispatch::TaskOf(uint64_t id) const {
  const auto piece = work_.find(id);
  return piece == work_.end() ? std::nullopt : piece->second.task;
}

void Dispatch::Remove(uint64_t id) {
  if (const auto name = TaskOf(id)) {
    Task& task = tasks_.at(*name);
    task.work.erase(id);
    task.load = task.work.empty() ? 0 : task.load - work_.at(id).room.share;
  }
  waiting_.erase(id);
  work_.erase(id);
}

void Dispatch::Begun(const std::string& task, std::string node, Clock::time_point now) {
  tasks_.emplace(task, Task{std::move(node), now, now});
}

bool Dispatch::Answered(const std::string& task, uint64_t id) {
  if (TaskOf(id) != task) return false;
  Remove(id);
  return true;
}

std::vector<uint64_t> Dispatch::Lost(const std::string& task) {
  const auto lost = tasks_.extract(task);
  if (!lost) return {};
  std::vector<uint64_t> given_up;
  for (const uint64_t id : lost.mapped().work) {
    Piece& piece = work_.at(id);
    piece.task.reset();
    waiting_.insert(id);
    if (++piece.losses >= kLossesMax) given_up.push_back(id);
  }
  for (const uint64_t id : given_up) Remove(id);
  const std::string& node = lost.mapped().node;
  if (std::ranges::none_of(tasks_, [&](const auto& other) { return other.second.node == node; })) Leave(node);
  return given_up;
}

const std::string* Dispatch::NodeOf(const Room& room) const {
  const auto node = nodes_.find(room.group);
  return node == nodes_.end() ? nullptr : &node->second;
}

void Dispatch::Leave(const std::string& node) {
  if (std::erase_if(nodes_, [&](const auto& group) { return group.second == node; }) > 0) left_.insert(node);
}

void Dispatch::LeaveAwaited(Clock::time_point now) {
  // Only groups wait for a node. The runs of tests have none, and very many of them may be waiting.
  std::set<std::string> nodes = nodes_.empty() ? std::set<std::string>() : Wanted(now).nodes;
  std::erase_if(nodes, [&](const std::string& node) { return HasTaskOn(node, now); });
  std::erase_if(awaited_, [&](const auto& node) { return !nodes.contains(node.first); });
  for (const std::string& node : nodes)
    if (now - awaited_.try_emplace(node, now).first->second >= kNodePatience) Leave(node);
}

std::vector<std::pair<std::string, uint64_t>> Dispatch::Assign(Clock::time_point now) {
  LeaveAwaited(now);
  std::vector<std::pair<const std::string, Task>*> open;
  for (auto& task : tasks_)
    if (task.second.IsOpen(now)) open.push_back(&task);
  std::vector<std::pair<std::string, uint64_t>> given;
  for (auto id = waiting_.begin(); id != waiting_.end() && !open.empty(); ++id) {
    Piece& piece = work_.at(*id);
    const std::string* node = NodeOf(piece.room);
    const auto is_elsewhere = [&](const auto* task) { return node != nullptr && task->second.node != *node; };
    const auto least = std::ranges::min_element(
        open, {}, [&](const auto* task) { return std::pair(is_elsewhere(task), task->second.load); });
    if (is_elsewhere(*least)) continue;
    auto& [name, task] = **least;
    // This task is kept for it, or small work would never leave room for large.
    if (!task.work.empty() && task.load + piece.room.share > 1 + kRounding) {
      open.erase(least);
      continue;
    }
    task.work.insert(*id);
    task.load += piece.room.share;
    piece.task = name;
    if (!piece.room.group.empty()) nodes_[piece.room.group] = task.node;
    given.emplace_back(name, *id);
  }
  for (const auto& [task, id] : given) waiting_.erase(id);
  return given;
}

std::vector<std::string> Dispatch::TakeSpent(Clock::time_point now) {
  std::vector<std::string> spent;
  for (auto& [name, task] : tasks_)
    if (!task.work.empty())
      task.busy_at = now;
    else if (!task.IsOpen(now) || now - task.busy_at >= kIdle)
      spent.push_back(name);
  for (const std::string& name : spent) tasks_.erase(name);
  return spent;
}

bool Dispatch::HasTaskOn(const std::string& node, Clock::time_point now) const {
  return std::ranges::any_of(tasks_,
                             [&](const auto& task) { return task.second.node == node && task.second.IsOpen(now); });
}

Demand Dispatch::Wanted(Clock::time_point now) const {
  double anywhere = 0;
  std::map<std::string, double> by_node;
  for (const uint64_t id : waiting_) {
    const Room& room = work_.at(id).room;
    const std::string* node = NodeOf(room);
    (node == nullptr ? anywhere : by_node[*node]) += room.share;
  }
  Demand demand{.anywhere = static_cast<int>(std::ceil(anywhere - kRounding))};
  for (const auto& [node, shares] : by_node)
    if (shares > 1 - kRounding || !HasTaskOn(node, now)) demand.nodes.insert(node);
  return demand;
}

}  // namespace csnake::slurm
