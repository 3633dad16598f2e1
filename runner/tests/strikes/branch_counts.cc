#include "runner/tests/strikes/branch_counts.h"

#include <algorithm>
#include <atomic>
#include <cstring>
#include <utility>

#include "instrument/hooks/branch_table.h"
#include "runner/process/shared_page.h"

namespace csnake::runner {

model::Result<BranchCounts> BranchCounts::Make(const std::string& spools, std::span<const model::StrikeEvent> events) {
  if (events.size() > CSNAKE_BRANCH_STOPS)
    return model::Fail(model::Code::kInvalidArgument, "a strike has at most two events");
  auto table = MakeSharedPage<csnake_branch_table>(spools + "/" CSNAKE_BRANCHES_FILE);
  if (!table) return std::unexpected(table.error());
  for (size_t i = 0; i < events.size(); ++i) {
    const model::StrikePoint& point = events[i].point;
    csnake_branch_stop& stop = (*table)->stops[i];
    stop.function = point.at.function.value;
    stop.outcome = (2 * point.at.branch) + (point.at.holds ? 1 : 0);
    stop.rank = point.rank;
    stop.hit = point.hit;
    point.program.copy(stop.program, sizeof stop.program - 1);
    stop.state = i == 0 ? CSNAKE_STOP_ARMED : CSNAKE_STOP_IDLE;
  }
  return BranchCounts(*std::move(table));
}

std::optional<BranchCounts::Stopped> BranchCounts::StoppedAt(size_t event) const {
  csnake_branch_stop& stop = table_->stops[event];
  if (std::atomic_ref(stop.state).load() != CSNAKE_STOP_REACHED) return std::nullopt;
  return Stopped{stop.pid, stop.thread};
}

void BranchCounts::Release(size_t event, int64_t until_ns) {
  if (event + 1 < CSNAKE_BRANCH_STOPS) std::atomic_ref(table_->stops[event + 1].state).store(CSNAKE_STOP_ARMED);
  std::atomic_ref(table_->stops[event].until_ns).store(until_ns);
  std::atomic_ref(table_->stops[event].state).store(CSNAKE_STOP_RELEASED);
}

std::vector<CountedProcess> BranchCounts::Processes() const {
  const size_t used = std::min<size_t>(std::atomic_ref(table_->processes_used).load(), CSNAKE_BRANCH_PROCESSES);
  std::vector<CountedProcess> processes;
  for (csnake_branch_process& one : std::span(table_->processes, used))
    processes.push_back(
        {std::atomic_ref(one.pid).load(), one.parent, {one.program, strnlen(one.program, sizeof one.program)}});
  return processes;
}

size_t BranchCounts::Entries() const {
  return std::min<size_t>(std::atomic_ref(table_->entries_used).load(), CSNAKE_BRANCH_ENTRIES);
}

bool BranchCounts::IsFull() const {
  return Entries() == CSNAKE_BRANCH_ENTRIES || std::atomic_ref(table_->processes_used).load() > CSNAKE_BRANCH_PROCESSES;
}

void BranchCounts::EndSpan() {
  spans_.resize(std::max(spans_.size(), Entries()));
  for (size_t i = 0; i < spans_.size(); ++i) {
    csnake_branch_entry& entry = table_->entries[i];
    Spans& spans = spans_[i];
    const uint64_t count = std::atomic_ref(entry.count).load();
    if (count <= spans.count) continue;
    if (spans.count == 0) spans.wake = entry.wake;
    spans.hits.resize(ended_);
    spans.hits.push_back({count - std::exchange(spans.count, count), entry.at_ns});
    std::atomic_ref(entry.is_timed).store(0);
    if (ended_ == 0) taken_before_[entry.process] = std::max(taken_before_[entry.process], entry.last);
  }
  ++ended_;
}

std::vector<model::BranchCount> BranchCounts::Read(const std::map<size_t, size_t>& places) const {
  const std::vector<CountedProcess> processes = Processes();
  const std::span entries(table_->entries, spans_.size());
  std::vector<uint64_t> taken(processes.size());
  std::vector<size_t> programs;  // The first process of the same program.
  programs.reserve(processes.size());
  for (const CountedProcess& one : processes)
    programs.push_back(
        static_cast<size_t>(std::ranges::find(processes, one.program, &CountedProcess::program) - processes.begin()));
  for (const csnake_branch_entry& entry : entries)
    if (entry.process < taken.size()) taken[entry.process] = std::max(taken[entry.process], entry.last);
  std::map<std::pair<size_t, model::BranchOutcome>, uint32_t> ranks;
  std::vector<model::BranchCount> counts;
  for (size_t i = 0; i < entries.size(); ++i) {
    const csnake_branch_entry& entry = entries[i];
    if (entry.function == 0 || entry.process >= processes.size()) continue;
    const model::BranchOutcome at{{entry.function}, entry.outcome / 2U, entry.outcome % 2 == 1};
    const uint32_t rank = ++ranks[{programs[entry.process], at}];
    const auto place = places.find(entry.process);
    if (place == places.end() || spans_[i].count == 0) continue;
    std::vector<model::Hits> hits = spans_[i].hits;
    hits.resize(ended_);
    const auto before = taken_before_.find(entry.process);
    const uint64_t from = before == taken_before_.end() ? 0 : before->second;
    counts.push_back({.at = at,
                      .process = place->second,
                      .rank = rank,
                      .wake = spans_[i].wake,
                      .before = hits.front(),
                      .windows = {hits.begin() + 1, hits.end()},
                      .lasts = entry.last > from && 4 * (entry.last - from) > 3 * (taken[entry.process] - from)});
  }
  return counts;
}

}  // namespace csnake::runner
