// csnake-supervisor: supervisor.h.
#include "runner/process/supervisor.h"

#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdlib>
#include <cstring>
#include <set>
#include <vector>

#include "instrument/hooks/clocks/simulated.h"
#include "instrument/hooks/spool.h"
#include "runner/intercept/go/image.h"
#include "runner/intercept/go/program.h"
#include "runner/intercept/relay/join.h"
#include "runner/process/descendants.h"
#include "runner/process/descriptor.h"
#include "runner/process/followers.h"
#include "runner/process/namespaces.h"
#include "runner/process/output.h"
#include "runner/process/system_time.h"

namespace csnake::runner {
namespace {

using descendants::EndAll;
using descendants::kSecond;
using system_time::AwaitSignal;
using system_time::Now;

constexpr int64_t kLook = kSecond / 2;        // How often the output's size and stopped processes are looked at,
constexpr int64_t kFirstLook = kSecond / 16;  // how soon all processes are at first, since most tests are short,
constexpr int64_t kLateLook = 8 * kSecond;    // and how seldom later: that reads a file for each thread.

struct Launch {
  char* const* arguments;
  const char* directory;
  const char* output;
  int64_t timeout_ns;
  bool leaves_running;
  pid_t owner;
  int64_t grace_ns;
  int stop_signal;
};

void CloseAllFrom(unsigned first) {
  if (syscall(SYS_close_range, first, ~0U, 0U) == 0) return;
  for (int file = static_cast<int>(first); file < 1024; ++file) close(file);
}

// The kernel forgets the signal of a parent's death when the user changes.
bool BecomeUser(const Report& report) {
  for (const int file : {1, 2}) syscall(SYS_fchown, file, report.user, -1);  // So that it may open /dev/stderr.
  return syscall(SYS_setgroups, report.group_count, report.groups) == 0 && syscall(SYS_setgid, report.group) == 0 &&
         syscall(SYS_setuid, report.user) == 0 && prctl(PR_SET_PDEATHSIG, SIGKILL) == 0;
}

// A static Go program gets its clock from the library of the process that executes it.
std::vector<const char*> ThroughShell(const Launch& launch) {
  std::vector<const char*> words = {"/bin/sh", "-c", CSNAKE_EXEC_SCRIPT};
  for (char* const* word = launch.arguments; *word != nullptr; ++word) words.push_back(*word);
  words.push_back(nullptr);
  return words;
}

[[noreturn]] void BecomeTarget(const Launch& launch, const std::vector<const char*>& through_shell, Report& report) {
  report.target = getpid();
  setpgid(0, 0);  // So that a target that signals its own group does not hit the supervisor.
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  report.start_error = relay::Join();
  if (report.start_error != 0) _exit(127);
  const rlimit no_core{0, 0};
  setrlimit(RLIMIT_CORE, &no_core);
  if (rlimit files{}; getrlimit(RLIMIT_NOFILE, &files) == 0 && report.files_max < files.rlim_cur) {
    files.rlim_cur = report.files_max;
    setrlimit(RLIMIT_NOFILE, &files);
  }
  const int input = open("/dev/null", O_RDONLY);
  const int output = report.piped ? 2 : open(launch.output, O_WRONLY | O_APPEND);
  const int printed = report.printed[0] == '\0' ? output : open(report.printed, O_WRONLY | O_APPEND | O_NOCTTY);
  if (input < 0 || output < 0 || printed < 0 || dup2(input, 0) < 0 || dup2(printed, 1) < 0 || dup2(output, 2) < 0) {
    report.start_error = errno;
    _exit(127);
  }
  if (chdir(launch.directory) != 0) {
    report.no_directory = true;
    report.start_error = errno;
    _exit(127);
  }
  if (report.user >= 0 && !BecomeUser(report)) {
    report.start_error = errno;
    _exit(127);
  }
  CloseAllFrom(3);
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  if (getenv(CSNAKE_ENV_VDSO) != nullptr && csnake_go_named(launch.arguments[0]) == CSNAKE_STATIC_GO)
    execv(through_shell.front(), const_cast<char* const*>(through_shell.data()));
  else
    execvp(launch.arguments[0], launch.arguments);
  report.start_error = errno;
  _exit(127);
}

// A reader of output that comes through a pipe may be in the middle of the file. Some file systems have no holes.
void BoundOutput(const char* path, Report& report) {
  const int64_t most = report.piped ? kUnreadOutputMax : kOutputMax;
  struct stat status{};
  if (stat(path, &status) != 0 || status.st_size <= most) return;
  const Descriptor file(open(path, O_WRONLY | O_CLOEXEC));
  if (report.piped && fallocate(*file, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, 0, status.st_size - most) == 0)
    return;
  if (ftruncate(*file, 0) == 0) report.lost_output = true;
}

// Waits for the end of a child or a signal, and notes a signal from the target. Those of others are dropped: a worker
// whose master was killed means that master when it signals its parent. False when nothing came.
bool TakeSignal(pid_t target, int64_t end_ns, int64_t most_real_ns, Report& report) {
  const auto got = AwaitSignal({SIGHUP, SIGINT, SIGQUIT, SIGTERM, SIGCHLD}, end_ns, most_real_ns);
  if (got && got->number != SIGCHLD && got->sender == target) report.parent_signal = got->number;
  return got.has_value();
}

// Reaps what has ended, and notes when the target is among it. False when there is no process left.
bool Reap(pid_t target, std::set<pid_t>& stopped, Report& report) {
  int status = 0;
  pid_t pid = 0;
  while ((pid = waitpid(-1, &status, WNOHANG | WUNTRACED | WCONTINUED)) > 0) {
    if (WIFSTOPPED(status))
      stopped.insert(pid);
    else
      stopped.erase(pid);
    if (pid != target || WIFSTOPPED(status) || WIFCONTINUED(status)) continue;
    // A signal that it sent just before its end is still pending. Only one of each kind can be.
    for (int kinds = 5; kinds > 0 && TakeSignal(target, 0, 0, report);) --kinds;
    report.wait_status = status;
    report.ended = true;
  }
  return pid == 0;
}

// Which processes do not follow the run is looked at from time to time.
class Watch {
 public:
  void Look(Report& report) {
    if (Now() < next_) return;
    followers_.Look();
    strncpy(report.lost_program, followers_.program().c_str(), sizeof report.lost_program - 1);
    report.lost = followers_.lost();
    pause_ = std::min(2 * pause_, followers_.suspects() ? kLook : kLateLook);
    next_ = Now() + pause_;
  }
  int64_t next() const { return next_; }

