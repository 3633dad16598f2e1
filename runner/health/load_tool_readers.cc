// The progress lines of the tools of config/soaks/load_tools.h. Each tool also prints a mean since its start, in the same
// line or in a summary; no pattern here matches that. pgbench and sysbench count only what succeeded, and db_bench ends at
// an error. So does redis-benchmark, except at a cluster's redirections.
#include <algorithm>
#include <array>
#include <charconv>
#include <functional>
#include <map>
#include <string_view>
#include <utility>

#include "runner/health/health_pattern.h"
#include "runner/health/health_readers.h"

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

// YCSB measures an operation that failed as READ-FAILED, or by its status, as READ-ERROR.
bool IsYcsbFailure(std::string_view name) {
  constexpr std::array<std::string_view, 5> kOperations = {"READ-", "UPDATE-", "INSERT-", "SCAN-", "DELETE-"};
  return name.ends_with("-FAILED") ||
         std::ranges::any_of(kOperations, [&](std::string_view operation) { return name.starts_with(operation); });
}

// Its rate counts the operations that failed, too. The measurements in the same line tell their share.
model::Result<Rate> Ycsb(std::string_view line) {
  constexpr std::string_view kIntended = "Intended-";
  const Rate rate = Field(line, "sec: {any} operations; {number} current ops/sec");
  double good = 0, failed = 0;
  for (size_t at = line.find('['); rate && at != std::string_view::npos; at = line.find('[', at + 1)) {
    std::string_view measurement = line.substr(at + 1, line.find(']', at) - at - 1);
    if (measurement.starts_with(kIntended)) measurement.remove_prefix(kIntended.size());
    const std::string_view name = measurement.substr(0, measurement.find_first_of(": "));
    // These are measured whatever their status is, beside the operations that they consist of.
    if (name == "READ-MODIFY-WRITE" || name == "VERIFY" || name == "CLEANUP") continue;
    const Rate count = Field(measurement.substr(0, measurement.find(',')), "Count={number}");
    if (!count && IsYcsbFailure(name))
      return model::Fail(model::Code::kInvalidArgument,
                         "Operations fail, and the line " + QuotedLine(line) +
                             " does not count them. Give ycsb -p measurementtype=hdrhistogram.");
    (IsYcsbFailure(name) ? failed : good) += count.value_or(0);
  }
  return rate && failed > 0 ? Rate(*rate * good / (good + failed)) : rate;
}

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

// Of a tool that counts an error reply as done, and prints a line for each.
struct ErrorReplies {
  std::string_view text = {};  // Of that line.
  double reports_each_second = 1;
};

// A tool that prints the rate of all its clients in one line, at even intervals.
class LineReader : public HealthReader {
 public:
  using RateOf = std::function<model::Result<Rate>(std::string_view)>;
  explicit LineReader(RateOf rate_of, ErrorReplies replies = {}) : rate_of_(std::move(rate_of)), replies_(replies) {}

  model::Result<Rate> Take(std::span<const std::string> lines, int64_t /*at_ns*/) override {
    double sum = 0;
    size_t count = 0;
    for (const std::string& line : lines) {
      if (!replies_.text.empty() && line.contains(replies_.text)) ++errors_;
      auto read = rate_of_(line);
      if (!read) return read;
      const Rate rate = *read;
      if (!rate) continue;
      sum += std::max(0.0, *rate - (std::exchange(errors_, 0) * replies_.reports_each_second));
      ++count;
    }
    CountReports(count);
    return count == 0 ? std::nullopt : Rate(sum / static_cast<double>(count));
  }

 private:
  RateOf rate_of_;
  ErrorReplies replies_;
  double errors_ = 0;  // Since the last report.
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
  bool IsWhole() const override { return true; }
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

// The progress line of k6 counts failed iterations too, so this reads its samples: `NAME,SECOND,VALUE,...`. It has a
// sample `vus` each second, also while nothing is answered.
class K6Reader : public HealthReader {
 public:
  model::Result<Rate> Take(std::span<const std::string> lines, int64_t /*at_ns*/) override {
    for (const std::string& line : lines) Count(line);
    // Samples are printed once a second and not quite in order, so a second is complete when two more have begun.
    double sum = 0, complete = 0;
    for (; seconds_.size() > 2; seconds_.erase(seconds_.begin())) {
      // The first second has had the load only for a part.
      if (std::exchange(reported_, seconds_.begin()->first) == 0 || !has_results_) continue;
      const Second& second = seconds_.begin()->second;
      const double share = second.checks > 0 ? second.passed / second.checks : 1;
      sum += second.has_http ? second.answered * share : second.passed;
      complete += 1;
    }
    return complete > 0 ? Rate(sum / complete) : std::nullopt;
  }
  bool IsWhole() const override { return true; }
  std::string Doubt() const override {
    return reported_ == 0 ? "" : "k6 has made no HTTP request and no check(), so nothing tells what has succeeded.";
  }

 private:
  struct Second {
    double answered = 0, checks = 0, passed = 0;
    bool has_http = false;  // A script for another protocol may use HTTP only to log in.
  };

  void Count(std::string_view line) {
    constexpr uint64_t kSecondsMax = 100'000'000'000;  // A greater time stamp is in ms, us or ns.
    const std::string_view name = line.substr(0, line.find(','));
    const bool is_request = name == "http_req_failed", is_check = name == "checks";
    if (name == line || !(is_request || is_check || name == "vus")) return;
    uint64_t time = 0;
    const std::string_view value(std::from_chars(line.begin() + name.size() + 1, line.end(), time).ptr, line.end());
    while (time > kSecondsMax) time /= 1000;
    if (time == 0 || !value.starts_with(',')) return;
    Second& second = seconds_[std::max(time, reported_ + 1)];
    has_results_ |= is_request || is_check;
    second.has_http |= is_request;
    second.answered += is_request && value.starts_with(",0") ? 1 : 0;
    second.checks += is_check ? 1 : 0;
    second.passed += is_check && value.starts_with(",1") ? 1 : 0;
  }

  std::map<uint64_t, Second> seconds_;
  uint64_t reported_ = 0;
  bool has_results_ = false;
};

}  // namespace

std::unique_ptr<HealthReader> MakeLoadToolReader(const std::string& tool) {
  if (tool == "pgbench") return std::make_unique<LineReader>(Pgbench);
  if (tool == "sysbench") return std::make_unique<LineReader>(Sysbench);
  if (tool == "redis-benchmark")
    return std::make_unique<LineReader>(RedisBenchmark, ErrorReplies{"Error from server", 4});
  if (tool == "memtier") return std::make_unique<LineReader>(Memtier(), ErrorReplies{"handle error response"});
  if (tool == "ycsb") return std::make_unique<LineReader>(Ycsb);
  if (tool == "db_bench") return std::make_unique<DbBenchReader>();
  if (tool == "k6") return std::make_unique<K6Reader>();
  return nullptr;
}

}  // namespace csnake::runner
