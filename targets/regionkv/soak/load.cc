#include "load.h"

#include <algorithm>
#include <filesystem>
#include <string>
#include <string_view>

#include "file.h"
#include "mutation_buffer.h"
#include "wire.h"

namespace regionkv::soak {
namespace {

constexpr size_t kWriters = 8;
constexpr size_t kRows = 500;  // Of a writer.

// An all-round load.
constexpr size_t kUsers = 32;  // Requests find a client while others wait for a time-out.
constexpr std::string_view kMix = "bgBgbpBgbs";  // b: a batch, B: one that waits for the log, p: put, g: get, s: scan.
constexpr double kChoresPerS = 0.2;
constexpr char kArchive[] = "archive";  // The table that gets files, and is scanned.

std::string TableName(size_t number) { return "table" + std::to_string(number); }

}  // namespace

Load::Load(const Settings& settings)
    : settings_(settings), cluster_(settings.cluster, settings.servers), batches_(settings.batches_per_s),
      new_tables_(1.0 / std::max(1, settings.new_table_s)), chores_(kChoresPerS) {}

Load::~Load() {
  batches_.Stop();
  new_tables_.Stop();
  chores_.Stop();
  threads_.clear();
}

Status Load::Start() {
  if (Status status = cluster_.Start(); !status.ok()) return status;
  for (int table = 0; table < settings_.tables; ++table)
    if (Status status = cluster_.NewClient()->CreateTable(TableName(static_cast<size_t>(table)), settings_.regions); !status.ok()) return status;
  if (settings_.all_round) {
    if (Status status = cluster_.NewClient()->CreateTable(kArchive, 1); !status.ok()) return status;
    for (size_t i = 0; i < kUsers; ++i) threads_.emplace_back([this] { AskAll(); });
    threads_.emplace_back([this] { Maintain(); });
  } else {
    for (size_t i = 0; i < kWriters; ++i) threads_.emplace_back([this, i] { Write(i); });
  }
  if (settings_.new_table_s > 0) threads_.emplace_back([this] { CreateTables(); });
  return {};
}

uint64_t Load::errors() {
  uint64_t errors = errors_ + batches_.given_up() + cluster_.master().assignments().assign_errors();
  for (size_t i = 0; i < cluster_.size() && settings_.cluster.peers > 0; ++i) errors += cluster_.server(i).replication().premature_ends();
  return errors;
}

void Load::Write(size_t writer) {
  const auto client = cluster_.NewClient();
  MutationBuffer buffer(*client, settings_.cluster, TableName(writer % static_cast<size_t>(settings_.tables)), settings_.batch + 1);
  for (size_t row = 0; batches_.Next();) {
    Status status;
    for (size_t i = 0; i < settings_.batch && status.ok(); ++i, ++row)
      status = buffer.Add({"row" + std::to_string(writer * kRows + row % kRows), "value"});
    if (status.ok()) status = buffer.Flush();
    ++(status.ok() ? done_ : errors_);
  }
}

void Load::AskAll() {
  const auto client = cluster_.NewClient();
  while (batches_.Next()) ++(Ask(*client, next_request_++).ok() ? done_ : errors_);
}

Status Load::Ask(Client& client, uint64_t number) {
  const std::string table = TableName(number / kMix.size() % static_cast<size_t>(settings_.tables));
  const auto row = [&](size_t i) { return "row" + std::to_string((number * settings_.batch + i) % (kWriters * kRows + 1)); };
  const char kind = kMix[number % kMix.size()];
  if (kind == 'p') return client.Put(table, {row(0), "value"});
  if (kind == 's') return client.Scan(kArchive).status();
  if (kind == 'g') {
    const Status status = client.Get(table, row(0)).status();
    return status.code() == Code::kNotFound ? Status::Ok() : status;
  }
  MutationBuffer buffer(client, settings_.cluster, table, settings_.batch + 1, kind == 'B' ? Durability::kSyncWal : Durability::kAsyncWal);
  for (size_t i = 0; i < settings_.batch; ++i) REGIONKV_RETURN_IF_ERROR(buffer.Add({row(i), "value"}));
  return buffer.Flush();
}

// A job hands over a file, and an operator has the next region compacted.
void Load::Maintain() {
  const auto client = cluster_.NewClient();
  const uint32_t regions = static_cast<uint32_t>(settings_.tables) * settings_.regions + 1;  // With that of the archive.
  for (uint32_t turn = 0; chores_.Next(); ++turn) {
    if (!LoadFile(*client).ok()) ++errors_;
    for (size_t i = 0; i < cluster_.size(); ++i) {
      RegionServer& server = cluster_.server(i);
      if (auto region = server.FindRegion(RegionId{turn % regions + 1}))
        server.compactor().Request({std::move(region), CompactionKind::kMajor, TimePoint::max()});
    }
  }
}

Status Load::LoadFile(Client& client) {
  const std::string path = cluster_.directory() + "/job";
  std::error_code ignored;
  std::filesystem::remove(path, ignored);
  Result<File> file = File::Create(path);
  if (!file.ok()) return file.status();
  REGIONKV_RETURN_IF_ERROR(file->AppendRecord(Encode(Cell{"row", "value"})));
  client.Forget(kArchive);  // The balancer may have moved it.
  return client.BulkLoad(kArchive, {path});
}

void Load::CreateTables() {
  for (int i = 0; new_tables_.Next(); ++i)
    if (!cluster_.NewClient()->CreateTable("new" + std::to_string(i), 2).ok()) ++errors_;
}

}  // namespace regionkv::soak
