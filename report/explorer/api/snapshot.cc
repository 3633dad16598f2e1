#include "report/explorer/api/snapshot.h"

namespace csnake::explorer {
namespace {

using model::Result;

Result<void> ReadRuns(const store::Campaign& campaign, Snapshot& snapshot) {
  for (const store::Workload& workload : snapshot.workloads) {
    const auto heads = campaign.ReadHeads(workload.name);
    if (!heads) return std::unexpected(heads.error());
    for (const store::RunHead& run : *heads) {
      uint64_t lost = 0;
      for (const auto& [name, count] : run.losses) {
        snapshot.losses[name] += count;
        lost += count;
      }
      snapshot.runs.push_back(
          {{workload.name, run.fault, run.dose, run.repeat}, run.ending, run.status, run.body_ns, lost});
    }
    auto usual = store::ReadUsual(campaign, workload.name);
    if (!usual) return std::unexpected(usual.error());
    snapshot.usual.emplace(workload.name, *std::move(usual));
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
  auto workloads = campaign.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  snapshot->workloads = *std::move(workloads);
  auto analysed = conclusions.analyse(campaign);
  if (!analysed) return std::unexpected(analysed.error());
  auto catalogue =
      analysed->catalogue ? Result<model::Catalogue>(*std::move(analysed->catalogue)) : campaign.ReadCatalogue();
  if (!catalogue) return std::unexpected(catalogue.error());
  snapshot->catalogue = *std::move(catalogue);
  snapshot->trials = std::move(analysed->trials);
  snapshot->overruns = std::move(analysed->overruns);
  snapshot->findings = std::move(analysed->findings);
  snapshot->unstable_terms = std::move(analysed->unstable_terms);
  snapshot->campaign = std::move(analysed->campaign);
  snapshot->experiments = analysed->experiments;
  snapshot->status = std::move(analysed->status);
  snapshot->baseline = std::move(analysed->baseline);
  snapshot->gone = std::move(analysed->gone);
  if (const auto good = ReadRuns(campaign, *snapshot); !good) return std::unexpected(good.error());
  return snapshot;
}

}  // namespace csnake::explorer
