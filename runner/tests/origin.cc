#include "runner/tests/origin.h"

#include <chrono>

#include "runner/tests/revision.h"

namespace csnake::runner {

using model::Result;

Result<model::Catalogue> WriteOrigin(const config::Config& config, const Project& project, std::optional<uint64_t> seed,
                                     store::Campaign& campaign) {
  const auto stored = campaign.ReadMeta();
  if (!stored) return std::unexpected(stored.error());
  if (*stored)
    if (auto good = CheckBelongs(**stored, config.root); !good) return std::unexpected(good.error());
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  store::Meta meta = stored->value_or(
      store::Meta{.seed = 1, .created_s = std::chrono::duration_cast<std::chrono::seconds>(now).count()});
  // The programs were built from the code as it is now; later it may have moved on without them.
  if (meta.binaries.empty()) meta.revision = CleanRevision(config.root);
  meta.project = config.name;
  meta.seed = seed.value_or(meta.seed);
  meta.config_hash = config::HashOf(config);
  meta.binaries = project.binaries;
  if (auto good = campaign.WriteMeta(meta); !good) return std::unexpected(good.error());
  if (auto good = campaign.WriteCatalogue(project.catalogue); !good) return std::unexpected(good.error());
  return project.catalogue;
}

Result<void> AddStoredModules(const store::Campaign& campaign, const std::string& root, Project& project) {
  const auto meta = campaign.ReadMeta();
  if (!meta) return std::unexpected(meta.error());
  if (!*meta) return {};
  for (const store::Binary& binary : (*meta)->binaries)
    if (auto added = AddModule(binary.path, root, binary.soaks_only, project); !added)
      return std::unexpected(added.error());
  return {};
}

Result<Project> JoinCampaign(const config::Config& config, std::optional<uint64_t> seed, store::Campaign& campaign,
                             ProgressSink& sink) {
  Project project;
  if (auto good = AddPrograms(config, project, sink); !good) return std::unexpected(good.error());
  if (auto good = AddStoredModules(campaign, config.root, project); !good) return std::unexpected(good.error());
  if (auto good = CheckSoakable(config, project); !good) return std::unexpected(good.error());
  if (auto good = WriteOrigin(config, project, seed, campaign); !good) return std::unexpected(good.error());
  return project;
}

}  // namespace csnake::runner
