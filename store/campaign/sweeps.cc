#include "store/campaign/sweeps.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include "schema.pb.h"
#include "store/campaign/internal/convert_plan.h"
#include "store/upgrade/campaign.h"

namespace csnake::store {

constexpr std::string_view kSweepsName = "sweeps";

static void Copy(Copying& io, model::Obstacles& value, schema::Obstacles& stored) {
  CSNAKE_FIELD(unseen);
  CSNAKE_FIELD(no_relay);
}

static void Copy(Copying& io, Sweep& value, schema::Sweep& stored) {
  CSNAKE_FIELD(setup);
  CSNAKE_FIELD(shard);
  CSNAKE_FIELD(shards);
  CSNAKE_FIELD(at_ns);
  CSNAKE_FIELD(failure);
  CSNAKE_FIELD(notes);
  CSNAKE_FIELD(left_conditional);
  CSNAKE_FIELD(reached);
  CSNAKE_FIELD(again);
  CSNAKE_FIELD(again_simulated);
  CSNAKE_FIELD(start_ns);
  CSNAKE_FIELD(systems);
  CSNAKE_FIELD(obstacles);
  if (io.writes) {
    stored.set_whole(value.left.has_value());
    stored.set_left(value.left.value_or(0));
    stored.set_surveyed(value.stalls.has_value());
  } else {
    if (stored.whole()) value.left = stored.left();
    if (stored.surveyed()) value.stalls.emplace();
    value.systems = std::max(1, value.systems);
  }
  if (value.stalls) CSNAKE_FIELD_AS(stalls, *value.stalls);
}

model::Result<std::vector<Sweep>> ReadSweeps(const Campaign& campaign) {
  const auto bytes = campaign.ReadRecord(kSweepsName);
  if (!bytes) return std::unexpected(bytes.error());
  schema::Sweeps stored;
  const auto damaged =
      model::Fail(model::Code::kCorrupt,
                  "the campaign's record of its soak sweeps is damaged; start anew with `csnake run --fresh`");
  if (!stored.ParseFromString(bytes->value_or(""))) return damaged;
  std::vector<Sweep> sweeps;
  for (schema::Sweep& one : *stored.mutable_sweeps()) {
    Upgrade(one);
    std::optional<Sweep> sweep = FromMessage<Sweep>(one);
    if (!sweep) return damaged;
    sweeps.push_back(*std::move(sweep));
  }
  return sweeps;
}

model::Result<void> WriteSweeps(std::span<const Sweep> sweeps, Campaign& campaign) {
  if (sweeps.empty()) return {};
  auto all = ReadSweeps(campaign);
  if (!all) return std::unexpected(all.error());
  all->insert(all->end(), sweeps.begin(), sweeps.end());
  std::ranges::stable_sort(*all, {}, &Sweep::at_ns);
  std::map<model::SoakSetup, std::map<uint64_t, const Sweep*>> newest;
  for (const Sweep& sweep : *all) {
    auto& shards = newest[sweep.setup];
    if (!shards.empty() && shards.begin()->second->shards != sweep.shards) shards.clear();
    shards[sweep.shard] = &sweep;
  }
  schema::Sweeps stored;
  for (const auto& [setup, shards] : newest)
    for (const auto& [number, sweep] : shards) *stored.add_sweeps() = ToMessage<schema::Sweep>(*sweep);
  return campaign.WriteRecord(kSweepsName, stored.SerializeAsString());
}

model::Result<void> ReplaceSweeps(std::span<const Sweep> sweeps, Campaign& campaign) {
  schema::Sweeps stored;
  for (const Sweep& sweep : sweeps) *stored.add_sweeps() = ToMessage<schema::Sweep>(sweep);
  return campaign.WriteRecord(kSweepsName, stored.SerializeAsString());
}

}  // namespace csnake::store
