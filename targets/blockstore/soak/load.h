// load.h: clients that keep a cluster busy at fixed rates. Data does not grow: old files are deleted.
#ifndef BLOCKSTORE_SOAK_LOAD_H_
#define BLOCKSTORE_SOAK_LOAD_H_

#include <atomic>
#include <deque>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "mini_cluster.h"
#include "pace.h"
#include "settings.h"

namespace blockstore::soak {

class Load {
 public:
  explicit Load(const Settings& settings);
  ~Load();

  uint64_t done() const { return done_; }
  // Failures that users or data nodes noticed, and requests that nobody took in time.
  uint64_t errors();

 private:
  void Fill();
  void WriteFiles();
  bool TryFile(Client& client, const std::string& path);  // False: it failed, and is gone.
  void WriteFile(Client& client, const std::string& path);
  void Keep(Client& client, const std::string& path);
  void ReadFiles();
  void AppendToLog(size_t writer);
  void LeaveOpen();

  const Settings settings_;
  MiniCluster cluster_;
  Pace files_;
  Pace records_;
  Pace crashes_;
  Pace reads_;
  std::atomic<uint64_t> done_{0};
  std::atomic<uint64_t> errors_{0};
  std::atomic<uint64_t> next_file_{0};
  std::atomic<uint64_t> next_mode_{0};
  std::mutex mutex_;
  std::deque<std::string> kept_;
  std::vector<std::jthread> threads_;
};

}  // namespace blockstore::soak

#endif  // BLOCKSTORE_SOAK_LOAD_H_
