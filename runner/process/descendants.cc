#include "runner/process/descendants.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <ctime>
#include <ranges>

#include "runner/process/system_time.h"

namespace csnake::runner::descendants {
namespace {

constexpr size_t kTextMax = 4 << 20;  // Of a file in /proc.
constexpr size_t kProcessesMax = 1000;
constexpr int64_t kKillPatience = 5 * kSecond;  // A process in an uninterruptible call may never go.
constexpr int kStopRounds = 20;                 // Of looking for processes that began while the others were stopped.

void AddChildren(pid_t pid, std::vector<pid_t>& processes) {
  DIR* const folder = opendir(ProcPath(pid, "task").c_str());
  if (folder == nullptr) return;
  while (const dirent* const entry = readdir(folder)) {
    if (entry->d_name[0] == '.') continue;
    const std::string children = ReadProcFile(pid, std::string("task/") + entry->d_name + "/children");
    for (const char* at = children.c_str(); *at != '\0' && processes.size() < kProcessesMax;) {
      char* end = nullptr;
      const long child = strtol(at, &end, 10);
      if (end == at) break;
      processes.push_back(static_cast<pid_t>(child));
      at = *end == ' ' ? end + 1 : end;
    }
  }
  closedir(folder);
}

// Sends SIGKILL to every child, also adopted ones. False when the kernel lists none.
bool KillChildren() {
  std::vector<pid_t> children;
  AddChildren(getpid(), children);
  for (const pid_t pid : children) kill(pid, SIGKILL);
  return !children.empty();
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
  if (group_exists) kill(-group, SIGKILL);
  const int64_t begin = Now();
  while (Now() - begin < kKillPatience) {
    if (!KillChildren() && group > 0) kill(-group, SIGKILL);
    if (!ReapAny()) return;
    AwaitSignal({SIGCHLD}, kSecond / 1000);
  }
}

// Stops every descendant, and returns them, parents before their children.
std::vector<pid_t> StopAll() {
  std::vector<pid_t> stopped;
  for (int round = 0; round < kStopRounds; ++round) {
    const size_t before = stopped.size();
    for (const pid_t pid : List())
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

}  // namespace

int64_t Now() { return std::chrono::nanoseconds(std::chrono::steady_clock::now().time_since_epoch()).count(); }

std::optional<Signal> AwaitSignal(std::initializer_list<int> numbers, int64_t wait_ns, int ends) {
  sigset_t awaited;
  sigemptyset(&awaited);
  for (const int number : numbers) sigaddset(&awaited, number);
  if (ends != 0) sigaddset(&awaited, ends);
  wait_ns = std::max<int64_t>(wait_ns, 0);
  const timespec wait{.tv_sec = wait_ns / kSecond, .tv_nsec = wait_ns % kSecond};
  siginfo_t info{};
  if (sigtimedwait(&awaited, &info, &wait) < 0 || info.si_signo == ends) return std::nullopt;
  return Signal{.number = info.si_signo, .sender = info.si_pid};
}

std::string ProcPath(pid_t pid, const std::string& name) { return "/proc/" + std::to_string(pid) + "/" + name; }

std::string ReadProcFile(pid_t pid, const std::string& name) {
  std::string text;
  const int file = open(ProcPath(pid, name).c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0) return text;
  std::array<char, 4096> block{};
  for (ssize_t size = 0; text.size() < kTextMax && (size = read(file, block.data(), block.size())) > 0;)
    text.append(block.data(), static_cast<size_t>(size));
  close(file);
  return text;
}

std::vector<pid_t> List() {
  std::vector<pid_t> processes;
  AddChildren(getpid(), processes);
  for (size_t i = 0; i < processes.size(); ++i) AddChildren(processes[i], processes);
  return processes;
}

bool AllStopped() {
  bool any = false;
  for (const pid_t pid : List()) {
    const std::string status = ReadProcFile(pid, "status");
    if (status.contains("\nState:\tZ") && status.contains("\nThreads:\t1\n")) continue;  // It has ended.
    if (!status.contains("\nState:\tT")) return false;
    any = true;
  }
  return any;
}

bool EndAll(pid_t group, bool group_exists, int64_t grace_ns, int stop_signal) {
  if (!ReapAny()) return true;
  const auto has_leader = [&] { return std::ranges::count(List(), group) > 0; };
  bool awaits_leader = grace_ns > 0 && stop_signal != 0 && has_leader() && kill(group, stop_signal) == 0;
  if (grace_ns > 0 && !awaits_leader) AskAllToEnd(group);
  for (const int64_t end = system_time::Now() + grace_ns; system_time::Now() < end;) {
    if (awaits_leader && !has_leader()) {
      awaits_leader = false;
      AskAllToEnd(group);
    }
    system_time::AwaitSignal({SIGCHLD}, end, kSecond);
    if (!ReapAny()) return true;
  }
  KillAll(group, group_exists && grace_ns == 0);
  return false;
}

}  // namespace csnake::runner::descendants
