// runner/health/metric_reader.h — from pages of Prometheus metrics to the health, or to the value of a signal.
//
//   csnake-scrape => the series that match => a counter's rate or a gauge's values => their sum, or the worst
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <regex>
#include <span>
#include <string>
#include <vector>

#include "config/config.h"

namespace csnake::runner {

// Threads: one at a time.
class MetricReader {
 public:
  // `signal` is null for the health, and otherwise outlives the reader.
  MetricReader(config::Scrape scrape, const config::Signal* signal);

  // `lines`: one answer of csnake-scrape. A member that does not answer has no health, and leaves a signal without a
  // value. So does a member that stops exporting a signal's gauge. But `killed` members may be missing.
  std::optional<double> Take(std::span<const std::string> lines, size_t killed);
  // There is no value until every URL has answered, and some page has had the metric. Says what is still missing.
  const std::string& obstacle() const { return obstacle_; }
  bool is_counter() const { return is_counter_; }

 private:
  struct Page {
    std::string url;
    std::string failure = {};
    int64_t at_ns = 0;
    std::map<std::vector<config::Label>, double> series = {};
  };

  std::vector<Page> PagesIn(std::span<const std::string> lines);
  void ReadType(const std::string& line);
  void ReadSample(const std::string& line, Page& page);
  bool Selects(const config::Metric& series) const;
  std::string ObstacleIn(std::span<const Page> pages) const;
  std::vector<double> ValuesOf(const Page& page) const;
  std::optional<double> Combine(std::span<const double> values) const;

  config::Scrape scrape_;
  const config::Signal* signal_;
  std::map<std::string, std::regex> patterns_;
  bool is_counter_;
  std::string obstacle_ = "no page has been read yet";
  std::string unselected_;               // A line with the metric's name and other labels.
  std::map<std::string, Page> earlier_;  // For each URL, the last value of each series that it has ever had.
  std::optional<size_t> exporters_;      // How many pages had the metric at first.
};

}  // namespace csnake::runner
