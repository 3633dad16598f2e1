// store/campaign/keeper.h — for those who derive something from the runs of a workload, and do not want to read them again.
//
//   ReadHeads() => the same digests as last time? => Recall() | the new runs => Keep()
//
// What is kept lies in <project>/.csnake/kept. It is a cache: nothing is lost with it.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/runs/run.h"
#include "model/status.h"

namespace csnake::store {

// A run without what it observed. The fields are those of model::Run.
struct RunHead {
  uint64_t digest = 0;  // Of the whole record, with its key.
  std::optional<model::Fault> fault = {};
  model::Dose dose = {};
  int repeat = 0;
  // NOLINTNEXTLINE(bugprone-invalid-enum-default-initialization): zero marks a record that cannot be read.
  model::Ending ending = {};
  int status = 0;
  int64_t body_ns = 0;
  bool fired = false;     // Its fault was made.
  bool observed = false;  // It has observations.
  std::map<std::string, uint64_t> losses = {};

  bool operator==(const RunHead&) const = default;
  static void Fields(auto& self, auto& image) {
    image(self.digest, self.fault, self.dose, self.repeat, self.ending, self.status, self.body_ns, self.fired,
          self.observed, self.losses);
  }
};

// Threads: calls may run concurrently.
class Keeper {
 public:
  virtual ~Keeper() = default;

  // In the order of Reader::ForEachRun. No run is read for it. Errors: kCorrupt, one of them cannot be understood.
  virtual model::Result<std::vector<RunHead>> ReadHeads(std::string_view workload) const = 0;
  // Errors: kCorrupt names the run.
  virtual model::Result<void> ForEachRunOf(std::string_view workload, std::span<const RunHead> heads,
                                           const std::function<void(const model::Run&)>& visit) const = 0;

  // What this program kept last under `kind`, a word, for the same catalogue. Absent when it is missing or damaged.
  virtual std::optional<std::string> Recall(std::string_view kind, std::string_view workload) const = 0;
  // Does nothing when it cannot write.
  virtual void Keep(std::string_view kind, std::string_view workload, std::string_view bytes) const = 0;
};

// Changes when a run without a fault is added, removed or replaced; of the controls only `with_controls`.
inline uint64_t DigestOfProfile(std::span<const RunHead> heads, bool with_controls) {
  uint64_t digest = 0;
  for (const RunHead& head : heads)
    if (!head.fault && (with_controls || head.repeat < model::kFirstControl)) digest += head.digest;
  return digest;
}

}  // namespace csnake::store
