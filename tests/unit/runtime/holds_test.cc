// Ablations: a site does not take its outcome, or its timed wait is long, in every process.
#include <gtest/gtest.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <type_traits>
#include <vector>

#include "instrument/hooks/hooks.h"
#include "instrument/hooks/wait_hooks.h"
#include "runner/run_page.h"
#include "scenario.h"

namespace csnake::runtime {
namespace {

using runner::RunPage;
using std::chrono::hours;
using std::chrono::milliseconds;
using std::chrono::minutes;

// The child of Record() writes to its stderr, which has to stay empty.
void Want(bool condition, const char* what) {
  if (!condition) std::fputs(what, stderr);
}

RunPage Start() {
  const char* spool = std::getenv("CSNAKE_SPOOL");
  if (spool == nullptr) std::abort();
  RunPage page = std::move(*RunPage::Make(spool, false));
  Begin();
  return page;
}

void Hold(RunPage& page, const std::vector<model::Fault>& faults, std::chrono::nanoseconds length = hours(1)) {
  const auto end = std::chrono::steady_clock::now() + length;
  Want(page.Hold(faults, end.time_since_epoch().count()).has_value(), "cannot hold");
}

model::Fault Answer(uint64_t site, bool value) {
  return {model::SiteId{site}, model::Kind::kNegation, static_cast<uint8_t>(value)};
}

bool IsAboutAnHour(std::chrono::nanoseconds length) { return length > minutes(50) && length < minutes(70); }

TEST(Holds, AnErrorIsNotTakenInAnyProcessUntilItsRelease) {
  const Trace trace = Record([] {
    RunPage page = Start();
    Want(Check(-1), "did not fail before");
    Hold(page, {{model::SiteId{kThrow}}});
    Want(!Check(-1) && !Check(1), "failed while it was held");
    const pid_t child = fork();
    if (child == 0) _exit(Check(-1) ? 1 : 0);
    int status = 1;
    Want(waitpid(child, &status, 0) == child && status == 0, "failed in another process");
    Want(page.Held() == 2, "counted what it did not change");
    page.Release();
    Want(Check(-1), "did not fail after its release");
  });
  EXPECT_EQ(trace.errors, "");
  EXPECT_EQ(trace.Count(kThrow), 2U);
}

TEST(Costs, OneLoopPaysInEveryProcessUntilTheCostEnds) {
  const Trace trace = Record([] {
    RunPage page = Start();
    page.SetCost(model::SiteId{kLoop}, 20'000);
    const auto begin = std::chrono::steady_clock::now();
    Work(1'000, [](int) { Nested(); });
    Want(std::chrono::steady_clock::now() - begin >= milliseconds(19), "did not sleep its debt off");
    const pid_t child = fork();
    if (child == 0) Work(10), _exit(0);
    Want(waitpid(child, nullptr, 0) == child && page.Paid() == 1'010, "not each iteration of this loop alone paid");
    page.SetCost(model::SiteId{kLoop}, 0);
    Work(10);
    Want(page.Paid() == 1'010, "paid after the end");
  });
  EXPECT_EQ(trace.errors, "");
}

TEST(Costs, ASkippedIterationPaysNothing) {
  const Trace trace = Record([] {
    RunPage page = Start();
    page.SetCost(model::SiteId{kLoop}, 1'000);
    Work(100);
    Work(1'000, [](int i) {
      if (i % 10 != 9) Skip();
    });
    Want(page.Paid() == 200, "not just the iterations that went on paid");
  });
  EXPECT_EQ(trace.errors, "");
}

TEST(Costs, ASkipThatMostIterationsTakeFromTheStartIsTheWork) {
  const Trace trace = Record([] {
    RunPage page = Start();
    page.SetCost(model::SiteId{kLoop}, 1'000);
    Work(1'000, [](int i) {
      if (i % 10 != 9) Skip();
    });
    Want(page.Paid() == 1'000, "not each iteration paid");
  });
  EXPECT_EQ(trace.errors, "");
}

TEST(Costs, OneProcessPaysAlone) {
  const Trace trace = Record([] {
    RunPage page = Start();
    for (const uint32_t order : {2U, 3U}) {
      page.SetCost(model::SiteId{kLoop}, 20'000, 3);
      const pid_t child = fork();
      if (child == 0) Work(10), _exit(0);
      Work(7);
      Want(waitpid(child, nullptr, 0) == child && page.Paid() == (order == 3 ? 10 : 0), "another process paid");
    }
  });
  EXPECT_EQ(trace.errors, "");
}

TEST(Holds, AnswersKeptInCellsDoNotHideAKnockOut) {
  const Trace trace = Record([] {
    RunPage page = Start();
    AskAgain(1'000, 1, [&](int i) {
      if (i == 500) Hold(page, {Answer(kQuestion, true)});
      if (i == 900) page.Release();
      return true;
    });
    Want(page.Held() == 400, "did not hold each answer");
  });
  EXPECT_EQ(trace.errors, "");
  EXPECT_EQ(trace.Count(kQuestion, 1), 600U);
}

TEST(Holds, EachKindOfTimeGetsLongerByWhatIsLeft) {
  const Trace trace = Record([] {
    RunPage page = Start();
    csnake_site first{1, 1, 0, 0, 1, 0};
    csnake_site second{2, 1, 0, 0, 1, 0};
    const auto extra = [&] { return csnake_extra(&first, csnake_extra(&second, 0)); };
    Want(extra() == 0, "is long without a knock-out");
    Hold(page, {{model::SiteId{1}}, {model::SiteId{2}}});
    Want(IsAboutAnHour(milliseconds(csnake_longer_ms(extra(), 5))), "milliseconds");
    Want(page.Held() == 2, "did not count the wait for each site");
    Want(IsAboutAnHour(csnake_longer(0, extra(), milliseconds(5))), "duration");
    const auto now = std::chrono::steady_clock::now();
    Want(IsAboutAnHour(csnake_longer(0, extra(), now) - now), "time point");
    const timespec spec{0, 999'999'999};
    const auto* later = static_cast<timespec*>(csnake_longer_timespec(extra(), &spec));
    Want(IsAboutAnHour(std::chrono::seconds(later->tv_sec)) && later->tv_nsec < 1'000'000'000, "timespec");
    const timeval val{0, 999'999};
    const auto* longer = static_cast<timeval*>(csnake_longer_timeval(extra(), &val));
    Want(IsAboutAnHour(std::chrono::seconds(longer->tv_sec)) && longer->tv_usec < 1'000'000, "timeval");
    Hold(page, {{model::SiteId{1}}}, -milliseconds(1));
    Want(extra() == 0 && page.Held() == 0, "is long after the end");
  });
  EXPECT_EQ(trace.errors, "");
}

TEST(Holds, AWaitWithoutAnEndStaysAsItIs) {
  constexpr int64_t kExtraNs = 5'000'000'000;
  EXPECT_EQ(csnake_longer_ms(kExtraNs, -1), -1);
  EXPECT_EQ(csnake_longer_ms(kExtraNs, INT32_MAX), INT32_MAX);
  EXPECT_EQ(csnake_longer_timespec(kExtraNs, nullptr), nullptr);
  EXPECT_EQ(csnake_longer(0, kExtraNs, hours::max()), hours::max());
  const auto never = std::chrono::steady_clock::time_point::max();
  EXPECT_EQ(csnake_longer(0, kExtraNs, never), never);
}

TEST(Holds, ATimeKeepsItsTypeAndItsIdentity) {
  milliseconds length(5);
  const milliseconds fixed(5);
  static_assert(std::is_same_v<decltype(csnake_longer(0, 0, length)), milliseconds&>);
  static_assert(std::is_same_v<decltype(csnake_longer(0, 0, fixed)), const milliseconds&>);
  static_assert(std::is_same_v<decltype(csnake_longer(0, 0, milliseconds(5))), milliseconds&&>);
  EXPECT_EQ(&csnake_longer(0, 0, length), &length);
  EXPECT_EQ(csnake_longer(0, 1'000'000'000, 7), 7);
}

TEST(Holds, ACallThatWaitedKeepsItsAnswer) {
  const Trace trace = Record([] {
    RunPage page = Start();
    csnake_site site{kQuestion, 4, 0, 0, 0, 0};
    const auto ask = [&](const auto& call) { return Ask(csnake_awaiting(&site).done(call())); };
    Want(!ask([&] { return Hold(page, {Answer(kQuestion, false)}), false; }), "forced a call that began before");
    Want(ask([] { return false; }), "did not force a call without a wait");
    Want(!ask([] { return csnake_extra_for_callers() == 0; }), "forced a call that waited, or its wait was short");
    Want(csnake_extra_for_callers() == 0, "a wait outside the call is long");
  });
  EXPECT_EQ(trace.errors, "");
}

}  // namespace
}  // namespace csnake::runtime
