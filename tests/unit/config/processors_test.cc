// The number of usable processors, on made-up trees of cgroup files.
#include "config/processors.h"

#include <gtest/gtest.h>

#include <map>
#include <string>

namespace csnake::config {
namespace {

using Files = std::map<std::string, std::string>;

constexpr const char* kMountsV2 =
    "21 1 8:1 / / rw - ext4 /dev/sda1 rw\n"
    "30 21 0:26 / /sys/fs/cgroup rw,nosuid shared:4 - cgroup2 cgroup2 rw,nsdelegate\n";

Processors On(int affinity, const std::string& mounts, const std::string& groups, Files files) {
  files["/proc/self/mountinfo"] = mounts;
  files["/proc/self/cgroup"] = groups;
  return ProcessorsOf(affinity, [&](const std::string& path) { return files[path]; });
}

TEST(ProcessorsTest, WithoutAQuotaTheAffinityCounts) {
  EXPECT_EQ(On(6, "", "", {}).count, 6);
  const Processors unlimited = On(6, kMountsV2, "0::/job\n", {{"/sys/fs/cgroup/job/cpu.max", "max 100000\n"}});
  EXPECT_EQ(unlimited.count, 6);
  EXPECT_EQ(unlimited.source, "processor affinity");
}

TEST(ProcessorsTest, AContainerHasItsQuotaAtTheTopOfTheMount) {
  const Processors pod = On(64, kMountsV2, "0::/\n", {{"/sys/fs/cgroup/cpu.max", "250000 100000\n"}});
  EXPECT_EQ(pod.count, 2.5);
  EXPECT_EQ(pod.Threads(), 3);
  EXPECT_EQ(pod.source, "cgroup quota in /sys/fs/cgroup/cpu.max");
}

TEST(ProcessorsTest, AQuotaAboveTheAffinityChangesNothing) {
  EXPECT_EQ(On(2, kMountsV2, "0::/\n", {{"/sys/fs/cgroup/cpu.max", "800000 100000\n"}}).count, 2);
}

TEST(ProcessorsTest, TheTightestAncestorCountsAndASiblingDoesNot) {
  const Processors nested = On(64, kMountsV2, "0::/ci/job:7/step\n",
                               {{"/sys/fs/cgroup/ci/cpu.max", "800000 100000\n"},
                                {"/sys/fs/cgroup/ci/job:7/cpu.max", "25000 50000\n"},
                                {"/sys/fs/cgroup/ci/job:7/step/cpu.max", "400000 100000\n"},
                                {"/sys/fs/cgroup/ci/other/cpu.max", "1000 100000\n"}});
  EXPECT_EQ(nested.count, 0.5);
  EXPECT_EQ(nested.Threads(), 1);
  EXPECT_EQ(nested.source, "cgroup quota in /sys/fs/cgroup/ci/job:7/cpu.max");
}

TEST(ProcessorsTest, VersionOneIsReadFromTheMountOfTheCpuController) {
  const std::string mounts =
      "31 21 0:27 /docker/ab /cg/cpuset rw - cgroup cgroup rw,cpuset\n"
      "32 21 0:28 /docker/ab /cg/cpu\\040time rw master:9 - cgroup cgroup rw,cpu,cpuacct\n"
      "33 21 0:29 / /cg/unified rw - cgroup2 cgroup2 rw\n";
  const Processors docker = On(64, mounts, "5:cpuset:/docker/ab\n4:cpu,cpuacct:/docker/ab/inner\n0::/\n",
                               {{"/cg/cpu time/cpu.cfs_quota_us", "300000\n"},
                                {"/cg/cpu time/cpu.cfs_period_us", "100000\n"},
                                {"/cg/cpu time/inner/cpu.cfs_quota_us", "-1\n"},
                                {"/cg/cpu time/inner/cpu.cfs_period_us", "100000\n"}});
  EXPECT_EQ(docker.count, 3);
  EXPECT_EQ(docker.source, "cgroup quota in /cg/cpu time/cpu.cfs_quota_us");
}

TEST(ProcessorsTest, AMountOfAnotherGroupSetsNoLimit) {
  const std::string mounts = "30 21 0:26 /other /mnt rw - cgroup2 cgroup2 rw\n";
  EXPECT_EQ(On(8, mounts, "0::/mine\n", {{"/mnt/cpu.max", "100000 100000\n"}}).count, 8);
}

TEST(ProcessorsTest, AFileThatHoldsNoQuotaSetsNoLimit) {
  for (const char* text : {"", "100000", "0 100000", "100000 0", "many few", "99999999999999999999 1"})
    EXPECT_EQ(On(4, kMountsV2, "0::/\n", {{"/sys/fs/cgroup/cpu.max", text}}).count, 4) << text;
}

}  // namespace
}  // namespace csnake::config
