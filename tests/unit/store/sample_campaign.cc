#include "sample_campaign.h"

#include <gtest/gtest.h>
#include <rocksdb/db.h>

#include <fstream>
#include <memory>
#include <sstream>

#include "store/campaign/convert.h"

namespace csnake::store {
namespace {

namespace fs = std::filesystem;

constexpr size_t kOutputBytes = 3000;  // A few dozen runs fill several blocks of the log and of a table.

model::Trial TrialOf(int repeat) {
  model::Trial trial;
  trial.repeat = repeat;
  return trial;
}

}  // namespace

Folder ReadFolder(const std::string& project_root) {
  Folder folder;
  for (const fs::directory_entry& file : fs::directory_iterator(Campaign::PathOf(project_root))) {
    std::ostringstream bytes;
    bytes << std::ifstream(file.path(), std::ios::binary).rdbuf();
    folder[file.path().filename()] = bytes.str();
  }
  return folder;
}

void WriteFolder(const std::string& project_root, const Folder& folder) {
  const fs::path path = Campaign::PathOf(project_root);
  fs::remove_all(path);
  fs::create_directories(path);
  for (const auto& [name, bytes] : folder) std::ofstream(path / name, std::ios::binary) << bytes;
}

std::string Noise(std::mt19937& random, size_t size) {
  std::string bytes(size, '\0');
  for (char& byte : bytes) byte = static_cast<char>(random());
  return bytes;
}

model::Run RunOf(const std::string& workload, int repeat) {
  model::Run run;
  run.workload = workload;
  run.repeat = repeat;
  return run;
}

void Fill(Campaign& campaign, std::mt19937& random, int first, int count) {
  ASSERT_TRUE(campaign.WriteMeta({.project = "shop", .seed = random()}));
  ASSERT_TRUE(campaign.WriteRun(RunOf("dropped", first), Noise(random, kOutputBytes)));
  ASSERT_TRUE(campaign.WriteRecord("note", Noise(random, 20)));
  for (int repeat = first; repeat < first + count; ++repeat) {
    ASSERT_TRUE(campaign.WriteRun(RunOf("kept", repeat), Noise(random, kOutputBytes)));
    if (repeat == first + count / 2) ASSERT_TRUE(campaign.ForgetRuns("dropped"));
    ASSERT_TRUE(campaign.WriteTrial(TrialOf(repeat)));
  }
}

model::Result<std::string> ContentsOf(const Campaign& campaign) {
  const auto meta = campaign.ReadMeta();
  if (!meta) return std::unexpected(meta.error());
  const auto note = campaign.ReadRecord("note");
  if (!note) return std::unexpected(note.error());
  const auto trials = campaign.ReadTrials();
  if (!trials) return std::unexpected(trials.error());
  std::string contents = EncodeMeta(meta->value_or(Meta())) + note->value_or("");
  for (const model::Trial& trial : *trials) contents += EncodeTrial(trial);
  const auto add = [&](const model::Run& run) {
    contents += EncodeRun(run) + campaign.ReadOutput(KeyOf(run)).value_or("unreadable");
  };
  for (const char* workload : {"kept", "dropped"})
    if (const auto good = campaign.ForEachRun(workload, add); !good) return std::unexpected(good.error());
  return contents;
}

void FillUnsealed(const std::string& project_root, std::mt19937& random, int first, int count) {
  fs::create_directories(Campaign::PathOf(project_root));
  rocksdb::Options options;
  options.create_if_missing = true;
  options.keep_log_file_num = 1;
  rocksdb::DB* raw = nullptr;
  ASSERT_TRUE(rocksdb::DB::Open(options, Campaign::PathOf(project_root), &raw).ok());
  const std::unique_ptr<rocksdb::DB> database(raw);
  for (int repeat = first; repeat < first + count; ++repeat) {
    const model::Run run = RunOf("kept", repeat);
    rocksdb::WriteBatch batch;
    batch.Put("r/" + EncodeKey(KeyOf(run)), EncodeRun(run));
    batch.Put("o/" + EncodeKey(KeyOf(run)), Noise(random, kOutputBytes));
    batch.Put("m/version", std::to_string(repeat + 1));
    ASSERT_TRUE(database->Write({}, &batch).ok());
  }
}

}  // namespace csnake::store
