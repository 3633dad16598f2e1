#include "gate/times.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "gate/verdict.h"
#include "report/outage.h"

namespace csnake::gate {
namespace {

constexpr int64_t kNsInMs = 1'000'000;

// A randomised election timeout varies by a factor of two, and health is reported once a second.
bool IsBeyondNoise(int64_t before_ms, int64_t now_ms) { return now_ms > (2 * before_ms) + 2000; }

// Absent if neither time is clearly longer.
std::optional<report::Violation> SlowdownOf(const EventTimes& before, const EventTimes& now) {
  const int64_t down_before_ms = before.downtime_ms.value_or(0), down_now_ms = now.downtime_ms.value_or(0);
  const bool is_down_longer = before.downtime_ms && IsBeyondNoise(down_before_ms, down_now_ms);
  if (!is_down_longer && !IsBeyondNoise(before.recovery_ms, now.recovery_ms)) return std::nullopt;
  const auto [before_ms, now_ms] =
      is_down_longer ? std::pair(down_before_ms, down_now_ms) : std::pair(before.recovery_ms, now.recovery_ms);
  const auto seconds = [](int64_t ms) { return fmt::format("{:g} s", std::round(static_cast<double>(ms) / 100) / 10); };
  const std::string event = "event " + now.event + (now.length_ms > 0 ? " of " + seconds(now.length_ms) : "");
  return report::Violation{
      .kind = "slower",
      .subject = now.soak + ", " + event,
      .words = fmt::format("{}: the {} with {} rose from {} to {}", now.soak,
                           is_down_longer ? "downtime" : "recovery time", event, seconds(before_ms), seconds(now_ms))};
}

struct Comparison {
  int cells = 0;
  std::vector<report::Violation> slower = {};
};

}  // namespace

std::vector<EventTimes> TimesOf(std::span<const model::Survival> soaks) {
  std::vector<EventTimes> times;
  for (const model::Survival& soak : soaks)
    for (const model::EventResult& result : soak.results)
      if (result.recovered > 0)
        times.push_back({report::NameOf(soak.setup), result.trigger.event, result.trigger.length_ns / kNsInMs,
                         result.downtime_ns.transform([](int64_t ns) { return ns / kNsInMs; }),
                         result.recovery_ns / kNsInMs});
  return times;
}

// A cell mostly has one trial, which may have met a split vote. A regression shows in other lengths and faults too.
void CheckTimes(std::span<const EventTimes> before, std::span<const EventTimes> now, Judgement& judgement) {
  std::map<std::string, Comparison> soaks;
  for (const EventTimes& cell : now) {
    Comparison& soak = soaks[cell.soak];
    const auto known = std::ranges::find_if(before, [&](const EventTimes& one) {
      return one.soak == cell.soak && one.event == cell.event && one.length_ms == cell.length_ms;
    });
    if (known == before.end()) continue;
    ++soak.cells;
    if (auto slowdown = SlowdownOf(*known, cell)) soak.slower.push_back(*std::move(slowdown));
  }
  if (soaks.empty()) AddGap("gate.fail_on has slower-recovery, and no trial recovered from an event", judgement);
  for (const auto& [name, soak] : soaks)
    if (soak.cells == 0)
      AddGap(fmt::format("gate.fail_on has slower-recovery, and the baseline file has no times of {}; `csnake baseline "
                         "update` adds them",
                         name),
             judgement);
    else if (std::ssize(soak.slower) >= std::min(2, soak.cells))
      judgement.violations.insert(judgement.violations.end(), soak.slower.begin(), soak.slower.end());
    else if (!soak.slower.empty())
      judgement.notes.push_back(soak.slower.front().words + "; no other trial was slower, so it may be chance");
}

}  // namespace csnake::gate
