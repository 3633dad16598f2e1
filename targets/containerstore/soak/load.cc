#include "load.h"

#include <algorithm>

namespace containerstore::soak {
namespace {

constexpr int kWriters = 4;
constexpr int kLookUpsPerSecond = 10;
constexpr int kPipelinesPerSecond = 3;
constexpr int kDamagesPerSecond = 2;
constexpr int kDeletionsPerSecond = 10;
constexpr size_t kDeletedAtOnce = 4;
constexpr Millis kKnown{1000};     // The SCM should know a closed container and its replicas after this.
constexpr Millis kKept{8000};      // Containers are deleted when they are so old.
constexpr Millis kPatience{1000};  // Who comes so much too late has missed his turn.
constexpr Millis kNap{100};        // A thread sleeps no longer before it looks whether to stop.

// An ordinary load.
constexpr size_t kSpareNodes = 2;        // Beside the members of one pipeline.
constexpr int kOrdinaryWriters = 48;     // Requests find a client while others wait for a time-out.
constexpr int kOrdinaryReaders = 12;
constexpr double kChoresPerSecond = 0.2;

}  // namespace

Load::Load(const Settings& settings)
    : settings_(settings),
      cluster_(settings.options, settings.options.pipeline_size + (settings.ordinary > 0 ? kSpareNodes : 0)) {}

Load::~Load() {
  stop_ = true;
  for (std::thread& thread : threads_) thread.join();
}

Expected<void> Load::Start() {
  if (const auto started = cluster_.Start(); !started) return started;
  if (!WaitUntil([this] { return cluster_.IsReady(); }, Millis(10'000))) {
    return Fail(ErrorCode::kNotReady, "the pipelines did not open within 10 s");
  }
  if (settings_.ordinary > 0) {
    StartOrdinary(settings_.ordinary);
    return {};
  }
  for (int i = 0; i < kWriters; ++i) {
    Repeat(std::max(1, settings_.rate / kWriters), true, [this](Client& client) { return Store(client); });
  }
  Repeat(kLookUpsPerSecond, true, [this](Client& client) { return StoreAndLookUp(client); });
  Repeat(kPipelinesPerSecond, false, [this](Client&) { return cluster_.scm().pipelines().CloseOldest(1), true; });
  Repeat(kDamagesPerSecond, false, [this](Client&) { return Damage(); });
  Repeat(kDeletionsPerSecond, false, [this](Client& client) { return DeleteOld(client, kDeletedAtOnce); });
  Repeat(1, false, [this](Client& client) { return client.ScanReplicas(ContainerId{newest_.load()}).has_value(); });
  return {};
}

// One request in five closes its container, so deletions keep up with the rate, too.
void Load::StartOrdinary(double rate) {
  const size_t at_once = kDeletedAtOnce + static_cast<size_t>(rate / kDeletionsPerSecond);
  Repeat(0.8 * rate, true, [this](Client& client) { return Store(client); }, kOrdinaryWriters);
  Repeat(0.2 * rate, true, [this](Client& client) { return StoreAndLookUp(client); }, kOrdinaryReaders);
  Repeat(kDeletionsPerSecond, false, [this, at_once](Client& client) { return DeleteOld(client, at_once); });
  Repeat(kChoresPerSecond, false, [this](Client& client) {
    cluster_.scm().pipelines().CloseOldest(1);
    const bool damaged = Damage();
    return client.ScanReplicas(ContainerId{newest_.load()}).has_value() && damaged;
  });
}

void Load::Repeat(double per_second, bool is_user, const Work& work, int threads) {
  const TimePoint begin = Clock::now();
  for (int first = 0; first < threads; ++first) {
    threads_.emplace_back([=, this, client = cluster_.NewClient()] {
      for (int64_t turn = first; !stop_; turn += threads) {
        const TimePoint due = begin + Micros(static_cast<int64_t>(static_cast<double>(turn) * 1e6 / per_second));
        while (!stop_ && Clock::now() < due) std::this_thread::sleep_until(std::min(due, Clock::now() + kNap));
        if (stop_) return;
        const bool good = Clock::now() < due + kPatience && work(*client);
        if (is_user) ++(good ? served_ : errors_);
      }
    });
  }
}

bool Load::Store(Client& client) {
  const auto id = client.Put("data");
  if (!id) return false;
  const auto number = static_cast<uint64_t>(*id);
  uint64_t newest = newest_;
  while (newest < number && !newest_.compare_exchange_weak(newest, number)) continue;
  return true;
}

// Closes its container, and looks up one that was closed some time ago: the SCM should know
// its replicas by now, of which one may be under repair.
bool Load::StoreAndLookUp(Client& client) {
  const auto id = client.Put("data");
  if (!id || !client.Close(*id)) return false;
  std::unique_lock lock(closed_mutex_);
  closed_.emplace_back(Clock::now(), *id);
  if (Clock::now() < closed_.front().first + kKnown) return true;
  const ContainerId known = closed_.front().second;
  closed_.pop_front();
  lock.unlock();
  const auto location = client.Locate(known);
  return location && location->members.size() + 1 >= settings_.options.pipeline_size && client.Get(known);
}

// The disks take turns, and each damages containers of its own: there is always a good replica.
bool Load::Damage() {
  const size_t disk = next_disk_++ % cluster_.size();
  const ContainerStore& store = cluster_.node(disk).store();
  ContainerId newest{};
  for (const ReplicaInfo& replica : store.List()) {
    const bool is_own = static_cast<uint64_t>(replica.container) % cluster_.size() == disk;
    if (is_own && replica.state == ReplicaState::kClosed) newest = replica.container;
  }
  std::error_code error;
  std::filesystem::resize_file(store.FileOf(newest), 1, error);
  return !error;
}

// A few at a time, so that there is no burst.
bool Load::DeleteOld(Client& client, size_t at_once) {
  history_.emplace_back(Clock::now(), newest_);
  for (; Clock::now() > history_.front().first + kKept; history_.pop_front()) old_ = history_.front().second;
  std::vector<ContainerId> containers;
  while (deleted_ < old_ && containers.size() < at_once) containers.push_back(ContainerId{++deleted_});
  return client.Delete(containers).has_value();
}

}  // namespace containerstore::soak
