#include "load.h"

#include <algorithm>

#include "clock.h"

namespace raftkv::soak {
namespace {

constexpr size_t kWriters = 60;
constexpr size_t kKeysRead = 4;
constexpr size_t kValueBytes = 16;
constexpr int64_t kPatienceMs = 200;

std::string KeyOf(size_t number) { return "key" + std::to_string(number); }

}  // namespace

Load::Load(const Cluster& cluster, const Settings& settings)
    : cluster_(cluster), settings_(settings), writes_(settings.writes_per_s), reads_(settings.reads_per_s) {
  for (size_t i = 0; i < kWriters; ++i) clients_.emplace_back(&Load::Write, this, i);
  for (size_t i = 0; i < settings.readers; ++i) clients_.emplace_back(&Load::Read, this, i);
}

Load::~Load() {
  writes_.Stop();
  reads_.Stop();
}

// Always the same keys, so that the data does not grow.
void Load::Write(size_t writer) {
  const auto client = cluster_.NewClient();
  for (size_t first = writer * settings_.batch; writes_.Next(); first += settings_.batch) {
    std::vector<Pair> pairs;
    for (size_t i = first; i < first + settings_.batch; ++i) {
      pairs.emplace_back(KeyOf(i % settings_.keys), std::string(kValueBytes, 'x'));
    }
    Count(*client, [&] { return client->Put(pairs) == 0; });
  }
}

void Load::Read(size_t reader) {
  const auto client = cluster_.NewClient();
  const auto nearest = static_cast<NodeId>(reader % std::min<size_t>(settings_.nodes, kSteadyNodes) + 1);
  std::vector<std::string> keys;
  for (size_t i = 0; i < kKeysRead; ++i) keys.push_back(KeyOf(reader + i));
  const bool of_leader = settings_.leader_reads && reader % 2 == 1;
  while (reads_.Next()) {
    std::vector<Pair> pairs;
    Count(*client, [&] {
      return (of_leader ? client->Get(keys, &pairs) : client->GetNearby(nearest, keys, &pairs)) == 0;
    });
  }
}

void Load::Count(Client& client, const std::function<bool()>& send) {
  const uint64_t failures = client.failures();
  const int64_t begin_ms = rk_now_ms();
  const bool well = send() && (!settings_.strict || rk_now_ms() - begin_ms <= kPatienceMs);
  const uint64_t failed = client.failures() - failures;
  if (well && (failed == 0 || !settings_.strict)) {
    ++done_;
    errors_ += failed;
  } else {
    errors_ += std::max<uint64_t>(failed, 1);
  }
}

}  // namespace raftkv::soak
