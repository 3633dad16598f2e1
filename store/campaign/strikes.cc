#include "store/campaign/strikes.h"

#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "schema.pb.h"
#include "store/campaign/internal/convert_plan.h"

namespace csnake::store {

constexpr std::string_view kStrikesName = "strikes";

using BuildIds = std::map<std::string, std::string>;

static void Copy(Copying& io, model::BranchOutcome& value, schema::Strikes::BranchOutcome& stored) {
  CSNAKE_FIELD(function);
  CSNAKE_FIELD(branch);
  CSNAKE_FIELD(holds);
}

static void Copy(Copying& io, model::StrikeEvent& value, schema::Strikes::Event& stored) {
  CSNAKE_FIELD_AS(at, value.point.at);
  CSNAKE_FIELD_AS(program, value.point.program);
  CSNAKE_FIELD_AS(rank, value.point.rank);
  CSNAKE_FIELD_AS(hit, value.point.hit);
  CSNAKE_FIELD(kind);
  CSNAKE_FIELD(length_ns);
  CSNAKE_FIELD(link);
  CSNAKE_FIELD(send);
  io.Require(value.kind <= model::EventKind::kLoss);
}

static void Copy(Copying& io, model::Strike& value, schema::Strikes::Strike& stored) {
  CSNAKE_FIELD(test);
  CSNAKE_FIELD(events);
  io.Require(!value.events.empty());
}

static void Copy(Copying& io, model::StrikeResult& value, schema::Strikes::Result& stored) {
  CSNAKE_FIELD(strike);
  CSNAKE_FIELD(outcome);
  CSNAKE_FIELD(clock);
  CSNAKE_FIELD(opens_others);
  io.Require(value.outcome <= model::StrikeOutcome::kUndecided && value.clock <= model::Clock::kSimulated);
}

static void Copy(Copying& io, model::StrikeFinding& value, schema::Strikes::Finding& stored) {
  CSNAKE_FIELD(fingerprint);
  CSNAKE_FIELD(strike);
  CSNAKE_FIELD(outcome);
  CSNAKE_FIELD(signs);
  CSNAKE_FIELD(with);
  CSNAKE_FIELD(with_of);
  CSNAKE_FIELD(controls);
  CSNAKE_FIELD(watched_ns);
  CSNAKE_FIELD(clock);
  CSNAKE_FIELD(others);
  CSNAKE_FIELD(diagnosis);
  io.Require(model::IsFailure(value.outcome) && value.clock <= model::Clock::kSimulated);
}

static void Copy(Copying& io, Strikes& value, schema::Strikes& stored) {
  CSNAKE_FIELD(results);
  CSNAKE_FIELD(findings);
  CSNAKE_FIELD(again);
}

static model::Result<BuildIds> BuildIdsOf(const Campaign& campaign) {
  const auto meta = campaign.ReadMeta();
  if (!meta) return std::unexpected(meta.error());
  BuildIds ids;
  for (const Binary& binary : meta->value_or(Meta()).binaries)
    if (!binary.soaks_only) ids[binary.path] = binary.build_id;
  return ids;
}

Strikes Outdated(Strikes strikes) {
  for (model::StrikeFinding& finding : strikes.findings)
    if (!std::ranges::contains(strikes.again, finding.strike)) strikes.again.push_back(std::move(finding.strike));
  return {.again = std::move(strikes.again)};
}

model::Result<Strikes> ReadStrikes(const Campaign& campaign) {
  const auto bytes = campaign.ReadRecord(kStrikesName);
  if (!bytes) return std::unexpected(bytes.error());
  const auto now = BuildIdsOf(campaign);
  if (!now) return std::unexpected(now.error());
  schema::Strikes stored;
  std::optional<Strikes> strikes =
      stored.ParseFromString(bytes->value_or("")) ? FromMessage<Strikes>(stored) : std::nullopt;
  if (!strikes)
    return model::Fail(model::Code::kCorrupt,
                       "the campaign's record of its strikes is damaged; start anew with `csnake run --fresh`");
  const bool is_current = std::ranges::all_of(stored.builds(), [&](const schema::Strikes::Build& build) {
    const auto found = now->find(build.name());
    return found != now->end() && found->second == build.value();
  });
  return is_current ? *std::move(strikes) : Outdated(*std::move(strikes));
}

model::Result<void> WriteStrikes(const Strikes& strikes, Campaign& campaign) {
  if (strikes == Strikes()) return campaign.WriteRecord(kStrikesName, "");
  auto ids = BuildIdsOf(campaign);
  if (!ids) return std::unexpected(ids.error());
  auto stored = ToMessage<schema::Strikes>(strikes);
  Copying io{.writes = true};
  Copy(io, *ids, *stored.mutable_builds());
  return campaign.WriteRecord(kStrikesName, stored.SerializeAsString());
}

model::Result<void> OutdateStrikes(Campaign& campaign) {
  auto strikes = ReadStrikes(campaign);
  return strikes ? WriteStrikes(Outdated(*std::move(strikes)), campaign) : std::unexpected(strikes.error());
}

}  // namespace csnake::store
