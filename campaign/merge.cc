#include "campaign/merge.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <vector>

#include "campaign/impact/stale.h"
#include "store/campaign/diagnoses.h"
#include "store/campaign/strikes.h"
#include "store/campaign/sweeps.h"
#include "store/campaign/trial_key.h"

namespace csnake::campaign {
namespace {

using model::Code;
using model::Fail;
using model::Result;

// In what they differ; empty when they may be joined. Machines build programs with other build
// ids: their fault points count.
std::string Difference(const store::Meta& a, const store::Meta& b) {
  if (a.project != b.project) return "the project (" + a.project + ", " + b.project + ")";
  if (a.seed != b.seed) return "the seed (" + std::to_string(a.seed) + ", " + std::to_string(b.seed) + ")";
  if (a.config_hash != b.config_hash) return "csnake.yml";
  const auto same = [](const store::Binary& one, const store::Binary& other) {
    return one.path == other.path && one.catalogue_fingerprint == other.catalogue_fingerprint;
  };
  return std::ranges::equal(a.binaries, b.binaries, same) ? "" : "their programs: all shards have to be of one commit";
}

// The campaign's own part: origin, fault points, tests.
Result<void> MergeOrigin(const store::Campaign& in, const std::string& name, store::Campaign& out) {
  const auto from = in.ReadMeta(), to = out.ReadMeta();
  if (!from || !to) return std::unexpected(from ? to.error() : from.error());
  if (!*from) return Fail(Code::kNothingToTest, name + " holds no campaign; `csnake run` makes one");
  store::Meta meta = to->value_or(**from);
  if (*to) {
    if (const std::string difference = Difference(meta, **from); !difference.empty())
      return Fail(Code::kMismatch, name + " cannot be merged: the campaigns differ in " + difference);
  }
  const auto other_input = impact::MergeInputs(in, out);
  if (!other_input) return std::unexpected(other_input.error());
  if (!other_input->empty())
    return Fail(Code::kMismatch, name + " cannot be merged: the campaigns differ in " + *other_input);
  const auto code = in.ReadCatalogue();
  auto all = out.ReadCatalogue();
  if (!code || !all) return std::unexpected(code ? all.error() : code.error());
  all->Merge(*code);
  if (auto good = out.WriteCatalogue(*all); !good) return good;
  return out.WriteMeta(meta);
}

// A test that is red or flaky somewhere takes no part. A shard whose budget did not get to a test says nothing of it.
Result<void> MergeWorkloads(const std::vector<store::Workload>& in, store::Campaign& out) {
  const auto stored = out.ReadWorkloads();
  if (!stored) return std::unexpected(stored.error());
  const auto weight = [](const store::Workload& one) {
    return one.Waits() || one.exclusion == store::Exclusion::kCutOff ? 0 : one.excluded.empty() ? 1 : 2;
  };
  std::map<std::string, store::Workload> by_name;
  for (const auto* workloads : {&*stored, &in})
    for (const store::Workload& workload : *workloads) {
      store::Workload& known = by_name.try_emplace(workload.name, workload).first->second;
      if (weight(workload) <= weight(known)) continue;
      known.excluded = workload.excluded;
      known.exclusion = workload.exclusion;
    }
  std::vector<store::Workload> all;
  for (auto& [name, workload] : by_name) all.push_back(std::move(workload));
  return out.WriteWorkloads(std::move(all));
}

// Where the run goes: its own place, or the next free one when another run is there; absent when it is there already.
Result<std::optional<int>> PlaceFor(const model::Run& run, const store::Campaign& out) {
  store::RunKey key = store::KeyOf(run);
  while (true) {
    auto there = out.ReadRun(key);
    if (!there) return std::unexpected(there.error());
    if (!*there) return key.repeat;
    (*there)->repeat = run.repeat;
    if (**there == run) return std::nullopt;
    ++key.repeat;
  }
}

Result<size_t> MergeRuns(const store::Campaign& in, const std::string& workload, store::Campaign& out, Merged& merged) {
  std::vector<model::Run> runs;
  if (auto good = in.ForEachRun(workload, [&](const model::Run& run) { runs.push_back(run); }); !good)
    return std::unexpected(good.error());
  const auto first = out.ReadRun({.workload = workload});
  if (!first) return std::unexpected(first.error());
  if (*first && !runs.empty() && (*first)->clock != runs.front().clock) {
    merged.other_clock.push_back(workload);
    return 0;
  }
  size_t added = 0;
  for (model::Run& run : runs) {
    const auto output = in.ReadOutput(store::KeyOf(run));
    if (!output) return std::unexpected(output.error());
    const auto repeat = PlaceFor(run, out);
    if (!repeat) return std::unexpected(repeat.error());
    if (!*repeat) continue;
    run.repeat = **repeat;
    if (auto good = out.WriteRun(run, *output); !good) return std::unexpected(good.error());
    ++added;
  }
  return added;
}

// The time of what was added; runs that were there already cost none.
Result<void> AddTime(const store::Campaign& in, store::Campaign& out) {
  const auto from = in.ReadMeta(), to = out.ReadMeta();
  if (!from || !to) return std::unexpected(from ? to.error() : from.error());
  store::Meta meta = to->value();
  meta.wall_ms += from->value().wall_ms;
  return out.WriteMeta(meta);
}

// The union of both. Two shards may have carried out the same plan, such as a control; then both trials count.
Result<size_t> MergeTrials(const store::Campaign& in, store::Campaign& out) {
  const auto from = in.ReadTrials(), there = out.ReadTrials();
  if (!from || !there) return std::unexpected(from ? there.error() : from.error());
  std::set<store::TrialKey> taken;
  for (const model::Trial& trial : *there) taken.insert(store::KeyOf(trial));
  size_t added = 0;
  for (model::Trial trial : *from) {
    const bool known = std::ranges::any_of(*there, [&](const model::Trial& other) {
      if (other.made_ns != trial.made_ns || other.trigger != trial.trigger) return false;
      model::Trial renumbered = other;
      renumbered.repeat = trial.repeat;
      return renumbered == trial;
    });
    if (known) continue;
    auto record = in.ReadTrialRecord(trial);
    if (!record) return std::unexpected(record.error());
    while (!taken.insert(store::KeyOf(trial)).second) ++trial.repeat;
    if (*record) (*record)->plan.repeat = trial.repeat;
    if (auto good = out.WriteTrial(trial, *record ? &**record : nullptr); !good) return std::unexpected(good.error());
    ++added;
  }
  return added;
}

// Those whose trial the merged campaign has.
Result<void> MergeDiagnoses(const store::Campaign& in, store::Campaign& out) {
  const auto trials = out.ReadTrials();
  if (!trials) return std::unexpected(trials.error());
  auto all = store::ReadDiagnoses(out, *trials);
  const auto added = store::ReadDiagnoses(in, *trials);
  if (!all || !added) return std::unexpected(all ? added.error() : all.error());
  for (const model::Diagnosis& one : *added)
    if (std::ranges::count(*all, one.trial_made_ns, &model::Diagnosis::trial_made_ns) == 0) all->push_back(one);
  return store::WriteDiagnoses(*all, out);
}

// Two shards may have found one failure, each in a test of its own.
Result<void> MergeStrikes(const store::Campaign& in, store::Campaign& out) {
  auto all = store::ReadStrikes(out);
  const auto added = store::ReadStrikes(in);
  if (!all || !added) return std::unexpected(all ? added.error() : all.error());
  auto made = all->results | std::views::transform(&model::StrikeResult::strike) | std::ranges::to<std::set>();
  for (const model::StrikeResult& one : added->results)
    if (made.insert(one.strike).second) all->results.push_back(one);
  for (const model::StrikeFinding& one : added->findings)
    if (!std::ranges::contains(all->findings, one.fingerprint, &model::StrikeFinding::fingerprint))
      all->findings.push_back(one);
  all->again.append_range(added->again);
  std::erase_if(all->again, [&](const model::Strike& strike) { return !made.insert(strike).second; });
  return store::WriteStrikes(*all, out);
}

}  // namespace

Result<Merged> Merge(const store::Campaign& in, const std::string& name, store::Campaign& out) {
  const auto before = out.ReadMeta();
  if (!before) return std::unexpected(before.error());
  if (auto good = MergeOrigin(in, name, out); !good) return std::unexpected(good.error());
  const auto workloads = in.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  if (auto good = MergeWorkloads(*workloads, out); !good) return std::unexpected(good.error());
  Merged merged;
  for (const store::Workload& workload : *workloads) {
    const auto runs = MergeRuns(in, workload.name, out, merged);
    if (!runs) return std::unexpected(runs.error());
    merged.runs += *runs;
  }
  const auto trials = MergeTrials(in, out);
  if (!trials) return std::unexpected(trials.error());
  merged.trials = *trials;
  if (auto good = MergeDiagnoses(in, out); !good) return std::unexpected(good.error());
  if (auto good = MergeStrikes(in, out); !good) return std::unexpected(good.error());
  const auto sweeps = store::ReadSweeps(in);
  if (!sweeps) return std::unexpected(sweeps.error());
  if (auto good = store::WriteSweeps(*sweeps, out); !good) return std::unexpected(good.error());
  if (*before && merged.runs + merged.trials > 0)  // An empty campaign took the time over with the rest.
    if (auto good = AddTime(in, out); !good) return std::unexpected(good.error());
  return merged;
}

}  // namespace csnake::campaign
