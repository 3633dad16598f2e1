#include "cli/open_campaign.h"

#include <string>

#include "cli/terminal/log.h"

namespace csnake::cli {
namespace {

using model::Code;
using model::Result;
using store::Campaign;

// Open() proves that the bytes are those that were written. This asks whether this release understands them.
Result<void> CheckFormat(const Campaign& campaign) {
  if (const auto meta = campaign.ReadMeta(); !meta) return std::unexpected(meta.error());
  if (const auto catalogue = campaign.ReadCatalogue(); !catalogue) return std::unexpected(catalogue.error());
  if (const auto trials = campaign.ReadTrials(); !trials) return std::unexpected(trials.error());
  const auto workloads = campaign.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  for (const store::Workload& workload : *workloads)
    if (auto good = campaign.ForEachRun(workload.name, [](const model::Run&) {}); !good) return good;
  return {};
}

Result<std::unique_ptr<Campaign>> OpenReadable(const std::string& root) {
  auto campaign = Campaign::Open(root, store::OpenMode::kWrite);
  if (!campaign) return campaign;
  if (const auto good = CheckFormat(**campaign); !good) return std::unexpected(good.error());
  return campaign;
}

}  // namespace

Result<std::unique_ptr<Campaign>> OpenForGate(const config::Config& config, bool flags_say_try) {
  if (!flags_say_try && !config.profile.budget && config.profile.changed_since.empty())
    return Campaign::Open(config.root, store::OpenMode::kWrite);
  auto stored = OpenReadable(config.root);
  if (stored || (stored.error().code != Code::kCorrupt && stored.error().code != Code::kMismatch)) return stored;
  const std::string& message = stored.error().message;
  const std::string cause = message.substr(0, message.rfind("; "));  // Without the advice, which the gate follows.
  auto fresh = Campaign::Open(config.root, store::OpenMode::kPutAside);
  if (!fresh) return model::Fail(fresh.error().code, cause + "; " + fresh.error().message);
  PrintToLog("csnake: " + cause + "; it is put aside as " + Campaign::AsidePathOf(config.root) +
             ", and the gate starts anew\n");
  return fresh;
}

}  // namespace csnake::cli
