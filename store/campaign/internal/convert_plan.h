// store/campaign/internal/convert_plan.h — what trials and their records have in common, to and from the schema. Take() returns
// false for a value that this release does not know. Private to store/.
#pragma once

#include <vector>

#include "model/trials/soak.h"
#include "store/campaign/internal/convert_fault.h"

namespace csnake::store {

using Faults = google::protobuf::RepeatedPtrField<schema::Fault>;
using LogLines = google::protobuf::RepeatedPtrField<schema::LogLine>;

void Put(const std::vector<model::Fault>& faults, Faults& out);
bool Take(const Faults& stored, std::vector<model::Fault>& out);
void Put(const model::SoakSetup& setup, schema::SoakSetup& out);
bool Take(const schema::SoakSetup& stored, model::SoakSetup& out);
void Put(const model::Trigger& trigger, schema::Trigger& out);
bool Take(const schema::Trigger& stored, model::Trigger& out);
bool Take(uint32_t stored, model::TrialRole& out);
void Put(const std::vector<model::LogLine>& log, LogLines& out);
void Take(const LogLines& stored, std::vector<model::LogLine>& out);

}  // namespace csnake::store
