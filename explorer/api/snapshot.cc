#include "explorer/api/snapshot.h"

namespace csnake::explorer {
namespace {

using model::Result;

void AddUsual(const model::Run& run, Usual& sums) {
  for (const auto& [key, seen] : run.observations) sums[{key.site, key.value}] += static_cast<double>(seen.count);
}

Result<void> ReadRuns(const store::Campaign& campaign, Snapshot& snapshot) {
  for (const store::Workload& workload : snapshot.workloads) {
    Usual usual;
    int plain = 0;
    const auto good = campaign.ForEachRun(workload.name, [&](const model::Run& run) {
      uint64_t lost = 0;
      for (const auto& [name, count] : run.losses) {
        snapshot.losses[name] += count;
        lost += count;
      }
      snapshot.runs.push_back({store::KeyOf(run), run.ending, run.status, run.body_ns, lost});
      if (run.fault) return;
      ++plain;
      AddUsual(run, usual);
    });
    if (!good) return good;
    for (auto& [site, count] : usual) count /= plain;
    snapshot.usual.emplace(workload.name, std::move(usual));
  }
  return {};
}

}  // namespace

std::string IdOf(const store::RunKey& key) { return model::ToHex(model::Hash(store::EncodeKey(key))); }

Result<std::shared_ptr<const Snapshot>> ReadSnapshot(const std::string& root, const store::Campaign& campaign,
                                                     const Conclusions& conclusions) {
  auto snapshot = std::make_shared<Snapshot>();
  snapshot->root = root;
  auto meta = campaign.ReadMeta();
  if (!meta) return std::unexpected(meta.error());
  snapshot->meta = std::move(*meta).value_or(store::Meta{});
  auto catalogue = campaign.ReadCatalogue();
  if (!catalogue) return std::unexpected(catalogue.error());
  snapshot->catalogue = *std::move(catalogue);
  auto workloads = campaign.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  snapshot->workloads = *std::move(workloads);
  auto trials = campaign.ReadTrials();
  if (!trials) return std::unexpected(trials.error());
  snapshot->trials = *std::move(trials);
  auto analysed = conclusions.analyse(campaign);
  if (!analysed) return std::unexpected(analysed.error());
  snapshot->findings = std::move(analysed->findings);
  snapshot->unstable_terms = std::move(analysed->unstable_terms);
  snapshot->campaign = std::move(analysed->campaign);
  snapshot->experiments = analysed->experiments;
  snapshot->status = std::move(analysed->status);
  snapshot->gone = std::move(analysed->gone);
  if (const auto good = ReadRuns(campaign, *snapshot); !good) return std::unexpected(good.error());
  return snapshot;
}

}  // namespace csnake::explorer
