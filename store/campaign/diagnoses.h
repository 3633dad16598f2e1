// store/campaign/diagnoses.h — the diagnoses of a campaign's outages. Each belongs to one stored trial.
#pragma once

#include <span>
#include <vector>

#include "model/trials/diagnosis.h"
#include "store/campaign/campaign.h"

namespace csnake::store {

// Those whose trial is among `trials`. The others are of another build. Errors of both: those of the store.
model::Result<std::vector<model::Diagnosis>> ReadDiagnoses(const Campaign& campaign,
                                                           std::span<const model::Trial> trials);
// Replaces those that are stored.
model::Result<void> WriteDiagnoses(std::span<const model::Diagnosis> diagnoses, Campaign& campaign);

}  // namespace csnake::store
