#include "store/campaign/sweeps.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include "schema.pb.h"
#include "store/campaign/internal/convert_plan.h"
#include "store/upgrade/campaign.h"

namespace csnake::store {
namespace {

using Triggers = std::vector<model::Trigger>;

constexpr std::string_view kName = "sweeps";

void Put(const Sweep& sweep, schema::Sweep& out) {
  store::Put(sweep.setup, *out.mutable_setup());
  out.set_shard(sweep.shard);
  out.set_shards(sweep.shards);
  out.set_at_ns(sweep.at_ns);
  out.set_whole(sweep.left.has_value());
  out.set_left(sweep.left.value_or(0));
  out.set_failure(sweep.failure);
  for (const std::string& note : sweep.notes) out.add_notes(note);
  if (sweep.left_conditional) out.set_left_conditional(*sweep.left_conditional);
  for (const model::SiteId site : sweep.reached) out.add_reached(site.value);
  out.set_surveyed(sweep.stalls.has_value());
  for (const model::Trigger& one : sweep.stalls.value_or(Triggers())) store::Put(one, *out.add_stalls());
  for (const model::Trigger& one : sweep.again) store::Put(one, *out.add_again());
  for (const model::Trigger& one : sweep.again_simulated) store::Put(one, *out.add_again_simulated());
  out.set_start_ns(sweep.start_ns);
  out.set_systems(sweep.systems);
  out.mutable_obstacles()->set_no_relay(sweep.obstacles.no_relay);
  for (const auto& [server, why] : sweep.obstacles.unseen) {
    schema::Setting& unseen = *out.mutable_obstacles()->add_unseen();
    unseen.set_name(server);
    unseen.set_value(why);
  }
}

bool TakeAll(const google::protobuf::RepeatedPtrField<schema::Trigger>& stored, Triggers& out) {
  return std::ranges::all_of(stored, [&](const schema::Trigger& one) { return store::Take(one, out.emplace_back()); });
}

std::optional<Sweep> Take(const schema::Sweep& stored) {
  Sweep sweep{.setup = {},
              .shard = stored.shard(),
              .shards = stored.shards(),
              .at_ns = stored.at_ns(),
              .failure = stored.failure(),
              .notes = {stored.notes().begin(), stored.notes().end()}};
  if (!store::Take(stored.setup(), sweep.setup)) return std::nullopt;
  if (stored.whole()) sweep.left = stored.left();
  if (stored.has_left_conditional()) sweep.left_conditional = stored.left_conditional();
  for (const uint64_t site : stored.reached()) sweep.reached.push_back({site});
  sweep.obstacles.no_relay = stored.obstacles().no_relay();
  for (const schema::Setting& one : stored.obstacles().unseen()) sweep.obstacles.unseen[one.name()] = one.value();
  sweep.start_ns = stored.start_ns();
  sweep.systems = std::max(1, stored.systems());
  if (stored.surveyed()) sweep.stalls.emplace();
  if ((sweep.stalls && !TakeAll(stored.stalls(), *sweep.stalls)) || !TakeAll(stored.again(), sweep.again) ||
      !TakeAll(stored.again_simulated(), sweep.again_simulated))
    return std::nullopt;
  return sweep;
}

}  // namespace

model::Result<std::vector<Sweep>> ReadSweeps(const Campaign& campaign) {
  const auto bytes = campaign.ReadRecord(kName);
  if (!bytes) return std::unexpected(bytes.error());
  schema::Sweeps stored;
  const auto damaged =
      model::Fail(model::Code::kCorrupt,
                  "the campaign's record of its soak sweeps is damaged; start anew with `csnake run --fresh`");
  if (!stored.ParseFromString(bytes->value_or(""))) return damaged;
  std::vector<Sweep> sweeps;
  for (schema::Sweep& one : *stored.mutable_sweeps()) {
    Upgrade(one);
    std::optional<Sweep> sweep = Take(one);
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
    for (const auto& [number, sweep] : shards) Put(*sweep, *stored.add_sweeps());
  return campaign.WriteRecord(kName, stored.SerializeAsString());
}

model::Result<void> ReplaceSweeps(std::span<const Sweep> sweeps, Campaign& campaign) {
  schema::Sweeps stored;
  for (const Sweep& sweep : sweeps) Put(sweep, *stored.add_sweeps());
  return campaign.WriteRecord(kName, stored.SerializeAsString());
}

}  // namespace csnake::store
