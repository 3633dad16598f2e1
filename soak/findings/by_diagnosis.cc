#include "soak/findings/by_diagnosis.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <tuple>
#include <utility>
#include <vector>

#include "model/trials/cause.h"
#include "model/trials/diagnosis_key.h"

namespace csnake::soak {
namespace {

using model::Confirmation;
using model::Kinship;

Kinship KinshipOf(const model::Catalogue& catalogue, const auto& one, const auto& other) {
  const auto first = model::KeyOf(catalogue, one.diagnosis);
  const auto second = model::KeyOf(catalogue, other.diagnosis);
  return first && second ? model::KinshipInOneBuild(*first, *second) : Kinship::kUnknown;
}

// Removes the variants that have another flaw, and returns them. Where both have a line, ablations have grouped them.
std::vector<Confirmation> SplitOff(const model::Catalogue& catalogue, Confirmation& leader) {
  const auto apart = std::ranges::stable_partition(leader.variants, [&](const Confirmation& variant) {
    return (model::CauseOf(leader) && model::CauseOf(variant)) ||
           KinshipOf(catalogue, leader, variant) != Kinship::kOther;
  });
  std::vector<Confirmation> own(std::make_move_iterator(apart.begin()), std::make_move_iterator(apart.end()));
  leader.variants.erase(apart.begin(), apart.end());
  for (Confirmation& variant : own) {
    const model::Condition& condition = variant.setup.condition;
    if (condition == leader.setup.condition)
      std::erase_if(leader.others, [&](const model::Trigger& one) { return SameTrigger(one, variant.trigger); });
    std::erase(leader.other_conditions, condition);
    variant.split_from = std::make_shared<const Confirmation>(leader);
  }
  return own;
}

// The scenario that counts most leads, so that no finding hides one that would fail a gate.
auto WeightOf(const Confirmation* outage) {
  return std::tuple(outage->IsNote(), outage->IsConditional(), outage->BeginsUnderStress(), !model::CauseOf(*outage));
}

void Absorb(Confirmation other, Confirmation& leader) {
  const model::Condition& own = leader.setup.condition;
  const model::Condition& condition = other.setup.condition;
  if (condition == own) {
    other.others.insert(other.others.begin(), other.trigger);
    for (const model::Trigger& trigger : other.others)
      if (!SameTrigger(trigger, leader.trigger) && std::ranges::count(leader.others, trigger) == 0)
        leader.others.push_back(trigger);
    other.others.clear();
  } else if (!own.IsNone() && condition.slowed && condition.slowed != own.slowed &&
             std::ranges::count(leader.other_conditions, condition.slowed, &model::Condition::slowed) == 0) {
    leader.other_conditions.push_back(condition);
  }
  std::vector<Confirmation> variants = std::exchange(other.variants, {});
  leader.variants.push_back(std::move(other));
  std::ranges::move(variants, std::back_inserter(leader.variants));
}

void JoinOutages(const model::Catalogue& catalogue, std::vector<Confirmation>& outages) {
  std::vector<Confirmation*> by_weight;
  by_weight.reserve(outages.size());
  for (Confirmation& outage : outages) by_weight.push_back(&outage);
  std::ranges::stable_sort(by_weight, {}, WeightOf);
  std::vector<Confirmation*> leaders;
  for (Confirmation* outage : by_weight) {
    const auto leader = std::ranges::find_if(leaders, [&](const Confirmation* one) {
      return AsConfigured(one->setup) == AsConfigured(outage->setup) &&
             KinshipOf(catalogue, *one, *outage) == Kinship::kSame;
    });
    if (leader == leaders.end() || model::CauseOf(*outage))
      leaders.push_back(outage);
    else
      Absorb(std::move(*outage), **leader);
  }
  std::ranges::sort(leaders);  // Back into the order of `outages`.
  std::vector<Confirmation> joined;
  joined.reserve(leaders.size());
  for (Confirmation* leader : leaders) joined.push_back(std::move(*leader));
  outages = std::move(joined);
}

void JoinPermanentFailures(const model::Catalogue& catalogue, std::vector<model::Damage>& failures) {
  std::vector<model::Damage> joined;
  for (model::Damage& failure : failures) {
    const auto leader = std::ranges::find_if(joined, [&](const model::Damage& one) {
      return one.setup == failure.setup && KinshipOf(catalogue, one, failure) == Kinship::kSame;
    });
    if (leader == joined.end() || !failure.prevented_by.empty())
      joined.push_back(std::move(failure));
    else
      leader->others.push_back(failure.trigger);
  }
  failures = std::move(joined);
}

}  // namespace

void GroupByDiagnosis(const model::Catalogue& catalogue, Conclusions& conclusions) {
  std::vector<Confirmation> outages;
  for (Confirmation& outage : conclusions.confirmed) {
    std::vector<Confirmation> own = SplitOff(catalogue, outage);
    outages.push_back(std::move(outage));
    std::ranges::move(own, std::back_inserter(outages));
  }
  JoinOutages(catalogue, outages);
  // As in Conclude(). The lifting of a stress does not count, because the order decides which outage gets a cycle's id.
  std::ranges::stable_sort(outages, {}, [](const Confirmation& outage) {
    const double share = outage.vulnerability ? outage.vulnerability->Share() : 0;
    return outage.BeginsUnderStress() ? share : -1;
  });
  conclusions.confirmed = std::move(outages);
  JoinPermanentFailures(catalogue, conclusions.damage);
}

}  // namespace csnake::soak
