#include "runner/health/health_readers.h"

#include <fmt/format.h>

#include <numeric>
#include <utility>
#include <vector>

#include "runner/health/health_pattern.h"
#include "runner/health/total_watch.h"

namespace csnake::runner {
namespace {

using model::Code;
using model::Fail;
using model::Result;

constexpr double kSecond = 1e9;
// Processes that share an output garble a line now and then, so one that cannot be read is no reason to give up.
constexpr int64_t kUnreadMin = 3;
constexpr int64_t kReadPerUnread = 20;
// Two totals that come closer together say more about when they were seen than about the load.
constexpr int64_t kSpanMinNs = 100'000'000;
constexpr int kFallsOfTurns = 3;

// The numbers of a pattern in a program's lines.
class Numbers {
 public:
  // With `last_only`, the lines are one answer, whose last number counts.
  Numbers(const std::string& pattern, bool last_only) : pattern_(pattern), last_only_(last_only) {}

  Result<std::vector<double>> In(std::span<const std::string> lines) {
    std::vector<double> values;
    for (size_t i = 0; i < lines.size(); ++i) {
      const std::string& line = lines[last_only_ ? lines.size() - 1 - i : i];
      const Reading reading = pattern_.Read(line);
      if (reading.value) {
        values.push_back(*reading.value);
        line_ = line;
        ++read_;
      } else if (!reading.problem.empty()) {
        problem_ = reading.problem;
        const bool often = ++unread_ >= kUnreadMin && unread_ * kReadPerUnread > read_;
        if (often || ++unread_in_a_row_ >= kUnreadMin || reading.contradicts)
          return Fail(Code::kInvalidArgument, problem_);
      }
      if (reading.value) unread_in_a_row_ = 0;
      if (last_only_ && (reading.value || !reading.problem.empty())) break;
    }
    return values;
  }

  const std::string& line() const { return line_; }        // The last that was read,
  const std::string& problem() const { return problem_; }  // and what was wrong with the last that was not.

 private:
  HealthPattern pattern_;
  bool last_only_;
  int64_t read_ = 0;
  int64_t unread_ = 0;
  int64_t unread_in_a_row_ = 0;
  std::string line_;
  std::string problem_;
};

class RateReader : public HealthReader {
 public:
  explicit RateReader(const config::Soak& soak)
      : pattern_(soak.health.empty() ? "{number}" : soak.health),
        asks_(!soak.health_run.empty()),
        numbers_(pattern_, asks_),
        watch_(soak.warmup_ns) {}

  Result<std::optional<double>> Take(std::span<const std::string> lines, int64_t at_ns) override {
    const auto values = numbers_.In(lines);
    if (!values) return std::unexpected(values.error());
    if (values->empty()) return std::nullopt;
    CountReports(values->size());
    if (first_line_.empty()) first_line_ = numbers_.line();
    const double mean = std::reduce(values->begin(), values->end()) / static_cast<double>(values->size());
    if (!watch_.IsTotal(mean, at_ns)) return mean;
    return Fail(
        Code::kInvalidArgument,
        fmt::format("The number has only ever risen, from {} to {}, as a running total does. For a total, "
                    "write health: {{{}counter: \"{}\"}}. For a load that still grows, raise warmup.",
                    QuotedLine(first_line_), QuotedLine(numbers_.line()), asks_ ? "run: [...], " : "", pattern_));
  }
  std::string Doubt() const override { return numbers_.problem(); }

 private:
  std::string pattern_;
  bool asks_;
  Numbers numbers_;
  TotalWatch watch_;
  std::string first_line_;
};

// Notices totals of several sources, which take turns: the number falls, and then passes its last peak again.
class TurnWatch {
 public:
  // Whether `total` comes from another source than `last`, so that their difference is no work.
  bool Jumps(double last, double total) {
    if (total < last) {
      if (last <= peak_ || total < low_) falls_ = 0;
      if (falls_++ == 0) doubled_ = last + (last - total);
      peak_ = last;
      low_ = total;
      return true;
    }
    return falls_ > 0 && last == low_ && total > peak_;
  }
  // A total that starts again after each run has about the same peak each time.
  bool HasSeveral() const { return falls_ >= kFallsOfTurns && peak_ > doubled_; }

 private:
  int falls_ = 0;
  double peak_ = 0;
  double low_ = 0;
  double doubled_ = 0;
};

class CounterReader : public HealthReader {
 public:
  explicit CounterReader(const config::Soak& soak) : numbers_(soak.health_counter, !soak.health_run.empty()) {}

  Result<std::optional<double>> Take(std::span<const std::string> lines, int64_t at_ns) override {
    const auto totals = numbers_.In(lines);
    if (!totals) return std::unexpected(totals.error());
    if (totals->empty()) return std::nullopt;
    bool goes_on = begin_.has_value();
    for (const double total : *totals) goes_on = !turns_.Jumps(std::exchange(last_, total), total) && goes_on;
    if (turns_.HasSeveral())
      return Fail(Code::kInvalidArgument,
                  "The total falls and rises in turns, last in " + QuotedLine(numbers_.line()) +
                      ", as when several processes each print their own. Let them print rates, or print one sum.");
    CountReports(totals->size());
    // Nobody knows when, and from what, a total has started again: the next rate is measured from here.
    const auto begin = goes_on ? begin_ : std::nullopt;
    if (begin && at_ns - begin->first < kSpanMinNs) return std::nullopt;
    begin_ = {at_ns, last_};
    if (!begin) return std::nullopt;
    return (last_ - begin->second) * kSecond / static_cast<double>(at_ns - begin->first);
  }
  void Restart() override {
    begin_.reset();
    turns_ = {};
  }
  std::string Doubt() const override {
    if (!numbers_.problem().empty() || numbers_.line().empty()) return numbers_.problem();
    return "The line " + QuotedLine(numbers_.line()) +
           " matches, but a rate takes two totals, and the second must not be lower. Print the total each second.";
  }

 private:
  Numbers numbers_;
  TurnWatch turns_;
  double last_ = 0;
  std::optional<std::pair<int64_t, double>> begin_;  // The time and the total from which the next rate is measured.
};

}  // namespace

std::unique_ptr<HealthReader> MakeHealthReader(const config::Soak& soak) {
  if (auto reader = MakeLoadToolReader(soak.health_tool)) return reader;
  if (!soak.health_counter.empty()) return std::make_unique<CounterReader>(soak);
  return std::make_unique<RateReader>(soak);
}

}  // namespace csnake::runner
