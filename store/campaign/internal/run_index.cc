#include "store/campaign/internal/run_index.h"

#include <sys/stat.h>

#include <algorithm>
#include <ctime>
#include <filesystem>
#include <functional>
#include <utility>

#include "model/image.h"
#include "store/campaign/convert.h"
#include "store/campaign/internal/cache_file.h"
#include "store/campaign/internal/keys.h"
#include "store/campaign/run_key.h"

namespace csnake::store {
namespace {

namespace fs = std::filesystem;
using rocksdb::Slice;
using rocksdb::Status;

constexpr std::string_view kMark = "csnake index 2\n";

fs::path IndexOf(const std::string& path) { return fs::path(path).parent_path() / "index"; }

class Follower final : public rocksdb::WriteBatch::Handler {
 public:
  using Erase = std::function<void(std::string_view begin, std::string_view end)>;
  Follower(RunIndex& index, Erase erase) : index_(index), erase_(std::move(erase)) {}

  Status PutCF(uint32_t, const Slice& key, const Slice& value) override {
    index_.Put(key.ToStringView(), value.ToStringView());
    return Status::OK();
  }
  Status DeleteCF(uint32_t family, const Slice& key) override {
    return DeleteRangeCF(family, key, key.ToString() + '\0');
  }
  Status DeleteRangeCF(uint32_t, const Slice& begin, const Slice& end) override {
    erase_(begin.ToStringView(), end.ToStringView());
    return Status::OK();
  }

 private:
  RunIndex& index_;
  Erase erase_;
};

}  // namespace

void RunIndex::Put(std::string_view key, std::string_view value) {
  if (!key.starts_with(kRuns)) return;
  RunHead head = DecodeHead(value).value_or(RunHead{});
  head.digest = HashOfRecord(key, value);
  heads_.insert_or_assign(heads_.end(), std::string(key), std::move(head));
}

void RunIndex::Apply(const rocksdb::WriteBatch& batch) {
  Follower follower(*this, [this](std::string_view begin, std::string_view end) {
    heads_.erase(heads_.lower_bound(begin), heads_.lower_bound(end));
  });
  batch.Iterate(&follower).PermitUncheckedError();  // The digest has been through the same batch.
}

model::Result<std::vector<RunHead>> RunIndex::Of(std::string_view workload) const {
  const std::string prefix = std::string(kRuns) + WorkloadPrefix(workload);
  std::vector<RunHead> heads;
  for (auto at = heads_.lower_bound(prefix); at != heads_.end() && at->first.starts_with(prefix); ++at) {
    // NOLINTNEXTLINE(bugprone-invalid-enum-default-initialization): see RunHead.
    if (at->second.ending == model::Ending{}) return Corrupt("a run of " + std::string(workload));
    heads.push_back(at->second);
  }
  return heads;
}

Index ReadIndex(const std::string& path) {
  Index index;
  if (!model::FromImage(ReadCache(IndexOf(path), kMark, "").value_or(""), index)) index = {};
  return index;
}

void WriteIndex(const std::string& path, const Index& index) {
  WriteCache(IndexOf(path), kMark, "", model::ImageOf(index));
}

std::optional<FileHashes> HashFiles(const std::string& path, const Files& files) {
  FileHashes hashes;
  for (const auto& [name, size] : files.sizes) {
    if (name == kSealName) continue;
    const auto hash = HashOfFile(fs::path(path) / name);
    if (!hash) return std::nullopt;
    hashes[name] = *hash;
  }
  return hashes;
}

}  // namespace csnake::store
