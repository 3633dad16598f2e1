#include "soak/run/experiments.h"

#include <algorithm>
#include <atomic>
#include <future>
#include <span>
#include <utility>
#include <vector>

#include "soak/tuning.h"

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

// A timer spaces retries by seconds. Failures that come faster are those of a backlog, also where no queue was seen.
bool MayHaveBacklog(const model::Diagnosis& observed) {
  return observed.shape == model::Shape::kOverloaded ||
         (observed.shape == model::Shape::kRepeats && observed.period_ns < kQuietNs);
}

// A round that is under way when the load stops may be lost already, so the load stays away for a second one. The first
// instance finds out how long a backlog takes, and later ones get that length.
Result<void> AwaitWithoutLoad(const Laboratory& laboratory, Instance& instance, const model::Diagnosis& observed,
                              Remedy& remedy) {
  if (remedy.length_ns > 0) return instance.Wait(remedy.length_ns);
  const int64_t begin_ns = instance.now_ns();
  auto good = instance.Wait(laboratory.RoundNs(2 * PeriodNsOf(observed)));
  if (good && MayHaveBacklog(observed))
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
  const int64_t calm_ns = laboratory.CalmNs(PeriodNsOf(observed));
  const auto verdict = instance.Judge({calm_ns, calm_ns + (calm_ns / 4), std::max(2 * calm_ns, full.horizon_ns), true});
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
    if (const auto is_down = WasDownAt(laboratory.outage(), trial, treated_ns, back_ns)) add(*is_down);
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

Result<std::unique_ptr<Instance>> AnotherFailed(Laboratory& laboratory, const model::Diagnosis& observed) {
  auto failed = laboratory.OpenFailed(laboratory.RoundNs(PeriodNsOf(observed)));
  if (failed && !*failed) return model::Fail(model::Code::kUnavailable, "the outage did not occur again");
  return failed;
}

// The restarts of nodes get an instance of their own, while the first one gets the gentler remedies.
class Restarts {
 public:
  Restarts(Laboratory& laboratory, const model::Diagnosis& observed, std::vector<Remedy> planned)
      : made_(
            std::async(std::launch::async, &Restarts::Try, this, std::ref(laboratory), observed, std::move(planned))) {}
  Restarts(const Restarts&) = delete;
  Restarts& operator=(const Restarts&) = delete;
  ~Restarts() { EndSoon(); }

  void EndSoon() { ends_ = true; }
  // They end with the first that works, or before one that has gone wrong. The caller tries the others.
  std::vector<Remedy> Tried() { return made_.get(); }

 private:
  std::vector<Remedy> Try(Laboratory& laboratory, const model::Diagnosis& observed,
                          std::vector<Remedy> remedies) const {
    const auto failed = AnotherFailed(laboratory, observed);
    size_t tried = 0;
    while (failed && tried < remedies.size() && !ends_) {
      const auto has_worked = Treat(laboratory, **failed, observed, remedies[tried]);
      if (has_worked) ++tried;
      if (!has_worked || *has_worked) break;
    }
    remedies.resize(tried);
    return remedies;
  }

  std::atomic<bool> ends_ = false;
  std::future<std::vector<Remedy>> made_;
};

// Tries a remedy that has worked once on a second instance. `failed` becomes that instance if it stays down.
Result<std::optional<Helped>> Confirm(Laboratory& laboratory, std::unique_ptr<Instance>& failed, int64_t first_ns,
                                      model::Diagnosis& diagnosis) {
  const int64_t round_ns = laboratory.RoundNs(PeriodNsOf(diagnosis));
  Remedy& remedy = diagnosis.remedies.back();
  failed.reset();
  auto second = laboratory.OpenFailed(round_ns);
  if (!second) return std::unexpected(second.error());
  failed = *std::move(second);
  if (!failed) return std::nullopt;
  const int64_t treated_ns = failed->WatchedNs(), since_ns = failed->now_ns() - round_ns;
  const auto has_worked = Treat(laboratory, *failed, diagnosis, remedy);
  if (!has_worked) return std::unexpected(has_worked.error());
  if (!*has_worked) return std::nullopt;
  Helped cured = HelpedSince(*failed, since_ns);
  failed.reset();
  const auto untreated =
      Untreated(laboratory, first_ns, treated_ns, treated_ns + remedy.length_ns + remedy.back_ns + round_ns);
  if (!untreated) return std::unexpected(untreated.error());
  diagnosis.untreated = *untreated;
  if (untreated->of == 0 || untreated->down < untreated->of) return std::nullopt;
  diagnosis.cure = diagnosis.remedies.size() - 1;
  return cured;
}

}  // namespace

Result<std::optional<Helped>> FindCure(Laboratory& laboratory, std::unique_ptr<Instance> failed, int64_t untreated_ns,
                                       bool in_parallel, model::Diagnosis& diagnosis) {
  const int64_t first_ns = failed ? untreated_ns : 0;
  std::vector<Remedy> planned = std::exchange(diagnosis.remedies, {});
  const auto harsh = std::ranges::find_if(planned, [](const Remedy& one) { return one.kind >= RemedyKind::kRestart; });
  auto untried = planned.begin();
  std::optional<Restarts> restarts;
  if (in_parallel && harsh != planned.end()) restarts.emplace(laboratory, diagnosis, std::vector(harsh, planned.end()));
  for (auto next = planned.begin(); next != planned.end(); ++next) {
    if (next == harsh && restarts) {
      failed.reset();
      untried = std::ranges::copy(restarts->Tried(), harsh).out;
    }
    if (next >= untried) {
      auto instance = failed ? std::move(failed) : AnotherFailed(laboratory, diagnosis);
      if (!instance) return std::unexpected(instance.error());
      failed = *std::move(instance);
      if (const auto good = Treat(laboratory, *failed, diagnosis, *next); !good) return std::unexpected(good.error());
    }
    if (diagnosis.remedies.emplace_back(*next).recovered == 0) continue;
    if (restarts) restarts->EndSoon();
    if (auto cured = Confirm(laboratory, failed, first_ns, diagnosis); !cured || *cured) return cured;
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
