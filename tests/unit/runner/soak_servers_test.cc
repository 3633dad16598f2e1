// Soaks with `servers`, from csnake.yml to their processes.
#include <sys/shm.h>
#include <sys/socket.h>
#include <sys/un.h>

#include <regex>
#include <set>

#include "model/runs/activity.h"
#include "runner/process/process_tree.h"
#include "runner/programs.h"
#include "runner/system/ports.h"
#include "runner/system/shared_files.h"
#include "servers.h"

namespace csnake::runner {
namespace {

TEST_F(Servers, MembersGetARaisedScaleOnBothClocks) {
  Configure(R"(
    scales: {rows: 10, clients: 2}
    servers:
      - {name: m, count: 2, after: m, ready: {log: up},
         run: [sh, -c, "echo {name}/{rows}/{clients} >>said; echo up; exec sleep 600"]}
    run: [sleep, 600])");
  for (const model::Clock clock : {model::Clock::kReal, model::Clock::kSimulated}) {
    fs::remove(home_ / "said");
    const auto started = StartSoak(config_, config_.soaks.at(0), {"s", {}, {.scales = {{"rows", 40}}}}, *directories_,
                                   kNeverStop, clock);
    ASSERT_TRUE(started) << started.error().message;
    EXPECT_EQ(Said(), (Names{"m1/40/2", "m2/40/2"}));
  }
}

TEST_F(Servers, StartInOrderAndEndInReverse) {
  ASSERT_TRUE(Start(R"(
    servers:
      - name: second
        run: [sh, -c, "trap 'echo second-ends >>said; exit' TERM; echo second >>said; touch {dir}/up; sleep 99 & wait"]
        after: first
        ready: {run: [test, -e, "{dir}/up"]}
      - name: first
        setup: [sh, -c, "echo prepared >{dir}/note"]
        run: [sh, -c, "trap 'echo first-ends >>said; exit' TERM; sleep .1; cat {dir}/note >>said; printf up; sleep 99 & wait"]
        ready: {log: up}
    setup: [[sh, -c, "cat {dir:first}/note >>said"], [sh, -c, "echo filled$CSNAKE_SPOOL >>said"]]
    rate: 2e6
    run: [sh, -c, "trap 'echo load-ends >>said; exit' TERM; echo {rate} >>said; sleep 99 & wait"])"));
  ASSERT_TRUE(Await([&] { return Said().size() == 5; }));
  ASSERT_TRUE(system_->Begin(Event("pause second")));
  system_.reset();
  EXPECT_EQ(Said(),
            (Names{"prepared", "second", "prepared", "filled", "2000000", "load-ends", "second-ends", "first-ends"}));
}

TEST_F(Servers, ALineThatAFileWouldHoldBackIsSeen) {
  EXPECT_TRUE(Start(R"(
    servers: [{name: a, run: [sh, -c, "(echo up on {port:a}; sleep 99) | grep up"], ready: {log: "up on {port:a}"}}]
    run: [sleep, "99"])"));
}

TEST_F(Servers, PeersThatNeedEachOtherStartTogether) {
  EXPECT_TRUE(Start(R"(
    servers:
      - {name: a, run: [sh, -c, "touch {dir}/up; exec sleep 99"], ready: {run: [test, -e, "{dir:b}/up"]}}
      - {name: b, run: [sh, -c, "touch {dir}/up; exec sleep 99"], ready: {run: [test, -e, "{dir:a}/up"]}}
    run: [sleep, "99"])"));
}

TEST_F(Servers, SystemsThatStartAtOnceSharePortsAndFoldersWithNone) {
  Configure(R"(
    servers:
      - name: a
        env: {PORT: "{port:a}"}
        run: [sh, -c, "echo $PORT {port:admin} {dir} >>said; exec ./fake --listen $PORT"]
        ready: {port: a}
    setup: [sh, -c, "echo {dir} >>said"]
    run: [sleep, "99"])");
  EXPECT_FALSE(MustRunAlone(config_, config_.soaks[0]));
  std::vector<model::Result<std::unique_ptr<Soak>>> systems(3);
  std::vector<std::jthread> threads;
  threads.reserve(systems.size());
  for (auto& system : systems) threads.emplace_back([&] { system = Try(); });
  threads.clear();
  for (const auto& system : systems) ASSERT_TRUE(system) << system.error().message;
  const Names said = Said();
  EXPECT_EQ(std::set(said.begin(), said.end()).size(), 12U);
  EXPECT_TRUE(Listens(getpid(), std::stoi(said.at(0))));
}

TEST_F(Servers, SettingsAndOtherBracesKeepTheirMeaning) {
  ASSERT_TRUE(Start(R"(
    vary: {dir: [here], rate: [fast]}
    run: [sh, -c, "echo {dir} {rate} {port:a} {dir:a} >>said; exec sleep 99"])"));
  EXPECT_TRUE(Await([&] { return Said() == Names{"here", "fast", "{port:a}", "{dir:a}"}; }));
}

TEST_F(Servers, WhatFailsIsNamedWithItsCommandAndOutput) {
  EXPECT_EQ(
      ErrorOf(R"(
    servers: [{name: db, run: [sh, -c, "echo no disk; exit 3"], ready: {log: up}}]
    auto_events: []
    run: [ls, "{dir:db}"])"),
      "server db ended with exit 3 before it was ready.\nCommand: sh -c 'echo no disk; exit 3'\nIt printed:\nno disk");
  EXPECT_EQ(ErrorOf(R"(
    servers: [{name: db, run: [./fake, "{port:db}"], setup: ["false"]}]
    run: [./fake])"),
            "the setup of server db ended with exit 1.\nCommand: false\nIt printed nothing.");
  EXPECT_TRUE(ErrorOf(R"(
    servers: [{name: db, run: [./fake], files: {db.conf: ""}, setup: [cat, "{dir}/db.conf"]}]
    run: [./fake])")
                  .ends_with("\ndb.conf is in `files`, which are written after the setup."));
  EXPECT_EQ(ErrorOf("\n    setup: [sh, -c, 'echo full; exit 2']\n    run: [./fake]"),
            "the setup ended with exit 2.\nCommand: sh -c 'echo full; exit 2'\nIt printed:\nfull");
  EXPECT_TRUE(ErrorOf("\n    servers: [{name: db, run: [./none]}]\n    run: [./fake]")
                  .starts_with("server db: cannot start ./none"));
}

TEST_F(Servers, AStopEndsTheWaitAndSaysWhatWasAwaited) {
  Configure(R"(
    servers: [{name: db, run: [./fake, "{port:db}"], ready: {port: db}}]
    run: [./fake])");
  const auto started = Try(kStopStarting);
  ASSERT_FALSE(started);
  EXPECT_EQ(started.error().code, model::Code::kInterrupted);
  EXPECT_TRUE(started.error().message.contains("server db was still starting: nothing listens"))
      << started.error().message;
}

TEST_F(Servers, HealthIsTheLoadsAndLogsAreEverybodys) {
  ASSERT_TRUE(Start(R"(
    servers: [{name: db, run: [./fake, "{port:db}"], ready: {log: "errors/s"}}]
    health: "ops/s: {number}"
    run: [sh, -c, "echo ops/s: 0.5; exec sleep 99"])"));
  ASSERT_TRUE(Await([&] { return state_.health.has_value(); }));
  const size_t printed = system_->Output().size();
  ASSERT_TRUE(Await([&] { return system_->Output().size() > printed; }));
  EXPECT_EQ(state_.health, 0.5);
  EXPECT_TRUE(system_->Output().starts_with("--- server db\nops/s: ")) << system_->Output();
  EXPECT_TRUE(system_->Output().contains("\n--- load\nops/s: 0.5")) << system_->Output();
  EXPECT_TRUE(system_->TakeKeptLogs().at(0).text.contains("errors/s"));
  EXPECT_TRUE(system_->ReadLogs().counts().contains("ops/s: #  errors/s: #"));
  EXPECT_TRUE(std::ranges::count(ProgramsOf(config_), "./fake", &NamedProgram::name));
}

TEST_F(Servers, OneThatEndsIsLostButOneThatDetachesItselfIsNot) {
  ASSERT_TRUE(Start(R"(
    servers: [{name: db, run: [sh, -c, "setsid ./fake --listen {port:db} &"], ready: {port: db}}]
    events: [{name: crash, kill: db}]
    run: [sleep, "99"])"));
  ASSERT_TRUE(Await([&] { return !state_.counts.empty(); }));
  EXPECT_EQ(state_.ended_servers, Names());
  ASSERT_TRUE(Make("crash"));
  ASSERT_TRUE(Await([&] { return state_.ended_servers == Names{"db"}; }));
  EXPECT_TRUE(state_.running);
  EXPECT_FALSE(system_->Begin(Event("pause db")));
  ASSERT_TRUE(Make("restart db"));
  EXPECT_EQ(state_.ended_servers, Names());
}

TEST_F(Servers, APauseStopsOneUntilItIsFinished) {
  ASSERT_TRUE(Start(R"(
    servers: [{name: db, run: [./fake, --listen, "{port:db}"], ready: {log: ops}}]
    run: [sleep, "99"])"));
  ASSERT_TRUE(system_->Begin(Event("pause db")));
  std::this_thread::sleep_for(100ms);
  const store::Counts paused = system_->Now()->counts;
  std::this_thread::sleep_for(100ms);
  EXPECT_EQ(system_->Now()->counts, paused);
  ASSERT_TRUE(system_->Finish(Event("pause db")));
  EXPECT_TRUE(Await([&] { return state_.counts != paused; }));
}

TEST_F(Servers, ARestartKeepsTheFolderAndAJoinEmptiesIt) {
  ASSERT_TRUE(Start(R"(
    servers:
      - name: db
        setup: [sh, -c, "printf new >>{dir}/data"]
        run: [sh, -c, "printf + >>{dir}/data; xargs <{dir}/data >>said; exec ./fake --listen {port:db} --title"]
        ready: {log: ops}
        auto_events: [restart, join]
    events: [{name: by program, restart: fake}]
    run: [sleep, "99"])"));
  ASSERT_TRUE(Make("restart db") && Make("by program") && Make("join db"));
  EXPECT_EQ(Said(), (Names{"new+", "new++", "new+++", "new+"}));
  EXPECT_EQ(state_.ended_servers, Names());
}

TEST_F(Servers, ARestartThatFailsLeavesALostServer) {
  ASSERT_TRUE(Start(R"(
    servers:
      - {name: db, run: [sh, -c, "mkdir {dir}/lock && exec ./fake --listen {port:db}"], ready: {port: db}}
    run: [sleep, "99"])"));
  ASSERT_TRUE(Make("restart db"));
  EXPECT_EQ(state_.ended_servers, Names{"db"});
  EXPECT_TRUE(
      state_.server_failure.starts_with("server db was started again and ended with exit 1 before it was ready"));
  EXPECT_TRUE(state_.server_failure.contains("\nmkdir: ")) << state_.server_failure;
}

TEST_F(Servers, AProgramWithATitleIsRestartedAsItBegan) {
  ASSERT_TRUE(Start(R"(
    events: [{name: again, restart: fake, match: as-replica}]
    run: [sh, -c, "./fake as-replica --detach --title; exec sleep 99"])"));
  const auto lives = [&] { return std::ranges::count(state_.processes, true, &store::LiveProcess::alive); };
  for (const size_t processes : {2U, 4U, 6U}) {
    ASSERT_TRUE(Await([&] { return state_.processes.size() == processes && lives() == 1; }));
    const int pid = std::ranges::find(state_.processes, true, &store::LiveProcess::alive)->pid;
    ASSERT_TRUE(Await([&] { return ArgumentsOf(pid).at(0) == "fake: working"; }));
    EXPECT_EQ(state_.ended_servers, Names());
    ASSERT_TRUE(Make("again"));
  }
}

TEST_F(Servers, AShortTitleWithoutHooksIsRefused) {
  fs::copy_file("/bin/sleep", home_ / "plain");
  ASSERT_TRUE(Start(R"(
    events: [{name: again, restart: plain}]
    run: [bash, -c, "exec -a 'plain: ready' ./plain 99"])"));
  model::Result<void> told;
  ASSERT_TRUE(
      Await([&] { return (told = system_->Begin(Event("again"))) || told.error().code != model::Code::kNotFound; }));
  EXPECT_TRUE(!told && told.error().message.contains("has written a title"));
}

TEST_F(Servers, AProgramThatEndsLongAfterItsRestartIsLost) {
  fs::copy_file("/bin/sh", home_ / "plain");
  ASSERT_TRUE(Start(R"(
    events: [{name: again, restart: plain}]
    run: [sh, -c, "./plain -c 'echo x >>said; until test -e go; do sleep .02; done; echo no lock; exit 5'; exec sleep 99"])"));
  ASSERT_TRUE(Await([&] { return !Said().empty(); }) && Make("again"));
  std::ofstream(home_ / "go").close();
  ASSERT_TRUE(Await([&] { return state_.ended_servers == Names{"plain"}; }));
  EXPECT_EQ(state_.server_failure, "plain was started again and has ended with exit 5:\nno lock\n");
}

TEST_F(Servers, ALoadThatEndsIsStartedAgain) {
  ASSERT_TRUE(Start(R"(
    servers: [{name: db, run: [./fake, "{port:db}"]}]
    health: "done: {number}"
    run: [sh, -c, "echo x >>said; printf done:; wc -l <said"])"));
  ASSERT_TRUE(Await([&] { return !error_.empty() || !state_.running || state_.health >= 5; }));
  EXPECT_EQ(error_, "");
  EXPECT_TRUE(state_.running);
  EXPECT_GE(state_.load_restarts, 4);
}

TEST_F(Servers, EachStartOfALoadIsReadThoughItPrintsTheSame) {
  ASSERT_TRUE(Start(R"(
    servers: [{name: db, run: [./fake, "{port:db}"]}]
    health: "ops/s: {number}"
    run: [echo, "ops/s: 5"])"));
  for (int value = 0; value < 5; ++value) {
    const int64_t before = state_.health_at_ns;
    const int restarts = state_.load_restarts;
    ASSERT_TRUE(Await([&] { return state_.health_at_ns > before; })) << error_;
    EXPECT_LE(state_.load_restarts, restarts + 3);
  }
}

TEST_F(Servers, ALoadThatNeverWorksIsAnError) {
  ASSERT_TRUE(Start(R"(
    servers: [{name: db, run: [./fake, "{port:db}"]}]
    health: "done: {number}"
    run: [sh, -c, "echo unknown option; exit 2"])"));
  ASSERT_TRUE(Await([&] { return !error_.empty(); }));
  EXPECT_TRUE(error_.starts_with("the load has ended 3 times and has never reported its health")) << error_;
  EXPECT_TRUE(error_.contains("It printed:\nunknown option")) << error_;
}

TEST_F(Servers, ALineIsAwaitedWithoutItsColours) {
  EXPECT_TRUE(Start(R"(
    servers: [{name: a, run: [sh, -c, 'printf "[\033[3"; sleep .3; printf "2mok\033[0m] up"; exec sleep 99'], ready: {log: "[ok] up"}}]
    timeouts: {ready: 20s}
    run: [sleep, "99"])"));
}

TEST_F(Servers, ATimeOutIsNamedWithItsKey) {
  const std::string setup = ErrorOf("\n    setup: [sleep, '99']\n    timeouts: {setup: 50ms}\n    run: [./fake]");
  EXPECT_TRUE(setup.contains("50ms (the soak's timeouts.setup)")) << setup;
  const std::string ready = ErrorOf(R"(
    servers: [{name: db, run: [./fake, "{port:db}"], ready: {run: [sleep, "99"]}}]
    timeouts: {ready: 1500ms, ready_command: 20ms}
    run: [./fake])");
  EXPECT_TRUE(ready.contains("1500ms (the soak's timeouts.ready)")) << ready;
  EXPECT_TRUE(ready.contains("20ms (the soak's timeouts.ready_command)")) << ready;
  ASSERT_TRUE(Start("\n    health: {run: [sleep, '99']}\n    timeouts: {health_command: 20ms}\n    run: [./fake]"));
  ASSERT_TRUE(Await([&] { return !state_.remarks.empty(); }));
  EXPECT_TRUE(state_.remarks[0].contains("20ms (the soak's timeouts.health_command)")) << state_.remarks[0];
}

TEST_F(Servers, ARestartSaysWhenItHadToKill) {
  for (const std::string stop : {"100ms", "30s"}) {
    ASSERT_TRUE(Start(R"(
    servers: [{name: db, run: [sh, -c, "trap 'sleep .5; exit' TERM; echo up {port:db}; sleep 99 & wait"], ready: {log: up}}]
    run: [sleep, "99"]
    timeouts: {stop: )" +
                      stop + "}"));
    ASSERT_TRUE(system_->Begin(Event("restart db")));
    Names remarks;
    ASSERT_TRUE(Await([&] {
      remarks.insert(remarks.end(), state_.remarks.begin(), state_.remarks.end());
      return state_.starting_servers.empty();
    }));
    const Names killed = {"server db did not end within 100ms (the soak's timeouts.stop) of SIGTERM, so it was killed"};
    EXPECT_EQ(remarks, stop == "100ms" ? killed : Names());
  }
}

TEST_F(Servers, ACommandThatFailsLateIsTold) {
  ASSERT_TRUE(Start(R"(
    events: [{name: cut, run: [sh, -c, "until test -e go; do sleep .02; done; echo no link; exit 9"]}]
    run: [sleep, "99"])"));
  ASSERT_TRUE(Make("cut") && state_.event_runs);
  std::ofstream(home_ / "go").close();
  ASSERT_TRUE(Await([&] { return !state_.event_runs; }));
  EXPECT_TRUE(state_.event_failure.ends_with("exit 9:\nno link\n")) << state_.event_failure;
}

TEST_F(Servers, AFileThatTwoSystemsWriteIsToldInBoth) {
  Configure(R"(
    servers: [{name: db, run: [sh, -c, "exec 3>>a.log 4>{dir}/own 5<csnake.yml 6>data; echo {port:db} up; exec sleep 99"], ready: {log: up}}]
    run: [sleep, "99"])");
  auto first = Try(), second = Try();
  ASSERT_TRUE(first && second);
  EXPECT_EQ((*first)->Now()->shared_file, "");
  system_ = *std::move(second);
  ASSERT_TRUE(Await([&] { return !state_.shared_file.empty() || (*first)->Now()->shared_file.ends_with("/data"); }));
  EXPECT_EQ((*first)->Now()->shared_file, fs::canonical(home_ / "data"));
  EXPECT_EQ(system_->Now()->shared_file, fs::canonical(home_ / "data"));
}

TEST_F(Servers, ABoundSocketFileIsOneOfAProcesssFiles) {
  const std::string path = home_ / "s.sock";
  sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
  path.copy(address.sun_path, sizeof address.sun_path - 1);
  const int file = socket(AF_UNIX, SOCK_DGRAM, 0);
  if (file < 0) FAIL() << "no socket";
  ASSERT_EQ(bind(file, reinterpret_cast<sockaddr*>(&address), sizeof address), 0);
  const std::vector<pid_t> self = {getpid()};
  EXPECT_TRUE(FilesWrittenBy(self, "/none").contains(path));
  EXPECT_FALSE(FilesWrittenBy(self, home_).contains(path));
  close(file);
}

class FixedPorts : public Servers {
 protected:
  // `more`: further words of the load.
  std::string Soak(const std::string& more = "") const {
    const std::string port = std::to_string(port_.number());
    return "\n    servers: [{name: db, run: [./fake, --listen, " + port + "], ready: {port: " + port +
           "}}]\n    health: {run: [./fake, --reach, " + port + "]}\n    run: [./fake" + more + "]";
  }
  std::string WhyAlone() { return MustRunAlone(config_, config_.soaks.at(0)).value_or("several at once"); }

  ReservedPort port_ = ReservedPort::Make().value();
};

TEST_F(FixedPorts, EachSystemHasANetworkOfItsOwn) {
  Configure(Soak());
  if (WhyAlone().contains("permits no network namespace")) GTEST_SKIP() << WhyAlone();
  const auto first = Try();
  ASSERT_TRUE(first) << first.error().message;
  ASSERT_TRUE(Start(Soak()));
  EXPECT_FALSE(Listens(getpid(), port_.number()));
  ASSERT_TRUE(Make("restart db"));
  EXPECT_EQ(state_.ended_servers, Names());
  EXPECT_TRUE(Await([&] { return state_.health == 1; })) << "the health command reaches the server";
}

TEST_F(FixedPorts, InTheMachinesNetworkOneRunsAtATime) {
  Configure(Soak(), "run: {jobs: 1}");
  EXPECT_EQ(WhyAlone(), "soak s runs one system at a time: it has the fixed port " + std::to_string(port_.number()) +
                            ", and run.jobs is 1");
  const auto first = Try();
  ASSERT_TRUE(first) << first.error().message;
  const auto second = Try();
  ASSERT_FALSE(second);
  EXPECT_TRUE(second.error().message.starts_with("another program listens on port")) << second.error().message;
}

TEST_F(FixedPorts, WhatTalksToTheOutsideIsNotCutOff) {
  Configure(Soak(", --store, 's3://bucket.example/data'"));
  EXPECT_TRUE(WhyAlone().contains("it talks to bucket.example")) << WhyAlone();
  Configure(Soak(", --host, localhost, 2, --bind, 0.0.0.0, -h, 127.0.0.1"));
  EXPECT_FALSE(WhyAlone().contains("it talks to")) << WhyAlone();
  ASSERT_TRUE(Start(R"(
    servers: [{name: other, run: [sh, -c, "echo {port:a} >said; exec ./fake --listen {port:a}"], ready: {port: a}}]
    run: [sleep, "99"])"));
  Configure(Soak(", '--registry=localhost:" + Said().at(0) + "'"));
  EXPECT_TRUE(WhyAlone().contains("it talks to port " + Said().at(0))) << WhyAlone();
}

uint64_t Counted(const SoakState& state, model::Activity activity, const std::string& name) {
  return store::CountOf(state.counts, {0, model::FaultOf(activity, name).site, 0}).value_or(0);
}

// md5sum reads through stdio.
TEST_F(Servers, EachHasItsOwnActivitiesWithoutHooks) {
  ASSERT_TRUE(Start(R"(
    servers:
      - name: a
        run: [sh, -c, 'dd if=/dev/zero of=$0/f bs=1k count=700 conv=fsync status=none; md5sum $0/f; exec sleep 99', '{dir}']
      - {name: b, run: [sleep, '99']}
    run: [sleep, '99'])"));
  ASSERT_TRUE(Await([&] { return Counted(state_, model::Activity::kLogLine, "a") == 1; }));
  ASSERT_TRUE(Await([] { return true; }));
  EXPECT_EQ(Counted(state_, model::Activity::kWrite, "a"), 700) << "its output is no file";
  EXPECT_NEAR(static_cast<double>(Counted(state_, model::Activity::kRead, "a")), 700, 20) << "/dev/zero is none either";
  EXPECT_EQ(Counted(state_, model::Activity::kSync, "a"), 1);
  EXPECT_GE(Counted(state_, model::Activity::kProcess, "a"), 3);
  EXPECT_EQ(Counted(state_, model::Activity::kProcess, "b"), 1);
  EXPECT_EQ(Counted(state_, model::Activity::kWrite, "b"), 0);
  EXPECT_TRUE(std::ranges::is_sorted(state_.counts));
}

TEST_F(Servers, ACostHoldsOneOfThemUntilItIsTakenAway) {
  const std::string writes =
      "run: [sh, -c, 'while :; do dd if=/dev/zero of=$0/f bs=1k count=1 status=none; done', '{dir}']";
  ASSERT_TRUE(Start("\n    servers: [{name: a, " + writes + "}, {name: b, " + writes + "}]\n    run: [sleep, '99']"));
  const auto written = [&](const char* name) { return Counted(state_, model::Activity::kWrite, name); };
  system_->SetCost(model::FaultOf(model::Activity::kWrite, "a").site, 3'600'000'000'000, 0);
  ASSERT_TRUE(Await([&] { return system_->Paid() > 0; }));
  ASSERT_TRUE(Await([] { return true; }));
  const uint64_t of_a = written("a"), of_b = written("b");
  ASSERT_TRUE(Await([&] { return written("b") > of_b + 20; }));
  EXPECT_EQ(written("a"), of_a);
  system_->SetCost({}, 0, 0);
  EXPECT_TRUE(Await([&] { return written("a") > of_a; }));
}

TEST_F(Servers, OneGetsItsFilesAndItsUserAlsoWhenItJoins) {
  ASSERT_TRUE(Start(R"(
    servers:
      - name: a
        user: nobody
        files: {etc/conf: "port {port:a}\n"}
        setup: [touch, '{dir}/made']
        run: [sh, -c, 'cd $0; echo $(id -u) $(stat -c %u made) $(cat etc/conf) ready; exec sleep 99', '{dir}']
        ready: {log: ready}
        auto_events: [join]
    run: [sleep, '99'])"));
  ASSERT_TRUE(Make("join a"));
  const std::string id = std::to_string(geteuid() == 0 ? 65534 : geteuid());
  const std::regex twice("(" + id + " " + id + " port [0-9]+ ready\\s+){2}");
  EXPECT_TRUE(std::regex_search(system_->Output(), twice)) << system_->Output();
  EXPECT_EQ(ErrorOf("\n    servers: [{name: a, user: no-such, run: [sleep, '9']}]\n    run: [sleep, '9']")
                .contains("no user"),
            geteuid() == 0);
}

TEST_F(Servers, TheirSharedMemoryEndsWithThem) {
  ASSERT_TRUE(Start(R"(
    servers: [{name: a, run: [sh, -c, 'ipcmk -M 99 | tr -dc 0-9 >said; echo made; exec sleep 99'], ready: {log: made}}]
    run: [sleep, '99'])"));
  const int id = std::stoi(Said().at(0));
  shmid_ds segment{};
  EXPECT_EQ(shmctl(id, IPC_STAT, &segment), 0);
  system_.reset();
  EXPECT_EQ(shmctl(id, IPC_STAT, &segment), -1);
}

TEST_F(Servers, ASignalCountsWhileItIsOutOfItsBounds) {
  std::ofstream(home_ / "lag") << "lag: 3\n";
  ASSERT_TRUE(Start(R"(
    servers: [{name: a, run: [sleep, '99']}]
    run: [sh, -c, 'while :; do echo ops: 5; cat lag; sleep 0.05; done']
    health: "ops: {number}"
    signals: [{name: lag, line: "lag: {number}", at_most: 4}])"));
  ASSERT_TRUE(Await([&] { return state_.health && state_.signal_failure.empty(); }));
  const uint64_t before = Counted(state_, model::Activity::kSignal, "lag");
  std::ofstream(home_ / "lag") << "lag: 50\n";
  ASSERT_TRUE(Await([&] { return Counted(state_, model::Activity::kSignal, "lag") > before + 2; }));
  EXPECT_EQ(state_.signal_failure, "the signal lag is above 4, at 50");
  EXPECT_EQ(state_.headroom, std::vector<std::optional<double>>{-46});
  EXPECT_EQ(state_.health, 5);
}

TEST_F(Servers, AProcessIsNamedByItsServerAndItsKind) {
  ASSERT_TRUE(Start(R"(
    servers: [{name: a, run: [sh, -c, '(echo $$ >said; sh -c "echo \$PPID" >>said; echo go; sleep 99; :); :'], ready: {log: go}}]
    run: [sleep, '99'])"));
  const auto name = [&](const std::string& pid) {
    return ToText(system_->NameOf({.pid = std::stoi(pid), .program = "/bin/sh"}));
  };
  EXPECT_EQ(name(Said().at(0)), "/bin/sh (a: main)");
  EXPECT_EQ(name(Said().at(1)), "/bin/sh (a: child)");
  EXPECT_EQ(name(std::to_string(getpid())), "/bin/sh");
  EXPECT_EQ(model::ProcessNameFromText("/my (old)/sh (a: child)").program, "/my (old)/sh");
}

TEST_F(Servers, OneMayOpenItsOutputAnewAndRunItsTemplate) {
  std::ofstream(home_ / "start.in") << "#!/bin/sh\necho {literal:shard} up >/dev/stderr; exec sleep 99\n";
  fs::permissions(home_ / "start.in", fs::perms::owner_all);
  ASSERT_TRUE(Start(R"(
    servers: [{name: a, user: nobody, files: {start: {template: start.in}}, run: ['{dir}/start'], ready: {log: up}}]
    run: [sleep, '99'])"));
  ASSERT_TRUE(Make("restart a"));
  EXPECT_TRUE(system_->Output().contains("{shard} up\n{shard} up\n")) << system_->Output();
}

// The kernel's list has the first group too, so a user without a second one shows whether it was set.
TEST_F(Servers, OneHasTheGroupsOfItsUser) {
  if (geteuid() != 0) GTEST_SKIP() << "only root can be another user";
  ASSERT_TRUE(Start(R"(
    servers: [{name: a, user: nobody, run: [sh, -c, 'grep Groups /proc/$$/status; exec sleep 99'], ready: {log: Groups}}]
    run: [sleep, '99'])"));
  EXPECT_TRUE(system_->Output().contains("65534")) << system_->Output();
}

TEST_F(Servers, AFolderOverItsLimitIsNamed) {
  ASSERT_TRUE(Start(R"(
    servers: [{name: a, setup: [truncate, -s, 1G, '{dir}/holes'], run: [sleep, '99']}]
    dir_limit: 1MiB
    events: [{name: fill, run: [sh, -c, 'mkdir $0; head -c 2M /dev/urandom >$0/data', '{dir:a}/db']}]
    run: [sleep, '99'])"));
  ASSERT_TRUE(Make("fill") && Await([&] { return !error_.empty(); }));
  EXPECT_TRUE(std::regex_search(error_, std::regex("server a holds [12]\\.. MiB.* over 1.0 MiB .*dir_limit")))
      << error_;
}

TEST_F(Servers, OneIsFrozenOnlyAfterTheCommandThatPausedIt) {
  Configure(R"(
    servers: [{name: a, run: [sh, -c, 'echo $$ >said; echo up; exec sleep 999'], ready: {log: up}}]
    events: [{name: nap, run: [sh, -c, 'kill -STOP $(cat said); sleep 10']}]
    run: [sleep, '999'])");
  system_ =
      StartSoak(config_, config_.soaks[0], {"s", {}}, *directories_, kNeverStop, model::Clock::kSimulated).value();
  ASSERT_TRUE(Make("nap") && Await([&] {
                system_->RestUntil(state_.at_ns + 500'000'000);
                return !state_.ended_servers.empty();
              }));
  EXPECT_FALSE(state_.event_runs);
  EXPECT_TRUE(state_.remarks.at(0).contains("timeouts.frozen"));
}

TEST_F(Servers, TheirEndDoesNotWaitForASlowStop) {
  Configure(R"(
    servers:
      - {name: a, run: [sh, -c, "trap 'echo asked >said; sleep 60; echo done >said' TERM; echo up; sleep 99 & wait"], ready: {log: up}}
    timeouts: {stop: 1h}
    run: [sleep, '99'])");
  ASSERT_TRUE(StartSoak(config_, config_.soaks[0], {"s", {}}, *directories_, kNeverStop, model::Clock::kSimulated));
  EXPECT_EQ(Said(), Names{"asked"});
}

TEST_F(Servers, OnlyThoseThatMayHaveToCleanUpAreAskedToEnd) {
  std::ofstream(home_ / "serve") << R"perl(
    use IO::Socket::INET;
    ($name, $listens, $folder) = @ARGV;
    $SIG{TERM} = sub { system "echo $name >>said"; exit };
    $socket = IO::Socket::INET->new(LocalAddr => "127.0.0.1", Listen => 1) if $listens;
    open DATA, "+>", "$folder/data";
    print "up\n";
    sleep 99;)perl";
  Configure(R"(
    servers:
      - {name: a, run: [perl, serve, plain, "1", "{dir}"], ready: {log: up}}
      - {name: b, run: [perl, serve, outside, "1", .], ready: {log: up}}
      - {name: c, run: [perl, serve, proxy, "0", "{dir}"], ready: {log: up}}
      - {name: d, run: [sh, -c, "perl serve wrapped 1 {dir}; :"], ready: {log: up}}
    run: [sleep, '99'])");
  ASSERT_TRUE(StartSoak(config_, config_.soaks[0], {"s", {}}, *directories_, kNeverStop, model::Clock::kSimulated));
  EXPECT_EQ(Said(), (Names{"wrapped", "proxy", "outside"}));
}

TEST_F(Servers, ARestartThatPrintsOtherLinesSaysWhatIsAwaited) {
  ASSERT_TRUE(Start(R"(
    servers: [{name: a, run: [sh, -c, 'mkdir {dir}/db && echo is new; exec sleep 99'], ready: {log: is new}}]
    run: [sleep, '99'])"));
  ASSERT_TRUE(system_->Begin(Event("restart a")));
  EXPECT_TRUE(Await([&] { return state_.awaited.starts_with("it has not printed \"is new\" again"); }));
}

}  // namespace
}  // namespace csnake::runner
