#include "fca/read_workload.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "fca/polling.h"
#include "model/image.h"
#include "store/campaign/keeper.h"

namespace csnake::fca {
namespace {

using model::Result;
using store::RunHead;
using Digests = std::vector<uint64_t>;  // Of runs, sorted.
using Visit = std::function<void(const model::Run&)>;

constexpr std::string_view kTests = "tests", kPass = "pass";

Result<WorkloadTests> Test(const model::Catalogue& catalogue, const store::Workload& test, Gathered& gathered,
                           const auto& for_each_run) {
  WorkloadPass pass(catalogue, gathered, HasDriver(test));
  Result<void> good = for_each_run([&pass](const model::Run& run) { pass.Add(run); });
  if (good) good = pass.Finish();
  if (!good) return std::unexpected(good.error());
  return TestsOf(gathered, pass);
}

// The profile, and each experiment with a run that is not `known`. Absent when the profile has such a run.
std::optional<std::vector<RunHead>> RunsToRead(const std::vector<RunHead>& heads, const Digests& known) {
  std::set<std::pair<model::Fault, model::Dose>> changed;
  for (const RunHead& head : heads) {
    if (std::ranges::binary_search(known, head.digest)) continue;
    if (!head.fault) return std::nullopt;
    changed.emplace(*head.fault, head.dose);
  }
  std::vector<RunHead> wanted;
  std::ranges::copy_if(heads, std::back_inserter(wanted),
                       [&](const RunHead& head) { return !head.fault || changed.contains({*head.fault, head.dose}); });
  return wanted;
}

Result<WorkloadTests> ReadWithKeeper(const store::Reader& reader, const store::Keeper& keeper,
                                     const model::Catalogue& catalogue, const store::Workload& test) {
  const std::string& workload = test.name;
  const auto heads = keeper.ReadHeads(workload);
  if (!heads) return std::unexpected(heads.error());
  Digests runs;
  std::ranges::transform(*heads, std::back_inserter(runs), &RunHead::digest);
  std::ranges::sort(runs);
  Digests tested;
  if (WorkloadTests kept;
      model::FromImage(keeper.Recall(kTests, workload).value_or(""), tested, kept) && tested == runs)
    return kept;

  Digests known;
  Gathered gathered;
  const bool goes_on = model::FromImage(keeper.Recall(kPass, workload).value_or(""), known, gathered) &&
                       std::ranges::includes(runs, known);
  const auto some = goes_on ? RunsToRead(*heads, known) : std::nullopt;
  if (!some) gathered = {};
  auto tests = Test(catalogue, test, gathered, [&](const Visit& visit) {
    return some ? keeper.ForEachRunOf(workload, *some, visit) : reader.ForEachRun(workload, visit);
  });
  if (!tests) return tests;
  keeper.Keep(kPass, workload, model::ImageOf(runs, gathered));
  keeper.Keep(kTests, workload, model::ImageOf(runs, *tests));
  return tests;
}

}  // namespace

Result<WorkloadTests> ReadWorkload(const store::Reader& reader, const model::Catalogue& catalogue,
                                   const store::Workload& workload) {
  if (const store::Keeper* keeper = reader.keeper()) return ReadWithKeeper(reader, *keeper, catalogue, workload);
  Gathered gathered;
  return Test(catalogue, workload, gathered,
              [&](const Visit& visit) { return reader.ForEachRun(workload.name, visit); });
}

}  // namespace csnake::fca
