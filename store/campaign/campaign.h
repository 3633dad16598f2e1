// store/campaign/campaign.h — the ledger of a campaign: catalogue, workloads, every run and soak trial. The
// truth about what has been done.
//
//   runner/ => WriteRun(), WriteTrial() => <project>/.csnake/campaign/ (RocksDB) => Reader => fca/, gate/, report/explorer/
//
// A run or trial that was acknowledged survives kill -9 of this process at once and a power cut after at most a second.
// One writer at a time; readers work beside it and see the campaign as it was when they opened it.
//
// Threads: calls may run concurrently; writes are made one after the other.
// Cost: some 20 MB of memory, and 300 bytes a run; a run of 1,000 observations takes about 20 KB on disk. Open() proves
// that no record is missing or changed; it reads them all only when the files are not as the last writer left them.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/trials/soak.h"
#include "model/trials/trial_record.h"
#include "store/campaign/keeper.h"
#include "store/campaign/reader.h"
#include "store/campaign/run_key.h"

namespace csnake::store {

// An instrumented program as it was when its runs were made.
struct Binary {
  std::string path;      // Relative to project.root.
  std::string build_id;  // BuildId() of binary_catalogue.h.
  uint64_t catalogue_fingerprint = 0;
  bool soaks_only = false;  // No test uses it: stored runs describe the system also when it was built anew.

  bool operator==(const Binary&) const = default;
};

// Where a campaign comes from.
struct Meta {
  std::string project = {};
  uint64_t seed = 0;
  int64_t created_s = 0;  // Unix time.
  uint64_t config_hash = 0;
  std::vector<Binary> binaries = {};  // Sorted by path.
  int64_t wall_ms = 0;                // Time spent on runs.
  std::string revision = {};          // The git commit that the binaries were built from; empty: not known.

  bool operator==(const Meta&) const = default;
};

enum class OpenMode {
  kRead,      // Must exist.
  kWrite,     // Made when it does not exist; locked against other writers.
  kFresh,     // As kWrite, and everything stored before is deleted.
  kPutAside,  // As kFresh, but what was stored is moved to AsidePathOf(), where it replaces what was put aside before.
};

class Campaign final : public Reader, public Keeper {
 public:
  // Errors: kNotFound     kRead, and there is no campaign;
  //         kUnavailable  another csnake writes to it (the message names its process), disk full, no permission;
  //         kCorrupt      a file of it is damaged (the message says how); no file was changed.
  static model::Result<std::unique_ptr<Campaign>> Open(const std::string& project_root, OpenMode mode);
  static std::string PathOf(const std::string& project_root);
  static std::string AsidePathOf(const std::string& project_root);
  // Whether a process has it open for writing now.
  static bool IsWritten(const std::string& project_root);

  ~Campaign() override;

  model::Result<model::Catalogue> ReadCatalogue() const override;  // Empty when none was written.
  model::Result<std::vector<Workload>> ReadWorkloads() const override;
  model::Result<void> ForEachRun(std::string_view workload,
                                 const std::function<void(const model::Run&)>& visit) const override;
  // Its beginning only: the runs without a fault.
  model::Result<void> ForEachProfileRun(std::string_view workload,
                                        const std::function<void(const model::Run&)>& visit) const;

  const Keeper* keeper() const override { return this; }
  model::Result<std::vector<RunHead>> ReadHeads(std::string_view workload) const override;
  model::Result<void> ForEachRunOf(std::string_view workload, std::span<const RunHead> heads,
                                   const std::function<void(const model::Run&)>& visit) const override;
  std::optional<std::string> Recall(std::string_view kind, std::string_view workload) const override;
  void Keep(std::string_view kind, std::string_view workload, std::string_view bytes) const override;

  // A digest of what an analysis of the runs depends on: not of trials, nor of the origin.
  uint64_t Version() const;
  model::Result<std::optional<Meta>> ReadMeta() const;  // Absent in a campaign that has not begun.
  model::Result<bool> HasRun(const RunKey& key) const;
  model::Result<std::optional<model::Run>> ReadRun(const RunKey& key) const;
  // End of what a failed run printed; empty when it passed or printed nothing.
  model::Result<std::string> ReadOutput(const RunKey& key) const;
  // Soak trials, sorted by key (trial_key.h). Errors: kCorrupt names the trial.
  model::Result<std::vector<model::Trial>> ReadTrials() const;
  // What a stored trial was judged by; absent where that was not stored. Errors: kCorrupt names the trial.
  model::Result<std::optional<model::TrialRecord>> ReadTrialRecord(const model::Trial& trial) const;
  // A named record beside runs and trials; absent when it was never written. Each kind of record has a header of its
  // own in store/ that encodes it. Readers that do not know a name ignore it, so a new kind needs no new format.
  model::Result<std::optional<std::string>> ReadRecord(std::string_view name) const;

  // Writers replace what was there; equal bytes are not written again. Errors: kUnavailable, disk full or opened with
  // kRead: the store stays readable.
  model::Result<void> WriteMeta(const Meta& meta);
  model::Result<void> WriteCatalogue(const model::Catalogue& catalogue);
  model::Result<void> WriteWorkloads(std::vector<Workload> workloads);
  model::Result<void> WriteRun(const model::Run& run, std::string_view output = {});
  // Replaces the trial of the same key (trial_key.h). Without `record`, a stored one stays.
  model::Result<void> WriteTrial(const model::Trial& trial, const model::TrialRecord* record = nullptr);
  // Empty bytes delete the record.
  model::Result<void> WriteRecord(std::string_view name, std::string_view bytes);
  // Deletes all trials with their records, or those of which `which` says so, and nothing else.
  model::Result<void> ForgetTrials();
  model::Result<void> ForgetTrials(const std::function<bool(const model::Trial&)>& which);
  // Deletes the runs of a workload.
  model::Result<void> ForgetRuns(std::string_view workload);
  // Deletes everything but the seed, as kFresh does with a campaign that is not open.
  model::Result<void> ForgetAll();

 private:
  struct Engine;
  explicit Campaign(std::unique_ptr<Engine> engine);
  model::Result<void> ForEachWith(const std::string& prefix, std::string_view workload,
                                  const std::function<void(const model::Run&)>& visit) const;
  std::unique_ptr<Engine> engine_;
};

}  // namespace csnake::store
