#include "store/campaign/unexplained.h"

#include <string>

#include "store/campaign/convert.h"

namespace csnake::store {
namespace {

// Each is a record of its own, with the bytes of a trial. The first number without a record ends the list.
std::string NameOf(size_t number) { return "unexplained " + std::to_string(number); }

}  // namespace

model::Result<std::vector<model::TrialPlan>> ReadUnexplained(const Campaign& campaign) {
  std::vector<model::TrialPlan> scenarios;
  while (true) {
    const auto record = campaign.ReadRecord(NameOf(scenarios.size()));
    if (!record) return std::unexpected(record.error());
    const std::string bytes = record->value_or("");
    if (bytes.empty()) return scenarios;
    const auto trial = DecodeTrial(bytes, "the scenario of an outage");
    if (!trial) return std::unexpected(trial.error());
    scenarios.push_back({.setup = trial->setup, .trigger = trial->trigger});
  }
}

model::Result<void> WriteUnexplained(std::span<const model::TrialPlan> scenarios, Campaign& campaign) {
  for (size_t i = 0; i < scenarios.size(); ++i) {
    const model::Trial trial{.setup = scenarios[i].setup, .trigger = scenarios[i].trigger};
    if (auto good = campaign.WriteRecord(NameOf(i), EncodeTrial(trial)); !good) return good;
  }
  return campaign.WriteRecord(NameOf(scenarios.size()), "");
}

}  // namespace csnake::store
