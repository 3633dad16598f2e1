#include "store/campaign/campaign.h"

#include <rocksdb/db.h>

#include <algorithm>
#include <filesystem>

#include "store/campaign/convert.h"
#include "store/campaign/internal/cache_file.h"
#include "store/campaign/internal/database.h"
#include "store/campaign/internal/engine.h"
#include "store/campaign/internal/keys.h"
#include "store/campaign/trial_key.h"
#include "store/campaign/write_lock.h"
#include "store/upgrade/catalogue.h"

namespace csnake::store {

using model::Code;
using model::Fail;
using model::Result;

namespace {

constexpr std::string_view kKeptMark = "csnake kept 1\n";

std::filesystem::path KeptFile(const std::string& path, std::string_view kind, std::string_view workload) {
  return KeptFolderOf(path) / (model::ToHex(model::Hash(workload)) + "." + std::string(kind));
}

std::string KeptKey(uint64_t catalogue, std::string_view workload) { return model::ToHex(catalogue).append(workload); }

}  // namespace

Campaign::Campaign(std::unique_ptr<Engine> engine) : engine_(std::move(engine)) {}

Campaign::~Campaign() = default;

std::string Campaign::PathOf(const std::string& project_root) { return project_root + "/.csnake/campaign"; }

std::string Campaign::AsidePathOf(const std::string& project_root) { return PathOf(project_root) + ".damaged"; }

Result<std::unique_ptr<Campaign>> Campaign::Open(const std::string& project_root, OpenMode mode) {
  auto engine = Engine::Open(project_root, mode);
  if (!engine) return std::unexpected(engine.error());
  return std::unique_ptr<Campaign>(new Campaign(*std::move(engine)));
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
  return model::DecodeCatalogue(UpgradeCatalogue(**bytes));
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
  RunDecoder decoder;
  for (at->Seek(prefix); at->Valid() && at->key().starts_with(prefix); at->Next()) {
    const model::Run* run = decoder.Decode(at->value().ToStringView());
    if (run == nullptr) return Corrupt("a run of " + std::string(workload));
    visit(*run);
  }
  if (!at->status().ok()) return ToError(at->status(), engine_->path, "reading the campaign");
  return {};
}

Result<std::vector<RunHead>> Campaign::ReadHeads(std::string_view workload) const { return engine_->HeadsOf(workload); }

Result<void> Campaign::ForEachRunOf(std::string_view workload, std::span<const RunHead> heads,
                                    const std::function<void(const model::Run&)>& visit) const {
  RunDecoder decoder;
  for (const RunHead& head : heads) {
    const RunKey key{std::string(workload), head.fault, head.dose, head.repeat};
    auto bytes = engine_->Get(std::string(kRuns) + EncodeKey(key));
    if (!bytes) return std::unexpected(bytes.error());
    const model::Run* run = decoder.Decode(std::move(*bytes).value_or(""));
    if (run == nullptr) return Corrupt(Describe(key));
    visit(*run);
  }
  return {};
}

std::optional<std::string> Campaign::Recall(std::string_view kind, std::string_view workload) const {
  return ReadCache(KeptFile(engine_->path, kind, workload), kKeptMark, KeptKey(engine_->catalogue, workload));
}

void Campaign::Keep(std::string_view kind, std::string_view workload, std::string_view bytes) const {
  const std::filesystem::path file = KeptFile(engine_->path, kind, workload);
  std::error_code ignored;
  std::filesystem::create_directory(file.parent_path(), ignored);
  WriteCache(file, kKeptMark, KeptKey(engine_->catalogue, workload), bytes);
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
    engine_->NoteKey(EncodeKey(KeyOf(*trial)), at->key().ToStringView().substr(kTrials.size()));
    trials.push_back(*std::move(trial));
  }
  if (!at->status().ok()) return ToError(at->status(), engine_->path, "reading the campaign");
  return trials;
}

Result<std::optional<model::TrialRecord>> Campaign::ReadTrialRecord(const model::Trial& trial) const {
  const TrialKey key = KeyOf(trial);
  const auto bytes = engine_->Get(std::string(kTrialRecords) + engine_->StoredKey(EncodeKey(key)));
  if (!bytes) return std::unexpected(bytes.error());
  if (!*bytes) return std::nullopt;
  return DecodeTrialRecord(**bytes, "the record of a trial: " + Describe(key));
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
  return engine_->Put(kCatalogueKey, model::Encode(catalogue));
}

Result<void> Campaign::WriteWorkloads(std::vector<Workload> workloads) {
  std::ranges::sort(workloads, {}, &Workload::name);
  return engine_->Put(kWorkloadsKey, EncodeWorkloads(workloads));
}

Result<void> Campaign::WriteRun(const model::Run& run, std::string_view output) {
  if (run.workload.find('\0') != std::string::npos)
    return Fail(Code::kInvalidArgument, "a workload's name must not contain a NUL byte");
  const std::string key = EncodeKey(KeyOf(run));
  rocksdb::WriteBatch batch;
  batch.Put(std::string(kRuns) + key, EncodeRun(run));
  if (!output.empty()) batch.Put(std::string(kOutputs) + key, output);
  return engine_->Write(batch);
}

Result<void> Campaign::ForgetTrials() {
  rocksdb::WriteBatch batch;
  batch.DeleteRange(kTrials, "t0");  // '0' follows '/'.
  batch.DeleteRange(kTrialRecords, "u0");
  return engine_->Write(batch);
}

Result<void> Campaign::ForgetTrials(const std::function<bool(const model::Trial&)>& which) {
  const auto trials = ReadTrials();
  if (!trials) return std::unexpected(trials.error());
  rocksdb::WriteBatch batch;
  for (const model::Trial& trial : *trials) {
    if (!which(trial)) continue;
    for (const std::string_view kind : {kTrials, kTrialRecords})
      batch.Delete(std::string(kind) + engine_->StoredKey(EncodeKey(KeyOf(trial))));
  }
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
  return engine_->Write(batch);
}

Result<void> Campaign::ForgetAll() {
  const auto meta = ReadMeta();
  if (!meta) return std::unexpected(meta.error());
  rocksdb::WriteBatch batch;
  batch.DeleteRange("", "~");
  if (*meta) batch.Put(kMetaKey, EncodeMeta({.seed = (*meta)->seed, .created_s = (*meta)->created_s}));
  return engine_->Write(batch);
}

Result<void> Campaign::WriteTrial(const model::Trial& trial, const model::TrialRecord* record) {
  const std::string key = engine_->StoredKey(EncodeKey(KeyOf(trial)));
  if (record == nullptr) return engine_->Put(std::string(kTrials) + key, EncodeTrial(trial));
  rocksdb::WriteBatch batch;
  batch.Put(std::string(kTrials) + key, EncodeTrial(trial));
  batch.Put(std::string(kTrialRecords) + key, EncodeTrialRecord(*record));
  return engine_->Write(batch);
}

}  // namespace csnake::store
