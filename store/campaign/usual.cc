#include "store/campaign/usual.h"

#include <vector>

#include "model/image.h"

namespace csnake::store {
namespace {

constexpr std::string_view kKind = "usual";

struct Entry {
  model::SiteId site;
  uint8_t value;
  double count;
};

}  // namespace

model::Result<Usual> ReadUsual(const Campaign& campaign, std::string_view workload) {
  const auto heads = campaign.ReadHeads(workload);
  if (!heads) return std::unexpected(heads.error());
  const uint64_t digest = DigestOfProfile(*heads, true);
  Usual usual;
  uint64_t kept_for = 0;
  std::vector<Entry> entries;
  if (model::FromImage(campaign.Recall(kKind, workload).value_or(""), kept_for, entries) && kept_for == digest) {
    for (const Entry& entry : entries) usual.emplace_hint(usual.end(), std::pair(entry.site, entry.value), entry.count);
    return usual;
  }
  int runs = 0;
  const auto read = campaign.ForEachProfileRun(workload, [&](const model::Run& run) {
    ++runs;
    for (const auto& [key, seen] : run.observations) usual[{key.site, key.value}] += static_cast<double>(seen.count);
  });
  if (!read) return std::unexpected(read.error());
  entries.clear();
  for (auto& [outcome, count] : usual) entries.push_back({outcome.first, outcome.second, count /= runs});
  campaign.Keep(kKind, workload, model::ImageOf(digest, entries));
  return usual;
}

}  // namespace csnake::store
