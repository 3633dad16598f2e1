#include "store/campaign.h"

#include <rocksdb/db.h>
#include <rocksdb/table.h>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <filesystem>
#include <mutex>

#include "store/convert.h"
#include "store/folder.h"
#include "store/trial_key.h"
#include "store/write_lock.h"

namespace csnake::store {
namespace {

using model::Code;
using model::Fail;
using model::Result;

constexpr std::string_view kMetaKey = "m/meta";
constexpr std::string_view kCatalogueKey = "m/catalogue";
constexpr std::string_view kWorkloadsKey = "m/workloads";
constexpr std::string_view kVersionKey = "m/version";
constexpr std::string_view kRuns = "r/";
constexpr std::string_view kOutputs = "o/";
constexpr std::string_view kTrials = "t/";
constexpr std::string_view kRecords = "n/";
constexpr auto kSyncInterval = std::chrono::seconds(1);

std::unexpected<model::Error> ToError(const rocksdb::Status& status, const std::string& path, std::string_view tried) {
  const std::string text = std::string(tried) + " " + path + ": ";
  if (status.IsNoSpace() || status.subcode() == rocksdb::Status::SubCode::kNoSpace)
    return Fail(Code::kUnavailable, text +
                                        "the disk is full; free space and run the same command again: what was "
                                        "stored is kept");
  if (status.IsCorruption())
    return Fail(Code::kCorrupt, text + status.ToString() + "; start anew with `csnake run --fresh`");
  return Fail(Code::kUnavailable, text + status.ToString() +
                                      "; check permissions and free space, then run the same "
                                      "command again: what was stored is kept");
}

rocksdb::Options SmallOptions() {
  rocksdb::Options options;
  options.write_buffer_size = 8U << 20;
  options.max_write_buffer_number = 2;
  options.max_background_jobs = 2;
  options.max_open_files = 256;
  options.compression = rocksdb::kZSTD;
  options.keep_log_file_num = 1;
  options.info_log_level = rocksdb::InfoLogLevel::ERROR_LEVEL;
  options.stats_dump_period_sec = 0;
  options.stats_persist_period_sec = 0;
  rocksdb::BlockBasedTableOptions table;
  table.block_size = 32U << 10;
  table.block_cache = rocksdb::NewLRUCache(8U << 20);
  options.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  return options;
}

// A writer may delete a file between a reader's listing and opening it: try again.
rocksdb::Status OpenToRead(const std::string& path, rocksdb::DB** raw) {
  rocksdb::Status status;
  for (int attempt = 0; attempt < 5; ++attempt) {
    status = rocksdb::DB::OpenForReadOnly(SmallOptions(), path, raw);
    if (status.ok()) break;
  }
  return status;
}

}  // namespace

struct Campaign::Engine {
  std::unique_ptr<WriteLock> lock;  // Declared first: released after the database is closed.
  std::unique_ptr<rocksdb::DB> database;
  std::string path;
  bool writable = false;
  std::optional<model::Error> failed;  // The first failed write. RocksDB must not be asked to write or sync after it.
  std::chrono::steady_clock::time_point synced;
  uint64_t version = 0;  // Campaign::Version().
  std::recursive_mutex writing;

  Result<std::optional<std::string>> Get(std::string_view key) const {
    std::string value;
    const rocksdb::Status status = database->Get({}, key, &value);
    if (status.IsNotFound()) return std::nullopt;
    if (!status.ok()) return ToError(status, path, "reading the campaign");
    return value;
  }

  Result<void> Write(rocksdb::WriteBatch& batch) {
    if (!writable) return Fail(Code::kUnavailable, "the campaign " + path + " is open for reading only");
    const std::scoped_lock one_at_a_time(writing);
    if (failed) return std::unexpected(*failed);
    rocksdb::Status status = database->Write({}, &batch);  // In the kernel's hands: survives this process.
    const auto now = std::chrono::steady_clock::now();
    if (status.ok() && now - synced >= kSyncInterval) {
      status = database->SyncWAL();
      synced = now;
    }
    if (status.ok()) return {};
    failed = ToError(status, path, "writing to the campaign").error();
    return std::unexpected(*failed);
  }

  // Of what an analysis of the runs depends on.
  Result<void> WriteAnalysed(rocksdb::WriteBatch& batch) {
    const std::scoped_lock one_at_a_time(writing);
    batch.Put(kVersionKey, std::to_string(++version));
    return Write(batch);
  }

