#include "soak/judge/sources.h"

#include <algorithm>
#include <span>

#include "soak/tuning.h"

namespace csnake::soak {
namespace {

struct Report {
  size_t look = 0;
  double at_ns = 0;
  double sum = 0;          // Of the values up to and with this one.
  bool restarted = false;  // The load was started again since the report before.
};

struct Round {
  size_t reports = 0;
  double usual_ns = 0;
  double longest_ns = 0;
};

std::vector<Report> ReportsOf(const model::TrialRecord& record) {
  std::vector<Report> reports;
  Report next;
  for (const model::TrialLook& look : record.looks) {
    next.at_ns += static_cast<double>(look.length_ns);
    const uint32_t count = look.health ? std::min(look.reports, kReportsEachLookMax) : 0;
    for (uint32_t i = 0; i < count; ++i) {
      next.sum += look.health.value_or(0);
      reports.push_back(next);
      next.restarted = false;
    }
    next.restarted = next.restarted || look.load_restarted;
    ++next.look;
  }
  return reports;
}

// The time that a load needs to start again is no silence of one source, so it counts as an ordinary gap at most.
// Returns the longest gap at rest; 0 when no start of the load has reported twice there.
double SkipRestarts(std::vector<Report>& reports, size_t at_rest) {
  double longest_ns = 0, skipped_ns = 0;
  for (size_t i = 1; i < at_rest; ++i)
    if (!reports[i].restarted) longest_ns = std::max(longest_ns, reports[i].at_ns - reports[i - 1].at_ns);
  for (size_t i = 1; i < reports.size(); ++i) {
    const double gap_ns = reports[i].at_ns - skipped_ns - reports[i - 1].at_ns;
    if (reports[i].restarted) skipped_ns += std::max(0.0, gap_ns - longest_ns);
    reports[i].at_ns -= skipped_ns;
  }
  return longest_ns;
}

// The fewest reports that always take about the same time, whatever the phases of their sources are.
std::optional<Round> RoundOf(std::span<const Report> at_rest) {
  for (size_t count = 1; 2 * count <= at_rest.size(); ++count) {
    Round round{.reports = count};
    double shortest_ns = at_rest.back().at_ns;
    for (size_t i = count; i < at_rest.size() && shortest_ns >= kRoundMinNs; ++i) {
      const double length_ns = at_rest[i].at_ns - at_rest[i - count].at_ns;
      shortest_ns = std::min(shortest_ns, length_ns);
      round.longest_ns = std::max(round.longest_ns, length_ns);
      round.usual_ns += length_ns / static_cast<double>(at_rest.size() - count);
    }
    if (shortest_ns >= kRoundMinNs && round.longest_ns <= kSteadyRound * shortest_ns + kLateReportNs) return round;
  }
  return std::nullopt;
}

void Combine(std::span<const Report> reports, const Round& round, Sources& sources) {
  const size_t count = round.reports;
  const double late_ns = std::max(round.longest_ns + kLateReportNs, kLateRound * round.usual_ns);
  for (size_t begin = 0, end = 0; begin < reports.size(); begin = end) {
    double length_ns = 0;
    for (; end < reports.size() && reports[end].look == reports[begin].look; ++end)
      length_ns += end < count ? round.usual_ns : reports[end].at_ns - reports[end - count].at_ns;
    length_ns /= static_cast<double>(end - begin);
    const size_t last = std::max(end, count), width = std::max(end - begin, count);
    const double sum = reports[last - 1].sum - (last > width ? reports[last - 1 - width].sum : 0);
    sources.lacks_reports = length_ns > late_ns;
    sources.health[reports[begin].look] =
        sum / static_cast<double>(width) * (sources.lacks_reports ? round.usual_ns / length_ns : 1);
  }
}

}  // namespace

Sources SourcesOf(const model::TrialRecord& record) {
  Sources sources;
  for (const model::TrialLook& look : record.looks) sources.health.push_back(look.health);
  if (record.health_is_whole) return sources;
  std::vector<Report> reports = ReportsOf(record);
  const auto at_rest = static_cast<size_t>(
      std::ranges::count_if(reports, [&](const Report& one) { return one.look < record.trigger_begin; }));
  const auto looks = static_cast<size_t>(std::ranges::count_if(std::span(record.looks).first(record.trigger_begin),
                                                               [](const auto& look) { return look.reports > 0; }));
  const auto round = SkipRestarts(reports, at_rest) > 0 ? RoundOf(std::span(reports).first(at_rest)) : std::nullopt;
  sources.ambiguous = !round && at_rest > looks;
  if (!round) return sources;
  sources.round = round->reports;
  sources.looks_each_round = std::max(1.0, static_cast<double>(round->reports * looks) / static_cast<double>(at_rest));
  Combine(reports, *round, sources);
  return sources;
}

}  // namespace csnake::soak
