// store/campaign/internal/seal.h — two records that say what a campaign must hold. Private to store/.
//
//   a write => the batch with its Tally => RocksDB => the Seal => acknowledged
//
// RocksDB has checksums for what it reads, but cannot know what is missing. The tally is part of every batch: the
// records that are found must add up to its digest. The seal is a file beside the database: it repeats the last tally,
// so that a database which has fallen back to an earlier, whole state shows, too.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>

#include "model/status.h"

namespace csnake::store {

inline constexpr std::string_view kSealName = "SEAL";

struct Tally {
  uint64_t campaign = 0;  // Drawn by lot; tells the files of two campaigns apart.
  uint64_t writes = 0;    // Batches so far.
  uint64_t digest = 0;    // Digest::all.
  uint64_t sequence = 0;  // RocksDB's number of this record. A later one comes from a release that keeps no tally.

  bool operator==(const Tally&) const = default;
};

struct Seal {
  Tally tally;          // Of the last write that was acknowledged.
  uint64_t synced = 0;  // The writes that are known to be on the disk.
  uint64_t boot = 0;    // ThisBoot() of the writer.
  bool closed = false;  // The writer ended in good order, so the database ends exactly with `tally`.
};

std::string Encode(const Tally& tally);
std::string Encode(const Seal& seal);
// Absent when the bytes are damaged.
std::optional<Tally> DecodeTally(std::string_view bytes);
std::optional<Seal> DecodeSeal(std::string_view bytes);

// Another number after the machine was started again.
uint64_t ThisBoot();

// The seal in the campaign's folder `path`; absent when there is none. Errors: kCorrupt, kUnavailable.
model::Result<std::optional<Seal>> ReadSeal(const std::string& path);

// How a database whose last write is `tally` contradicts the seal; empty when it does not.
std::string Contradiction(const Seal& seal, const Tally& tally);

class SealFile {
 public:
  // Makes a new file, so that a copy of the campaign which consists of hard links keeps its own seal.
  // Errors: kUnavailable.
  static model::Result<std::unique_ptr<SealFile>> Make(const std::string& path, const Seal& seal);
  ~SealFile();
  SealFile(const SealFile&) = delete;
  SealFile& operator=(const SealFile&) = delete;

  // One small write in place: it needs no new space, and kill -9 cannot tear it.
  std::error_code Write(const Seal& seal) const;

 private:
  explicit SealFile(int file) : file_(file) {}
  int file_;
};

}  // namespace csnake::store
