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
  auto meta = campaign.ReadMeta();
  if (!meta) return std::unexpected(meta.error());
  auto workloads = campaign.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  auto analysed = conclusions.analyse(campaign);
  if (!analysed) return std::unexpected(analysed.error());
  auto snapshot = std::make_shared<Snapshot>(*std::move(analysed), root, std::move(*meta).value_or(store::Meta{}),
                                             *std::move(workloads));
  if (const auto good = ReadRuns(campaign, *snapshot); !good) return std::unexpected(good.error());
  return snapshot;
}

}  // namespace csnake::explorer
