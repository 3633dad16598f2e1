// Each fault of the relay, as the members themselves see it. Times are asserted only on the simulated clock.
#include <gtest/gtest.h>
#include <seccomp.h>
#include <sys/wait.h>

#include <csignal>
#include <filesystem>
#include <fstream>

#include "model/trials/node.h"
#include "runner/intercept/activity/page.h"
#include "runner/intercept/keeper/preload.h"
#include "runner/process/process_tree.h"
#include "runner/process/shared_page.h"
#include "store/spool/live_counts.h"
#include "tests/support/relayed.h"

namespace csnake::runner {
namespace {

namespace fs = std::filesystem;
using model::Activity;
using support::Actor;
using support::Relayed;

constexpr int64_t kMs = 1'000'000, kHour = 3'600'000 * kMs;
const std::string kLoad(model::kLoadNode);

std::string Program(const std::string& name) { return fs::path(SupervisorPath()).replace_filename(name); }

// The process whose working directory is in that of the system.
pid_t RelayOf(const Relayed& system) {
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator("/proc"))
    if (fs::equivalent(entry.path() / "cwd", system.directory() + "/relay", ignored))
      return std::stoi(entry.path().filename());
  throw std::runtime_error("the system has no relay");
}

// With AS_LINUX_5_15, the kernel refuses the flag that came with 5.19.
class OlderKernel : public testing::Environment {
  void SetUp() override {
    if (getenv("AS_LINUX_5_15") == nullptr) return;
    constexpr uint64_t kFlag = SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV;
    const scmp_arg_cmp has_flag{1, SCMP_CMP_MASKED_EQ, kFlag, kFlag};
    scmp_filter_ctx filter = seccomp_init(SCMP_ACT_ALLOW);
    ASSERT_EQ(seccomp_rule_add_array(filter, SCMP_ACT_ERRNO(EINVAL), SCMP_SYS(seccomp), 1, &has_flag), 0);
    ASSERT_EQ(seccomp_load(filter), 0);
    seccomp_release(filter);
  }
};
[[maybe_unused]] const auto* const kOlderKernel = testing::AddGlobalTestEnvironment(new OlderKernel);

// Server a has a connection to server b.
class Pair : public testing::Test {
 protected:
  explicit Pair(bool simulates = false) : system_(simulates, {.links = true, .disks = {"a"}}) { Connect(a_, b_, to_); }

  bool Await(const auto& holds) {
    const SoakCommands& commands = system_.commands();
    for (int looks = 0; looks < 60'000 && !holds(); ++looks) commands.RestUntil(commands.NowNs() + kMs);
    return holds();
  }
  void CutBoth(bool is_cut) {
    links_.Cut("a", "b", is_cut);
    links_.Cut("b", "a", is_cut);
  }
  int64_t RelayPeakKb() const {
    std::ifstream status("/proc/" + std::to_string(RelayOf(system_)) + "/status");
    std::string word;
    while (status >> word && word != "VmHWM:") {
    }
    status >> word;
    return std::stoll(word);
  }
  int64_t RelayFiles() const {
    return std::distance(fs::directory_iterator("/proc/" + std::to_string(RelayOf(system_)) + "/fd"), {});
  }

  Relayed system_;
  Links& links_ = *system_.commands().links();
  Actor &a_ = system_.Server("a"), &b_ = system_.Server("b");
  std::string to_ = Listen(b_);
};

class Faults : public testing::WithParamInterface<bool>, public Pair {
 protected:
  Faults() : Pair(GetParam()) {}
  void TearDown() override {
    EXPECT_EQ(links_.Failure(), "");
    if (GetParam()) EXPECT_EQ(system_.commands().simulated()->Refusal(), "");
  }

  // Simulated costs are so long that the members' own work does not count.
  static int64_t Second() { return GetParam() ? 1000 * kMs : 5 * kMs; }
  void ExpectSeconds(double seconds, const auto& work) {
    const int64_t begin_ns = system_.commands().NowNs();
    work();
    if (GetParam())
      EXPECT_NEAR(static_cast<double>(system_.commands().NowNs() - begin_ns) / 1e9, seconds,
                  std::max(seconds, 2.0) / 10);
  }
  std::string UseDisk() const {
    return "run('" + Program(GetParam() ? "disk_user" : "disk_user_static") + "', '" + file_ + "')";
  }

