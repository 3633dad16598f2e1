// csnake-supervisor: supervisor.h.
#include "runner/supervisor.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdlib>
#include <cstring>
#include <initializer_list>
#include <ranges>
#include <vector>

#include "runner/followers.h"
#include "runtime/spool.h"

namespace csnake::runner {
namespace {

constexpr int64_t kSecond = 1'000'000'000;
constexpr int64_t kLook = kSecond / 2;          // How often the output's size and the processes are looked at,
constexpr int64_t kFirstLook = kSecond / 16;    // and how soon at first: most tests are short.
constexpr off_t kOutputMax = off_t{32} << 20;   // Run directories may be in memory: output beyond it starts anew.
constexpr int64_t kKillPatience = 5 * kSecond;  // A process in an uninterruptible call may never go.
constexpr int kStopRounds = 20;                 // Of looking for processes that began while the others were stopped.

struct Launch {
  char* const* arguments;
  const char* directory;
  const char* output;
  int64_t timeout_ns;
  bool leaves_running;
  pid_t owner;
  int64_t grace_ns;
};

int64_t Now() {
  timespec now{};
  clock_gettime(CLOCK_MONOTONIC, &now);
  return int64_t{now.tv_sec} * kSecond + now.tv_nsec;
}

timespec ToTimespec(int64_t ns) {
  return {static_cast<time_t>(ns / kSecond), static_cast<decltype(timespec::tv_nsec)>(ns % kSecond)};
}

// Returns the first of these signals that comes within `ns`, or -1.
int AwaitSignal(std::initializer_list<int> numbers, int64_t ns) {
  sigset_t awaited;
  sigemptyset(&awaited);
  for (const int number : numbers) sigaddset(&awaited, number);
  const timespec wait = ToTimespec(std::max<int64_t>(ns, 0));
  return sigtimedwait(&awaited, nullptr, &wait);
}

void CloseAllFrom(unsigned first) {
  if (syscall(SYS_close_range, first, ~0U, 0U) == 0) return;
  for (int file = static_cast<int>(first); file < 1024; ++file) close(file);
}

[[noreturn]] void BecomeTarget(const Launch& launch, Report& report) {
  report.target = getpid();
  setpgid(0, 0);  // So that a target that signals its own group does not hit the supervisor.
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  const rlimit no_core{0, 0};
  setrlimit(RLIMIT_CORE, &no_core);
  const int input = open("/dev/null", O_RDONLY);
  const int output = open(launch.output, O_WRONLY | O_APPEND);
  if (input < 0 || output < 0 || dup2(input, 0) < 0 || dup2(output, 1) < 0 || dup2(output, 2) < 0) {
    report.start_error = errno;
    _exit(127);
  }
  if (chdir(launch.directory) != 0) {
    report.no_directory = true;
    report.start_error = errno;
    _exit(127);
  }
  CloseAllFrom(3);
  for (int number = 1; number < NSIG; ++number) signal(number, SIG_DFL);
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  execvp(launch.arguments[0], launch.arguments);
  report.start_error = errno;
  _exit(127);
}

// Sends SIGKILL to every child, also adopted ones. False when the kernel does not list them.
bool KillChildren(const char* list_path) {
  char buffer[4096];
  const int file = open(list_path, O_RDONLY | O_CLOEXEC);
  if (file < 0) return false;
  const ssize_t size = read(file, buffer, sizeof buffer);
  close(file);
  pid_t pid = 0;
  for (ssize_t i = 0; i < size; ++i) {
    if (buffer[i] >= '0' && buffer[i] <= '9') {
      pid = pid * 10 + (buffer[i] - '0');
    } else {
      if (pid > 1) kill(pid, SIGKILL);
      pid = 0;
    }
  }
  return true;
}

// Reaps what has ended. False when there is no process left.
bool ReapAny() {
  pid_t reaped = 0;
  while ((reaped = waitpid(-1, nullptr, WNOHANG)) > 0) {
  }
  return reaped == 0;
}

// Kills and reaps until nothing is left: what a killed process leaves behind becomes a child in the next round.
void KillAll(pid_t group, bool group_exists) {
  char path[64] = "/proc/thread-self/children";
  if (group_exists) kill(-group, SIGKILL);
  const int64_t begin = Now();
  while (Now() - begin < kKillPatience) {
    if (!KillChildren(path) && group > 0) kill(-group, SIGKILL);
    if (!ReapAny()) return;
    const timespec pause = ToTimespec(kSecond / 1000);
    nanosleep(&pause, nullptr);
  }
}

// Stops every descendant, and returns them, parents before their children.
std::vector<pid_t> StopAll() {
  std::vector<pid_t> stopped;
  for (int round = 0; round < kStopRounds; ++round) {
    const size_t before = stopped.size();
    for (const pid_t pid : Descendants())
      if (std::ranges::count(stopped, pid) == 0 && kill(pid, SIGSTOP) == 0) stopped.push_back(pid);
    if (stopped.size() == before) break;
  }
  return stopped;
}

// Sends one SIGTERM to every descendant. They are stopped meanwhile, so that no process begins unseen, and none that a
// handler starts for its clean-up gets the signal. Children continue first, so that no parent sees a stopped child.
void AskAllToEnd(pid_t group) {
  std::vector<pid_t> processes = StopAll();
  if (processes.empty() && group > 0) processes.push_back(-group);  // The kernel does not list children.
  for (const pid_t pid : processes) kill(pid, SIGTERM);
  for (const pid_t pid : std::views::reverse(processes)) kill(pid, SIGCONT);
}

// Ends every descendant: by SIGTERM if the run has a grace period, and what is left after it by SIGKILL.
void EndAll(const Launch& launch, pid_t group, bool group_exists) {
  if (launch.grace_ns == 0) return KillAll(group, group_exists);
  if (!ReapAny()) return;
  AskAllToEnd(group);
  const int64_t end = Now() + launch.grace_ns;
  while (ReapAny()) {
    if (Now() >= end) return KillAll(group, false);
    AwaitSignal({SIGCHLD}, end - Now());
  }
}

void BoundOutput(const char* path) {
  struct stat status{};
  if (stat(path, &status) == 0 && status.st_size > kOutputMax && truncate(path, 0) != 0) errno = 0;
}

// Reaps what has ended, and notes when the target is among it. False when there is no process left.
bool Reap(pid_t target, Report& report) {
  int status = 0;
  pid_t pid = 0;
  while ((pid = waitpid(-1, &status, WNOHANG)) > 0) {
    if (pid != target) continue;
    report.wait_status = status;
    report.ended = true;
  }
  return pid == 0;
}

// Until the target has ended, its time is over, or `keeper` is gone or wants the end. Other signals stay blocked: they
// come from a target that signals its parent.
void Await(const Launch& launch, pid_t keeper, int64_t begin, pid_t target, Report& report) {
  Followers followers(getenv(CSNAKE_ENV_SPOOL));
  int64_t pause = kFirstLook;
  int64_t next_look = begin + pause;
  while (Reap(target, report) && (!report.ended || launch.leaves_running)) {
    const int64_t now = Now();
    const int64_t left = begin + launch.timeout_ns - now;
    if ((report.timed_out = left <= 0)) return;
    AwaitSignal({SIGCHLD, SIGHUP}, std::min(left, next_look - now));
    if (getppid() != keeper || report.must_end) return;
    if (Now() < next_look) continue;
    BoundOutput(launch.output);
    followers.Look();
    strncpy(report.lost_program, followers.program().c_str(), sizeof report.lost_program - 1);
    report.lost = followers.lost();
    pause = std::min(2 * pause, kLook);
    next_look = Now() + pause;
  }
}

// Makes this process adopt orphans, and get SIGHUP when `parent` dies.
void Attach(pid_t parent) {
  prctl(PR_SET_PDEATHSIG, SIGHUP);
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  if (getppid() != parent) _exit(1);
}

void BeParent(const Launch& launch, pid_t keeper, Report& report) {
  Attach(keeper);
  const int64_t begin = Now();
  const pid_t target = vfork();  // Nothing is copied: the child only makes system calls until it is another program.
  if (target == 0) BecomeTarget(launch, report);
  if (target < 0) report.start_error = errno;
  report.launched = true;
  if (target > 0) {
    Await(launch, keeper, begin, target, report);
    report.wall_ns = Now() - begin;
    EndAll(launch, target, !report.ended);
  }
  report.finished = true;
}

// Whether the target's parent has ended. It is continued when it was stopped.
bool HasEnded(pid_t parent) {
  int status = 0;
  if (waitpid(parent, &status, WNOHANG | WUNTRACED) != parent) return false;
  if (WIFSTOPPED(status)) kill(parent, SIGCONT);
  return !WIFSTOPPED(status);
}

// Waits for the end of the target's parent. False when csnake wants an end first, or is gone itself. The kernel also
// sends SIGHUP when only the thread ended that started this run, so the signal alone says nothing.
bool AwaitParent(pid_t parent, pid_t owner) {
  while (AwaitSignal({SIGCHLD, SIGTERM, SIGHUP}, kLook) != SIGTERM && getppid() == owner)
    if (HasEnded(parent)) return true;
  return false;
}

// The target dies with its parent, so a run with a grace period is ended by that parent.
void EndParent(const Launch& launch, pid_t parent, Report& report) {
  if (launch.grace_ns > 0) {
    report.must_end = true;
    kill(parent, SIGHUP);
    for (const int64_t end = Now() + launch.grace_ns + kSecond; Now() < end; AwaitSignal({SIGCHLD}, end - Now()))
      if (HasEnded(parent)) return;
  }
  kill(parent, SIGKILL);
}

void ReportKilledParent(const Launch& launch, int64_t begin, Report& report) {
  constexpr char kNote[] = "\ncsnake: the parent process of this program was killed, which ends the run\n";
  if (const int output = open(launch.output, O_WRONLY | O_APPEND); output >= 0) {
    if (write(output, kNote, sizeof kNote - 1) < 0) errno = 0;
    close(output);
  }
  report.wall_ns = Now() - begin;
  report.wait_status = SIGKILL;
  report.launched = true;
  report.ended = true;
}

void Supervise(const Launch& launch, Report& report) {
  setsid();
  Attach(launch.owner);
  CloseAllFrom(kReportFile);
  signal(SIGCHLD, SIG_DFL);
  const int64_t begin = Now();
  const pid_t keeper = getpid();
  const pid_t parent = fork();
  if (parent == 0) return BeParent(launch, keeper, report);
  if (parent < 0) {
    report.start_error = errno;
    return;
  }
  const bool parent_ended = AwaitParent(parent, launch.owner);
  if (!parent_ended) {
    EndParent(launch, parent, report);
    return KillAll(report.target, report.target > 0 && !report.ended && !report.finished);
  }
  if (report.finished) return;
  EndAll(launch, report.target, report.target > 0 && !report.ended);
  if (!report.ended) ReportKilledParent(launch, begin, report);
}

}  // namespace
}  // namespace csnake::runner

int main(int count, char** arguments) {
  using namespace csnake::runner;
  if (count <= kSupervisorArguments) return 2;
  void* memory = mmap(nullptr, sizeof(Report), PROT_READ | PROT_WRITE, MAP_SHARED, kReportFile, 0);
  if (memory == MAP_FAILED) return 2;
  const Launch launch{
      arguments + kSupervisorArguments,   arguments[4],           arguments[5],
      strtoll(arguments[2], nullptr, 10), arguments[3][0] == '1', static_cast<pid_t>(strtol(arguments[1], nullptr, 10)),
      strtoll(arguments[6], nullptr, 10)};
  Supervise(launch, *static_cast<Report*>(memory));
  return 0;
}
