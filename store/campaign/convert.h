// store/campaign/convert.h — model values to and from their stored bytes. Outside store/, only campaign/slurm/ sends them.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/runs/run.h"
#include "model/status.h"
#include "model/trials/soak.h"
#include "store/campaign/campaign.h"

namespace csnake::store {

std::unexpected<model::Error> Corrupt(std::string_view what);

// Decoders fail with kCorrupt; `what` names the object in the message.
std::string EncodeRun(const model::Run& run);
model::Result<model::Run> DecodeRun(std::string_view bytes, std::string_view what);
// For many runs: each uses the memory of the one before.
class RunDecoder {
 public:
  RunDecoder();
  ~RunDecoder();
  RunDecoder(const RunDecoder&) = delete;
  RunDecoder& operator=(const RunDecoder&) = delete;

  // It is valid until the next call. Null when the bytes are no run.
  const model::Run* Decode(std::string_view bytes);

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

// Without its digest. Absent when the bytes are no run.
std::optional<RunHead> DecodeHead(std::string_view bytes);

std::string EncodeTrial(const model::Trial& trial);
model::Result<model::Trial> DecodeTrial(std::string_view bytes, std::string_view what);

std::string EncodeTrialRecord(const model::TrialRecord& record);
model::Result<model::TrialRecord> DecodeTrialRecord(std::string_view bytes, std::string_view what);

std::string EncodeWorkloads(const std::vector<Workload>& workloads);
model::Result<std::vector<Workload>> DecodeWorkloads(std::string_view bytes);

std::string EncodeMeta(const Meta& meta);
model::Result<Meta> DecodeMeta(std::string_view bytes);

}  // namespace csnake::store
