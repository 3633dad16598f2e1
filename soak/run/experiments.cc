#include "soak/run/experiments.h"

#include <algorithm>
#include <span>
#include <utility>

namespace csnake::soak {
namespace {

using model::Remedy;
using model::RemedyKind;
using model::Result;

constexpr int kPartsOfRound = 8;

// Where rounds overlap, their period tells nothing about the length of one.
int64_t PeriodNsOf(const model::Diagnosis& observed) { return observed.overlaps ? 0 : observed.period_ns; }

// The round that was under way when the help came may be the one that succeeds.
Helped HelpedSince(Instance& instance, int64_t since_ns) {
  Observed observed = instance.Read();
  const Period period{std::max(observed.trigger_ns, since_ns), observed.watch.end_ns};
  return {std::move(observed), period};
}

// A round that is under way when the load stops may be lost already, so the load stays away for a second one. The first
// instance finds out how long a backlog takes, and later ones get that length.
Result<void> AwaitWithoutLoad(const Laboratory& laboratory, Instance& instance, const model::Diagnosis& observed,
                              Remedy& remedy) {
  if (remedy.length_ns > 0) return instance.Wait(remedy.length_ns);
  const int64_t begin_ns = instance.now_ns();
  auto good = instance.Wait(laboratory.RoundNs(2 * PeriodNsOf(observed)));
  if (good && observed.shape == model::Shape::kOverloaded)
    good = instance.AwaitIdle(laboratory.FullWindow(AsConfigured(observed.setup)).horizon_ns);
  remedy.length_ns = instance.now_ns() - begin_ns;
  return good;
}

// Returns whether the instance has recovered.
Result<bool> Treat(const Laboratory& laboratory, Instance& instance, const model::Diagnosis& observed, Remedy& remedy) {
  const int64_t round_ns = laboratory.RoundNs(PeriodNsOf(observed));
  auto begun = instance.examination().Begin(remedy);
  // A connection may be open for only a part of each round.
  for (int parts = 0; parts < kPartsOfRound && !begun && begun.error().code == model::Code::kNotFound; ++parts) {
    if (auto good = instance.Wait(round_ns / kPartsOfRound); !good) return std::unexpected(good.error());
    begun = instance.examination().Begin(remedy);
  }
  if (!begun) {
    if (remedy.of == 0) remedy.not_tried = begun.error().message;
    return false;
  }
  if (remedy.kind == RemedyKind::kPauseLoad || remedy.kind == RemedyKind::kStopLoad) {
    const auto good = AwaitWithoutLoad(laboratory, instance, observed, remedy);
    instance.examination().Finish(remedy);
    if (!good) return std::unexpected(good.error());
  }
  instance.BeginWindow();
  // The calm time outlasts a round, or a loop that only rests between its rounds would pass for cured.
  const model::Window full = laboratory.FullWindow(laboratory.outage().shown.setup);
  const auto verdict =
      instance.Judge({round_ns, round_ns + (round_ns / 4), std::max(2 * round_ns, full.horizon_ns), true});
  if (!verdict) return std::unexpected(verdict.error());
  ++remedy.of;
  if (!laboratory.IsBack(*verdict)) {
    remedy.watched_ns = remedy.watched_ns == 0 ? verdict->watched_ns : std::min(remedy.watched_ns, verdict->watched_ns);
    return false;
  }
  ++remedy.recovered;
  remedy.back_ns = std::max(remedy.back_ns, verdict->recovery_ns);
  return true;
}

// An outage that ends by itself would make any remedy look good. So instances that were left alone must have been down
// when the treated one was back. Stored trials are such instances, and another is made only if none lasted long enough.
Result<model::StayedDown> Untreated(Laboratory& laboratory, int64_t first_ns, int64_t treated_ns, int64_t back_ns) {
  model::StayedDown untreated{.watched_ns = back_ns};
  const auto add = [&](bool is_down) { untreated.down += is_down ? 1 : 0, ++untreated.of; };
  const bool is_like_trials = !laboratory.lifts_stress();
  if (is_like_trials && first_ns >= back_ns) add(true);
  for (const model::Trial& trial : is_like_trials ? laboratory.outage().alike : std::span<const model::Trial>())
    if (laboratory.IsBack(trial) ? trial.recovery_ns > treated_ns : trial.watched_ns >= back_ns && !trial.is_void)
      add(!laboratory.IsBack(trial) || trial.recovery_ns > back_ns);
  for (const int64_t healed_ns : is_like_trials ? laboratory.HealedAfter() : std::vector<int64_t>())
    if (healed_ns > treated_ns) add(healed_ns > back_ns);
  if (untreated.of > 0) return untreated;
  const auto instance = laboratory.OpenFailed(treated_ns);
  if (!instance) return std::unexpected(instance.error());
  if (!*instance) return untreated;
  return laboratory.StaysDown(**instance, back_ns).transform([&](bool is_down) {
    add(is_down);
    return untreated;
  });
}

}  // namespace

Result<std::optional<Helped>> FindCure(Laboratory& laboratory, std::unique_ptr<Instance> failed, int64_t untreated_ns,
                                       model::Diagnosis& diagnosis) {
  const int64_t first_ns = failed ? untreated_ns : 0, round_ns = laboratory.RoundNs(PeriodNsOf(diagnosis));
  for (Remedy& planned : std::exchange(diagnosis.remedies, {})) {
    if (!failed) {
      auto next = laboratory.OpenFailed(round_ns);
      if (!next) return std::unexpected(next.error());
      failed = *std::move(next);
      if (!failed) return model::Fail(model::Code::kUnavailable, "the outage did not occur again");
    }
    auto has_worked = Treat(laboratory, *failed, diagnosis, planned);
    if (!has_worked) return std::unexpected(has_worked.error());
    Remedy& remedy = diagnosis.remedies.emplace_back(std::move(planned));
    if (!*has_worked) continue;
    failed.reset();
    auto second = laboratory.OpenFailed(round_ns);
    if (!second) return std::unexpected(second.error());
    failed = *std::move(second);
    if (!failed) continue;
    const int64_t treated_ns = failed->WatchedNs(), since_ns = failed->now_ns() - round_ns;
    has_worked = Treat(laboratory, *failed, diagnosis, remedy);
    if (!has_worked) return std::unexpected(has_worked.error());
    if (!*has_worked) continue;
    Helped cured = HelpedSince(*failed, since_ns);
    failed.reset();
    const auto untreated =
        Untreated(laboratory, first_ns, treated_ns, treated_ns + remedy.length_ns + remedy.back_ns + round_ns);
    if (!untreated) return std::unexpected(untreated.error());
    diagnosis.untreated = *untreated;
    if (untreated->of == 0 || untreated->down < untreated->of) continue;
    diagnosis.cure = diagnosis.remedies.size() - 1;
    return cured;
  }
  return std::nullopt;
}

Result<std::optional<Helped>> LiftStress(Laboratory& laboratory, model::StayedDown& lifted) {
  const int64_t round_ns = laboratory.RoundNs();
  while (lifted.of < 2) {
    const auto failed = laboratory.OpenFailed(round_ns);
    if (!failed) return std::unexpected(failed.error());
    if (!*failed || !(*failed)->record().ending.empty()) break;  // A soak that has ended has nothing to lift.
    Instance& instance = **failed;
    const int64_t since_ns = instance.now_ns() - round_ns;
    instance.LiftStress();
    instance.BeginWindow();
    const auto verdict = instance.Judge(laboratory.FullWindow(instance.record().plan.setup));
    if (!verdict) return std::unexpected(verdict.error());
    ++lifted.of;
    if (laboratory.IsBack(*verdict)) return HelpedSince(instance, since_ns);
    lifted.watched_ns = ++lifted.down == 1 ? verdict->watched_ns : std::min(lifted.watched_ns, verdict->watched_ns);
  }
  return std::nullopt;
}

}  // namespace csnake::soak