  std::string file_ = system_.directory() + "/tmp/data";
};

INSTANTIATE_TEST_SUITE_P(, Faults, testing::Bool(), [](const auto& one) { return one.param ? "simulated" : "real"; });

TEST_P(Faults, WithoutThemAConnectionIsAsUsual) {
  a_("c = socket(); c.setsockopt(SOL_SOCKET, SO_KEEPALIVE, 1); c.bind(('127.0.0.2', 0)); e = select.epoll(); "
     "e.register(c); c.connect(" +
     to_ + ")");
  EXPECT_EQ(a_("c.getsockopt(SOL_SOCKET, SO_KEEPALIVE), len(e.poll()), os.get_blocking(c.fileno())"), "(1, 1, True)");
  EXPECT_EQ(a_("c.getpeername()"), to_);
  EXPECT_EQ(b_("c, peer = l.accept(); peer[0]"), "127.0.0.2");
  const std::string sent = a_("give(c, 10000000)");
  EXPECT_EQ(b_("take(c, 10000000)"), sent);
  EXPECT_EQ(links_.CountsOf("b").bytes, 10'000'000U);
  EXPECT_EQ(links_.CountsOf("b").held + links_.CountsOf("b").paid, 0U);
  b_("c.close(); l.close()");
  EXPECT_EQ(a_("c.recv(9)"), "b''");
  EXPECT_EQ(a_("[(c.send(b'1'), sleep(.01)) for _ in range(5000)]"), "BrokenPipeError");
  EXPECT_EQ(a_("create_connection(" + to_ + ")"), "ConnectionRefusedError");
  EXPECT_EQ(a_("create_connection(" + to_ + ", 50)"), "ConnectionRefusedError");
  EXPECT_EQ(a_("s = socket(); s.bind(('127.0.0.1', 0)); own = s.getsockname(); s.close(); socket().bind(own)"), "None");
}

TEST_P(Faults, ACutHoldsOneDirection) {
  for (const char* host : {"127.0.0.3", "::1", "::ffff:127.0.0.1"}) {
    const std::string to = Listen(b_, host);
    if (to == "OSError") GTEST_SKIP() << "this machine lacks " << host;
    Connect(a_, b_, to);
    const uint64_t before = links_.CountsOf("a").held;
    links_.Cut("a", "b", true);
    a_("c.send(b'1')");
    b_("c.send(b'2')");
    EXPECT_EQ(a_("c.recv(9)"), "b'2'");
    EXPECT_EQ(b_("ready(c)"), "False");
    EXPECT_GT(links_.CountsOf("a").held, before);
    links_.Cut("a", "b", false);
    EXPECT_EQ(b_("c.recv(9)"), "b'1'");
  }
}

TEST_P(Faults, ACutHoldsClosesAndNewConnectionsButNoHelper) {
  CutBoth(true);
  EXPECT_EQ(links_.CountsOf("a").held, 0U);
  a_("c.shutdown(SHUT_WR); d = socket(); d.setblocking(False); d.connect_ex(" + to_ + ")");
  EXPECT_EQ(a_("create_connection(" + to_ + ", .05)"), "TimeoutError");
  EXPECT_EQ(b_("c.send(b'2'); ready(c), ready(l)"), "(False, False)");
  EXPECT_EQ(a_("ready(c)"), "False");
  system_.Helper()("create_connection(" + to_ + ").send(b'4')");
  EXPECT_EQ(b_("l.accept()[0].recv(9)"), "b'4'");
  EXPECT_GE(links_.CountsOf("b").held, 4U);
  CutBoth(false);
  EXPECT_EQ(a_("d.setblocking(True); d.send(b'3'); d.getpeername()"), to_);
  EXPECT_EQ(b_("c.recv(9), l.accept()[0].recv(9), ready(l)"), "(b'', b'3', False)");
  EXPECT_EQ(a_("c.recv(9)"), "b'2'");
}

TEST_P(Faults, ACutHoldsForEachLoadAndAfterACrash) {
  links_.Cut(kLoad, "b", true);
  b_.Begin("os.kill(os.getpid(), 9)");
  ASSERT_TRUE(Await([&] { return b_.process().Gone(); }));
  EXPECT_EQ(a_("c.recv(9)"), "b''");
  Actor& again = system_.Server("b");
  ASSERT_EQ(again("l = create_server(" + to_ + "); 0"), "0");
  for (Actor* load : {&system_.Load(), &system_.Load()})
    load->Begin("c = create_connection(" + to_ + "); c.send(b'1')");
  ASSERT_TRUE(Await([&] { return links_.CountsOf(kLoad).held == 2; }));
  EXPECT_EQ(again("ready(l)"), "False");
  links_.Cut(kLoad, "b", false);
  EXPECT_EQ(again("l.accept()[0].recv(9) + l.accept()[0].recv(9)"), "b'11'");
}

// The kernel may drop small segments that wait in a socket, and its timer would then decide when they come.
TEST_P(Faults, ManySmallMessagesArriveRightAfterACut) {
  CutBoth(true);
  a_("len([c.send(bytes(300)) for _ in range(3000)])");
  links_.SetDelay("a", Second());
  ExpectSeconds(1, [&] {
    CutBoth(false);
    EXPECT_EQ(b_("take(c, 900000) == zlib.crc32(bytes(900000))"), "True");
  });
}

TEST_P(Faults, DatagramsAreLostOrLate) {
  for (const std::string make : {"u = socket(AF_INET, SOCK_DGRAM); u.bind(('127.0.0.1', 0)); u.getsockname()",
                                 "u = socket(AF_INET6, SOCK_DGRAM); u.bind(('::1', 0)); u.getsockname()"}) {
    const std::string from = a_(make), to = b_(make);
    if (to == "OSError") GTEST_SKIP() << "this machine lacks IPv6";
    a_("to = " + to + "; 0");
    // The relay must keep a socket that has moved, when it drops those that were closed.
    b_("to = " + from + "; u = u.dup(); len([socket().close() for _ in range(100)])");
    const uint64_t before = links_.CountsOf("b").held;
    links_.Cut("a", "b", true);
    a_("u.sendto(b'1', to); u.sendmsg([b'1'], [], 0, to); u.connect(to); u.send(b'1')");
    EXPECT_EQ(b_("u.sendto(b'2', to); ready(u)"), "False");
    EXPECT_EQ(a_("u.recv(9)"), "b'2'");
    links_.Cut("a", "b", false);
    EXPECT_EQ(links_.CountsOf("b").held, before + 3);
    links_.SetDelay("b", 2 * Second());
    ExpectSeconds(2, [&] {
      a_("u.sendto(b'3', to)");
      EXPECT_EQ(b_("u.recvfrom(9) == (b'3', to)"), "True");
    });
    links_.SetDelay("b", 0);
  }
}

TEST_P(Faults, AClosedUdpPortRefuses) {
  const std::string to = b_("u = socket(AF_INET, SOCK_DGRAM); u.bind(('127.0.0.1', 0)); u.getsockname()");
  links_.Cut("b", "a", true);  // A fault takes the socket again, and has to let go of it.
  b_("u.close()");
  a_("u = socket(AF_INET, SOCK_DGRAM); u.settimeout(5); u.connect(" + to + "); u.send(b'1')");
  EXPECT_EQ(a_("u.recv(9)"), "ConnectionRefusedError");
}

TEST_P(Faults, AUnixSocketIsABypassIfItIsOpenDuringAFault) {
  b_("os.chdir('" + system_.directory() + "'); x = socket(AF_UNIX); x.bind('./x.sock'); x.listen()");
  for (const std::string then : {"x.close()", "0"}) {
    a_("x = socket(AF_UNIX); x.connect('" + system_.directory() + "/x.sock'); " + then);
    CutBoth(true);
    EXPECT_EQ(links_.BypassBetween("b", "a", false).contains("Unix socket"), then == "0");
    EXPECT_EQ(links_.BypassBetween("b", kLoad, false), "");
    CutBoth(false);
  }
}

TEST_F(Pair, AConnectionThatTheRelayHasNotMadeIsABypass) {
  Actor& helper = system_.Helper();
  const std::string path = "'" + system_.directory() + "/x.sock'";
  helper("x = socket(AF_UNIX); x.bind(" + path + "); x.listen(); c = create_connection(" + to_ + "); 0");
  a_("x = socket(AF_UNIX); x.connect(" + path + ")");
  helper("send_fds(x.accept()[0], [b'1'], [c.fileno()])");
  a_("recv_fds(x, 1, 1)[0]");
  b_("d = l.accept(); 0");
  CutBoth(true);
  EXPECT_TRUE(links_.BypassBetween("a", "b", false).contains("handed over"));
}

// Otherwise a caller could write, close, and take its data for delivered.
TEST_P(Faults, AConnectWaitsForTheHealingWithoutHoldingTheClock) {
  CutBoth(true);
  a_.Begin("c = create_connection(" + to_ + "); c.send(b'1'); c.close(); 0");
  EXPECT_EQ(b_(GetParam() ? "sleep(50); ready(l)" : "sleep(1.2); ready(l)"), "False");
  if (GetParam()) EXPECT_LT(system_.commands().simulated()->Use().network_ns, 1000 * kMs);
  CutBoth(false);
  EXPECT_EQ(b_("c = l.accept()[0]; c.recv(9), c.recv(9)"), "(b'1', b'')");
  EXPECT_EQ(a_.Answer(), "0");
}

TEST_P(Faults, ASocketKeepsItsOwnTtlAndIsCutAllTheSame) {
  const std::string make =
      "u = socket(AF_INET, SOCK_DGRAM); u.bind(('127.0.0.1', 0)); u.setsockopt(IPPROTO_IP, IP_TTL, 255); "
      "u.getsockname()";
  a_(make);
  a_("u.connect(" + b_(make) + ")");
  links_.Cut("a", "b", true);
  a_("u.send(b'1')");
  links_.Cut("a", "b", false);
  EXPECT_EQ(links_.CountsOf("a").held, 1U);
  EXPECT_EQ(a_("u.send(b'2'); u.getsockopt(IPPROTO_IP, IP_TTL)"), "255");
  EXPECT_EQ(b_("u.recv(9)"), "b'2'");
}

TEST_P(Faults, ASyncThatSignalsInterruptIsChargedOnce) {
  a_("import signal; signal.signal(signal.SIGALRM, lambda *_: 0); f = os.memfd_create('data'); 0");
  links_.SetDiskCost("a", Activity::kSync, 300 * kMs);
  a_("signal.setitimer(signal.ITIMER_REAL, .07, .07); os.fsync(f); signal.alarm(0)");
  EXPECT_EQ(links_.CountsOf("a").syncs, 1U);
}

TEST_F(Pair, ASocketThatTriesAgainAfterARefusalIsCutOrNamed) {
  const std::string to = b_("l = socket(); l.bind(('127.0.0.1', 0)); l.getsockname()");
  EXPECT_EQ(a_("c = socket(); c.settimeout(9); c.connect(" + to + ")"), "ConnectionRefusedError");
  b_("l.listen()");
  CutBoth(true);
  a_("c.settimeout(.1); c.connect_ex(" + to + "); c.connect(" + to + ")");
  EXPECT_EQ(b_("ready(l)") == "True", links_.Failure().contains("forbids pidfd_getfd"));
}

TEST_F(Pair, APortThatTwoServersShareIsAFailureOnceALinkHasAFault) {
  a_("l = create_server(" + b_("l = create_server(('127.0.0.1', 0), reuse_port=True); l.getsockname()") +
     ", reuse_port=True); 0");
  links_.SetDiskCost("a", Activity::kSync, 1);
  EXPECT_EQ(links_.Failure(), "");
  CutBoth(true);
  EXPECT_TRUE(links_.Failure().contains("SO_REUSEPORT"));
}

TEST_P(Faults, AResetEndsOldAndNewConnections) {
  links_.Reset("b", "a", true);
  EXPECT_EQ(a_("c.recv(9)"), "ConnectionResetError");
  EXPECT_EQ(b_("c.recv(9)"), "ConnectionResetError");
  EXPECT_EQ(a_("create_connection(" + to_ + ").recv(9)"), "ConnectionResetError");
  EXPECT_EQ(links_.CountsOf("a").resets, 2U);
  links_.Reset("a", "b", false);
  Connect(a_, b_, to_);
  a_("c.send(b'1')");
  EXPECT_EQ(b_("c.recv(9)"), "b'1'");
}

TEST_P(Faults, AllLinksOfAMemberShareItsBandwidth) {
  Actor& load = system_.Load();
  b_("d = c; 0");
  Connect(load, b_, to_);
  links_.SetBandwidth("b", Second() / 100);
  ExpectSeconds(4, [&] {
    const std::string back = b_("give(c, 300 << 10)"), one = a_("give(c, 200 << 10)"), two = load("give(c, 200 << 10)");
    EXPECT_EQ(b_("take(d, 200 << 10)"), one);
    EXPECT_EQ(b_("take(c, 200 << 10)"), two);
    EXPECT_EQ(load("take(c, 300 << 10)"), back);
  });
  EXPECT_EQ(links_.CountsOf("b").bytes, 700U << 10);
  EXPECT_EQ(links_.CountsOf("b").paid, links_.CountsOf("b").pieces);
}

TEST_P(Faults, ALinkHasTheLongerDelayOfItsEnds) {
  links_.SetDelay("a", Second() / 2);
  links_.SetDelay("b", Second());
  b_.Begin("echo(c)");
  ExpectSeconds(2, [&] { EXPECT_EQ(a_("c.send(b'1'); c.recv(9)"), "b'1'"); });
  EXPECT_EQ(links_.CountsOf("a").paid, 2U);
}

TEST_P(Faults, WhatWaitsGoesOnWhenItsCostEnds) {
  for (const auto set : {&Links::SetDelay, &Links::SetBandwidth}) {
    (links_.*set)("a", kHour);
    a_("c.send(bytes(1000))");
    EXPECT_EQ(b_("ready(c)"), "False");
    (links_.*set)("a", 0);
    EXPECT_EQ(b_("len(c.recv(1000))"), "1000");
  }
  const uint64_t before = links_.CountsOf("a").paid;
  links_.SetDiskCost("a", Activity::kSync, kHour);
  a_.Begin(UseDisk());
  ASSERT_TRUE(Await([&] { return links_.CountsOf("a").paid > before; }));
  b_("sleep(.05)");
  EXPECT_EQ(fs::file_size(file_), 100U << 10);
  links_.SetDiskCost("a", Activity::kSync, 0);
  EXPECT_EQ(a_.Answer(), "0");
}

TEST_P(Faults, ADiskIsSlow) {
  for (const Activity activity : {Activity::kRead, Activity::kWrite, Activity::kSync}) {
    const LinkCounts before = links_.CountsOf("a");
    links_.SetDiskCost("a", activity, 2 * Second() / (activity == Activity::kSync ? 10 : 1000));
    // What it has just written is cached.
    ExpectSeconds(activity == Activity::kRead ? 0 : 2, [&] { EXPECT_EQ(a_(UseDisk()), "0"); });
    links_.SetDiskCost("a", activity, 0);
    const LinkCounts after = links_.CountsOf("a");
    EXPECT_EQ(after.read_bytes - before.read_bytes, 1000U << 10);
    EXPECT_EQ(after.written_bytes - before.written_bytes, 1000U << 10);
    EXPECT_EQ(after.syncs - before.syncs, 10U);
    EXPECT_GE(after.paid - before.paid, 10U);
  }
  EXPECT_TRUE(links_.HasDiskOf("a"));
  EXPECT_FALSE(links_.HasDiskOf("b"));
}

TEST_P(Faults, ADiskReadsWhatHasOutgrownItsCache) {
  if (!GetParam()) GTEST_SKIP() << "it takes 40 s of real time";
  links_.SetDiskCost("a", Activity::kRead, 40 * kMs);
  ExpectSeconds(40, [&] { EXPECT_EQ(a_(UseDisk()), "0"); });
}

TEST_P(Faults, ADiskStalls) {
  std::ofstream(file_).close();
  links_.StallDisk("a", true);
  a_.Begin(UseDisk());
  ASSERT_TRUE(Await([&] { return links_.CountsOf("a").stalled == 1; }));
  b_("sleep(.05)");
  EXPECT_EQ(fs::file_size(file_), 0U);
  links_.StallDisk("a", false);
  EXPECT_EQ(a_.Answer(), "0");
  EXPECT_EQ(fs::file_size(file_), 1000U << 10);
}

TEST_F(Pair, ALongCutCostsNeitherMemoryNorFiles) {
  const int64_t peak_kb = RelayPeakKb(), files = RelayFiles();
  CutBoth(true);
  const std::string bytes = a_("fill(c)");
  EXPECT_LT(std::stod(bytes), 1e8);
  EXPECT_LT(RelayPeakKb() - peak_kb, 1024);
  a_("len([(s.setblocking(False), s.connect_ex(" + to_ + "), s.close()) for s in (socket() for _ in range(500))])");
  EXPECT_TRUE(Await([&] { return RelayFiles() <= files; }));
  CutBoth(false);
  EXPECT_EQ(b_("take(c, " + bytes + ") == zlib.crc32(bytes(" + bytes + "))"), "True");
}

TEST_F(Pair, ALongDelayHasOneBoundForAllConnections) {
  links_.SetDelay("a", kHour);
  a_("data = bytes(4 << 20); len([_thread.start_new_thread(create_connection(" + to_ +
     ").sendall, (data,)) for _ in range(24)])");
  ASSERT_TRUE(Await([&] { return links_.CountsOf("a").bytes > 60U << 20; }));
  b_("sleep(.1)");
  EXPECT_LT(links_.CountsOf("a").bytes, 65U << 20);
}

TEST_F(Pair, ItHoldsFiveThousandConnections) {
  if (a_.Number("resource.getrlimit(resource.RLIMIT_NOFILE)[0]") < 10'100) GTEST_SKIP() << "ulimit -Hn is too low";
  b_.Begin("many = [l.accept()[0] for _ in range(5000)]; sum(s.send(s.recv(9)) for s in many)");
  EXPECT_EQ(a_("many = [create_connection(" + to_ + ") for _ in range(5000)]; sum(s.send(b'1') for s in many)"),
            "5000");
  EXPECT_EQ(b_.Answer(), "5000");
  EXPECT_EQ(a_("sum(len(s.recv(9)) for s in many)"), "5000");
  links_.Reset("a", "b", true);
  EXPECT_EQ(links_.CountsOf("a").resets, 5001U);
}

TEST_F(Pair, HooksAndTheActivityLibraryKeepCounting) {
  const std::string file = system_.directory() + "/activity";
  const auto page = support::OrThrow(MakeSharedPage<csnake_activity>(file));
  Command command = system_.CommandOf("a");
  Preload(support::OrThrow(FindLibrary(CSNAKE_ACTIVITY_LIBRARY, "", system_.directory())), command);
  SetVariable(command.environment, CSNAKE_ENV_ACTIVITY "=" + file);
  Actor& counted = system_.Start(command);
  Connect(counted, b_, to_);
  counted("c.send(b'1')");
  EXPECT_EQ(page->count[CSNAKE_MESSAGE], 1U);
  counted.Begin("run('" + Program("fake_system") + "')");
  store::LiveCounts hooks(system_.directory() + "/spool", store::LiveCounts::Ended::kDelete);
  EXPECT_TRUE(Await([&] { return !support::OrThrow(hooks.Read()).empty(); }));
}

TEST_F(Pair, AnUnknownMemberAHiddenOneAndItsOwnEndAreFailures) {
  links_.Cut("a", "z", true);
  EXPECT_EQ(links_.Failure(), "the relay has no node \"z\"");
  b_("import ctypes; ctypes.CDLL(None).prctl(4, 0); socket().close()");  // PR_SET_DUMPABLE
  if (geteuid() != 0) EXPECT_TRUE(links_.Failure().contains("missed calls of b, because the kernel hides"));
  kill(RelayOf(system_), SIGKILL);
  EXPECT_TRUE(Await([&] { return links_.Failure() == "the relay has ended: signal 9"; }));
}

void ExpectAReset(Relayed& system, Actor& server) {
  const std::string to = Listen(server);
  Actor& caller = system.Server("a");
  Connect(caller, server, to);
  EXPECT_EQ(caller("c.getpeername()"), to);
  system.commands().links()->Reset("a", "b", true);
  EXPECT_EQ(server("c.recv(9)"), "ConnectionResetError");
  EXPECT_EQ(system.commands().links()->Failure(), "");
}

TEST(Relays, WorkInTheNetworkOfTheirSystem) {
  config::Server like;
  like.ready.port = "11987";
  Relayed system(true, {.links = true}, like);
  if (system.CommandOf("a").network == 0) GTEST_SKIP() << "this machine permits no network namespace";
  ExpectAReset(system, system.Server("b"));
}

TEST(Root, RelaysTheServersOfAnotherUser) {
  if (geteuid() != 0) GTEST_SKIP() << "it needs root";
  config::Server like;
  like.user = "nobody";
  for (const bool simulates : {false, true}) {
    Relayed system(simulates, {.links = true, .disks = {"b"}}, like);
    Actor& server = system.Server("b");
    EXPECT_NE(server("os.write(os.memfd_create('data'), b'123'); os.getuid()"), "0");
    EXPECT_EQ(system.commands().links()->CountsOf("b").written_bytes, 3U);
    ExpectAReset(system, server);
  }
}

// It sends the ids of its relay and of a member whose disk is stalled.
[[noreturn]] void BeCsnake(bool simulates, int pipe) noexcept {
  Relayed system(simulates, {.links = true, .disks = {"a"}});
  Actor& server = system.Server("a");
  const pid_t ids[] = {RelayOf(system), std::stoi(server("os.getpid()"))};
  system.commands().links()->StallDisk("a", true);
  server.Begin("os.fsync(os.memfd_create('data'))");
  while (system.commands().links()->CountsOf("a").stalled == 0) usleep(1000);
  if (write(pipe, ids, sizeof ids) > 0) pause();
  _exit(1);
}

TEST(Relays, EndWithTheirMembersWhenCsnakeIsKilled) {
  for (const bool simulates : {false, true}) {
    int ends[2];
    ASSERT_EQ(pipe2(ends, O_CLOEXEC), 0);
    const pid_t csnake = fork();
    ASSERT_GE(csnake, 0);
    if (csnake == 0) BeCsnake(simulates, ends[1]);
    close(ends[1]);
    pid_t ids[2] = {};
    ASSERT_GT(read(*Descriptor(ends[0]), ids, sizeof ids), 0);
    const HeldProcess relay(ids[0]), member(ids[1]);
    kill(csnake, SIGKILL);
    waitpid(csnake, nullptr, 0);
    EXPECT_TRUE(relay.AwaitEnd(60'000));
    EXPECT_TRUE(member.AwaitEnd(60'000));
  }
}

TEST(Relays, StartOnlyWhenAsked) { EXPECT_EQ(Relayed(false, {}).commands().links(), nullptr); }

TEST(Relays, SayWhyTheKernelRefuses) {
  GTEST_FLAG_SET(death_test_style, "threadsafe");  // A new process has not tried yet.
  const auto ask_under = [](uint32_t action, int call) {
    scmp_filter_ctx filter = seccomp_init(SCMP_ACT_ALLOW);
    seccomp_rule_add(filter, action, call, 0);
    seccomp_load(filter);
    fputs(WhyNoRelay().c_str(), stderr);
    _exit(0);
  };
  EXPECT_EXIT(ask_under(SCMP_ACT_ERRNO(EPERM), SCMP_SYS(seccomp)), testing::ExitedWithCode(0),
              "refuses its seccomp filter: Operation not permitted.; use Linux 5.15");
  EXPECT_EXIT(ask_under(SCMP_ACT_NOTIFY, SCMP_SYS(acct)), testing::ExitedWithCode(0), "resource busy");
}

}  // namespace
}  // namespace csnake::runner