  Result<void> Put(std::string_view key, std::string_view value, bool analysed = false) {
    if (const auto stored = Get(key); writable && stored && *stored == value) return {};
    rocksdb::WriteBatch batch;
    batch.Put(key, value);
    return analysed ? WriteAnalysed(batch) : Write(batch);
  }
};

Campaign::Campaign(std::unique_ptr<Engine> engine) : engine_(std::move(engine)) {}

Campaign::~Campaign() {
  if (engine_->writable && !engine_->failed) engine_->database->SyncWAL().PermitUncheckedError();
}

std::string Campaign::PathOf(const std::string& project_root) { return project_root + "/.csnake/campaign"; }

Result<std::unique_ptr<Campaign>> Campaign::Open(const std::string& project_root, OpenMode mode) {
  auto engine = std::make_unique<Engine>();
  engine->path = PathOf(project_root);
  engine->writable = mode != OpenMode::kRead;
  rocksdb::DB* raw = nullptr;
  rocksdb::Status status;
  std::error_code error;
  if (!engine->writable) {
    if (!std::filesystem::exists(engine->path + "/CURRENT", error))
      return Fail(Code::kNotFound, "there is no campaign in " + project_root + "; `csnake run` makes one");
    status = OpenToRead(engine->path, &raw);
  } else {
    if (auto good = MakeFolder(project_root); !good) return std::unexpected(good.error());
    auto lock = WriteLock::Take(engine->path + ".lock");
    if (!lock) return std::unexpected(lock.error());
    engine->lock = *std::move(lock);
    if (mode == OpenMode::kFresh) std::filesystem::remove_all(engine->path, error);
    if (error) return Fail(Code::kUnavailable, "cannot delete " + engine->path + ": " + error.message());
    rocksdb::Options options = SmallOptions();
    options.create_if_missing = true;
    status = rocksdb::DB::Open(options, engine->path, &raw);
  }
  if (!status.ok()) return ToError(status, engine->path, "opening the campaign");
  engine->database.reset(raw);
  const auto version = engine->Get(kVersionKey);
  if (!version) return std::unexpected(version.error());
  if (*version) std::from_chars((*version)->data(), (*version)->data() + (*version)->size(), engine->version);
  return std::unique_ptr<Campaign>(new Campaign(std::move(engine)));
}

bool Campaign::IsWritten(const std::string& project_root) { return WriteLock::IsHeld(PathOf(project_root) + ".lock"); }

uint64_t Campaign::Version() const { return engine_->version; }

Result<std::optional<Meta>> Campaign::ReadMeta() const {
  const auto bytes = engine_->Get(kMetaKey);
  if (!bytes) return std::unexpected(bytes.error());
  if (!*bytes) return std::nullopt;
  return DecodeMeta(**bytes);
}

Result<model::Catalogue> Campaign::ReadCatalogue() const {
  const auto bytes = engine_->Get(kCatalogueKey);
  if (!bytes) return std::unexpected(bytes.error());
  if (!*bytes) return model::Catalogue{};
  return model::DecodeCatalogue(**bytes);
}

Result<std::vector<Workload>> Campaign::ReadWorkloads() const {
  const auto bytes = engine_->Get(kWorkloadsKey);
  if (!bytes) return std::unexpected(bytes.error());
  return DecodeWorkloads(bytes->value_or(""));
}

Result<void> Campaign::ForEachRun(std::string_view workload,
                                  const std::function<void(const model::Run&)>& visit) const {
  return ForEachWith(WorkloadPrefix(workload), workload, visit);
}

Result<void> Campaign::ForEachProfileRun(std::string_view workload,
                                         const std::function<void(const model::Run&)>& visit) const {
  return ForEachWith(ProfilePrefix(workload), workload, visit);
}

Result<void> Campaign::ForEachWith(const std::string& keys, std::string_view workload,
                                   const std::function<void(const model::Run&)>& visit) const {
  const std::string prefix = std::string(kRuns) + keys;
  const std::unique_ptr<rocksdb::Iterator> at(engine_->database->NewIterator({}));
  for (at->Seek(prefix); at->Valid() && at->key().starts_with(prefix); at->Next()) {
    const auto run = DecodeRun(at->value().ToStringView(), "a run of " + std::string(workload));
    if (!run) return std::unexpected(run.error());
    visit(*run);
  }
  if (!at->status().ok()) return ToError(at->status(), engine_->path, "reading the campaign");
  return {};
}

Result<bool> Campaign::HasRun(const RunKey& key) const {
  const auto bytes = engine_->Get(std::string(kRuns) + EncodeKey(key));
  if (!bytes) return std::unexpected(bytes.error());
  return bytes->has_value();
}

Result<std::optional<model::Run>> Campaign::ReadRun(const RunKey& key) const {
  const auto bytes = engine_->Get(std::string(kRuns) + EncodeKey(key));
  if (!bytes) return std::unexpected(bytes.error());
  if (!*bytes) return std::nullopt;
  return DecodeRun(**bytes, Describe(key));
}

Result<std::string> Campaign::ReadOutput(const RunKey& key) const {
  auto bytes = engine_->Get(std::string(kOutputs) + EncodeKey(key));
  if (!bytes) return std::unexpected(bytes.error());
  return std::move(*bytes).value_or("");
}

Result<std::vector<model::Trial>> Campaign::ReadTrials() const {
  std::vector<model::Trial> trials;
  const std::unique_ptr<rocksdb::Iterator> at(engine_->database->NewIterator({}));
  for (at->Seek(kTrials); at->Valid() && at->key().starts_with(kTrials); at->Next()) {
    const TrialKey key = DecodeTrialKey(at->key().ToStringView().substr(kTrials.size()));
    auto trial = DecodeTrial(at->value().ToStringView(), "a trial: " + Describe(key));
    if (!trial) return std::unexpected(trial.error());
    trials.push_back(*std::move(trial));
  }
  if (!at->status().ok()) return ToError(at->status(), engine_->path, "reading the campaign");
  return trials;
}

Result<std::optional<std::string>> Campaign::ReadRecord(std::string_view name) const {
  return engine_->Get(std::string(kRecords).append(name));
}

Result<void> Campaign::WriteRecord(std::string_view name, std::string_view bytes) {
  const std::string key = std::string(kRecords).append(name);
  if (!bytes.empty()) return engine_->Put(key, bytes);
  rocksdb::WriteBatch batch;
  batch.Delete(key);
  return engine_->Write(batch);
}

Result<void> Campaign::WriteMeta(const Meta& meta) { return engine_->Put(kMetaKey, EncodeMeta(meta)); }

Result<void> Campaign::WriteCatalogue(const model::Catalogue& catalogue) {
  return engine_->Put(kCatalogueKey, model::Encode(catalogue), true);
}

Result<void> Campaign::WriteWorkloads(std::vector<Workload> workloads) {
  std::ranges::sort(workloads, {}, &Workload::name);
  return engine_->Put(kWorkloadsKey, EncodeWorkloads(workloads), true);
}

Result<void> Campaign::WriteRun(const model::Run& run, std::string_view output) {
  if (run.workload.find('\0') != std::string::npos)
    return Fail(Code::kInvalidArgument, "a workload's name must not contain a NUL byte");
  const std::string key = EncodeKey(KeyOf(run));
  rocksdb::WriteBatch batch;
  batch.Put(std::string(kRuns) + key, EncodeRun(run));
  if (!output.empty()) batch.Put(std::string(kOutputs) + key, output);
  return engine_->WriteAnalysed(batch);
}

Result<void> Campaign::ForgetTrials() {
  rocksdb::WriteBatch batch;
  batch.DeleteRange(kTrials, "t0");  // '0' follows '/'.
  return engine_->Write(batch);
}

Result<void> Campaign::ForgetTrials(const std::function<bool(const model::Trial&)>& which) {
  const auto trials = ReadTrials();
  if (!trials) return std::unexpected(trials.error());
  rocksdb::WriteBatch batch;
  for (const model::Trial& trial : *trials)
    if (which(trial)) batch.Delete(std::string(kTrials) + EncodeKey(KeyOf(trial)));
  return engine_->Write(batch);
}

Result<void> Campaign::ForgetRuns(std::string_view workload) {
  rocksdb::WriteBatch batch;
  for (const std::string_view kind : {kRuns, kOutputs}) {
    const std::string begin = std::string(kind) + WorkloadPrefix(workload);  // Ends in NUL.
    std::string end = begin;
    end.back() = '\1';
    batch.DeleteRange(begin, end);
  }
  return engine_->WriteAnalysed(batch);
}

Result<void> Campaign::ForgetAll() {
  const auto meta = ReadMeta();
  if (!meta) return std::unexpected(meta.error());
  rocksdb::WriteBatch batch;
  batch.DeleteRange("", "~");
  if (*meta) batch.Put(kMetaKey, EncodeMeta({.seed = (*meta)->seed, .created_s = (*meta)->created_s}));
  return engine_->WriteAnalysed(batch);
}

Result<void> Campaign::WriteTrial(const model::Trial& trial) {
  return engine_->Put(std::string(kTrials) + EncodeKey(KeyOf(trial)), EncodeTrial(trial));
}

}  // namespace csnake::store
