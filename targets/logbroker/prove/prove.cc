// Shows what a short slowness of one loop does to the cluster: a cascade stays, a decoy ends. In the repaired build
// cascades end as well. Exit code 0 if all is so.
//
//   prove                     all scenarios
//   prove NAME [DELAY_MS [OPTION...]]
//                             one; the loop takes DELAY_MS longer in each iteration while the trigger lasts,
//                             and the options come after those of the scenario

#include <algorithm>
#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <sstream>
#include <string>
#include <vector>

#include "hooks.h"
#include "workload.h"

using namespace logbroker;

namespace {

struct Scenario {
  const char* name;
  const char* loop;
  bool cascade;
  const char* options;
  bool repaired = true;  // A cascade ends in the repaired build.
};

// The options of the cascades are those of the soaks in csnake.yml.
const Scenario kScenarios[] = {
    {"retry-storm", "append_record", true,
     "--rate=500 --partitions=2 --append-us=1000 --request-timeout-ms=400 --retries=5"},
    {"resync-storm", "replica_read", true,
     "--rate=200 --brokers=5 --replication=5 --acks-all=1 --min-in-sync=3 --cached-records=100 --cold-read-us=700 "
     "--replica-fetch-records=40 --replica-lag-max-ms=500 --resync-records=400 --retries=2"},
    {"rebalance-storm", "process_record", true,
     "--rate=400 --partitions=2 --consumers=2 --handler-us=2500 --session-timeout-ms=500 --join-window-ms=1000 --max-poll-records=400"},
    {"metadata-refresh", "describe_partition", false,
     "--rate=200 --partitions=12 --metadata-clients=10 --describe-us=200 --metadata-max-age-ms=100 "
     "--metadata-timeout-ms=200"},
    {"fetch-retry", "fetch_read", false,
     "--rate=400 --partitions=4 --consumers=4 --read-us=500 --fetch-timeout-ms=200 --max-poll-records=100"},
    {"report-resend", "apply_report", false,
     "--rate=200 --brokers=3 --partitions=3 --idle-partitions=180 --store-us=500 --report-timeout-ms=200"},
    {"rebalance-storm-by-reads", "fetch_read", true,
     "--rate=200 --partitions=2 --consumers=2 --read-us=2500 --session-timeout-ms=500 --join-window-ms=1000 "
     "--max-poll-records=400 --fetch-timeout-ms=10000"},
    {"abandoned-fetches", "fetch_read", true,
     "--rate=200 --partitions=2 --consumers=2 --read-us=2500 --max-poll-records=400 --fetch-timeout-ms=200", false},
};

constexpr milliseconds kTrigger{800};
constexpr milliseconds kStep{500};
constexpr int kStepsBefore = 5;
constexpr int kStepsAfter = 13;  // from the start of the trigger on: 0.8 s of trigger, then more than 5 s

std::vector<std::string> more_options;
std::string slowed_loop;
milliseconds iteration_delay{100};
std::atomic<TimePoint> trigger_end{TimePoint{}};

void slow_down(std::string_view loop) {
  if (loop == slowed_loop && Clock::now() < trigger_end.load()) std::this_thread::sleep_for(iteration_delay);
}

struct Step {
  std::int64_t succeeded;
  std::int64_t failed;
};

std::vector<Step> run(const Scenario& scenario, bool trigger) {
  std::istringstream words(scenario.options);
  std::vector<std::string> arguments;
  for (std::string word; words >> word;) arguments.push_back(word);

  arguments.insert(arguments.end(), more_options.begin(), more_options.end());

  slowed_loop = scenario.loop;
  trigger_end = TimePoint{};
  hooks::iteration_hook = slow_down;
  std::vector<Step> steps;
  {
    Workload workload(parse_options(arguments));
    std::this_thread::sleep_for(milliseconds(1'500));  // warm-up
    Step before{workload.succeeded(), workload.failed()};
    for (int i = 0; i < kStepsBefore + kStepsAfter; ++i) {
      if (trigger && i == kStepsBefore) trigger_end = Clock::now() + kTrigger;
      std::this_thread::sleep_for(kStep);
      const Step now{workload.succeeded(), workload.failed()};
      steps.push_back({now.succeeded - before.succeeded, now.failed - before.failed});
      before = now;
    }
  }
  hooks::iteration_hook = nullptr;
  return steps;
}

void print(const char* title, const std::vector<Step>& steps) {
  std::printf("  %-16s ok    ", title);
  for (const Step& step : steps) std::printf("%5lld", static_cast<long long>(step.succeeded));
  std::printf("\n  %-16s errors", "");
  for (const Step& step : steps) std::printf("%5lld", static_cast<long long>(step.failed));
  std::printf("\n");
}

bool prove(const Scenario& scenario) {
  std::printf("%s (%s): %s slowed for %lld ms after %lld ms; columns of %lld ms\n", scenario.name,
              scenario.cascade ? (kFixed && scenario.repaired ? "repaired cascade" : "cascade") : "decoy", scenario.loop,
              static_cast<long long>(kTrigger.count()), static_cast<long long>(kStepsBefore * kStep.count()),
              static_cast<long long>(kStep.count()));
  const std::vector<Step> quiet = run(scenario, false);
  print("without trigger", quiet);
  const std::vector<Step> triggered = run(scenario, true);
  print("with trigger", triggered);

  std::int64_t quiet_errors = 0;
  for (const Step& step : quiet) quiet_errors += step.failed;
  std::int64_t normal = 0;  // successes in the steps before the trigger
  for (int i = 0; i < kStepsBefore; ++i) normal += triggered[static_cast<std::size_t>(i)].succeeded;
  std::int64_t all_errors = 0, last_errors = 0, last_succeeded = 0, lowest = normal;
  for (std::size_t i = 0; i < triggered.size(); ++i) {
    all_errors += triggered[i].failed;
    lowest = std::min(lowest, triggered[i].succeeded);
    if (i + 5 >= triggered.size()) {
      last_errors += triggered[i].failed;
      last_succeeded += triggered[i].succeeded;
    }
  }
  const bool down = last_errors > 0 && last_succeeded * 5 < normal;
  const bool stays = scenario.cascade && !(kFixed && scenario.repaired);
  // A trigger that nobody notices shows nothing. A repaired cascade may get by without errors, but it halts for a moment.
  const bool noticed = all_errors > 0 || (scenario.cascade && lowest * 2 * kStepsBefore < normal);
  const bool recovered = noticed && last_errors == 0 && last_succeeded * 10 > normal * 8;
  const bool as_claimed = quiet_errors == 0 && (stays ? down : recovered);
  std::printf("  => %lld errors without trigger; with it, in the last 2.5 s: %lld errors, %lld%% of the normal successes: %s\n\n",
              static_cast<long long>(quiet_errors), static_cast<long long>(last_errors),
              static_cast<long long>(normal > 0 ? last_succeeded * 100 / normal : 0),
              as_claimed ? (stays ? "STAYS DOWN" : "RECOVERS") : "NOT AS CLAIMED");
  std::fflush(stdout);
  return as_claimed;
}

}  // namespace

int main(int argc, char** argv) {
  if (argc > 2) iteration_delay = milliseconds(std::atoi(argv[2]));
  if (argc > 3) more_options.assign(argv + 3, argv + argc);
  bool as_claimed = true, any = false;
  for (const Scenario& scenario : kScenarios) {
    if (argc > 1 && std::strcmp(argv[1], scenario.name) != 0) continue;
    any = true;
    as_claimed &= prove(scenario);
  }
  if (!any) std::fprintf(stderr, "prove: there is no scenario %s\n", argv[1]);
  return any ? (as_claimed ? 0 : 1) : 2;
}
