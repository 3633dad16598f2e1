#include "soak/run/repeated_lines.h"

#include <algorithm>
#include <string>
#include <utility>

#include "model/trials/log_lines.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

// Such a line repeats in every outage, and says nothing about its cause.
bool ReportsHealth(const config::Soak& soak, const std::string& line) {
  const std::string& pattern = soak.health.empty() ? soak.health_counter : soak.health;
  const std::string label = pattern.substr(0, pattern.find('{'));
  return label.size() > 1 && line.contains(label + '#');
}

}  // namespace

void AddRepeatedLines(const runner::LogTally& tally, const config::Soak& soak, int64_t length_ns,
                      model::TrialRecord& record) {
  const double seconds = static_cast<double>(length_ns) / kSecond;
  for (const auto& [text, count] : tally.counts())
    if (count.times >= kRepeatedLine && seconds > 0 && !ReportsHealth(soak, text))
      record.log.push_back({.text = text, .per_second = count.times / seconds});
  std::ranges::sort(record.log, {}, [&](const model::LogLine& line) { return tally.counts().at(line.text).order; });
  record.log = model::MostTelling(std::move(record.log), kLogLines);
  if (tally.lacks_lines())
    record.remarks.emplace_back(
        "a log grew too fast to be read whole, or was emptied, so the rates of its lines are estimates and a rare "
        "line may be missing");
}

}  // namespace csnake::soak
