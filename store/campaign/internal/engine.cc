#include "store/campaign/internal/engine.h"

#include <algorithm>
#include <filesystem>
#include <random>
#include <tuple>
#include <utility>

#include "store/campaign/folder.h"
#include "store/campaign/internal/database.h"
#include "store/campaign/internal/files.h"
#include "store/campaign/internal/keys.h"

namespace csnake::store {
namespace {

using model::Code;
using model::Fail;
using model::Result;

constexpr auto kSyncInterval = std::chrono::seconds(1);

// The seal with which a writer begins. It promises no more than the last one until the writer has synced.
Seal OpeningSeal(const Checked& checked) {
  Seal seal{.tally = checked.tally,
            .synced = checked.seal ? std::min(checked.seal->synced, checked.tally.writes) : 0,
            .boot = ThisBoot()};
  if (std::random_device random; seal.tally.writes == 0)
    seal.tally.campaign = std::uniform_int_distribution<uint64_t>()(random);
  return seal;
}

}  // namespace

Result<std::unique_ptr<Campaign::Engine>> Campaign::Engine::Open(const std::string& project_root, OpenMode mode) {
  auto engine = std::make_unique<Engine>();
  engine->path = PathOf(project_root);
  const auto good =
      mode == OpenMode::kRead ? engine->OpenToRead(project_root) : engine->OpenToWrite(project_root, mode);
  if (!good) return std::unexpected(good.error());
  return engine;
}

Campaign::Engine::~Engine() {
  if (!seal_file_ || !database || failed_ || !database->SyncWAL().ok()) return;
  seal_.synced = seal_.tally.writes;
  seal_.closed = true;
  std::ignore = seal_file_->Write(seal_);  // The seal that is there stays true.
  CloseWithIndex();
}

// The index vouches for the files, so none may have been damaged since it was written.
void Campaign::Engine::CloseWithIndex() {
  const bool whole = database->VerifyChecksum().ok();
  database.reset();
  const auto files = ListFiles(path);
  auto hashes = whole && files ? HashFiles(path, *files) : std::nullopt;
  if (hashes) WriteIndex(path, {*std::move(hashes), seal_.tally, digest_, std::move(runs_)});
}

void Campaign::Engine::Know(const Digest& digest) {
  digest_ = digest;
  version = digest.analysed;
  catalogue = digest.catalogue;
}

Result<std::vector<RunHead>> Campaign::Engine::HeadsOf(std::string_view workload) const {
  const std::scoped_lock not_beside_a_write(writing_);
  return runs_.Of(workload);
}

Result<void> Campaign::Engine::OpenToRead(const std::string& project_root) {
  auto checked = CheckBesideWriter(path, path + ".lock");
  if (!checked) return std::unexpected(checked.error());
  if (!checked->database)
    return Fail(Code::kNotFound, "there is no campaign in " + project_root + "; `csnake run` makes one");
  database = std::move(checked->database);
  runs_ = std::move(checked->runs);
  Know(checked->digest);
  return {};
}

Result<void> Campaign::Engine::OpenToWrite(const std::string& project_root, OpenMode mode) {
  if (auto good = MakeFolder(project_root); !good) return good;
  auto lock = WriteLock::Take(path + ".lock");
  if (!lock) return std::unexpected(lock.error());
  lock_ = *std::move(lock);
  if (mode == OpenMode::kFresh)
    if (auto good = DeleteFolder(path); !good) return good;
  if (mode == OpenMode::kPutAside)
    if (auto good = MoveFolder(path, AsidePathOf(project_root)); !good) return good;
  if (std::error_code ignored; mode != OpenMode::kWrite) std::filesystem::remove_all(KeptFolderOf(path), ignored);
  auto checked = CheckAlone(path);
  if (!checked) return std::unexpected(checked.error());
  return BeginToWrite(*std::move(checked));
}

Result<void> Campaign::Engine::BeginToWrite(Checked checked) {
  checked.database.reset();
  seal_ = OpeningSeal(checked);
  runs_ = std::move(checked.runs);
  Know(checked.digest);
  std::error_code error;
  std::filesystem::create_directory(path, error);
  if (error) return ToError(error, path, "opening the campaign");
  auto seal_file = SealFile::Make(path, seal_);
  if (!seal_file) return std::unexpected(seal_file.error());
  seal_file_ = *std::move(seal_file);
  rocksdb::Options options = SmallOptions();
  options.create_if_missing = true;
  rocksdb::DB* raw = nullptr;
  if (const rocksdb::Status status = rocksdb::DB::Open(options, path, &raw); !status.ok())
    return ToError(status, path, "opening the campaign");
  database.reset(raw);
  rocksdb::WriteBatch only_the_tally;
  return checked.proven ? Result<void>() : Write(only_the_tally);
}

Result<std::optional<std::string>> Campaign::Engine::Get(std::string_view key) const {
  std::string value;
  const rocksdb::Status status = database->Get({}, key, &value);
  if (status.IsNotFound()) return std::nullopt;
  if (!status.ok()) return ToError(status, path, "reading the campaign");
  return value;
}

Result<void> Campaign::Engine::Write(rocksdb::WriteBatch& batch) {
  if (!seal_file_) return Fail(Code::kUnavailable, "the campaign " + path + " is open for reading only");
  const std::scoped_lock one_at_a_time(writing_);
  if (failed_) return std::unexpected(*failed_);
  auto good = Commit(batch);
  if (!good) failed_ = good.error();
  return good;
}

Result<void> Campaign::Engine::Commit(rocksdb::WriteBatch& batch) {
  const auto digest = DigestAfter(batch, *database, digest_);
  if (!digest) return ToError(digest.error(), path, "writing to the campaign");
  const Tally tally{.campaign = seal_.tally.campaign,
                    .writes = seal_.tally.writes + 1,
                    .digest = digest->all,
                    .sequence = database->GetLatestSequenceNumber() + batch.Count() + 1};
  batch.Put(kTallyKey, Encode(tally));
  rocksdb::Status status = database->Write({}, &batch);  // In the kernel's hands: survives this process.
  if (!status.ok()) return ToError(status, path, "writing to the campaign");
  seal_.tally = tally;
  runs_.Apply(batch);
  Know(*digest);
  if (const auto now = std::chrono::steady_clock::now(); now - synced_ >= kSyncInterval) {
    if (status = database->SyncWAL(); !status.ok()) return ToError(status, path, "writing to the campaign");
    synced_ = now;
    seal_.synced = tally.writes;
  }
  if (const std::error_code error = seal_file_->Write(seal_)) return ToError(error, path, "writing to the campaign");
  return {};
}

void Campaign::Engine::NoteKey(std::string key, std::string_view stored) {
  if (key == stored || Get(std::string(kTrials) + key).value_or(std::nullopt)) return;
  const std::scoped_lock lock(noting_);
  stored_keys_[std::move(key)] = stored;
}

std::string Campaign::Engine::StoredKey(const std::string& key) {
  const std::scoped_lock lock(noting_);
  const auto stored = stored_keys_.find(key);
  return stored == stored_keys_.end() ? key : stored->second;
}

Result<void> Campaign::Engine::Put(std::string_view key, std::string_view value) {
  if (const auto stored = Get(key); seal_file_ && stored && *stored == value) return {};
  rocksdb::WriteBatch batch;
  batch.Put(key, value);
  return Write(batch);
}

}  // namespace csnake::store
