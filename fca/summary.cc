#include "fca/summary.h"

#include <algorithm>
#include <utility>

#include "model/code/ordinary.h"

namespace csnake::fca {
namespace {

// A process keeps at most this many states of its injection (instrument/hooks/); as many may mean that there were more.
constexpr size_t kInjectionStatesKept = 8;

void MergeTimeline(model::Timeline& into, const model::Timeline& from) {
  if (from.window_ns <= 0) return;
  if (into.window_ns <= 0) {
    into = from;
    return;
  }
  model::Timeline merged;
  merged.window_ns = std::max(into.window_ns, from.window_ns);
  for (const model::Timeline* part : {&std::as_const(into), &from}) {
    for (int i = 0; i < model::Timeline::kWindows; ++i) {
      const int64_t middle_ns = i * part->window_ns + part->window_ns / 2;
      const auto to = std::min<int64_t>(middle_ns / merged.window_ns, model::Timeline::kWindows - 1);
      merged.counts[static_cast<size_t>(to)] += part->counts[static_cast<size_t>(i)];
    }
  }
  into = merged;
}

void MergeObservation(Sample& into, const model::Observation& from, const StateSet& states) {
  if (from.count > 0) {
    into.first_ns = into.count > 0 ? std::min(into.first_ns, from.first_ns) : from.first_ns;
    into.last_ns = std::max(into.last_ns, from.last_ns);
  }
  into.count += from.count;
  into.entries += from.entries;
  MergeTimeline(into.timeline, from.timeline);
  into.states.Merge(states);
}

void Clear(RunSummary& summary) {
  for (const UnitId unit : summary.seen) {
    Sample& sample = summary.samples[unit];
    std::vector<StateId> room = std::move(sample.states.states);
    room.clear();
    sample = {};
    sample.states.states = std::move(room);
  }
  summary.seen.clear();
  summary.last_ns = 0;
}

Sample& SampleFor(RunSummary& summary, UnitId unit) {
  if (unit >= summary.samples.size()) summary.samples.resize(unit + 1);
  Sample& sample = summary.samples[unit];
  if (!std::exchange(sample.seen, true)) summary.seen.push_back(unit);
  return sample;
}

void AddStableTerms(const model::Formula& formula, std::set<std::string>& terms) {
  if (formula.op == model::Op::kTerm && formula.stable) terms.insert(formula.name);
  for (const model::Formula& argument : formula.arguments) AddStableTerms(argument, terms);
}

}  // namespace

const model::Site* Summarizer::SiteOf(model::SiteId id) {
  const auto [place, is_new] = sites_.try_emplace(id);
  if (is_new) place.value() = catalogue_.Find(id);
  return place->second;
}

const Summarizer::Key& Summarizer::KeyOf(const model::ObservationKey& key) {
  const auto [place, is_new] = keys_.try_emplace(key);
  Key& known = place.value();
  const model::Site* site = is_new ? SiteOf(key.site) : nullptr;
  if (site == nullptr) return known;
  known.use = site->kind == model::Kind::kBranch ? Use::kBranch : Use::kExcluded;
  if (known.use == Use::kBranch || !site->excluded.empty()) return known;
  known.use = model::IsError(site->kind) ? Use::kError : Use::kLoop;
  known.unit =
      numbers_.Of({{key.site, site->kind, model::HasOutcomes(site->kind) ? key.value : uint8_t{0}}, key.callers});
  const model::Site* around = known.use == Use::kLoop && key.parent_loop ? SiteOf(key.parent_loop) : nullptr;
  if (around && around->kind == model::Kind::kDelay && around->excluded.empty()) known.parent = key.parent_loop;
  return known;
}

model::Result<void> Summarizer::Summarize(const model::Run& run, RunSummary& summary,
                                          const std::function<void(const LoopSeen&)>& on_loop) {
  Clear(summary);
  summary.injected_ns = run.injection.first_ns;
  summary.last_injected_ns = std::max(run.injection.first_ns, run.injection.last_ns);
  summary.first_ns = run.start_ns;
  model::SiteId was_false;  // Observations are sorted by site and outcome.
  for (const auto& [key, observation] : run.observations) {
    const Key& known = KeyOf(key);
    // A fault can make the target write over its own spool: a loss of that run.
    if (known.use == Use::kUnknown && run.fault) continue;
    if (known.use == Use::kUnknown)
      return model::Fail(model::Code::kCorrupt, "analysing a run of " + run.workload + ": site " +
                                                    model::ToHex(key.site.value) +
                                                    " is not in the catalogue; repeat the campaign with this binary");
    if (observation.count > 0) summary.first_ns = std::min(summary.first_ns, observation.first_ns);
    summary.last_ns = std::max(summary.last_ns, observation.last_ns);
    if (known.use == Use::kBranch && observation.count + observation.entries > 0) {
      if (key.value == 0) was_false = key.site;
      if (key.value == 1 && was_false == key.site) AddUnstableTerms(key.site);
    }
    if (known.use != Use::kError && known.use != Use::kLoop) continue;
    states_.states.clear();
    states_.complete = observation.states_dropped == 0;
    for (const model::LocalState& state : observation.states) states_.Add(numbers_.Of(state));
    MergeObservation(SampleFor(summary, known.unit), observation, states_);
    if (known.use == Use::kLoop) on_loop({key, observation, known.parent, states_});
  }
  summary.end_ns = run.body_ns > 0 ? run.start_ns + run.body_ns : summary.last_ns;
  summary.last_ns = std::max(summary.last_ns, summary.end_ns);
  return {};
}

void Summarizer::AddContexts(const model::Injection& injection, std::map<Callers, StateSet>& contexts) {
  const bool complete = injection.states.size() < kInjectionStatesKept;
  for (const model::LocalState& state : injection.states) {
    StateSet& set = contexts[{state.frames[1].function, state.frames[2].function}];
    set.Add(numbers_.Of(state));
    set.complete = set.complete && complete;
  }
}

void Summarizer::AddUnstableTerms(model::SiteId branch) {
  if (!unstable_.insert(branch).second) return;
  const model::Site& site = *catalogue_.Find(branch);
  const model::Function* function = catalogue_.Find(site.function);
  if (!function) return;
  for (const model::Branch& one : function->branches)
    // Beside another term the outcome may change while the stable one does not.
    if (one.number == site.branch && model::HasOnlyStableTerms(one.condition))
      AddStableTerms(one.condition, unstable_terms_);
}

void CountOutcomes(const RunSummary& run, const Tables& tables, OutcomeCounts& counts) {
  for (const UnitId unit : run.seen)
    if (const model::Fault& effect = tables.units[unit].effect;
        (model::HasOutcomes(effect.kind) || effect.kind == model::Kind::kErrorReturn) && effect.value <= 1)
      counts[effect.site][effect.value] += run.samples[unit].count;
}

std::optional<bool> IsUnusual(const model::Fault& effect, const OutcomeCounts& counts) {
  if (!model::HasOutcomes(effect.kind)) return true;
  if (effect.value > 1) return false;
  const auto found = counts.find(effect.site);
  const double all = found == counts.end() ? 0 : static_cast<double>(found->second[0] + found->second[1]);
  if (all == 0) return std::nullopt;
  return !model::IsOrdinary(effect.kind, static_cast<double>(found->second[effect.value]), all);
}

}  // namespace csnake::fca
