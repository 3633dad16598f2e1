#include "campaign/setup/doctor/checkup.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <functional>
#include <utility>

#include "campaign/setup/doctor/tuning.h"

namespace csnake::doctor {
namespace {

using soak::kHealthBack;
using soak::kMadeUp;
using soak::kMissing;
using soak::kMoved;
using soak::kSecond;

double Seconds(int64_t ns) { return static_cast<double>(ns) / kSecond; }

// What the system did not do because of a stall, in the unit of its health times seconds.
struct Shortfall {
  double most = 0;
  double left = 0;   // At the end of the watch.
  double noise = 0;  // The standard deviation of `left`.

  double MadeUp() const { return std::clamp(1 - left / most, 0.0, 1.0); }
};

// Each value stands for the time since the one before it, since some tools are silent while they get no answer.
Shortfall ShortfallOf(std::span<const HealthValue> usual, const Stall& stall) {
  const double mean = MeanOf(usual);
  Shortfall shortfall;
  int64_t before_ns = stall.reported_ns;
  for (const auto& [at_ns, value] : stall.health) {
    shortfall.left += (mean - value) * Seconds(at_ns - std::exchange(before_ns, at_ns));
    shortfall.most = std::max(shortfall.most, shortfall.left);
  }
  double squares = 0;
  for (const HealthValue& one : usual) squares += (one.value - mean) * (one.value - mean);
  const auto known = static_cast<double>(usual.size()), seen = static_cast<double>(stall.health.size());
  // Both the values of the watch and the mean that they are compared with are uncertain.
  shortfall.noise = std::sqrt(squares / (known - 1) * (1 / seen + 1 / known)) * Seconds(before_ns - stall.reported_ns);
  return shortfall;
}

// A loop that turns once for each request shows that they kept coming, even if their answers came too late to count.
bool RequestsKeptComing(double mean, const Stall& stall) {
  return std::ranges::any_of(stall.loops, [&](const StalledLoop& loop) {
    const double missed = loop.usual * Seconds(stall.length_ns) - loop.during;
    const double left = loop.usual * Seconds(stall.watched_ns) - loop.in_all;
    const bool per_request = loop.usual >= kHealthBack * mean && kHealthBack * loop.usual <= mean;
    return per_request && missed > loop.during && left < kMadeUp * missed;
  });
}

// Why a shortfall that was not made up for proves nothing; empty when it proves closed-loop load.
std::string DoubtAbout(const Shortfall& shortfall, double mean, const Stall& stall) {
  if (stall.starved) return "the system had to wait for processors, so it may have had no time to catch up";
  if (stall.health.back().value < kHealthBack * mean)
    return fmt::format("the health was not back {:.1f} s later; `csnake soak` shows whether it stays down",
                       Seconds(stall.watched_ns - stall.length_ns));
  if (stall.failures > kFewFailures * shortfall.most)
    return fmt::format("{:.0f} errors occurred, and they may have been failed requests", stall.failures);
  if (stall.messages >= kHealthBack * shortfall.left)
    return fmt::format("a server had {:.0f} more messages than usual, and they may have been requests that it dropped",
                       stall.messages);
  if (shortfall.MadeUp() + 2 * shortfall.noise / shortfall.most >= 1) return "the health varies too much to count on";
  if (shortfall.MadeUp() >= kMadeUp)
    return fmt::format("the load made up for only {:.0f} % of what was missed", 100 * shortfall.MadeUp());
  return "";
}

bool IsFaultSite(const model::Site& site) { return site.excluded.empty() && site.kind != model::Kind::kBranch; }

}  // namespace

double MeanOf(std::span<const HealthValue> values) {
  double sum = 0;
  for (const HealthValue& one : values) sum += one.value;
  return values.empty() ? 0 : sum / static_cast<double>(values.size());
}

LoadVerdict JudgeStall(std::span<const HealthValue> usual, const Stall& stall) {
  const auto verdict = [&](Pacing pacing, const std::string& text) {
    return LoadVerdict{pacing, fmt::format("after {} for {:.1f} s, {}", stall.what, Seconds(stall.length_ns), text)};
  };
  const double mean = MeanOf(usual);
  if (usual.size() < 2 || mean <= 0) return {.evidence = "the health in the steady state is not known well enough"};
  if (stall.health.empty()) return verdict(Pacing::kNotKnown, "no health was reported");
  const Shortfall shortfall = ShortfallOf(usual, stall);
  if (shortfall.most < kMissing * mean * Seconds(stall.length_ns))
    return verdict(Pacing::kNotKnown, "the health had hardly fallen");
  if (shortfall.MadeUp() >= kMostlyMadeUp && shortfall.MadeUp() * shortfall.most > 2 * shortfall.noise)
    return verdict(Pacing::kOpenLoop,
                   fmt::format("the load made up for {:.0f} % of what was missed", 100 * shortfall.MadeUp()));
  if (RequestsKeptComing(mean, stall))
    return verdict(Pacing::kOpenLoop, "the system worked off the requests that had come meanwhile");
  // A client that waits for answers has few requests that could fail, and a wait that polls has far too many errors.
  if (stall.failures >= kMadeUp * shortfall.most && stall.failures <= kMoved * shortfall.most)
    return verdict(Pacing::kOpenLoop, fmt::format("{:.0f} answers were missing and {:.0f} errors occurred",
                                                  shortfall.most, stall.failures));
  if (const std::string doubt = DoubtAbout(shortfall, mean, stall); !doubt.empty())
    return verdict(Pacing::kNotKnown, doubt);
  return verdict(Pacing::kClosedLoop,
                 fmt::format("the load made up for {:.0f} % of what was missed, and no errors account for the rest",
                             100 * shortfall.MadeUp()));
}

LoadVerdict JudgeLoad(const Checkup& checkup) {
  std::vector<LoadVerdict> verdicts;
  verdicts.reserve(checkup.stalls.size());
  for (const Stall& stall : checkup.stalls) verdicts.push_back(JudgeStall(checkup.health, stall));
  for (const Pacing pacing : {Pacing::kOpenLoop, Pacing::kClosedLoop, Pacing::kNotKnown})
    if (const auto found = std::ranges::find(verdicts, pacing, &LoadVerdict::pacing); found != verdicts.end())
      return *found;
  return {.evidence = checkup.no_stall};
}

Reach ReachOf(const model::Catalogue& catalogue, const Checkup& checkup) {
  Reach reach;
  std::map<std::string, UnreachedPart> files;
  std::map<std::string, std::map<std::string, size_t>> functions;
  for (const auto& [id, site] : catalogue.sites) {
    if (!IsFaultSite(site)) continue;
    UnreachedPart& part = files.try_emplace(site.file, UnreachedPart{site.file}).first->second;
    ++reach.points;
    ++part.points;
    if (checkup.reached.contains(id)) continue;
    ++part.unreached;
    if (const model::Function* function = catalogue.Find(site.function)) ++functions[site.file][function->name];
    for (const EventReach& event : checkup.events)
      if (event.first.contains(id)) ++part.by_events[event.name];
  }
  for (auto& [file, part] : files) {
    reach.reached += part.points - part.unreached;
    for (const auto& [event, count] : part.by_events) reach.by_events += count;
    for (const auto& [name, count] : functions[file]) part.functions.push_back({name, count});
    std::ranges::stable_sort(part.functions, std::greater(), &UnreachedPart::Function::unreached);
    if (part.unreached > 0) reach.parts.push_back(std::move(part));
  }
  std::ranges::stable_sort(reach.parts, std::greater(), &UnreachedPart::unreached);
  return reach;
}

}  // namespace csnake::doctor
