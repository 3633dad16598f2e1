#include "soak/follow/size.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "model/disturb/stress.h"
#include "soak/evidence/confirm.h"
#include "soak/follow/shrink.h"
#include "soak/judge/levels.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::kLargerTimes;
using model::Trial;
using SizeResult = model::SizeCheck::Result;

// A transfer that fits into socket buffers looks finished to its sender at once, and so may fire timeouts that a large transfer
// does not. Linux buffers up to 10 MB on a connection.
constexpr double kBufferedBytes = 10e6;
constexpr int64_t kBeyondBuffersTimes = kLargerTimes * kLargerTimes;

bool LacksTrial(const Sized& sized) { return sized.check.result == SizeResult::kOpen && !sized.next; }

class SizeTest {
 public:
  SizeTest(const Table& table, const Scenario& outage)
      : table_(table), outage_(outage), edge_(ShrinkStress(table, outage)), signature_(table.OutageOf(outage)) {
    for (const Trial* trial : table.Row(outage.condition, outage.trigger))
      if (trial->trigger == outage.trigger && trial->knocked_out.empty() && model::Persists(trial->outcome))
        stayed_ = trial;
    for (const Trial* trial : table.larger()) {
      const model::Condition& larger = trial->setup.condition;
      if (larger.slowed != outage.condition.slowed || larger.slowed_in != outage.condition.slowed_in ||
          !SameTrigger(trial->trigger, outage.trigger))
        continue;
      if (IsFair(larger.cost_ns, kLargerTimes)) (HasMoreLoad(*trial) ? loaded_ : aged_).push_back(trial);
      if (IsOfSecondSize(larger.cost_ns)) beyond_buffers_.push_back(trial);
    }
  }

  Sized Run(const std::optional<Size>& today) const {
    Sized first = AtFirstSize(today);
    if (!first.check.Holds() || first.check.larger.scales.empty() || !FitsIntoBuffers() ||
        !IsOfSecondSize(CostNs(kBeyondBuffersTimes)))
      return first;
    Sized second = Judge(beyond_buffers_, kBeyondBuffersTimes);
    if (second.check.result == SizeResult::kNotPossible) return first;
    if (LacksTrial(second) && today)
      second.next = Plan(*today, kBeyondBuffersTimes, first.check.has_more_load, beyond_buffers_);
    second.stayed.insert(second.stayed.end(), first.stayed.begin(), first.stayed.end());
    return second;
  }

 private:
  Sized AtFirstSize(const std::optional<Size>& today) const {
    if (stayed_ == nullptr || !IsFair(CostNs(kLargerTimes), kLargerTimes))
      return {{edge_.next ? SizeResult::kOpen : SizeResult::kNotPossible}};
    const bool has_rate = !loaded_.empty() || (today && today->rate > 0 && aged_.empty());
    for (const Trials* trials : {&loaded_, &aged_}) {
      if (trials == &loaded_ && !has_rate) continue;
      Sized sized = Judge(*trials, kLargerTimes);
      if (LacksTrial(sized) && today) sized.next = Plan(*today, kLargerTimes, trials == &loaded_, *trials);
      if (sized.check.result != SizeResult::kNotPossible) return sized;
    }
    return {{SizeResult::kNotPossible}};
  }

  bool FitsIntoBuffers() const {
    const model::Condition& slowed = outage_.condition;
    const disturb::Stress* stress = disturb::StressOf(disturb::SlowedSite(slowed, {}));
    const double pieces = static_cast<double>(slowed.recovery_ns) / static_cast<double>(slowed.cost_ns);
    return stress != nullptr && stress->unit == disturb::Stress::Unit::kSpeed && pieces > 0 &&
           kLargerTimes * pieces * model::kActivityBytes < kBufferedBytes;
  }

  int64_t ThresholdNs() const { return edge_.levels.fails() > 0 ? edge_.levels.fails() : outage_.condition.cost_ns; }

  // The soak itself has to survive the cost, and the larger system has to be at least as busy as at the threshold.
  bool IsFair(int64_t cost_ns, int64_t times) const {
    return cost_ns <= edge_.levels.holds() &&
           static_cast<double>(times * cost_ns) >= kKeepsUp * static_cast<double>(ThresholdNs());
  }

  bool IsOfSecondSize(int64_t cost_ns) const {
    return IsFair(cost_ns, kBeyondBuffersTimes) && !IsFair(cost_ns, kLargerTimes);
  }

  // Chance decides at the threshold, so a recovery is slowed somewhat more. A steady cost could then overload the system.
  int64_t CostNs(int64_t times) const {
    const double beyond_ns = outage_.condition.recovery_ns > 0 ? kOutlasts * static_cast<double>(ThresholdNs()) : 0;
    const double cost_ns =
        std::max(beyond_ns, static_cast<double>(outage_.condition.cost_ns)) / static_cast<double>(times);
    return std::min(edge_.levels.holds() * kLargerTimes / times, RoundLevel(cost_ns));
  }

  bool HasMoreLoad(const Trial& trial) const { return trial.setup.condition.rate > outage_.condition.rate; }

