// What a look at a running system costs (store/spool/live_counts.h): four processes that count all the time, each at
// 2,000 sites from four callers.
#include <benchmark/benchmark.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <vector>

#include "instrument/hooks/hooks.h"
#include "store/spool/live_counts.h"
#include "tests/support/scratch.h"

namespace csnake::bench {
namespace {

constexpr int kProcesses = 4, kSites = 2'000, kCallers = 4;

[[noreturn]] void Count() {
  static csnake_site sites[kSites];
  for (csnake_u64 i = 0; i < kSites; ++i) {
    sites[i].id = (i + 1) * 0x9e3779b97f4a7c15;
    sites[i].kind = 1;
  }
  csnake_register(sites, sites + kSites);
  while (true) {
    for (csnake_u64 caller = 1; caller <= kCallers; ++caller) {
      csnake_frame above = {nullptr, caller, 0, 0, csnake_seal(&above, nullptr), 0};
      for (csnake_site& site : sites) csnake_occur_outlined(&above, &site, 100, 0, 0);
    }
  }
}

void Look(benchmark::State& state) {
  const support::Scratch scratch("live");
  setenv("CSNAKE_SPOOL", scratch.path().c_str(), 1);
  std::vector<pid_t> processes(kProcesses);
  for (pid_t& pid : processes)
    if ((pid = fork()) == 0) Count();
  store::LiveCounts live(scratch.path().string());
  while (live.Read().value_or(store::Counts{}).size() < size_t{kProcesses} * kSites) usleep(10'000);
  for (auto _ : state) benchmark::DoNotOptimize(live.Read());
  state.counters["slots"] = kProcesses * kSites * kCallers;
  for (const pid_t pid : processes) {
    kill(pid, SIGKILL);
    waitpid(pid, nullptr, 0);
  }
}
BENCHMARK(Look)->Unit(benchmark::kMicrosecond);

}  // namespace
}  // namespace csnake::bench

BENCHMARK_MAIN();
