#include "report/explorer/api/watch.h"

#include <fmt/format.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <filesystem>
#include <mutex>
#include <utility>

#include "report/explorer/api/answers.h"
#include "report/text/story.h"
#include "store/campaign/activity.h"

namespace csnake::explorer {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::chrono::seconds kLook{1};
constexpr int kRest = 20;  // Times as long as reading took: a campaign that runs keeps 95 % of a processor.
constexpr int kLowest = 19;

// The best finding that could come true by this fault: it lies on its loop, or brought its outage about.
std::string FindingThrough(const model::Findings& findings, const model::Fault& fault) {
  for (const model::Cluster& cluster : findings.clusters) {
    const auto faults = model::FaultsOf(findings, findings.cycles[cluster.cycles.front()]);
    if (std::ranges::find(faults, fault) != faults.end() ||
        (cluster.confirmation && findings.confirmations[*cluster.confirmation].trigger.fault == fault))
      return cluster.id;
  }
  return "";
}

void AddActivity(Value& live, const Snapshot& snapshot, const store::Activity& now) {
  live["phase"] = now.phase;
  live["done"] = now.done;
  live["total"] = now.total;
  live["elapsed_ms"] = now.elapsed_ms;
  if (now.remaining_ms > 0) live["remaining_ms"] = now.remaining_ms;
  if (now.place.empty()) return;
  const std::string what = now.fault           ? report::Describe(snapshot.catalogue, *now.fault)
                           : now.event.empty() ? "nothing is injected"
                                               : "event " + now.event;
  live["trying"] = now.place + ": " + what;
  if (!now.fault) return;
  if (const std::string finding = FindingThrough(snapshot.findings, *now.fault); !finding.empty())
    live["finding"] = finding;
}

// Changes whenever something is written to the campaign. 0: there is none.
uint64_t StateOfFiles(const std::string& root) {
  uint64_t state = 0;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(store::Campaign::PathOf(root), error)) {
    struct stat status = {};
    const std::string name = entry.path().filename().string();
    if (name.starts_with("LOG") || stat(entry.path().c_str(), &status) != 0) continue;  // Readers write their own log.
    uint64_t one = model::Hash(name);
    for (const auto part : {status.st_size, status.st_mtim.tv_sec, status.st_mtim.tv_nsec})
      one = model::HashMix(one, static_cast<uint64_t>(part));
    state += one;  // In any order.
  }
  return state;
}

}  // namespace

uint64_t WrittenNs(const std::string& path) {
  struct stat file = {};
  return stat(path.c_str(), &file) == 0
             ? static_cast<uint64_t>(file.st_mtim.tv_sec * 1'000'000'000 + file.st_mtim.tv_nsec)
             : 0;
}

Watch::Watch(WatchOptions options, std::shared_ptr<const Snapshot> snapshot)
    : options_(std::move(options)),
      snapshot_(std::move(snapshot)),
      files_(StateOfFiles(options_.root)),
      baseline_(WrittenNs(options_.baseline)),
      version_(static_cast<uint64_t>(std::chrono::system_clock::now().time_since_epoch().count())) {
  Tell(Live());
  thread_ = std::jthread([this](const std::stop_token& stop) { Follow(stop); });
}

void Watch::Follow(const std::stop_token& stop) {
  setpriority(PRIO_PROCESS, static_cast<id_t>(gettid()), kLowest);  // Of this thread alone, on Linux.
  std::mutex mutex;
  std::unique_lock lock(mutex);
  std::condition_variable_any ended;
  Clock::time_point rest_until;
  while (!stop.stop_requested()) {
    const uint64_t files = StateOfFiles(options_.root), baseline = WrittenNs(options_.baseline);
    if (std::exchange(baseline_, baseline) != baseline || (files != files_ && Clock::now() >= rest_until)) {
      const auto begin = Clock::now();
      if (ReadAgain() && std::exchange(files_, files) != files) ++version_;
      rest_until = Clock::now() + kRest * (Clock::now() - begin);
    }
    if (std::string live = Live(); live != told_) Tell(std::move(live));
    ended.wait_for(lock, stop, kLook, [] { return false; });
  }
}

// False when it could not be read: the writer may have begun anew just now.
bool Watch::ReadAgain() {
  const auto campaign = store::Campaign::Open(options_.root, store::OpenMode::kRead);
  if (!campaign) return false;
  auto snapshot = ReadSnapshot(options_.root, **campaign, options_.conclusions);
  if (!snapshot) return false;
  snapshot_ = *std::move(snapshot);
  options_.api.Show(snapshot_);
  return true;
}

void Watch::Tell(std::string live) {
  told_ = std::move(live);
  options_.api.SetLive(told_);
  options_.publish(told_);
}

std::string Watch::Live() const {
  const bool running = store::Campaign::IsWritten(options_.root);
  Value live = {{"running", running},
                {"version", fmt::format("{}-{}-{}", version_, baseline_, WrittenNs(options_.triage))},
                {"runs", snapshot_->runs.size()},
                {"trials", snapshot_->trials.size()},
                {"verdicts", VerdictsOf(snapshot_->findings)}};
  if (const auto activity = store::ReadActivity(options_.root); activity && running)
    AddActivity(live, *snapshot_, *activity);
  return ToText(live);
}

}  // namespace csnake::explorer
