#include "store/campaign/retries.h"

#include <optional>
#include <string_view>

#include "model/ids.h"
#include "schema.pb.h"
#include "store/campaign/convert.h"

namespace csnake::store {
namespace {

constexpr std::string_view kName = "retries";

// Another number after any change of runs, trials or programs.
model::Result<uint64_t> StateOf(const Campaign& campaign) {
  const auto meta = campaign.ReadMeta();
  if (!meta) return std::unexpected(meta.error());
  const auto trials = campaign.ReadTrials();
  if (!trials) return std::unexpected(trials.error());
  uint64_t state = model::HashMix(model::Hash(EncodeMeta(meta->value_or(Meta{}))), campaign.Version());
  for (const model::Trial& trial : *trials) state = model::Hash(EncodeTrial(trial), state);
  return state;
}

Retry::Outcome OutcomeOf(uint32_t number) {
  for (const Retry::Outcome outcome : {Retry::Outcome::kHappened, Retry::Outcome::kDidNot})
    if (number == static_cast<uint32_t>(outcome)) return outcome;
  return Retry::Outcome::kCannot;
}

}  // namespace

model::Result<std::vector<Retry>> ReadRetries(const Campaign& campaign) {
  const auto bytes = campaign.ReadRecord(kName);
  if (!bytes) return std::unexpected(bytes.error());
  schema::Retries stored;
  if (!stored.ParseFromString(bytes->value_or("")))
    return model::Fail(model::Code::kCorrupt,
                       "the campaign's record of the last gate is damaged; `csnake gate` writes it anew");
  std::vector<Retry> retries;
  if (stored.retries().empty()) return retries;
  const auto state = StateOf(campaign);
  if (!state) return std::unexpected(state.error());
  if (*state != stored.state()) return retries;
  for (const schema::Retry& one : stored.retries())
    retries.push_back({.finding = one.finding(), .outcome = OutcomeOf(one.outcome()), .note = one.note()});
  return retries;
}

model::Result<void> WriteRetries(std::span<const Retry> retries, Campaign& campaign) {
  if (retries.empty()) {
    const auto bytes = campaign.ReadRecord(kName);
    if (!bytes) return std::unexpected(bytes.error());
    return bytes->has_value() ? campaign.WriteRecord(kName, "") : model::Result<void>();
  }
  const auto state = StateOf(campaign);
  if (!state) return std::unexpected(state.error());
  schema::Retries stored;
  stored.set_state(*state);
  for (const Retry& retry : retries) {
    schema::Retry& one = *stored.add_retries();
    one.set_finding(retry.finding);
    one.set_outcome(static_cast<uint32_t>(retry.outcome));
    one.set_note(retry.note);
  }
  return campaign.WriteRecord(kName, stored.SerializeAsString());
}

}  // namespace csnake::store
