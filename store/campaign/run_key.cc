#include "store/campaign/run_key.h"

#include "store/campaign/internal/key_bytes.h"

namespace csnake::store {

RunKey KeyOf(const model::Run& run) { return {run.workload, run.fault, run.dose, run.repeat}; }

RunKey KeyOf(const model::Experiment& experiment, int repeat) {
  return {experiment.workload, experiment.fault, experiment.dose, repeat};
}

std::string WorkloadPrefix(std::string_view workload) { return std::string(workload) + '\0'; }

std::string ProfilePrefix(std::string_view workload) { return WorkloadPrefix(workload) + '\0'; }

std::string EncodeKey(const RunKey& key) {
  std::string out = key.fault ? WorkloadPrefix(key.workload) + '\1' : ProfilePrefix(key.workload);
  if (key.fault) {
    PutFault(out, *key.fault);
    for (const int64_t part : {key.dose.first_hit, key.dose.hits, key.dose.delay_ns, key.dose.total_ns})
      PutSigned(out, part);
    // No repeat begins with this byte, so these keys follow those of the same dose without a server.
    if (key.dose.server.number > 0) {
      out += '\xff';
      PutBig(out, key.dose.server.main_loop.value, 8);
      PutSigned(out, key.dose.server.number);
    }
  }
  PutBig(out, static_cast<uint64_t>(key.repeat), 4);
  return out;
}

std::string Describe(const RunKey& key) {
  std::string text = key.workload + ", ";
  if (key.fault)
    text += std::string(ToName(key.fault->kind)) + " " + model::ToHex(key.fault->site.value);
  else
    text += "profile";
  return text + ", repeat " + std::to_string(key.repeat);
}

}  // namespace csnake::store