 private:
  Followers followers_{getenv(CSNAKE_ENV_SPOOL)};
  int64_t pause_ = kFirstLook;
  int64_t next_ = Now() + pause_;
};

// Until the target has ended or signalled its parent, its time is over, or `keeper` is gone or wants the end.
// Where all processes are stopped, a child is too, and the kernel tells of that.
void Await(const Launch& launch, pid_t keeper, int64_t begin, pid_t target, Report& report) {
  Watch watch;
  std::set<pid_t> stopped;
  int64_t stands_since = INT64_MAX, next_look = 0;
  const int64_t real_end = descendants::Now() + report.real_timeout_ns;
  while (Reap(target, stopped, report) && (!report.ended || launch.leaves_running)) {
    const int64_t now = Now(), end = begin + launch.timeout_ns;
    if ((report.timed_out = now >= end || descendants::Now() >= real_end)) return;
    if (stopped.empty() || now >= next_look) {  // A slow processor stops its server a hundred times a second.
      stands_since = !stopped.empty() && descendants::AllStopped() ? std::min(stands_since, now) : INT64_MAX;
      report.frozen = now - stands_since >= report.frozen_ns;
      if (!stopped.empty()) next_look = now + kLook;
    }
    TakeSignal(target, std::min({end, watch.next(), stopped.empty() ? end : next_look}),
               std::min(kLook, real_end - descendants::Now()), report);
    if (getppid() != keeper || report.must_end || report.parent_signal != 0) return;
    BoundOutput(launch.output, report);
    BoundOutput(report.printed, report);
    watch.Look(report);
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
  report.start_error = relay::PrepareToJoin();
  if (report.start_error != 0) return;
  const int64_t begin = Now();
  const std::vector<const char*> through_shell = ThroughShell(launch);
  const pid_t target = vfork();  // Nothing is copied: the child only makes system calls until it is another program.
  if (target == 0) BecomeTarget(launch, through_shell, report);
  if (target < 0) report.start_error = errno;
  report.launched = true;
  if (target > 0) {
    Await(launch, keeper, begin, target, report);
    report.wall_ns = Now() - begin;
    report.outlasted_grace = !EndAll(target, !report.ended, launch.grace_ns, launch.stop_signal);
  }
  report.finished = true;
}

// Whether the target's parent has ended. When it was stopped, it is continued and ends the run.
bool HasEnded(pid_t parent, Report& report) {
  int status = 0;
  if (waitpid(parent, &status, WNOHANG | WUNTRACED) != parent) return false;
  if (!WIFSTOPPED(status)) return true;
  report.parent_signal = SIGSTOP;
  kill(parent, SIGCONT);
  kill(parent, SIGHUP);
  return false;
}

// Waits for the end of the target's parent. False when csnake wants an end first, or is gone itself. The kernel also
// sends SIGHUP when only the thread ended that started this run, so the signal alone says nothing.
bool AwaitParent(pid_t parent, pid_t owner, Report& report) {
  while (true) {
    const auto got = descendants::AwaitSignal({SIGCHLD, SIGTERM, SIGHUP}, kLateLook);
    if ((got && got->number == SIGTERM) || getppid() != owner) return false;
    if (HasEnded(parent, report)) return true;
  }
}

// The target dies with its parent, so a run with a grace period is ended by that parent.
void EndParent(const Launch& launch, pid_t parent, Report& report) {
  if (launch.grace_ns > 0) {
    report.must_end = true;
    kill(parent, SIGHUP);
    // Without csnake a simulated clock stands.
    for (const int64_t end = Now() + launch.grace_ns + kSecond; Now() < end; AwaitSignal({SIGCHLD}, end, kLook)) {
      if (HasEnded(parent, report)) return;
      if (getppid() != launch.owner && system_time::Leave()) return EndParent(launch, parent, report);
    }
    report.outlasted_grace = true;
  }
  kill(parent, SIGKILL);
}

// A session is also a group of the scheduler. A keeper can let only the threads of its own group go first.
void Detach(bool has_own_session) {
  if (has_own_session) {
    setsid();
    return;
  }
  setpgid(0, 0);
  if (const int terminal = open("/dev/tty", O_RDONLY | O_CLOEXEC | O_NONBLOCK); terminal >= 0)
    ioctl(terminal, TIOCNOTTY);
}

void Supervise(const Launch& launch, Report& report) {
  Detach(report.core < 0);
  Attach(launch.owner);
  CloseAllFrom(kReportFile);
  const int64_t begin = Now();
  const pid_t keeper = getpid();
  const pid_t parent = fork();
  if (parent == 0) return BeParent(launch, keeper, report);
  if (parent < 0) {
    report.start_error = errno;
    return;
  }
  report.parent = parent;
  const bool parent_ended = AwaitParent(parent, launch.owner, report);
  if (!parent_ended) EndParent(launch, parent, report);
  if (parent_ended && report.finished) return;
  if (report.wall_ns == 0) report.wall_ns = Now() - begin;
  if (parent_ended && !report.ended) report.parent_signal = SIGKILL;
  EndAll(report.target, report.target > 0 && !report.ended && !report.finished, parent_ended ? launch.grace_ns : 0);
}

}  // namespace
}  // namespace csnake::runner

int main(int count, char** arguments) {
  using namespace csnake::runner;
  if (count == 2 && (arguments[1] == kHoldNetwork || arguments[1] == kTryNetwork))
    return MakeNetwork(arguments[1] == kHoldNetwork);
  if (count <= kSupervisorArguments) return 2;
  void* memory = mmap(nullptr, sizeof(Report), PROT_READ | PROT_WRITE, MAP_SHARED, kReportFile, 0);
  if (memory == MAP_FAILED) return 2;
  const Launch launch{arguments + kSupervisorArguments,
                      arguments[4],
                      arguments[5],
                      strtoll(arguments[2], nullptr, 10),
                      arguments[3][0] == '1',
                      static_cast<pid_t>(strtol(arguments[1], nullptr, 10)),
                      strtoll(arguments[6], nullptr, 10),
                      static_cast<int>(strtol(arguments[8], nullptr, 10))};
  Report& report = *static_cast<Report*>(memory);
  if (const auto holder = static_cast<pid_t>(strtol(arguments[7], nullptr, 10)); holder != 0)
    report.start_error = holder == kNewNetwork ? MakeNetwork(false) : EnterNetwork(holder);
  if (report.start_error == 0 && report.core >= 0) {
    cpu_set_t one{};
    CPU_SET(static_cast<size_t>(report.core), &one);
    sched_setaffinity(0, sizeof one, &one);
    report.start_error = system_time::Follow(getenv(CSNAKE_ENV_SIMULATED));
  }
  if (report.start_error == 0) Supervise(launch, report);
  // The owner kills each descendant. LeakSanitizer starts one at a normal exit, and would wait for it for ever.
  _exit(0);
}
