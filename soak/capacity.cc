#include "soak/capacity.h"

#include <algorithm>
#include <cmath>

#include "soak/chores.h"
#include "soak/confirm.h"
#include "soak/levels.h"
#include "soak/signs.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Bound;
using model::Condition;
using model::Trial;

const Trial* ProbeOf(const Family& family, const Condition& condition) {
  const auto probe = std::ranges::find_if(family.capacity(), [&](const Trial* trial) {
    return trial->trigger.IsNothing() && trial->setup.condition == condition && trial->borne;
  });
  return probe == family.capacity().end() ? nullptr : *probe;
}

model::TrialPlan Probe(const Family& family, const Condition& condition) {
  return {family.With(condition), {}, model::TrialRole::kCapacity};
}

// A restart brings nearly everything, so only a stall or a pause tells what strain looks like. Where health shows the
// rest, only time-outs and limits do that end in an error: a check may merely log what was slow.
bool ShowsStrain(const Trial& stall, const model::Fault& fault) {
  const model::Trigger& trigger = stall.trigger;
  if (trigger.fault ? !IsWork(*trigger.fault) : trigger.event.empty() || trigger.length_ns == 0) return false;
  return std::ranges::count(stall.rose, fault) > 0 &&
         (!stall.health ||
          (!model::HasOutcomes(fault.kind) && std::ranges::count(stall.margins, fault, &model::Margin::fault) > 0));
}

// More load and faster clocks also bring chores that a few healthy seconds lack.
bool Fails(const Family& family, const Trial& probe) {
  const auto is_strain = [&, chores = ChoresOf(family.Under({}))](const model::Fault& fault) {
    return !chores.contains(fault) &&
           std::ranges::any_of(family.Under({}), [&](const Trial* stall) { return ShowsStrain(*stall, fault); });
  };
  return probe.outcome != model::Outcome::kRecovered || std::ranges::any_of(probe.failures, is_strain);
}

// Whether some busy loop has followed the rate. Then the requests were made, and the system did not serve them.
bool WasOffered(const Trial& probe, double factor) {
  return std::ranges::any_of(probe.extra, [&](const model::ExtraWork& loop) {
    const double usual = loop.usual * static_cast<double>(probe.watched_ns) / kSecond;
    return usual >= kTellingIterations && usual + loop.iterations >= kKeepsUp * factor * usual;
  });
}

class RateSearch {
 public:
  RateSearch(const Family& family, const Trial& base, const Trial& half)
      : family_(family), base_(*base.borne), follows_(half.borne->load < kHealthBack * base_.load) {}

  void Run(Capacity& capacity) const {
    int64_t fails = 0;
    for (capacity.rate = capacity.today;;) {
      const auto carried = static_cast<double>(capacity.rate);
      if (fails > 0 && static_cast<double>(fails) <= kCapacityRatio * carried) return;
      const int64_t rate =
          RoundLevel(fails == 0 ? kRateStep * carried : std::sqrt(carried * static_cast<double>(fails)));
      if (rate <= capacity.rate || rate == fails) return;
      if (static_cast<double>(rate) > kMostRate * base_.rate_today) {
        capacity.bound = Bound::kNone;
        return;
      }
      const Trial* probe = ProbeOf(family_, {.rate = rate});
      if (probe == nullptr) {
        capacity.missing = Probe(family_, {.rate = rate});
        return;
      }
      const auto bound = BoundOf(*probe);
      (bound ? fails : capacity.rate) = rate;
      capacity.bound = bound.value_or(capacity.bound);
    }
  }

 private:
  // Absent: the soak carries this rate.
  std::optional<Bound> BoundOf(const Trial& probe) const {
    const double factor = static_cast<double>(probe.setup.condition.rate) / base_.rate_today;
    const bool fails = Fails(family_, probe);
    if (probe.borne->bound == Bound::kMachine) return Bound::kMachine;
    if (!fails && probe.borne->load >= kKeepsUp * (follows_ ? factor : 1) * base_.load) return std::nullopt;
    return fails || !follows_ || WasOffered(probe, factor) ? Bound::kSystem : Bound::kLoadTool;
  }

  const Family& family_;
  model::Borne base_;
  bool follows_;  // Health is a throughput, and no share.
};

}  // namespace

Capacity CapacityOf(const Family& family) {
  const Trial* base = ProbeOf(family, {});
  if (base == nullptr) return {.missing = Probe(family, {})};
  Capacity capacity{.today = std::llround(base->borne->rate_today)};
  if (base->outcome != model::Outcome::kRecovered || capacity.today < 2) return capacity;
  const Condition half{.rate = capacity.today / 2};
  if (const Trial* probe = ProbeOf(family, half))
    RateSearch(family, *base, *probe).Run(capacity);
  else
    capacity.missing = Probe(family, half);
  return capacity;
}

Condition AtClocks(int factor, double rate) {
  return {.rate = factor > 1 ? std::llround(factor * rate) : 0, .clock_factor = factor};
}

Clocks ClocksOf(const Family& family, double rate) {
  const Trial* base = ProbeOf(family, {});
  if (base == nullptr) return {.missing = Probe(family, {})};
  Clocks clocks;
  double each = 0;  // The processors that each further multiple of its speed takes.
  for (const int factor : kClockFactors) {
    const Condition faster = AtClocks(factor, rate);
    // A system that needs the machine alone for its faster clocks saves no time.
    const double most = std::max(kAloneProcessors, kMoved * base->borne->processors);
    if (base->borne->processors + each * (factor - 1) > most) break;
    const Trial* probe = ProbeOf(family, faster);
    if (probe == nullptr) return {Probe(family, faster), clocks.factor};
    each = (probe->borne->processors - base->borne->processors) / (factor - 1);
    // Health that grows with the rate is a throughput, and has to grow as much.
    const bool grows = rate > 0 && kHealthBack * probe->borne->load > base->borne->load;
    if (probe->borne->processors > most || Fails(family, *probe) ||
        probe->borne->load < kHealthBack * (grows ? factor : 1) * base->borne->load ||
        FailsByItself(family.Under(faster)))
      break;
    clocks.factor = factor;
  }
  return clocks;
}

double ProcessorsAt(const Family& family, const Condition& condition) {
  if (condition.clock_factor > 1) return 0;  // ClocksOf() has seen to that.
  const int64_t rate = condition.rate;
  double known = 0, processors = 0;
  for (const Trial* probe : family.capacity()) {
    if (!probe->borne || probe->setup.condition.clock_factor > 1) continue;
    const int64_t own = probe->setup.condition.rate;
    const double level = own > 0 ? static_cast<double>(own) : probe->borne->rate_today;
    if (level <= known || level > static_cast<double>(rate)) continue;
    known = level;
    processors = probe->borne->processors * static_cast<double>(rate) / level;
  }
  return processors;
}

}  // namespace csnake::soak
