#include "fca/polling.h"

#include <algorithm>
#include <filesystem>
#include <string>

#include "fca/tuning.h"

namespace csnake::fca {
namespace {

constexpr double kManyExecutions = 10;  // A test has fewer recoveries.
constexpr double kFewAttempts = 3;      // A retry loop mostly succeeds at once.

bool HasLargerExecutions(const Pace& pace, std::span<const Count> counts) {
  double iterations = 0, entries = 0;
  for (const Count& one : counts) iterations += one.count, entries += one.entries;
  return iterations * pace.entries >= (1 + kLeastGrowth) * pace.count * entries;
}

}  // namespace

bool HasDriver(const store::Workload& workload) {
  const std::string program = std::filesystem::path(workload.binary).filename().string();
  return !program.empty() && !workload.arguments.empty() &&
         std::ranges::none_of(workload.arguments, [&](const std::string& word) { return word.contains(program); });
}

bool LooksLikePolling(const Pace& pace, std::span<const Count> counts) {
  return pace.entries >= kManyExecutions && !HasLargerExecutions(pace, counts);
}

bool LooksLikeRetries(const Pace& pace, std::span<const Count> counts) {
  return pace.entries > 0 && pace.count < kFewAttempts * pace.entries && HasLargerExecutions(pace, counts);
}

}  // namespace csnake::fca
