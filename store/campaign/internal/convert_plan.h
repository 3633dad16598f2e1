// store/campaign/internal/convert_plan.h — what trials, their records and sweeps have in common, to and from the schema.
#pragma once

#include "model/trials/soak.h"
#include "store/campaign/internal/fields.h"

namespace csnake::store {

void Copy(Copying& io, model::Fault& value, schema::Fault& stored);
void Copy(Copying& io, model::SoakSetup& value, schema::SoakSetup& stored);
void Copy(Copying& io, model::Trigger& value, schema::Trigger& stored);
void Copy(Copying& io, model::LogLine& value, schema::LogLine& stored);
void Copy(Copying& io, model::Window& value, schema::Window& stored);
void Copy(Copying& io, model::OwnClocks& value, schema::OwnClocks& stored);
void Copy(Copying& io, model::Dips& value, schema::Dips& stored);
void Copy(Copying& io, model::Diagnosis& value, schema::Diagnosis& stored);

inline bool IsKnown(model::TrialRole role, model::Clock clock) {
  return role >= model::TrialRole::kSweep && role <= model::TrialRole::kLogWatch && clock <= model::Clock::kSimulated;
}

}  // namespace csnake::store
