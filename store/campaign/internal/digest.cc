#include "store/campaign/internal/digest.h"

#include <xxhash.h>

#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "store/campaign/internal/keys.h"

namespace csnake::store {
namespace {

using rocksdb::Slice;
using rocksdb::Status;

uint64_t HashOf(const Slice& key, const Slice& value) { return HashOfRecord(key.ToStringView(), value.ToStringView()); }

void Add(Digest& digest, std::string_view key, uint64_t hash) {
  if (key == kTallyKey) return;
  digest.all += hash;
  if (key.starts_with(kRuns) || key == kCatalogueKey || key == kWorkloadsKey) digest.analysed += hash;
  if (key == kCatalogueKey) digest.catalogue += hash;
}

// Collects the hash of each record that a batch touches, before and after; 0 stands for no record.
class Changes final : public rocksdb::WriteBatch::Handler {
 public:
  explicit Changes(rocksdb::DB& database) : database_(database) {}

  Status PutCF(uint32_t, const Slice& key, const Slice& value) override { return Set(key, HashOf(key, value)); }
  Status DeleteCF(uint32_t, const Slice& key) override { return Set(key, 0); }
  Status DeleteRangeCF(uint32_t, const Slice& begin, const Slice& end) override {
    const std::unique_ptr<rocksdb::Iterator> at(database_.NewIterator({}));
    for (at->Seek(begin); at->Valid() && at->key().compare(end) < 0; at->Next())
      changes_[at->key().ToString()].before = HashOf(at->key(), at->value());
    for (auto& [key, change] : changes_)
      if (begin.compare(key) <= 0 && end.compare(key) > 0) change.after = 0;
    return at->status();
  }

  Digest Apply(Digest digest) const {
    for (const auto& [key, change] : changes_) Add(digest, key, change.after - change.before);
    return digest;
  }

 private:
  struct Change {
    uint64_t before = 0;
    uint64_t after = 0;
  };

  Status Set(const Slice& key, uint64_t after) {
    std::string stored;
    Status status = database_.Get({}, key, &stored);
    changes_[key.ToString()] = {status.ok() ? HashOf(key, stored) : 0, after};
    return status.IsNotFound() ? Status::OK() : status;
  }

  rocksdb::DB& database_;
  std::map<std::string, Change> changes_;
};

}  // namespace

uint64_t HashOfRecord(std::string_view key, std::string_view value) {
  return XXH3_64bits_withSeed(value.data(), value.size(), XXH3_64bits(key.data(), key.size()));
}

std::expected<Digest, Status> DigestOf(rocksdb::DB& database,
                                       const std::function<void(std::string_view, std::string_view)>& visit) {
  rocksdb::ReadOptions once;
  once.fill_cache = false;
  Digest digest;
  const std::unique_ptr<rocksdb::Iterator> at(database.NewIterator(once));
  for (at->SeekToFirst(); at->Valid(); at->Next()) {
    Add(digest, at->key().ToStringView(), HashOf(at->key(), at->value()));
    visit(at->key().ToStringView(), at->value().ToStringView());
  }
  if (!at->status().ok()) return std::unexpected(at->status());
  return digest;
}

std::expected<Digest, Status> DigestAfter(const rocksdb::WriteBatch& batch, rocksdb::DB& database, Digest before) {
  Changes changes(database);
  if (const Status status = batch.Iterate(&changes); !status.ok()) return std::unexpected(status);
  return changes.Apply(before);
}

}  // namespace csnake::store
