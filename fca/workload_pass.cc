#include "fca/workload_pass.h"

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

#include "fca/occurrences.h"
#include "fca/polling.h"
#include "model/code/work.h"

namespace csnake::fca {
namespace {

// States of the injection runs that are evidence of the effect.
StateSet ExtraStates(UnitId unit, std::span<const RunSummary> profile, std::span<const RunSummary> injected) {
  StateSet all;
  StateSet known;
  for (const RunSummary& run : injected)
    if (run.CountOf(unit) > 0) all.Merge(run.samples[unit].states);
  for (const RunSummary& run : profile)
    if (const Sample* sample = run.Find(unit)) known.Merge(sample->states);
  StateSet extra{{}, all.complete};
  std::ranges::set_difference(all.states, known.states, std::back_inserter(extra.states));
  return extra.states.empty() ? all : extra;
}

// When the unit was first seen, since the process began: the median of the runs that show it, 0 if none does.
int64_t MedianFirst(std::span<const RunSummary> runs, UnitId unit) {
  std::vector<double> firsts;
  for (const RunSummary& run : runs)
    if (run.CountOf(unit) > 0) firsts.push_back(static_cast<double>(run.samples[unit].first_ns));
  return static_cast<int64_t>(Median(firsts));
}

auto KeyOf(const GatheredExperiment& one) { return std::pair(one.tested.fault, one.tested.dose); }

}  // namespace

WorkloadPass::WorkloadPass(const model::Catalogue& catalogue, Gathered& gathered, bool has_driver)
    : gathered_(gathered),
      has_driver_(has_driver),
      numbers_(gathered.tables),
      summarizer_(catalogue, numbers_, gathered.unstable_terms),
      profile_(gathered.tables, summarizer_),
      nesting_(gathered.tables, gathered.nests) {}

void WorkloadPass::Add(const model::Run& run) {
  if (error_ || !TakesPart(run)) return;
  if (const auto good = run.fault ? AddInjection(run) : AddPlain(run); !good) error_ = good.error();
}

model::Result<void> WorkloadPass::Summarize(const model::Run& run, RunSummary& summary, BatchShape& shape) {
  auto good = summarizer_.Summarize(run, summary, [&](const LoopSeen& loop) {
    nesting_.Add(loop);
    shape.Add(loop);
    times_.Add(run, loop.key.site, loop.observation);
  });
  gathered_.occurred.resize(gathered_.tables.units.size());
  for (const UnitId unit : summary.seen)
    if (summary.CountOf(unit) > 0) gathered_.occurred[unit] = 1;
  return good;
}

model::Result<void> WorkloadPass::AddPlain(const model::Run& run) {
  if (open_)
    return model::Fail(model::Code::kCorrupt,
                       "analysing " + run.workload + ": a profile run was read after an injection run");
  RunSummary summary;
  auto good = Summarize(run, summary, plain_shape_);
  profile_.Add(std::move(summary));
  headroom_.AddBaseline(run);
  return good;
}

model::Result<void> WorkloadPass::AddInjection(const model::Run& run) {
  const model::Fault fault = run.fault.value_or(model::Fault{});
  const std::pair key(fault, run.dose);
  if (open_ && key < KeyOf(*open_))
    return model::Fail(model::Code::kCorrupt, "analysing " + run.workload + ": experiments were not read in order");
  if (open_ && key != KeyOf(*open_)) {
    CloseExperiment(*std::move(open_));
    open_.reset();
  }
  GatheredExperiment& open = open_ ? *open_ : open_.emplace();
  open.tested.fault = fault;
  open.tested.dose = run.dose;
  ++open.tested.runs;
  open.tested.injected += model::IsError(fault.kind) ? static_cast<double>(run.injection.fired)
                                                     : static_cast<double>(run.injection.slept_ns) * 1e-9;
  summarizer_.AddContexts(run.injection, cause_states_);
  headroom_.AddDelayed(run, open.headroom);
  if (group_runs_ == group_.size()) group_.emplace_back();
  RunSummary& summary = group_[group_runs_++];
  auto good = Summarize(run, summary, shape_);
  if (run.repeat == 0 && run.body_ns > 0) open.stretches = profile_.StretchesOf(summary, fault.site);
  return good;
}

void WorkloadPass::CloseExperiment(GatheredExperiment open) {
  for (auto& [callers, states] : cause_states_)
    open.tested.cause_states.push_back(numbers_.Of(callers, std::move(states)));
  open.tested.holds_more = shape_.HoldsMore(plain_shape_);
  open.times = times_.TakeInjected();
  std::vector<UnitId> units;
  for (const RunSummary& run : profile_.runs().empty() ? std::span<const RunSummary>() : group())
    for (const UnitId unit : run.seen)
      if (const auto count = static_cast<double>(run.CountOf(unit)); count > 0 && count > profile_.FloorOf(unit))
        units.push_back(unit);
  std::ranges::sort(units);
  units.erase(std::ranges::unique(units).begin(), units.end());
  std::ranges::sort(units, {}, [this](UnitId unit) -> const Unit& { return gathered_.tables.units[unit]; });
  for (const UnitId unit : units)
    if (profile_.IsOccurrence(unit).value_or(true)) TryUnit(unit, open);
  if (has_driver_) DropPolling(open);
  cause_states_.clear();
  shape_.Clear();
  group_runs_ = 0;
  auto& all = gathered_.experiments;
  const auto place = std::ranges::lower_bound(all, KeyOf(open), {}, KeyOf);
  if (place != all.end() && KeyOf(*place) == KeyOf(open))
    *place = std::move(open);
  else
    all.insert(place, std::move(open));
}

// Such a loop stays a control for other experiments.
void WorkloadPass::DropPolling(GatheredExperiment& open) {
  const auto looks = [&](size_t index, const auto& like) {
    const Excess& excess = open.excesses[index];
    return excess.may_be_effect && !model::IsError(gathered_.tables.units[excess.unit].effect.kind) &&
           like(profile_.Of(excess.unit, std::nullopt).pace,
                std::span(open.counts).subspan(index * group_runs_, group_runs_));
  };
  for (size_t index = 0; index < open.excesses.size(); ++index)
    if (looks(index, LooksLikeRetries)) return;
  for (size_t index = 0; index < open.excesses.size(); ++index)
    if (looks(index, LooksLikePolling)) open.excesses[index] = {.unit = open.excesses[index].unit};
}

// What drives a loop is known only after all experiments, so each possibility is tried.
void WorkloadPass::TryUnit(UnitId unit, GatheredExperiment& open) {
  const model::Fault& effect = gathered_.tables.units[unit].effect;
  const size_t before = open.counts.size();
  for (const RunSummary& run : group()) {
    open.counts.push_back(CountOf(run, unit));
    open.counts.back().shown = ShowsAfterInjection(run, unit, effect.kind);
  }
  bool exceeds = false, worth = false;
  for (const std::optional<bool> by_clock : profile_.DriversOf(unit)) {
    const Plain& plain = profile_.Of(unit, by_clock);
    const Trial trial = TrialOf(effect.kind, plain, std::span(open.counts).subspan(before));
    exceeds = exceeds || std::ranges::max(trial.injected) > plain.most;
    worth = IsWorthTesting(trial);
    if (worth) break;
  }
  if (worth && !IsSameStatement(open.tested.fault, effect))
    open.excesses.push_back(EffectAt(unit));
  else if (exceeds || worth)
    open.excesses.push_back({.unit = unit});
  else
    open.counts.resize(before);
}

Excess WorkloadPass::EffectAt(UnitId unit) {
  const auto goes_on =
      std::ranges::count_if(group(), [&](const RunSummary& run) { return GoesOn(run, unit, profile_.runs()); });
  return {.unit = unit,
          .may_be_effect = true,
          .goes_on = 2 * static_cast<size_t>(goes_on) > group_runs_,
          .states = numbers_.Of(gathered_.tables.units[unit].callers, ExtraStates(unit, profile_.runs(), group())),
          .first_ns = MedianFirst(group(), unit)};
}

// Two hooks on one expression: forcing one is making the other happen, not causing it. A slow call may fail because of
// that, and one that failed may be made again.
bool WorkloadPass::IsSameStatement(const model::Fault& cause, const model::Fault& effect) {
  const model::Site* one = summarizer_.SiteOf(cause.site);
  const model::Site* other = summarizer_.SiteOf(effect.site);
  if (!one || !other || one == other || one->line == 0 || model::IsSlowCall(*one) || model::IsSlowCall(*other))
    return false;
  return one->function == other->function && one->file == other->file && one->line == other->line &&
         one->column == other->column;
}

// A check that has not fired has no states of its own. It would fire in one of those in which it had the other outcome.
std::vector<ContextId> WorkloadPass::StatesBefore(const model::Fault& check) {
  std::vector<ContextId> contexts;
  if (!model::HasOutcomes(check.kind)) return contexts;
  const model::Fault other{check.site, check.kind, static_cast<uint8_t>(check.value == 0)};
  for (auto at = numbers_.units().lower_bound({.effect = other});
       at != numbers_.units().end() && at->first.effect == other; ++at) {
    StateSet states = ExtraStates(at->second, {}, profile_.runs());
    if (!states.states.empty()) contexts.push_back(numbers_.Of(at->first.callers, std::move(states)));
  }
  return contexts;
}

void WorkloadPass::FindLines() {
  std::map<std::pair<model::Fault, model::ServerId>, DoseSeries> all;
  for (uint32_t index = 0; index < gathered_.experiments.size(); ++index)
    if (const GatheredExperiment& one = gathered_.experiments[index]; !one.headroom.dose_seconds.empty()) {
      DoseSeries& series = all[{one.tested.fault, one.tested.dose.server}];
      series.experiments.push_back(index);
      series.runs.push_back(&one.headroom);
    }
  for (const auto& [slowed, series] : all)
    for (HeadroomLine& line : headroom_.LinesOf(series, headroom_tests_)) {
      line.states = StatesBefore(line.check);
      lines_.push_back(std::move(line));
    }
}

model::Result<void> WorkloadPass::Finish() {
  if (error_) return std::unexpected(*error_);
  if (open_) CloseExperiment(*std::move(open_));
  open_.reset();
  gathered_.nests = nesting_.Nests(numbers_);
  for (const GatheredExperiment& experiment : gathered_.experiments) times_.AddInjected(experiment.times);
  FindLines();
  return {};
}

}  // namespace csnake::fca
