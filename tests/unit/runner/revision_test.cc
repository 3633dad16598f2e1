// What git tells of a project, in a small repository.
#include "runner/tests/revision.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>

#include "tests/support/scratch.h"

namespace csnake::runner {
namespace {

class RevisionTest : public testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(Shell("git --version")) << "git is not installed";
    ASSERT_TRUE(Shell("git init -q -b main . && git config user.name a && git config user.email a@b"));
    Write("int a;\nint b;\n");
    ASSERT_TRUE(Shell("git add . && git commit -qm one"));
  }
  bool Shell(const std::string& command) const {
    return std::system(("cd '" + scratch_.path().string() + "' && (" + command + ") >/dev/null 2>&1").c_str()) == 0;
  }
  void Write(const std::string& text) const { std::ofstream(scratch_.path() / "a.cc") << text; }
  std::string root() const { return scratch_.path().string(); }

 private:
  support::Scratch scratch_;
};

TEST_F(RevisionTest, ACleanTreeIsACommit) {
  const std::string head = CleanRevision(root());
  EXPECT_EQ(head.size(), 40U) << head;
  EXPECT_EQ(FindRevision(root(), "HEAD").value_or(""), head);
  std::ofstream(root() + "/new.txt") << "not tracked";
  EXPECT_EQ(CleanRevision(root()), head);
  Write("int a;\n");
  EXPECT_EQ(CleanRevision(root()), "");
}

TEST_F(RevisionTest, AutoIsWhereTheBranchBegan) {
  const std::string began = CleanRevision(root());
  ASSERT_TRUE(
      Shell("git checkout -qb work && git commit -q --allow-empty -m two && git commit -q --allow-empty -m three"));
  EXPECT_EQ(FindRevision(root(), "auto").value_or(""), began);
  EXPECT_FALSE(FindRevision(root(), "nosuch"));
  EXPECT_FALSE(FindRevision(root(), "--help"));
}

TEST_F(RevisionTest, ChangedFilesHaveTheirOwnNamesAndOldTexts) {
  ASSERT_TRUE(Shell("echo old >'größe \"a\".h' && git add -A && git commit -qm odd && echo new >'größe \"a\".h'"));
  EXPECT_EQ(ChangedSince(root(), "HEAD").value(), std::vector<std::string>{"größe \"a\".h"});
  EXPECT_EQ(TextAt(root(), "HEAD", "größe \"a\".h").value(), "old\n");
  EXPECT_FALSE(TextAt(root(), "HEAD~1", "größe \"a\".h"));
  EXPECT_TRUE(IsAncestor(root(), "HEAD~1", "HEAD"));
  EXPECT_FALSE(IsAncestor(root(), "HEAD", "HEAD~1"));
}

TEST_F(RevisionTest, ALargeAnswerComesWhole) {
  ASSERT_TRUE(Shell("head -c 40000000 /dev/zero >big && git add big && git commit -qm big"));
  EXPECT_EQ(TextAt(root(), "HEAD", "big").value().size(), 40'000'000U);
}

TEST_F(RevisionTest, TheWorkBeganOnTheBranchThatThePullRequestIsFor) {
  ASSERT_TRUE(Shell("git checkout -qb release && git commit -q --allow-empty -m two"));
  const std::string release = CleanRevision(root());
  ASSERT_TRUE(Shell("git checkout -qb repair && git commit -q --allow-empty -m three"));
  setenv("CHANGE_TARGET", "release", 1);
  const auto base = FindRevision(root(), "auto");
  unsetenv("CHANGE_TARGET");
  EXPECT_EQ(base.value(), release);
}

TEST_F(RevisionTest, AFileHasItsTextsBeforeAndAfterEachCommit) {
  Write("int a;\n\nint c;");
  ASSERT_TRUE(Shell("git commit -qam two --author='Ada Lovelace <a@b>' --date='2027-01-31T00:00:00Z'"));
  const auto changes = ChangesOf(root(), "a.cc", 10);
  ASSERT_TRUE(changes) << changes.error().message;
  ASSERT_EQ(changes->size(), 2U);
  EXPECT_EQ(changes->at(0).commit, CleanRevision(root()));
  EXPECT_EQ(changes->at(0).author, "Ada Lovelace");
  EXPECT_EQ(changes->at(0).at_s, 1'801'353'600);
  EXPECT_EQ(changes->at(0).before, "int a;\nint b;\n");
  EXPECT_EQ(changes->at(0).after, "int a;\n\nint c;\n");
  EXPECT_EQ(changes->at(1).before, "");
  EXPECT_EQ(ChangesOf(root(), "a.cc", 1)->size(), 1U);
  EXPECT_TRUE(ChangesOf(root(), "none.cc", 10)->empty());
}

TEST(Revision, OutsideOfARepositoryNothingIsKnown) {
  const support::Scratch scratch;
  EXPECT_EQ(CleanRevision(scratch.path().string()), "");
  const auto revision = FindRevision(scratch.path().string(), "auto");
  ASSERT_FALSE(revision);
  EXPECT_NE(revision.error().message.find("not a git repository"), std::string::npos) << revision.error().message;
}

}  // namespace
}  // namespace csnake::runner
