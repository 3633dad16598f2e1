// What Slurm's commands are given and how their answers are read, with scripts in their place.
#include "campaign/slurm/queue.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "tests/support/scratch.h"

namespace csnake::slurm {
namespace {

using testing::ElementsAre;
using testing::EndsWith;

class SlurmTest : public testing::Test {
 protected:
  void SetUp() override { setenv("PATH", (scratch_.path().string() + ":" + path_).c_str(), 1); }
  void TearDown() override { setenv("PATH", path_.c_str(), 1); }

  void Script(const std::string& name, const std::string& text) {
    std::ofstream(scratch_.Path(name)) << "#!/bin/sh\necho \"$*\" >\"$0.given\"\n" << text << "\n";
    std::filesystem::permissions(scratch_.Path(name), std::filesystem::perms::owner_all);
  }
  std::string Given(const std::string& name) {
    std::string line;
    std::getline(std::ifstream(scratch_.Path(name + ".given")), line);
    return line;
  }

  const std::string path_ = std::getenv("PATH");
  support::Scratch scratch_;
  std::atomic<int> stop_ = 0;
  JobSettings jobs_{"jobs", scratch_.NewFolder("jobs"), "/", {"true"}, 1, {}};
};

TEST_F(SlurmTest, AllCommandsFollowTheTasksToTheirCluster) {
  Script("sbatch", "echo '3 notices of your site'; echo '81;far'");
  Script("squeue", "");
  Script("scancel", "");
  jobs_.arguments = {"-M", "near,far"};
  Slurm slurm(jobs_, stop_);
  EXPECT_TRUE(slurm.List());
  EXPECT_THAT(Given("squeue"), EndsWith("--clusters=near,far"));
  EXPECT_THAT(slurm.Submit(2, "").value(), ElementsAre("81_0", "81_1"));
  EXPECT_TRUE(slurm.Submit(1, "") && slurm.List() && slurm.Cancel({"81_1"}));
  EXPECT_THAT(Given("sbatch"), EndsWith("--clusters=far"));
  EXPECT_THAT(Given("squeue"), EndsWith("--clusters=far"));
  EXPECT_THAT(Given("scancel"), EndsWith("--clusters=far 81_1"));
  EXPECT_TRUE(CancelJobs(jobs_.folder, {}));
  EXPECT_THAT(Given("scancel"), EndsWith("--name=jobs --clusters=far"));
}

TEST_F(SlurmTest, KnowsTheSentencesForWhatIsNeverAllowed) {
  Script("squeue", R"(cat <<'END'
1_0|PENDING|Job's QOS not permitted to use this partition (a denies low including low)|a
1_1|PENDING|uid 7 not in group permitted to use this partition (a). groups allowed: x,y|a
1_2|PENDING|MaxMemPerLimit|a
1_3|PENDING|Job's QOS not permitted to use this partition (a denies low including low)|a,b
1_4|PENDING|QOSMaxJobsPerUserLimit|a
END)");
  const std::vector<Listed> listed = Slurm(jobs_, stop_).List().value();
  std::vector<std::string> stuck;
  for (const Listed& task : listed)
    if (task.is_stuck) stuck.push_back(task.task);
  EXPECT_THAT(stuck, ElementsAre("1_0", "1_1", "1_2"));
}

TEST_F(SlurmTest, SubmitsPlainJobsWhereThereAreNoArrays) {
  Script("sbatch", R"(case "$*" in *--array*) echo 'Invalid job array specification' >&2; exit 1;; esac
echo >>"$0.jobs"; wc -l <"$0.jobs")");
  Script("squeue", "echo '2|RUNNING|None|a'");
  Script("scancel", "");
  Slurm slurm(jobs_, stop_);
  EXPECT_THAT(slurm.Submit(3, "").value(), ElementsAre("1_0", "2_0", "3_0"));
  EXPECT_EQ(slurm.List().value().at(0).task, "2_0");
  EXPECT_TRUE(slurm.Cancel({"2_0"}));
  EXPECT_THAT(Given("scancel"), EndsWith("--name=jobs 2"));
}

}  // namespace
}  // namespace csnake::slurm