  // A system that cannot carry the higher rate would stay down for that reason, or recover without more work.
  Match Shows(const Trial& trial, int64_t times) const {
    if (HasMoreLoad(trial) && trial.health && stayed_->health &&
        trial.health->before < kHealthBack * static_cast<double>(times) * stayed_->health->before)
      return Match::kUnknown;
    const Match match = table_.Shows(signature_, trial);
    // A larger system does more work anyway, so extra work alone does not repeat an outage that cost the service level.
    if (match == Match::kSame && HasLostHealth(*stayed_) && !HasLostHealth(trial)) return Match::kGone;
    return match == Match::kSame && FeedsSlowedLoop(*stayed_) && !FeedsSlowedLoop(trial) ? Match::kUnknown : match;
  }

  // A recovery refutes the outage only if the system was larger where it counts. A scale is the user's word for that.
  bool HasMoreWork(const Trial& trial) const {
    if (!trial.setup.condition.scales.empty()) return true;
    if (outage_.condition.recovery_ns == 0) return HasMoreLoad(trial);
    const model::ExtraWork* work = FindExtra(trial, outage_.condition.slowed);
    const double usual = edge_.vulnerability.value_or(model::Vulnerability()).iterations;
    return work != nullptr && usual > 0 && work->iterations >= kMoved * usual;
  }

  // A larger system may fail by itself, for example once its periodic saves fill the device. So `stayed` counts only beside a
  // healthy control of its size and age. Absent: it has that control.
  std::optional<Sized> DoubtOn(const Trial& stayed) const {
    const Trials& controls = table_.Controls(stayed.setup.condition);
    const auto spoils = [&](const Trial* one) {
      return table_.Shows({}, *one) == Match::kUnknown || ShowsToo(*one, stayed);
    };
    if (std::ranges::any_of(controls, spoils)) return Sized{{SizeResult::kNotPossible}};
    const auto is_as_old = [&](const Trial* one) {
      return ControlNs(one->trigger.length_ns, {&stayed}) == one->trigger.length_ns;
    };
    if (std::ranges::any_of(controls, is_as_old)) return std::nullopt;
    const model::Trigger wait{.length_ns = ControlNs(0, {&stayed})};
    return Sized{.next = table_.Next({stayed.setup, wait, model::TrialRole::kControl, {}, 0, stayed.clock})};
  }

  // Chance decides which of equal nodes serves a recovery, so it takes two recoveries, and an idle stress is repeated.
  Sized Judge(const Trials& trials, int64_t times) const {
    const auto ends = [&](SizeResult result, const Trial& trial) {
      const disturb::Stress* stress = disturb::StressOf(disturb::SlowedSite(outage_.condition, {}));
      return Sized{{result, trial.setup.condition, HasMoreLoad(trial),
                    result == SizeResult::kDisappears && stress != nullptr && ThresholdNs() > stress->throttled_ns}};
    };
    int recovered = 0, unknown = 0;
    for (const Trial* trial : trials) {
      if (Shows(*trial, times) != Match::kSame || IsBrief(*trial)) continue;
      if (const std::optional<Sized> doubt = DoubtOn(*trial)) return *doubt;
      return {.check = ends(SizeResult::kHolds, *trial).check, .stayed = {trial}};
    }
    for (const Trial* trial : trials) {
      const Match match = Shows(*trial, times);
      if (match == Match::kSame) continue;  // Only a full window shows that it stays down.
      if (match != Match::kGone)
        unknown += trial->caveat == model::Caveat::kIdleStress || trial->is_void ? 1 : kFresh;
      else if (!HasMoreWork(*trial))
        return ends(SizeResult::kNoMoreWork, *trial);
      else if (++recovered == kFewFresh)
        return ends(SizeResult::kDisappears, *trial);
    }
    return {{unknown >= kFresh ? SizeResult::kNotPossible : SizeResult::kOpen}};
  }

  model::TrialPlan Plan(const Size& today, int64_t times, bool has_more_load, const Trials& made) const {
    model::Condition larger = outage_.condition;
    model::Trigger trigger = outage_.trigger;
    larger.cost_ns = CostNs(times);
    larger.scales.insert(today.scales.begin(), today.scales.end());
    for (auto& [name, value] : larger.scales) value *= times;
    if (has_more_load)
      larger.rate = larger.rate > 0 ? times * larger.rate : std::llround(static_cast<double>(times) * today.rate);
    else if (!stayed_->fixed_length && !trigger.fault && larger.recovery_ns > 0)
      trigger.length_ns = std::max(trigger.length_ns, std::min(kLongestAbsenceNs, times * trigger.length_ns));
    std::vector<model::TrialPlan> plans;
    AddPlans({table_.With(larger), trigger, model::TrialRole::kLarger, {}, 0, stayed_->clock}, 1, made, plans);
    return plans.front();
  }

  const Table& table_;
  const Scenario& outage_;
  Edge edge_;
  Signature signature_;
  const Trial* stayed_ = nullptr;
  Trials loaded_;  // With a higher rate,
  Trials aged_;    // and without.
  Trials beyond_buffers_;
};

}  // namespace

Sized CheckSize(const Table& table, const Scenario& outage, const std::optional<Size>& today) {
  return SizeTest(table, outage).Run(today);
}

}  // namespace csnake::soak
