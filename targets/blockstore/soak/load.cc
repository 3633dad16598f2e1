#include "load.h"

#include <utility>

#include "error.h"
#include "stream_group.h"

namespace blockstore::soak {
namespace {

constexpr size_t kFileWriters = 16;
constexpr size_t kFileReaders = 8;
constexpr int kLogSeconds = 30;  // Then a log is closed, and the next one begun.
constexpr int kLeftKept = 100;    // Writers that vanished and whose files are still there.
constexpr WriteOptions kModes[] = {{WriteMode::kAsync, false}, {WriteMode::kSync, false}, {WriteMode::kAsync, true}};

void Discard(Client& client, const std::string& path) {
  try {
    client.Delete(path);
  } catch (const Error&) {  // It is gone, or the name node does not answer.
  }
}

}  // namespace

Load::Load(const Settings& settings)
    : settings_(settings), cluster_(settings.cluster, settings.nodes), files_(settings.files_per_s),
      records_(settings.records_per_s * static_cast<double>(std::max<size_t>(1, settings.log_writers))),
      crashes_(settings.crashes_per_s > 0 ? settings.crashes_per_s : 1), reads_(settings.reads_per_s > 0 ? settings.reads_per_s : 1) {
  Fill();
  for (size_t i = 0; i < kFileWriters; ++i) threads_.emplace_back([this] { WriteFiles(); });
  for (size_t i = 0; i < settings.log_writers; ++i) threads_.emplace_back([this, i] { AppendToLog(i); });
  for (size_t i = 0; i < kFileReaders && settings.reads_per_s > 0; ++i) threads_.emplace_back([this] { ReadFiles(); });
  if (settings.crashes_per_s > 0) threads_.emplace_back([this] { LeaveOpen(); });
}

Load::~Load() {
  for (Pace* pace : {&files_, &records_, &crashes_, &reads_}) pace->Stop();
  threads_.clear();
}

uint64_t Load::errors() {
  uint64_t errors = errors_ + files_.given_up() + records_.given_up() + reads_.given_up();
  for (size_t i = 0; i < cluster_.size(); ++i) errors += cluster_.data_node(i).report_errors() + cluster_.data_node(i).heartbeat_errors();
  return errors;
}

// As many files as are kept later: from the first second on, each new file replaces an old one.
void Load::Fill() {
  const auto client = cluster_.NewClient();
  while (kept_.size() < settings_.files_kept) {
    const std::string path = "/file." + std::to_string(next_file_++);
    try {
      client->WriteFile(path, std::vector<std::string>(settings_.blocks, "data"), {WriteMode::kAsync, settings_.cached});
      kept_.push_back(path);
    } catch (const Error&) {  // The machine is too busy; the next one may succeed.
    }
  }
}

void Load::WriteFiles() {
  const auto client = cluster_.NewClient();
  while (files_.Next()) {
    const std::string path = "/file." + std::to_string(next_file_++);
    for (int attempt = 0; attempt < settings_.file_attempts && !files_.stopped(); ++attempt)
      if (TryFile(*client, path)) break;
  }
}

bool Load::TryFile(Client& client, const std::string& path) {
  try {
    WriteFile(client, path);
  } catch (const Error&) {
    ++errors_;
    Discard(client, path);
    return false;
  }
  ++done_;
  try {
    Keep(client, path);
  } catch (const Error&) {
    ++errors_;
  }
  return true;
}

void Load::WriteFile(Client& client, const std::string& path) {
  if (settings_.all_modes) return client.WriteFile(path, std::vector<std::string>(settings_.blocks, "data"), kModes[next_mode_++ % std::size(kModes)]);
  if (settings_.cached) return client.WriteFile(path, std::vector<std::string>(settings_.blocks, "data"), {WriteMode::kAsync, true});
  const auto writer = client.Create(path);
  for (size_t block = 0; block < settings_.blocks; ++block) {
    writer->Append("data");
    if (!files_.Rest(settings_.block_pause)) return;
  }
  writer->Close();
}

void Load::Keep(Client& client, const std::string& path) {
  std::string old;
  {
    std::lock_guard lock(mutex_);
    kept_.push_back(path);
    if (kept_.size() <= settings_.files_kept) return;
    old = kept_.front();
    kept_.pop_front();
  }
  client.Delete(old);
}

// The newest file, which is the last to be deleted.
void Load::ReadFiles() {
  const auto client = cluster_.NewClient();
  while (reads_.Next()) {
    std::unique_lock lock(mutex_);
    const std::string path = kept_.back();
    lock.unlock();
    try {
      client->ReadFile(path);
      ++done_;
    } catch (const Error&) {
      ++errors_;
    }
  }
}

void Load::AppendToLog(size_t writer) {
  const auto client = cluster_.NewClient();
  std::unique_ptr<StreamGroup> group;
  std::string name;
  const auto log_records = std::max<size_t>(1, static_cast<size_t>(kLogSeconds * settings_.records_per_s));
  const std::string record(settings_.record_bytes, 'r');
  for (size_t i = 0; records_.Next(); ++i) {
    const uint64_t rolls = group ? group->rolls() : 0;
    try {
      if (i % log_records == 0 && group) {
        std::exchange(group, nullptr)->Close();
        for (size_t stream = 0; stream < settings_.streams; ++stream) client->Delete(name + "." + std::to_string(stream));
      }
      if (!group) {
        name = "/log." + std::to_string(writer) + "." + std::to_string(i);
        group = std::make_unique<StreamGroup>(*client, name, settings_.streams);
      }
      group->Append(i % settings_.streams, record);
      ++done_;
    } catch (const Error&) {
      ++errors_;
    }
    if (group) errors_ += group->rolls() - rolls;
  }
}

void Load::LeaveOpen() {
  for (int i = 0; crashes_.Next(); ++i) {
    try {
      const auto doomed = cluster_.NewClient();
      std::vector<std::unique_ptr<FileWriter>> writers;
      for (int file = 0; file < settings_.left_open; ++file) {
        const std::string path = "/left." + std::to_string(i % kLeftKept) + "." + std::to_string(file);
        if (settings_.all_modes && i >= kLeftKept) Discard(*doomed, path);
        writers.push_back(doomed->Create(path));
        writers.back()->Flush("data");
      }
      doomed->Crash();
    } catch (const Error&) {
      ++errors_;
    }
  }
}

}  // namespace blockstore::soak
