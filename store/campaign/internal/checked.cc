#include "store/campaign/internal/checked.h"

#include <chrono>
#include <filesystem>
#include <thread>

#include "store/campaign/internal/database.h"
#include "store/campaign/internal/files.h"
#include "store/campaign/internal/keys.h"
#include "store/campaign/internal/repeats.h"
#include "store/campaign/internal/unsealed.h"
#include "store/campaign/write_lock.h"

namespace csnake::store {
namespace {

using model::Result;
using rocksdb::WALRecoveryMode;

constexpr int kAttemptsMax = 200;
constexpr int kFailuresMax = 3;  // With the same files beside a writer, whose seal may be read in mid-write.
constexpr auto kPause = std::chrono::milliseconds(5);
constexpr uint64_t kIndexedBytes = 16U << 20;  // Less is read in a moment, and a reader leaves no file for it.

bool HasRecords(const Files& files) { return !files.EndingIn(".log").empty() || !files.EndingIn(".sst").empty(); }

WALRecoveryMode ModeFor(const std::optional<Seal>& seal, const Files& files, bool beside_writer) {
  // The log of a writer that did not close may end in anything; the seal says how much of it has to be there.
  if (seal && !seal->closed && seal->tally.writes > 0) return WALRecoveryMode::kPointInTimeRecovery;
  return beside_writer || MayBeTorn(files) ? WALRecoveryMode::kTolerateCorruptedTailRecords
                                           : WALRecoveryMode::kAbsoluteConsistency;
}

Result<void> OpenWithTally(const std::string& path, WALRecoveryMode mode, Checked& checked) {
  rocksdb::Options options = SmallOptions();
  options.wal_recovery_mode = mode;
  NoRepeats repeats;  // RocksDB asks it only while it opens.
  options.wal_filter = &repeats;
  rocksdb::DB* raw = nullptr;
  rocksdb::Status status = rocksdb::DB::OpenForReadOnly(options, path, &raw);
  if (!status.ok()) return ToError(status, path, "opening the campaign");
  checked.database.reset(raw);
  if (repeats.found()) return Damaged(path, "its log holds some writes twice");
  if (repeats.Overlaps(*raw)) return Damaged(path, "its log is older than its tables");
  std::string bytes;
  status = raw->Get({}, kTallyKey, &bytes);
  if (status.IsNotFound()) return {};
  if (!status.ok()) return ToError(status, path, "reading the campaign");
  const auto tally = DecodeTally(bytes);
  if (!tally) return Damaged(path, "its tally does not match its checksum");
  checked.tally = *tally;
  checked.proven = tally->sequence >= raw->GetLatestSequenceNumber();
  return {};
}

Result<void> ReadAll(const std::string& path, Checked& checked) {
  const auto digest =
      DigestOf(*checked.database, [&](std::string_view key, std::string_view value) { checked.runs.Put(key, value); });
  if (!digest) return ToError(digest.error(), path, "reading the campaign");
  checked.digest = *digest;
  return {};
}

// Empty when nothing is wrong.
std::string WhatIsWrong(const std::string& path, const Files& files, const Checked& checked, bool beside_writer) {
  if (!checked.seal && checked.tally.writes > 0) return "its file SEAL is missing";
  if (checked.seal)
    if (std::string wrong = Contradiction(*checked.seal, checked.tally); !wrong.empty()) return wrong;
  if (checked.proven)
    return checked.digest.all == checked.tally.digest
               ? ""
               : "its records are not those that were written, so a table, the log or the MANIFEST was cut or replaced";
  if (beside_writer) return "";  // It has files that are not finished.
  if (checked.seal && checked.tally.writes == 0 && !HasRecords(files))
    return "";  // It was killed before its first log.
  return WhatIsMissing(path, files, *checked.database);
}

Result<Checked> Check(const std::string& path, const Files& files, bool beside_writer) {
  // The seal is read first: a writer can only add to what it promises.
  const auto seal = ReadSeal(path);
  if (!seal) return std::unexpected(seal.error());
  Checked checked;
  checked.seal = *seal;
  if (!files.sizes.contains("CURRENT")) {
    if (HasRecords(files) || (checked.seal && checked.seal->tally.writes > 0))
      return Damaged(path, "its file CURRENT is missing");
    return checked;
  }
  for (const auto& [name, size] : files.sizes)
    if (name.starts_with("MANIFEST") && BeginsTwice(std::filesystem::path(path) / name))
      return Damaged(path, "its file " + name + " repeats its beginning");
  Index index = beside_writer ? Index() : ReadIndex(path);
  const auto hashes = beside_writer ? std::nullopt : HashFiles(path, files);
  if (const auto good = OpenWithTally(path, ModeFor(checked.seal, files, beside_writer), checked); !good)
    return std::unexpected(good.error());
  const bool is_indexed = checked.proven && hashes == index.files && index.tally == checked.tally;
  if (is_indexed) {
    checked.digest = index.digest;
    checked.runs = std::move(index.runs);
  } else if (const auto good = ReadAll(path, checked); !good) {
    return std::unexpected(good.error());
  }
  if (const std::string wrong = WhatIsWrong(path, files, checked, beside_writer); !wrong.empty())
    return Damaged(path, wrong);
  if (is_indexed || !hashes) return checked;
  // The records that were read leave out the blocks of deleted ones.
  if (const rocksdb::Status status = checked.database->VerifyChecksum(); !status.ok())
    return ToError(status, path, "reading the campaign");
  uint64_t bytes = 0;
  for (const auto& [name, size] : files.sizes) bytes += size;
  if (checked.proven && bytes >= kIndexedBytes)
    WriteIndex(path, {*hashes, checked.tally, checked.digest, checked.runs});
  return checked;
}

}  // namespace

Result<Checked> CheckAlone(const std::string& path) {
  const auto files = ListFiles(path);
  if (!files) return std::unexpected(files.error());
  return Check(path, *files, false);
}

Result<Checked> CheckBesideWriter(const std::string& path, const std::string& lock) {
  for (int attempt = 0, failures = 0; attempt < kAttemptsMax; ++attempt) {
    const auto before = ListFiles(path);
    if (!before) return std::unexpected(before.error());
    const bool written = WriteLock::IsHeld(lock);
    auto checked = Check(path, *before, written);
    if (checked && checked->proven) return checked;
    const auto after = ListFiles(path);
    if (after && HaveSameLayout(*before, *after)) {
      const bool alone = !written && !WriteLock::IsHeld(lock);
      if (checked || alone || ++failures == kFailuresMax) return checked;
    }
    std::this_thread::sleep_for(kPause);
  }
  return model::Fail(model::Code::kUnavailable,
                     "the campaign " + path + " changed each time that it was read; run the same command again");
}

}  // namespace csnake::store
