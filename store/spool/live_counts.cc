#include "store/spool/live_counts.h"

#include <algorithm>
#include <cstring>
#include <filesystem>
#include <span>
#include <system_error>
#include <utility>

#include "store/spool/live_spool.h"
#include "store/spool/spool_checks.h"
#include "store/upgrade/spool.h"

namespace csnake::store {
namespace {

constexpr uint32_t kEarlier = 0;  // Monitor::process of what the processes counted that are no longer told apart.

std::string ProgramOf(const csnake_spool_header& header) {
  return {header.program, strnlen(header.program, sizeof header.program)};
}

// False after exec of a program without hooks. Only names are compared: a container has paths of its own.
bool StillRuns(const LiveProcess& process) {
  std::error_code ignored;
  const auto path = std::filesystem::read_symlink("/proc/" + std::to_string(process.pid) + "/exe", ignored);
  const std::string now = path.filename(), then = std::filesystem::path(process.program).filename();
  return now.empty() || then.empty() || now == then || now == then + " (deleted)";
}

model::Error CannotBeTriggered(const csnake_spool_header& header) {
  std::error_code ended;
  const auto path = std::filesystem::read_symlink("/proc/" + std::to_string(header.pid) + "/exe", ended);
  return {model::Code::kMismatch,
          (ended ? "a program of the soak" : path.string()) + " " + std::string(kOldWrappersInSoak)};
}

}  // namespace

std::optional<uint64_t> CountOf(const Counts& counts, const Monitor& monitor) {
  const auto found = std::ranges::lower_bound(counts, monitor, {}, &Counts::value_type::first);
  return found != counts.end() && found->first == monitor ? std::optional(found->second) : std::nullopt;
}

LiveCounts::LiveCounts(std::string directory, Ended ended) : directory_(std::move(directory)), ended_(ended) {}
LiveCounts::LiveCounts(LiveCounts&&) noexcept = default;
LiveCounts& LiveCounts::operator=(LiveCounts&&) noexcept = default;
LiveCounts::~LiveCounts() = default;

model::Result<void> LiveCounts::Find(const std::vector<std::string>& paths) {
  const size_t before = processes_.size();
  for (const std::string& path : paths) {
    if (known_.contains(path)) continue;
    auto spool = LiveSpool::Open(path);
    if (!spool) continue;
    const csnake_spool_header& header = spool->header();
    if (IsFromOldWrappers(header)) return std::unexpected(CannotBeTriggered(header));
    const bool follows = header.order != 0 && header.order < kCannotFollow &&
                         std::ranges::find(processes_, header.order, &LiveProcess::order) == processes_.end();
    const uint32_t order = follows ? header.order : ++cannot_follow_;
    processes_.push_back({.pid = static_cast<int>(header.pid),
                          .order = order,
                          .program = ProgramOf(header),
                          .parent = static_cast<int>(header.parent_pid)});
    known_.insert(path);
    spools_.emplace(order, std::pair(path, std::move(spool)));
  }
  const auto by_order = [](auto& processes) { std::ranges::sort(processes, {}, &LiveProcess::order); };
  std::span found(processes_.begin() + static_cast<ptrdiff_t>(before), processes_.end());
  by_order(found);
  for (LiveProcess& process : found) process.instance = ++instances_[process.program];
  by_order(processes_);
  return {};
}

void LiveCounts::ReadProcess(LiveProcess& process) {
  const auto found = spools_.find(process.order);
  if (found == spools_.end()) return;
  auto& [path, spool] = found->second;
  // Asked before reading: what it counts until it ends is then never missed. After exec its number has a later spool.
  const bool writes = spool->ProcessRuns() && std::ranges::none_of(processes_, [&](const LiveProcess& other) {
                        return other.pid == process.pid && other.order > process.order;
                      });
  process.alive = writes && StillRuns(process);
  spool->Read(process.order, counts_[process.order], time_sums_, !writes);
  if (writes) return;
  if (ended_ == Ended::kDelete) {
    std::error_code ignored;  // It is known, and so not read again.
    if (std::filesystem::remove(path, ignored)) known_.erase(path);
  }
  spools_.erase(found);
}

// Adds up what a process counted, which nobody writes any more, with what earlier ones did.
void LiveCounts::Join(std::vector<LiveProcess>::iterator ended) {
  Counts counts;
  counts_[ended->order].AppendTo(counts);
  LiveSums<Monitor>& earlier = counts_[kEarlier];
  for (const auto& [monitor, count] : counts)
    earlier.Add(earlier.NumberOf({kEarlier, monitor.site, monitor.value}), count);
  counts_.erase(ended->order);
  processes_.erase(ended);
}

std::vector<LiveSlot> LiveCounts::Slots() const {
  std::vector<LiveSlot> slots;
  for (const auto& [order, spool] : spools_) spool.second->AddSlots(order, slots);
  return slots;
}

model::Result<Counts> LiveCounts::Read() {
  const auto paths = SpoolsIn(directory_);
  if (!paths) return std::unexpected(paths.error());
  if (auto found = Find(*paths); !found) return std::unexpected(found.error());
  for (LiveProcess& process : processes_) ReadProcess(process);
  while (processes_.size() > spools_.size() + kEndedMax)
    Join(
        std::ranges::find_if(processes_, [&](const LiveProcess& process) { return !spools_.contains(process.order); }));
  times_.clear();
  time_sums_.AppendTo(times_);
  Counts counts;
  for (auto& [order, sums] : counts_) sums.AppendTo(counts);
  return counts;
}

}  // namespace csnake::store
