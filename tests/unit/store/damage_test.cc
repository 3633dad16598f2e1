// Damage to any file of a campaign is named, or the campaign reads as before. Opening it changes no file.
#include "damage.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <regex>
#include <set>

#include "sample_campaign.h"
#include "tests/support/scratch.h"
#include "tests/support/seed.h"
#include "tests/unit/model/random_values.h"

namespace csnake::store {
namespace {

constexpr int kRunsEach = 30;

// "000012.log" => "N.log".
std::string KindOf(const std::string& file) { return std::regex_replace(file, std::regex("[0-9]+"), "N"); }

bool HoldsNoRecord(const std::string& file) { return file.starts_with("OPTIONS") || file == "IDENTITY"; }

std::string FileOfKind(const Folder& folder, const std::string& file) {
  if (folder.contains(file)) return folder.at(file);
  for (const auto& [name, bytes] : folder)
    if (KindOf(name) == KindOf(file)) return bytes;
  return "";
}

struct History {
  Folder older, now;
};

class DamageTest : public testing::Test {
 protected:
  enum class Outcome : uint8_t { kNamed, kIdentical, kSilent };

  // One opening for each number of runs; each but the last leaves a table. `killed`: the last writer does not close.
  History Sealed(const std::vector<int>& openings, bool killed) {
    History history;
    WriteFolder(root_, {});
    int first = 0;
    for (const int runs : openings) {
      const auto campaign = Campaign::Open(root_, OpenMode::kWrite).value();
      if (runs > 0) Fill(*campaign, random_, first, runs / 2);
      if (runs > 0) history.older = ReadFolder(root_);
      if (runs > 0) Fill(*campaign, random_, first + runs / 2, runs / 2);
      history.now = ReadFolder(root_);
      first += runs;
    }
    if (!killed) history.now = ReadFolder(root_);
    return history;
  }

  History Unsealed(const std::vector<int>& openings) {
    History history;
    WriteFolder(root_, {});
    int first = 0;
    for (const int runs : openings) {
      history.older = ReadFolder(root_);
      FillUnsealed(root_, random_, first, runs);
      first += runs;
    }
    history.now = ReadFolder(root_);
    return history;
  }

  model::Result<std::string> Contents(OpenMode mode) const {
    const auto campaign = Campaign::Open(root_, mode);
    return campaign ? ContentsOf(**campaign) : std::unexpected(campaign.error());
  }

  // The worse of what a reader and a writer make of it.
  Outcome Try(const Folder& damaged, const std::string& whole) const {
    WriteFolder(root_, damaged);
    Outcome outcome = Outcome::kNamed;
    for (const OpenMode mode : {OpenMode::kRead, OpenMode::kWrite}) {
      const auto contents = Contents(mode);
      if (contents) {
        outcome = std::max(outcome, *contents == whole ? Outcome::kIdentical : Outcome::kSilent);
        continue;
      }
      EXPECT_EQ(contents.error().code, model::Code::kCorrupt) << contents.error().message;
      EXPECT_NE(contents.error().message.find("is damaged: "), std::string::npos) << contents.error().message;
      EXPECT_TRUE(ReadFolder(root_) == damaged) << "a file was changed";
    }
    return outcome;
  }

  void TryAll(const History& history, const Folder& foreign) {
    WriteFolder(root_, history.now);
    const std::string whole = Contents(OpenMode::kRead).value();
    for (const auto& [file, bytes] : history.now) {
      if (bytes.empty() || file.starts_with("LOG")) continue;
      if (HoldsNoRecord(file) && !without_records_.insert(KindOf(file)).second) continue;  // Once is enough.
      const Victim victim{bytes, FileOfKind(history.older, file), FileOfKind(foreign, file)};
      for (const Damage& damage : AllDamage()) {
        const std::string kind = KindOf(file) + ": " + damage.name;
        SCOPED_TRACE("seed " + std::to_string(seed_) + ", " + kind);
        Folder damaged = history.now;
        damaged.erase(file);
        if (const auto changed = damage.apply(victim, random_)) damaged[file] = *changed;
        if (damaged != history.now) kinds_[Try(damaged, whole)].insert(kind);
      }
    }
  }

