#include "store/campaign/internal/seal.h"

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <fstream>
#include <initializer_list>

#include "model/ids.h"
#include "store/campaign/internal/checksum.h"
#include "store/campaign/internal/database.h"
#include "store/campaign/internal/key_bytes.h"
#include "store/replace_file.h"

namespace csnake::store {
namespace {

constexpr std::string_view kTallyMark = "csnake tally 1\n";
constexpr std::string_view kSealMark = "csnake seal 1\n";
constexpr size_t kSealBytesMax = 256;

// The numbers have a fixed width, so every seal is as long as the one that it overwrites.
std::string Pack(std::string_view mark, std::initializer_list<uint64_t> numbers) {
  std::string bytes;
  for (const uint64_t number : numbers) PutBig(bytes, number, sizeof number);
  return WithChecksum(mark, bytes);
}

template <size_t kCount>
std::optional<std::array<uint64_t, kCount>> Unpack(std::string_view mark, std::string_view stored) {
  const std::string_view bytes = WithoutChecksum(mark, stored).value_or("");
  if (bytes.size() != kCount * sizeof(uint64_t)) return std::nullopt;
  std::array<uint64_t, kCount> numbers = {};
  for (size_t at = 0; at < bytes.size(); ++at) {
    uint64_t& number = numbers[at / sizeof(uint64_t)];
    number = number << 8 | static_cast<unsigned char>(bytes[at]);
  }
  return numbers;
}

std::string FileIn(const std::string& path) { return path + "/" + std::string(kSealName); }

}  // namespace

std::string Encode(const Tally& tally) {
  return Pack(kTallyMark, {tally.campaign, tally.writes, tally.digest, tally.sequence});
}

std::string Encode(const Seal& seal) {
  const Tally& tally = seal.tally;
  return Pack(kSealMark,
              {tally.campaign, tally.writes, tally.digest, tally.sequence, seal.synced, seal.boot, seal.closed});
}

std::optional<Tally> DecodeTally(std::string_view bytes) {
  const auto numbers = Unpack<4>(kTallyMark, bytes);
  if (!numbers) return std::nullopt;
  const auto [campaign, writes, digest, sequence] = *numbers;
  return Tally{campaign, writes, digest, sequence};
}

std::optional<Seal> DecodeSeal(std::string_view bytes) {
  const auto numbers = Unpack<7>(kSealMark, bytes);
  if (!numbers) return std::nullopt;
  const auto [campaign, writes, digest, sequence, synced, boot, closed] = *numbers;
  return Seal{{campaign, writes, digest, sequence}, synced, boot, closed != 0};
}

uint64_t ThisBoot() {
  std::string id;
  std::ifstream("/proc/sys/kernel/random/boot_id") >> id;
  return model::Hash(id);
}

model::Result<std::optional<Seal>> ReadSeal(const std::string& path) {
  const int file = open(FileIn(path).c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0 && errno == ENOENT) return std::nullopt;
  if (file < 0) return ToError(LastError(), path, "opening the campaign");
  std::array<char, kSealBytesMax> bytes = {};
  const ssize_t size = read(file, bytes.data(), bytes.size());
  close(file);
  const auto seal = DecodeSeal({bytes.data(), size > 0 ? static_cast<size_t>(size) : 0});
  if (!seal) return Damaged(path, "its file SEAL does not match its checksum");
  return seal;
}

std::string Contradiction(const Seal& seal, const Tally& tally) {
  if (tally.writes > 0 && tally.campaign != seal.tally.campaign) return "its files belong to different campaigns";
  // A power cut takes the writes that were not synced. Nothing else may take one that was acknowledged.
  const uint64_t least = seal.closed || seal.boot == ThisBoot() ? seal.tally.writes : seal.synced;
  if (tally.writes < least)
    return std::to_string(least - tally.writes) + " of its " + std::to_string(least) +
           " writes are missing, so its log or its MANIFEST was cut, changed or replaced";
  if ((seal.closed || tally.writes == seal.tally.writes) && tally.writes > 0 && tally != seal.tally)
    return "its file SEAL and its database come from different copies";
  return "";
}

model::Result<std::unique_ptr<SealFile>> SealFile::Make(const std::string& path, const Seal& seal) {
  if (const std::error_code error = ReplaceFile(FileIn(path), Encode(seal)))
    return ToError(error, path, "opening the campaign");
  const int file = open(FileIn(path).c_str(), O_WRONLY | O_CLOEXEC);
  if (file < 0) return ToError(LastError(), path, "opening the campaign");
  return std::unique_ptr<SealFile>(new SealFile(file));
}

SealFile::~SealFile() { close(file_); }

std::error_code SealFile::Write(const Seal& seal) const {
  return lseek(file_, 0, SEEK_SET) == 0 ? WriteAll(file_, Encode(seal)) : LastError();
}

}  // namespace csnake::store
