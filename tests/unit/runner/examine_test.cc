#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/ptrace.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <cstring>
#include <future>
#include <string>
#include <vector>

#include "runner/examine/connections.h"
#include "runner/examine/follower.h"
#include "runner/examine/go_names.h"
#include "runner/examine/log_join.h"
#include "runner/examine/sockets.h"
#include "runner/examine/symbols.h"
#include "runner/examine/unwinder.h"
#include "runner/intercept/keeper/threads.h"
#include "runner/process/descriptor.h"

namespace csnake::runner {
namespace {

using model::StepKind;

constexpr int64_t kOneSecond = 1'000'000'000;

Noted OnSocket(StepKind kind, int64_t second, const char* node, uint64_t socket, uint32_t client) {
  return {
      .kind = kind, .at_ns = second * kOneSecond, .node = node, .file = socket, .server = {1, 80}, .client = client};
}

TEST(Connections, PairsByPortAndTellsWhoClosedFirst) {
  std::vector steps = {OnSocket(StepKind::kConnect, 1, "a", 10, 501), OnSocket(StepKind::kConnect, 2, "b", 11, 502),
                       OnSocket(StepKind::kAccept, 3, "db", 12, 502), OnSocket(StepKind::kClose, 4, "a", 10, 501),
                       OnSocket(StepKind::kAccept, 7, "db", 13, 501), OnSocket(StepKind::kClose, 8, "db", 13, 501)};
  PairConnections(steps, {}, false);
  EXPECT_EQ(steps[0].peer, "db");
  EXPECT_EQ(steps[2].peer, "b");
  EXPECT_EQ(steps[4].peer, "a");
  EXPECT_EQ(steps[4].age_ns, 6 * kOneSecond);
  EXPECT_EQ(steps[3].kind, StepKind::kClose);
  EXPECT_EQ(steps[5].kind, StepKind::kClosed);
  EXPECT_EQ(steps[5].subject, steps[0].subject);
}

TEST(Connections, BehindTheRelayAnAttemptThatWasGivenUpTakesNoAccept) {
  std::vector steps = {OnSocket(StepKind::kConnect, 1, "a", 10, 501), OnSocket(StepKind::kError, 2, "a", 10, 501),
                       OnSocket(StepKind::kConnect, 3, "b", 11, 502), OnSocket(StepKind::kAccept, 3, "db", 12, 777)};
  PairConnections(steps, {}, true);
  EXPECT_EQ(steps[3].peer, "b");
}

TEST(Connections, AServerWithoutNotesIsKnownByItsPort) {
  std::vector steps = {OnSocket(StepKind::kConnect, 1, "a", 10, 501)};
  PairConnections(steps, {{80, "go"}}, false);
  EXPECT_EQ(steps[0].peer, "go");
}

TEST(LogJoin, ALineGetsTheStackOfItsMessageAndEachPieceServesOnce) {
  LogJoin join;
  for (const int64_t at_ns : {10, 20}) {
    join.AddPiece({.at_ns = at_ns, .text = "12:00:00 ", .stack = 1});
    join.AddPiece({.at_ns = at_ns + 1, .text = "the replica is late\n", .stack = 2});
  }
  const Noted line{.at_ns = 99, .text = "12:00:00 the replica is late"};
  const Noted first = join.Join(line);
  EXPECT_EQ(first.at_ns, 10);
  EXPECT_EQ(first.stack, 2U);
  EXPECT_EQ(join.Join(line).at_ns, 20);
  EXPECT_EQ(join.Join({.at_ns = 200, .text = "from a program in Go"}).at_ns, 200);
}

std::string GoTable() {
  std::string table(160, '\0');
  const auto put = [&](size_t at, uint32_t number) { std::memcpy(&table[at], &number, sizeof number); };
  put(0, 0xfffffff1), put(8, 2), put(32, 72), put(64, 96);
  table.replace(72, 15, std::string_view("main.a\0main.bc\0", 15));
  put(96, 0x10), put(100, 24), put(104, 0x40), put(108, 32), put(112, 0x80);
  put(96 + 24 + 4, 0), put(96 + 32 + 4, 7);
  return table;
}

TEST(GoNames, FindsTheFunctionAroundAnOffset) {
  const std::string table = GoTable();
  EXPECT_EQ(GoFunctionAt(table, 0xf), "");
  EXPECT_EQ(GoFunctionAt(table, 0x3f), "main.a");
  EXPECT_EQ(GoFunctionAt(table, 0x40), "main.bc");
  EXPECT_EQ(GoFunctionAt(table, 0x80), "");
  EXPECT_EQ(GoFunctionAt(std::string_view(table).substr(0, 100), 0x40), "");
}

TEST(SocketTable, CountsTheBacklogOfAUnixListener) {
  const Descriptor listener(socket(AF_UNIX, SOCK_STREAM, 0));
  const Descriptor first(socket(AF_UNIX, SOCK_STREAM, 0)), second(socket(AF_UNIX, SOCK_STREAM, 0));
  if (!listener || !first || !second) FAIL() << "no socket can be made";
  sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
  socklen_t bytes = sizeof address;
  auto* const named = reinterpret_cast<sockaddr*>(&address);
  ASSERT_EQ(bind(*listener, named, sizeof address.sun_family), 0);  // The kernel chooses a name.
  ASSERT_EQ(getsockname(*listener, named, &bytes) + listen(*listener, 8), 0);
  ASSERT_EQ(connect(*first, named, bytes) + connect(*second, named, bytes), 0);
  struct stat status{};
  ASSERT_EQ(fstat(*listener, &status), 0);
  EXPECT_EQ(SocketTableOf(getpid()).at(status.st_ino).waiting, 2U);
}

[[gnu::noinline]] void KeepComplaining() {
  while (syscall(SYS_write, STDERR_FILENO, "the lease is over\n", 18) > 0) usleep(1000);
}

TEST(Follower, TakesTheStackOfAWriteThatBypassesTheLibraryAndLetsTheProcessGoOn) {
  const pid_t child = fork();
  ASSERT_GE(child, 0);
  if (child == 0) {
    if (std::freopen("/dev/null", "w", stderr) != nullptr) KeepComplaining();
    _exit(1);
  }
  std::vector<OutputWrite> writes;
  {
    Follower follower(child);
    for (int looks = 0; writes.empty() && looks < 3000; ++looks, usleep(10'000)) writes = follower.Take();
  }
  kill(child, SIGTERM);
  int status = 0;
  ASSERT_EQ(waitpid(child, &status, 0), child);
  EXPECT_EQ(WTERMSIG(status), SIGTERM);
  ASSERT_FALSE(writes.empty());
  EXPECT_EQ(writes.front().text, "the lease is over\n");
  EXPECT_EQ(Symbols().Name(writes.front().stack).stack.at(0).function,
            "csnake::runner::(anonymous namespace)::KeepComplaining");
}

// Simulated time jumps over a thread that stands. It would jump over each write of one that is followed.
TEST(SystemThreads, AThreadThatATracerHasStoppedStandsOnlyForThatTracer) {
  const pid_t child = fork();
  ASSERT_GE(child, 0);
  if (child == 0) _exit(pause());
  auto threads = SystemThreads::Make();
  ASSERT_TRUE(threads);
  threads->AddSupervisor(child);
  SystemThread& thread = *threads->Find(child);
  EXPECT_TRUE(Seize(child, 0) && ptrace(PTRACE_INTERRUPT, child, nullptr, nullptr) == 0 &&
              waitpid(child, nullptr, 0) == child);
  EXPECT_EQ(SystemThreads::Ask(thread), Doing::kStands);
  EXPECT_EQ(std::async(std::launch::async, SystemThreads::Ask, std::ref(thread)).get(), Doing::kAwaitsTracer);
  kill(child, SIGKILL);
  EXPECT_EQ(waitpid(child, nullptr, 0), child);
}

TEST(Symbols, NamesThePackageWithDebugFilesOnlyForAPackagedProgram) {
  EXPECT_THAT(DebugPackagesOf({"/usr/bin/sleep", "/nowhere/a b'c"}), testing::ElementsAre("coreutils-dbgsym"));
}

TEST(Symbols, AFileThatIsGoneGivesAFrameWithoutAName) {
  const std::vector<CodeAddress> addresses = {{"/nowhere/server", 0x1234}};
  EXPECT_THAT(Symbols().Name(addresses).stack,
              testing::ElementsAre(model::Frame{.module = "server", .offset = 0x1234}));
}

}  // namespace
}  // namespace csnake::runner