  // Prints the counts, and returns the number of different kinds.
  size_t Count() {
    std::set<std::string> different;
    for (const auto& [outcome, kinds] : kinds_) different.insert(kinds.begin(), kinds.end());
    std::printf("seed %u: %zu kinds of damage in %zu cases: %zu named, %zu identical, %zu silent\n", seed_,
                different.size(),
                kinds_[Outcome::kNamed].size() + kinds_[Outcome::kIdentical].size() + kinds_[Outcome::kSilent].size(),
                kinds_[Outcome::kNamed].size(), kinds_[Outcome::kIdentical].size(), kinds_[Outcome::kSilent].size());
    return different.size();
  }

  const support::Scratch scratch_{"damage"};
  const std::string root_ = scratch_.path();
  const unsigned seed_ = support::Seed();
  std::mt19937 random_{seed_};
  std::map<Outcome, std::multiset<std::string>> kinds_;
  std::set<std::string> without_records_;
};

TEST_F(DamageTest, NoneIsSilent) {
  const std::vector<int> only_a_log = {kRunsEach}, tables_and_a_log = {kRunsEach, kRunsEach, kRunsEach},
                         only_a_table = {kRunsEach, 0};
  for (const auto& [openings, killed] : {std::pair(only_a_log, false), std::pair(tables_and_a_log, false),
                                         std::pair(only_a_table, false), std::pair(tables_and_a_log, true)}) {
    const Folder foreign = Sealed(openings, killed).now;
    TryAll(Sealed(openings, killed), foreign);
  }
  EXPECT_GE(Count(), 100U);
  EXPECT_EQ(kinds_[Outcome::kSilent], std::multiset<std::string>()) << "seed " << seed_;
}

TEST_F(DamageTest, WithoutASealOnlyALogThatLooksWholeIsSilent) {
  for (const std::vector<int>& openings : {std::vector{kRunsEach, kRunsEach}, std::vector{kRunsEach, 0}}) {
    const Folder foreign = Unsealed(openings).now;
    TryAll(Unsealed(openings), foreign);
  }
  EXPECT_GE(Count(), 100U);
  // A kill or a power cut leaves the same files, or the log is that of a whole campaign.
  const std::regex unknowable("N.log: (emptied|of another campaign|cut .*|.* zeroed|.* left out)");
  for (const std::string& kind : kinds_[Outcome::kSilent])
    EXPECT_TRUE(std::regex_match(kind, unknowable)) << kind << ", seed " << seed_;
}

// The footer of a table has no checksum, and the log's headers say how to read on.
TEST_F(DamageTest, NoByteAtTheEdgesOfAFileIsSilent) {
  const Folder folder = Sealed({2, 2}, false).now;
  const std::string whole = Contents(OpenMode::kRead).value();
  constexpr size_t kEdge = 56;
  for (const auto& [file, bytes] : folder) {
    if (HoldsNoRecord(file)) continue;
    for (size_t at = 0; at < bytes.size(); ++at) {
      if (at >= kEdge && at + kEdge < bytes.size()) continue;
      Folder damaged = folder;
      damaged[file][at] = static_cast<char>(bytes[at] ^ (1 << random_() % 8));
      EXPECT_NE(Try(damaged, whole), Outcome::kSilent) << file << " at " << at << ", seed " << seed_;
    }
  }
}

// A cache that is unpacked over the workspace of another job leaves the files of both.
TEST_F(DamageTest, NoMixtureOfTwoCopiesIsSilent) {
  const Folder stale = Sealed({4, 4, 4}, false).now;
  const auto [older, now] = Sealed({4, 4}, false);
  const std::string whole = Contents(OpenMode::kRead).value();
  for (const Folder& other : {stale, older}) {
    Folder mixed = now;
    mixed.insert(other.begin(), other.end());
    EXPECT_NE(Try(mixed, whole), Outcome::kSilent);
    mixed = now;
    mixed["000900.log"] = FileOfKind(other, "0.log");
    EXPECT_EQ(Try(mixed, whole), Outcome::kNamed);
  }
}

TEST_F(DamageTest, WhatIsPutAsideIsKeptAsItWas) {
  Folder damaged = Sealed({kRunsEach}, false).now;
  damaged.erase("CURRENT");
  WriteFolder(root_, damaged);
  ASSERT_EQ(Contents(OpenMode::kWrite).error().code, model::Code::kCorrupt);
  EXPECT_TRUE(Campaign::Open(root_, OpenMode::kPutAside).value()->ReadTrials().value().empty());
  std::filesystem::remove_all(Campaign::PathOf(root_));
  std::filesystem::rename(Campaign::AsidePathOf(root_), Campaign::PathOf(root_));
  EXPECT_TRUE(ReadFolder(root_) == damaged);
}

}  // namespace
}  // namespace csnake::store
