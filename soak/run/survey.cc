#include "soak/run/survey.h"

#include <algorithm>
#include <map>
#include <utility>

#include "soak/judge/signs.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Fault;
using store::LiveProcess;
using Loops = std::map<Fault, uint64_t>;       // Iterations.
using Thread = std::pair<uint32_t, uint32_t>;  // Its process, and its number there.

std::map<Thread, Loops> LoopsOfThreads(std::span<const store::LiveSlot> before, std::span<const store::LiveSlot> after,
                                       const FaultOfMonitor& fault_of) {
  std::map<Thread, Loops> threads;
  for (const store::LiveSlot& slot : after)
    if (const auto fault = fault_of(slot.monitor); fault && IsWork(*fault))
      threads[{slot.monitor.process, slot.thread}][*fault] += slot.count;
  for (const store::LiveSlot& slot : before)
    if (const auto fault = fault_of(slot.monitor); fault && IsWork(*fault)) {
      uint64_t& count = threads[{slot.monitor.process, slot.thread}][*fault];
      count -= std::min(count, slot.count);
    }
  for (auto& [thread, loops] : threads) std::erase_if(loops, [](const auto& loop) { return loop.second == 0; });
  return threads;
}

bool HaveOneRole(const Loops& a, const Loops& b) {
  const auto common =
      static_cast<double>(std::ranges::count_if(a, [&](const auto& loop) { return b.contains(loop.first); }));
  return common >= kSameRole * (static_cast<double>(a.size() + b.size()) - common);
}

// Where one process alone reaches a fault, the trigger names none, and so also fits a system that starts in another
// order.
void AddProcesses(const std::vector<std::pair<const LiveProcess*, Reached>>& places, std::vector<Reached>& all) {
  const auto first = std::ssize(all);
  for (auto [process, reached] : places) {
    reached.trigger.program = process->program;
    reached.trigger.instance = process->instance;
    // The oldest stands for all processes of one name.
    if (std::ranges::find(all.begin() + first, all.end(), reached.trigger, &Reached::trigger) == all.end())
      all.push_back(std::move(reached));
  }
  if (std::ssize(all) == first + 1) all.back().trigger = {.fault = all.back().trigger.fault};
}

}  // namespace

std::vector<Reached> LoopsReached(std::span<const store::LiveSlot> before, std::span<const store::LiveSlot> after,
                                  std::span<const LiveProcess> processes, const FaultOfMonitor& fault_of) {
  const auto threads = LoopsOfThreads(before, after, fault_of);
  std::vector<const Loops*> roles;  // The first thread of each.
  std::map<Fault, std::vector<std::pair<const LiveProcess*, Reached>>> places;
  for (const auto& [thread, loops] : threads) {
    const auto process = std::ranges::find(processes, thread.first, &LiveProcess::order);
    if (loops.empty() || process == processes.end() || !process->alive) continue;
    const auto role = static_cast<size_t>(
        std::ranges::find_if(roles, [&](const Loops* other) { return HaveOneRole(loops, *other); }) - roles.begin());
    if (role == roles.size()) roles.push_back(&loops);
    for (const auto& [fault, count] : loops) {
      auto& where = places[fault];
      if (where.empty() || where.back().first != &*process)
        where.emplace_back(&*process, Reached{.trigger = {.fault = fault}, .process = process->order});
      where.back().second.count += count;
      where.back().second.roles.insert(role);
    }
  }
  std::vector<Reached> all;
  for (const auto& [fault, where] : places) AddProcesses(where, all);
  std::ranges::stable_sort(all, std::greater(), &Reached::count);
  return all;
}

std::vector<Reached> ErrorReached(const Fault& fault, const store::Counts& counts,
                                  std::span<const LiveProcess> processes) {
  std::vector<std::pair<const LiveProcess*, Reached>> where;
  for (const LiveProcess& process : processes)
    if (process.alive &&
        (CountOf(counts, {process.order, fault.site, 0}) || CountOf(counts, {process.order, fault.site, 1})))
      where.emplace_back(&process, Reached{{.fault = fault}});
  std::vector<Reached> all;
  AddProcesses(where, all);
  return all;
}

}  // namespace csnake::soak
