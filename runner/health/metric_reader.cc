#include "runner/health/metric_reader.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <numeric>
#include <sstream>
#include <utility>

#include "runner/health/health_pattern.h"
#include "runner/health/scrape.h"
#include "runner/health/signal_reader.h"

namespace csnake::runner {

constexpr double kEndless = 1e18;  // It stands for Inf, so that a sum stays a number.

MetricReader::MetricReader(config::Scrape scrape, const config::Signal* signal)
    : scrape_(std::move(scrape)),
      signal_(signal),
      is_counter_(scrape_.type.empty() ? scrape_.metric.name.ends_with("_total") : scrape_.type == "counter") {
  for (const config::Label& label : scrape_.metric.labels)
    if (label.relation.ends_with('~')) patterns_.emplace(label.value, label.value);
}

// The count, the sum and the buckets of a histogram or summary are counters too.
void MetricReader::ReadType(const std::string& line) {
  std::string word, family, type;
  std::istringstream(line) >> word >> word >> family >> type;
  const std::string& name = scrape_.metric.name;
  if (!scrape_.type.empty() || !name.starts_with(family)) return;
  const std::string suffix = name.substr(family.size());
  if (suffix.empty() && (type == "counter" || type == "gauge")) is_counter_ = type == "counter";
  if (type == "histogram" || type == "summary")
    is_counter_ |= suffix == "_count" || suffix == "_sum" || suffix == "_bucket";
}

// As in PromQL, a missing label is empty, and a regular expression has to match the whole value.
bool MetricReader::Selects(const config::Metric& series) const {
  constexpr size_t kMatchedMax = 1 << 10;  // std::regex recurses for each character.
  return std::ranges::all_of(scrape_.metric.labels, [&](const config::Label& wanted) {
    const auto label = std::ranges::find(series.labels, wanted.name, &config::Label::name);
    const std::string value = label == series.labels.end() ? "" : label->value;
    const bool fits = wanted.relation.ends_with('~')
                          ? std::regex_match(value.substr(0, kMatchedMax), patterns_.at(wanted.value))
                          : value == wanted.value;
    return fits != wanted.relation.starts_with('!');
  });
}

// A time stamp or an exemplar may follow the value.
void MetricReader::ReadSample(const std::string& line, Page& page) {
  std::string_view rest = line;
  const std::optional<config::Metric> series = config::TakeMetric(rest);
  if (rest.starts_with('+')) rest.remove_prefix(1);
  double value = 0;
  const auto [end, error] = std::from_chars(rest.begin(), rest.end(), value);
  if (!series || error != std::errc() || (end != rest.end() && *end != ' ' && *end != '\t'))
    page.failure = "the line " + QuotedLine(line) + " is no sample";
  else if (Selects(*series))
    page.series[series->labels] = value;
  else
    unselected_ = line;
}

std::vector<MetricReader::Page> MetricReader::PagesIn(std::span<const std::string> lines) {
  std::vector<Page> pages;
  for (const std::string& line : lines) {
    if (line.starts_with(kPageMark)) {
      Page& page = pages.emplace_back();
      std::istringstream(line.substr(kPageMark.size())) >> page.url >> page.at_ns;
    } else if (line.starts_with(kNoPageMark)) {
      Page& page = pages.emplace_back();
      std::getline(std::istringstream(line.substr(kNoPageMark.size())) >> page.url >> std::ws, page.failure);
    } else if (line.starts_with('#')) {
      ReadType(line);
    } else if (!pages.empty()) {
      ReadSample(line, pages.back());
    }
  }
  return pages;
}

std::string MetricReader::ObstacleIn(std::span<const Page> pages) const {
  if (pages.size() != scrape_.urls.size()) return "the pages have too many lines of " + scrape_.metric.name;
  for (const Page& page : pages)
    if (!page.failure.empty()) return "cannot read " + page.url + ": " + page.failure;
  if (scrape_.may_be_absent || !std::ranges::all_of(pages, [](const Page& page) { return page.series.empty(); }))
    return "";
  return pages.front().url + " has no " + scrape_.selector +
         (unselected_.empty() ? "" : ", but it has " + QuotedLine(unselected_)) +
         "; if the metric appears only later, add absent: zero";
}

// A counter that is new, or has fallen because its server restarted, has counted from 0. A gauge that is NaN, such as
// the quantile of an idle member, has no value. In the result, NaN means that the value is unknown.
std::vector<double> MetricReader::ValuesOf(const Page& page) const {
  std::vector<double> values;
  if (!is_counter_) {
    for (const auto& [labels, value] : page.series)
      if (!std::isnan(value)) values.push_back(std::clamp(value, -kEndless, kEndless));
    return values;
  }
  const auto earlier = earlier_.find(page.url);
  if (earlier == earlier_.end() || earlier->second.at_ns >= page.at_ns) return {NAN};
  double growth = 0;
  for (const auto& [labels, total] : page.series) {
    const auto before = earlier->second.series.find(labels);
    growth += before != earlier->second.series.end() && before->second <= total ? total - before->second : total;
  }
  return {growth * 1e9 / (static_cast<double>(page.at_ns) - static_cast<double>(earlier->second.at_ns))};
}

std::optional<double> MetricReader::Combine(std::span<const double> values) const {
  if (values.empty()) return scrape_.may_be_absent ? std::optional(0.0) : std::nullopt;
  const double sum = std::accumulate(values.begin(), values.end(), 0.0);
  if (!std::isfinite(sum)) return std::nullopt;
  if (signal_ == nullptr) return std::max(0.0, scrape_.sums ? sum : std::ranges::min(values));
  return scrape_.sums ? sum : std::ranges::min(values, {}, [&](double value) { return HeadroomOf(*signal_, value); });
}

std::optional<double> MetricReader::Take(std::span<const std::string> lines, size_t killed) {
  const std::vector<Page> pages = PagesIn(lines);
  if (!obstacle_.empty()) obstacle_ = ObstacleIn(pages);
  if (!obstacle_.empty()) return std::nullopt;
  std::vector<double> values;
  size_t answers = 0, exporters = 0;
  for (const Page& page : pages) {
    if (!page.failure.empty()) continue;
    ++answers;
    exporters += page.series.empty() ? 0U : 1U;
    std::ranges::copy(ValuesOf(page), std::back_inserter(values));
    // A series that is missing from one page must not count its whole total again when it returns.
    Page& earlier = earlier_[page.url];
    earlier.at_ns = page.at_ns;
    for (const auto& [labels, value] : page.series) earlier.series[labels] = value;
  }
  // The exporters are counted and not named, because a metric may pass to another member with its role.
  if (!exporters_) exporters_ = exporters;
  const bool lacks_exporter =
      signal_ != nullptr && !is_counter_ && !scrape_.may_be_absent && exporters + killed < *exporters_;
  if (answers == 0 || answers + killed < scrape_.urls.size() || lacks_exporter)
    values.push_back(signal_ == nullptr ? 0 : NAN);
  return Combine(values);
}

}  // namespace csnake::runner
