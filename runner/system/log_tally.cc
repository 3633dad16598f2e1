#include "runner/system/log_tally.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "model/trials/log_lines.h"

namespace csnake::runner {
namespace {

constexpr size_t kTraces = 1 << 20;
constexpr uint32_t kFingerprints = (1 << 24) - 1, kTimesMax = 255;  // As the fields of a trace.

// Its place among the traces, and its fingerprint.
std::pair<size_t, uint32_t> KeyOf(const std::string& pattern) {
  const size_t hash = std::hash<std::string>()(pattern);
  return {hash % kTraces, static_cast<uint32_t>(hash / kTraces) & kFingerprints};
}

}  // namespace

void LogTally::Add(const std::string& pattern, double times) {
  auto known = counts_.find(pattern);
  if (known == counts_.end()) {
    if (counts_.size() == kPatternsMax) ForgetRareHalf();
    known = counts_.emplace(pattern, LogCount{Recall(pattern), added_++, model::TellsOfTrouble(pattern)}).first;
  }
  known->second.times += times;
  if (known->second.tells_of_trouble) complaints_ += times;
}

uint32_t LogTally::TakeComplaints() {
  return static_cast<uint32_t>(std::min<double>(std::exchange(complaints_, 0), UINT32_MAX));
}

double LogTally::Recall(const std::string& pattern) {
  if (traces_.empty()) return 0;
  const auto [place, fingerprint] = KeyOf(pattern);
  return traces_[place].fingerprint == fingerprint ? std::exchange(traces_[place], {}).times : 0;
}

// Trouble that repeats stays before any chatter, as in a finding.
void LogTally::ForgetRareHalf() {
  traces_.resize(kTraces);
  std::vector<decltype(counts_)::iterator> all;
  for (auto one = counts_.begin(); one != counts_.end(); ++one) all.push_back(one);
  std::ranges::nth_element(all, all.begin() + (kPatternsMax / 2), {}, [](const auto& one) {
    return std::pair(one->second.tells_of_trouble && one->second.times > 1, one->second.times);
  });
  all.resize(kPatternsMax / 2);
  for (const auto& rare : all) {
    const auto [place, fingerprint] = KeyOf(rare->first);
    traces_[place] = {fingerprint & kFingerprints,
                      static_cast<uint32_t>(std::min<double>(rare->second.times, kTimesMax)) & kTimesMax};
    counts_.erase(rare);
  }
}

}  // namespace csnake::runner
