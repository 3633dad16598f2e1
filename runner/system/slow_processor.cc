#include "runner/system/slow_processor.h"

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <ctime>
#include <fstream>
#include <string>
#include <utility>

#include "model/runs/activity.h"
#include "runner/intercept/keeper/simulated_clock.h"

namespace csnake::runner {
namespace {

constexpr int64_t kSecond = 1'000'000'000;
constexpr int64_t kSliceNs = 4'000'000;      // Between two looks at a server that runs.
constexpr int64_t kLeastWorkNs = 2'000'000;  // A stop wakes every thread, and that work must not bring the next one.
constexpr int64_t kRecentStops = 16;
constexpr int64_t kMostDebtNs = kSecond;
constexpr int64_t kMostCreditNs = 20'000'000;

// A SIGSTOP for a process that stands already stays pending, so this counts up to two.
int StopsOf(pid_t pid) {
  std::ifstream status("/proc/" + std::to_string(pid) + "/status");
  int stops = 0;
  for (std::string key, value; std::getline(status, key, '\t') && std::getline(status, value);) {
    if (key == "State:" && value.starts_with('T')) ++stops;
    if (key == "ShdPnd:")
      return stops + static_cast<int>(std::strtoull(value.c_str(), nullptr, 16) >> (SIGSTOP - 1) & 1);
  }
  return stops;
}

// It changes whenever a process or thread begins on this machine.
pid_t NewestId() {
  std::string word;
  pid_t id = 0;
  std::ifstream("/proc/loadavg") >> word >> word >> word >> word >> id;
  return id;
}

}  // namespace

void SlowProcessor::SetCost(int64_t each_ns) {
  each_ns_ = each_ns;
  if (!is_slow()) return;
  Follow(server_->Find());
  Measure();
  charged_ns_ = used_ns_;
  debt_ns_ = 0;
}

int64_t SlowProcessor::UsedNs() {
  if (!is_slow()) Follow(used_ns_ == 0 ? server_->Find() : server_->FindRecent());
  Measure();
  return used_ns_;
}

void SlowProcessor::Follow(const std::vector<pid_t>& processes) {
  std::map<pid_t, Use> living;
  for (const pid_t pid : processes) living[pid] = used_by_[pid];
  used_by_ = std::move(living);
}

void SlowProcessor::Measure() {
  for (auto& [pid, use] : used_by_) {
    clockid_t clock = 0;
    timespec used{};
    if (clock_getcpuclockid(pid, &clock) != 0 || clock_gettime(clock, &used) != 0) continue;
    const int64_t total_ns = used.tv_sec * kSecond + used.tv_nsec;
    const int64_t more_ns = std::max<int64_t>(0, total_ns - std::exchange(use.total_ns, total_ns));
    used_ns_ += more_ns;
    use.recent_ns += more_ns;
  }
}

int64_t SlowProcessor::Step(int64_t now_ns) {
  if (!stopped_.empty()) {
    if (now_ns < stopped_ns_ + debt_ns_) return stopped_ns_ + debt_ns_;
    Continue(now_ns);
    return now_ns + kSliceNs;
  }
  // A new worker would otherwise do much of its start at full speed.
  if (const pid_t newest = NewestId(); std::exchange(newest_, newest) != newest) Follow(server_->Find());
  Measure();
  if (used_ns_ - charged_ns_ >= kLeastWorkNs) {
    const double ticks = static_cast<double>(used_ns_ - std::exchange(charged_ns_, used_ns_)) / model::kProcessorTickNs;
    debt_ns_ = std::min(kMostDebtNs, debt_ns_ + static_cast<int64_t>(ticks * static_cast<double>(each_ns_)));
  }
  if (debt_ns_ <= 0) return now_ns + kSliceNs;
  // What an event has paused is not this one's to continue.
  for (const auto& [pid, use] : used_by_)
    if (auto held = server_->Hold(pid); held && StopsOf(pid) == 0 && held->Signal(SIGSTOP))
      stopped_.push_back(*std::move(held));
  if (stopped_.empty()) {
    debt_ns_ = 0;
    return now_ns + kSliceNs;
  }
  ++stops_;
  stopped_ns_ = now_ns;
  return now_ns + debt_ns_;
}

void SlowProcessor::Continue(int64_t now_ns) {
  if (stopped_.empty()) return;
  debt_ns_ = std::max(-kMostCreditNs, debt_ns_ - (now_ns - stopped_ns_));
  // The process that wakes first may take the whole slice, so it is the one that has had least of late.
  std::multimap<int64_t, const HeldProcess*> in_turn;
  for (const HeldProcess& process : stopped_) in_turn.emplace(used_by_[process.pid()].recent_ns, &process);
  for (const auto& [recent_ns, process] : in_turn)
    if (StopsOf(process->pid()) < 2) process->Signal(SIGCONT);
  for (auto& [pid, use] : used_by_) use.recent_ns -= use.recent_ns / kRecentStops;
  stopped_.clear();
}

void SlowProcessor::RestUntil(std::span<SlowProcessor* const> all, SimulatedClock* clock, int64_t end_ns) {
  // To find new processes takes a while, in which those that are in debt should stand.
  for (SlowProcessor* one : all) one->Step(NowNsOn(clock));
  for (SlowProcessor* one : all) one->Follow(one == all.front() ? one->server_->Find() : one->server_->FindRecent());
  do {
    int64_t next_ns = end_ns;
    for (SlowProcessor* one : all) next_ns = std::min(next_ns, one->Step(NowNsOn(clock)));
    RestUntilOn(clock, next_ns);
  } while (NowNsOn(clock) < end_ns);
  for (SlowProcessor* one : all) one->Continue(NowNsOn(clock));
}

}  // namespace csnake::runner
