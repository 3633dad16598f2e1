// The progress lines of the tools of config/load_tools.h. Each tool also prints a mean since its start, in the same
// line or in a summary; no pattern here matches that.
#include <algorithm>
#include <functional>
#include <map>
#include <string_view>
#include <utility>

#include "runner/health_pattern.h"
#include "runner/health_readers.h"

namespace csnake::runner {
namespace {

using Rate = std::optional<double>;

Rate Field(std::string_view line, std::string_view pattern) { return HealthPattern(pattern, '.').Read(line).value; }

Rate Pgbench(std::string_view line) { return Field(line, "progress: {any} s, {number} tps"); }

// Database scripts count transactions, `memory` and `fileio` bytes, and the other tests events.
Rate Sysbench(std::string_view line) {
  for (const char* pattern :
       {"s ] thds: {any} tps: {number} {any}", "s ] thds: {any} eps: {number} {any}", "s ] {number} MiB/sec"})
    if (const Rate rate = Field(line, pattern)) return rate;
  const Rate reads = Field(line, "s ] reads: {number} MiB/s");
  const Rate writes = Field(line, "s ] reads: {any} writes: {number} MiB/s");
  return reads && writes ? Rate(*reads + *writes) : std::nullopt;
}

// Each test begins with a line that says rps=0.0 whatever happens. In a stall, requests were answered before, and
// none has a latency since the last line.
Rate RedisBenchmark(std::string_view line) {
  const Rate rate = Field(line, ": rps={number} (overall:");
  if (rate != 0) return rate;
  const bool stalls = Field(line, "(overall: {number}) avg_msec=") > 0 && !(Field(line, "avg_msec={number} (") > 0);
  return stalls ? rate : std::nullopt;
}

Rate Ycsb(std::string_view line) { return Field(line, "sec: {any} operations; {number} current ops/sec"); }

// Once one of its threads has ended, memtier repeats its last rate for good. Its total, printed each second, stays true.
class Memtier {
 public:
  Rate operator()(std::string_view line) {
    const Rate threads = Field(line, "[RUN #{any} secs] {number} threads");
    const Rate total = Field(line, "[RUN #{any}: {number} ops,");
    if (!threads || !total || *threads == 0) return std::nullopt;
    const double done = *total - std::exchange(total_, *total);
    threads_ = done < 0 ? *threads : std::max(threads_, *threads);
    if (*threads < threads_) return done;
    return Field(line, "[RUN #{any} ops, {number} (avg:");
  }

 private:
  double total_ = 0;
  double threads_ = 0;
};

// A tool that prints the rate of all its clients in one line, at even intervals.
class LineReader : public HealthReader {
 public:
  explicit LineReader(std::function<Rate(std::string_view)> rate_of) : rate_of_(std::move(rate_of)) {}

  model::Result<Rate> Take(std::span<const std::string> lines, int64_t /*at_ns*/) override {
    double sum = 0;
    int count = 0;
    for (const std::string& line : lines) {
      const Rate rate = rate_of_(line);
      sum += rate.value_or(0);
      count += rate ? 1 : 0;
    }
    return count == 0 ? std::nullopt : Rate(sum / count);
  }

 private:
  std::function<Rate(std::string_view)> rate_of_;
};

// Each thread of db_bench prints its own rate, and prints nothing while it is stalled.
class DbBenchReader : public HealthReader {
 public:
  model::Result<Rate> Take(std::span<const std::string> lines, int64_t at_ns) override {
    std::map<double, Thread> fresh;
    for (const std::string& line : lines) {
      const Rate id = Field(line, "... thread {number}: (");
      const Rate rate = Field(line, ") ops and ({number},");
      const Rate seconds = Field(line, "ops/second in ({number},");
      if (!id || !rate || !(seconds > 0)) continue;
      all_seen_ = all_seen_ || threads_.contains(*id) || fresh.contains(*id);
      Thread& thread = fresh[*id];
      thread = {thread.operations + (*rate * seconds.value_or(0)), thread.seconds + seconds.value_or(0), at_ns};
    }
    for (const auto& [id, thread] : fresh) threads_[id] = thread;
    if (fresh.empty() || !all_seen_) return std::nullopt;
    double sum = 0;
    for (const auto& [id, thread] : threads_)
      if (static_cast<double>(at_ns - thread.at_ns) / 1e9 <= kSilentIntervals * thread.seconds)
        sum += thread.operations / thread.seconds;
    return sum;
  }
  std::string Doubt() const override {
    return threads_.empty() ? ""
                            : "No thread of db_bench has printed twice; each prints at most every 1000 operations.";
  }

 private:
  // A thread looks at the clock every 1000 operations, so one interval can be twice as long as the one before.
  static constexpr double kSilentIntervals = 2.5;

  struct Thread {
    double operations = 0;
    double seconds = 0;
    int64_t at_ns = 0;
  };
  std::map<double, Thread> threads_;
  bool all_seen_ = false;  // A thread has printed twice, so the others have had their turn.
};

}  // namespace

std::unique_ptr<HealthReader> MakeLoadToolReader(const std::string& tool) {
  if (tool == "pgbench") return std::make_unique<LineReader>(Pgbench);
  if (tool == "sysbench") return std::make_unique<LineReader>(Sysbench);
  if (tool == "redis-benchmark") return std::make_unique<LineReader>(RedisBenchmark);
  if (tool == "memtier") return std::make_unique<LineReader>(Memtier());
  if (tool == "ycsb") return std::make_unique<LineReader>(Ycsb);
  if (tool == "db_bench") return std::make_unique<DbBenchReader>();
  return nullptr;
}

}  // namespace csnake::runner
