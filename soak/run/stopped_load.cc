#include "soak/run/stopped_load.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include "soak/judge/judge.h"
#include "soak/judge/measures.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

// Of the lost health: offers that may stay without being requests, such as a load's own probes. A load whose requests
// go unanswered keeps about half of its messages.
constexpr double kStrayOffers = 0.15;

double RateOf(const auto& samples, uint64_t runner::Offers::* measure) {
  double offers = 0, length_ns = 0;
  for (const Sample& sample : samples) {
    offers += static_cast<double>(sample.offers.*measure);
    length_ns += static_cast<double>(sample.look.length_ns);
  }
  return length_ns > 0 ? offers * kSecond / length_ns : 0;
}

// The share of its usual offers that the load has made, by the measure that shows least. Absent: none shows anything.
std::optional<double> OfferedShare(const Started& started, std::span<const Sample> samples) {
  std::optional<double> least;
  for (const auto measure : {&runner::Offers::sent, &runner::Offers::messages})
    if (const double usual = RateOf(started.at_rest, measure); usual > 0) {
      const double share = RateOf(samples, measure) / usual;
      least = std::min(share, least.value_or(share));
    }
  return least;
}

// Such a load is under test itself, as a client library is.
bool LoadHasHooks(const runner::SoakState& state) {
  return std::ranges::any_of(state.processes, [&](const store::LiveProcess& process) {
    return std::ranges::count(state.of_load, process.pid) > 0;
  });
}

bool IsOutageOfRunningServers(const model::TrialRecord& record) {
  const model::Outcome outcome = Decide(record).value_or(TrialOutcome()).outcome;
  return (outcome == model::Outcome::kStayed || outcome == model::Outcome::kDown) && record.ending.empty() &&
         record.missing.empty() && record.unready.empty();
}

// Whether the last `length_ns` of `samples` have the `least` health. The trial tells how many sources report it.
bool Serves(const model::TrialRecord& trial, std::span<const Sample> samples, int64_t length_ns, double least) {
  model::TrialRecord record = trial;
  record.looks.resize(record.trigger_end = record.trigger_begin);
  record.released.reset();
  record.series.clear();
  record.margins.clear();
  for (const Sample& sample : samples) record.looks.push_back(sample.look);
  const Measures measures(record);
  const Span last = measures.Last(length_ns, measures.watch()).value_or(measures.watch());
  return measures.Health(last) >= least;
}

}  // namespace

model::Result<void> CheckLoad(Started& started, std::span<const Sample> samples, model::TrialRecord& record) {
  System& system = *started.system;
  const Measures measures(record);
  const Span late = measures.watch().Part(2, 3);
  if (measures.usual_health() <= 0 || late.begin == late.end || !IsOutageOfRunningServers(record) ||
      LoadHasHooks(system.state()))
    return {};
  const double health = measures.Health(late), served = health / measures.usual_health();
  const double lost = measures.ExpectedHealth() - health;
  const auto offers_less = [&](std::optional<double> share) {
    return share && *share <= served + kStrayOffers * (1 - served);
  };
  const auto offered = OfferedShare(started, samples.last(std::min(samples.size(), late.end - late.begin)));
  // An outage that loses less health is one of signals or of errors.
  if (lost <= std::max(measures.HealthNoise(late), kLeastLoss * measures.usual_health()) || !offered ||
      !offers_less(offered))
    return {};

  if (auto added = system.soak().AddFreshLoad(); !added) return added;
  const int64_t judged_ns = std::max(kSweepWindowNs, kTellingValues * measures.health_gap_ns());
  std::vector<Sample> beside;
  for (const int64_t end_ns = system.state().at_ns + started.soak->warmup_ns + 2 * judged_ns;
       system.state().at_ns < end_ns;) {
    auto sample = system.Look(false);
    if (!sample) return std::unexpected(sample.error());
    beside.push_back(*std::move(sample));
  }
  // A health that is asked of the servers includes what the first load still gets.
  const double beyond = started.soak->AsksForHealth() ? health : 0;
  // If the first load has resumed, it was waiting for a server that the copy has woken.
  if (offers_less(OfferedShare(started, beside)) &&
      Serves(record, beside, judged_ns, beyond + health + kHealthBack * lost))
    record.spoiled = fmt::format(
        "the load stopped offering requests: it made {:.0f} % of its usual ones, while the system served a second copy "
        "of it; let its clients survive each error, and give each of their waits a timeout",
        100 * *offered);
  return {};
}

}  // namespace csnake::soak
