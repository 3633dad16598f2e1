#include "store/sweeps.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include "schema.pb.h"

namespace csnake::store {
namespace {

constexpr std::string_view kName = "sweeps";

void Put(const Sweep& sweep, schema::Sweep& out) {
  out.mutable_setup()->set_name(sweep.setup.name);
  for (const auto& [name, value] : sweep.setup.settings) {
    schema::Setting& setting = *out.mutable_setup()->add_settings();
    setting.set_name(name);
    setting.set_value(value);
  }
  out.set_shard(sweep.shard);
  out.set_shards(sweep.shards);
  out.set_at_ns(sweep.at_ns);
  out.set_whole(sweep.left.has_value());
  out.set_left(sweep.left.value_or(0));
  out.set_left_chosen(sweep.left_chosen);
  out.set_owed(sweep.owed);
  out.set_failure(sweep.failure);
  for (const std::string& note : sweep.notes) out.add_notes(note);
  if (sweep.left_conditional) out.set_left_conditional(*sweep.left_conditional);
  for (const model::SiteId site : sweep.reached) out.add_reached(site.value);
}

Sweep Take(const schema::Sweep& stored) {
  Sweep sweep{.setup = {stored.setup().name(), {}},
              .shard = stored.shard(),
              .shards = stored.shards(),
              .at_ns = stored.at_ns(),
              .left_chosen = stored.left_chosen(),
              .owed = stored.owed(),
              .failure = stored.failure(),
              .notes = {stored.notes().begin(), stored.notes().end()}};
  for (const schema::Setting& setting : stored.setup().settings())
    sweep.setup.settings[setting.name()] = setting.value();
  if (stored.whole()) sweep.left = stored.left();
  if (stored.has_left_conditional()) sweep.left_conditional = stored.left_conditional();
  for (const uint64_t site : stored.reached()) sweep.reached.push_back({site});
  return sweep;
}

}  // namespace

model::Result<std::vector<Sweep>> ReadSweeps(const Campaign& campaign) {
  const auto bytes = campaign.ReadRecord(kName);
  if (!bytes) return std::unexpected(bytes.error());
  schema::Sweeps stored;
  if (!stored.ParseFromString(bytes->value_or("")))
    return model::Fail(model::Code::kCorrupt,
                       "the campaign's record of its soak sweeps is damaged; start anew with `csnake run --fresh`");
  std::vector<Sweep> sweeps;
  for (const schema::Sweep& one : stored.sweeps()) sweeps.push_back(Take(one));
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

}  // namespace csnake::store
