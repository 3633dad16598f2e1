#include "runner/process/process.h"

#include <fcntl.h>
#include <grp.h>
#include <poll.h>
#include <pwd.h>
#include <signal.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <filesystem>
#include <string_view>
#include <system_error>
#include <thread>
#include <utility>

#include "runner/intercept/keeper/simulated_clock.h"
#include "runner/process/process_tree.h"
#include "runner/process/supervisor.h"
#include "runner/process/terminal.h"

namespace csnake::runner {
namespace {

using model::Code;
using model::Fail;
using model::Result;

constexpr int kLookMs = 50;  // How soon kStopNow is noticed.

std::vector<char*> Pointers(const std::vector<std::string>& texts) {
  std::vector<char*> pointers;
  for (const std::string& text : texts) pointers.push_back(const_cast<char*>(text.c_str()));
  pointers.push_back(nullptr);
  return pointers;
}

std::string ErrorText(int number) { return std::generic_category().message(number); }

rlimit FirstFileLimit() {
  static const rlimit kFirst = [] {
    rlimit files{RLIM_INFINITY, RLIM_INFINITY};
    getrlimit(RLIMIT_NOFILE, &files);
    return files;
  }();
  return kFirst;
}

// Those that the user would have after a login.
void SetGroups(const User& user, Report& report) {
  constexpr size_t kEntryMax = 16 << 10;
  std::array<char, kEntryMax> room{};
  passwd entry{}, *found = nullptr;
  getpwuid_r(static_cast<uid_t>(user.id), &entry, room.data(), room.size(), &found);
  if (found == nullptr) return;
  report.group_count = kGroupsMax;
  getgrouplist(entry.pw_name, static_cast<gid_t>(user.group), report.groups, &report.group_count);
}

// A report in a memory file.
class SharedReport {
 public:
  SharedReport() : file_(memfd_create("csnake-report", MFD_CLOEXEC)) {
    if (file_ && ftruncate(*file_, sizeof(Report)) == 0)
      memory_ = mmap(nullptr, sizeof(Report), PROT_READ | PROT_WRITE, MAP_SHARED, *file_, 0);
  }
  ~SharedReport() {
    if (good()) munmap(memory_, sizeof(Report));
  }
  SharedReport(const SharedReport&) = delete;
  SharedReport& operator=(const SharedReport&) = delete;
  bool good() const { return memory_ != MAP_FAILED; }
  int file() const { return *file_; }
  void Set(const Command& command, const std::string& printed) {
    Report& report = *static_cast<Report*>(memory_);
    printed.copy(report.printed, kPrintedMax);
    report.frozen_ns = command.frozen_ns;
    report.real_timeout_ns = command.real_timeout_ns;
    report.core = command.clock ? command.clock->core() : -1;
    report.user = command.user.id;
    report.group = command.user.group;
    if (command.user.id >= 0) SetGroups(command.user, report);
    report.piped = command.appends;
    report.files_max = FirstFileLimit().rlim_cur;
  }
  const Report& operator*() const { return *static_cast<Report*>(memory_); }

 private:
  Descriptor file_;
  void* memory_ = MAP_FAILED;
};

// Marks the processes of a run, so that they are found when their supervisor was killed.
std::string MarkOf(const Command& command) { return "CSNAKE_OUTPUT=" + command.output; }

// 0 or an errno. All signals are blocked in the new process, so that none is lost before it waits for them.
int StartSupervisor(const Command& command, int report, const Terminal* pipe, pid_t& pid) {
  std::vector<std::string> arguments{SupervisorPath(),
                                     std::to_string(getpid()),
                                     std::to_string(command.timeout_ns),
                                     command.leaves_running ? "1" : "0",
                                     command.directory,
                                     command.output,
                                     std::to_string(command.grace_ns),
                                     std::to_string(command.network),
                                     std::to_string(command.stop_signal)};
  arguments.insert(arguments.end(), command.arguments.begin(), command.arguments.end());
  std::vector<std::string> environment = command.environment;
  SetVariable(environment, MarkOf(command));
  posix_spawnattr_t attributes;
  posix_spawn_file_actions_t actions;
  posix_spawnattr_init(&attributes);
  posix_spawn_file_actions_init(&actions);
  sigset_t all;
  sigfillset(&all);
  posix_spawnattr_setsigmask(&attributes, &all);
  posix_spawnattr_setsigdefault(&attributes, &all);
  posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);
  if (pipe != nullptr) {
    // The supervisor holds both ends, so that no SIGPIPE cuts a server's shutdown short when csnake is killed.
    posix_spawn_file_actions_adddup2(&actions, pipe->reading_end(), STDIN_FILENO);
    posix_spawn_file_actions_adddup2(&actions, pipe->writing_end(), STDERR_FILENO);
  }
  posix_spawn_file_actions_adddup2(&actions, report, kReportFile);
  int error = 0;
  for (int attempt = 0; attempt < 5; ++attempt) {
    error = posix_spawn(&pid, SupervisorPath().c_str(), &actions, &attributes, Pointers(arguments).data(),
                        Pointers(environment).data());
    if (error != EAGAIN) break;
    std::this_thread::sleep_for(std::chrono::milliseconds(100 << attempt));
  }
  posix_spawn_file_actions_destroy(&actions);
  posix_spawnattr_destroy(&attributes);
  return error;
}

Exit ToExit(const Report& report) {
  Exit exit{.wall_ns = report.wall_ns, .lost = report.lost, .lost_program = report.lost_program};
  exit.lost_output = report.lost_output;
  if (report.timed_out) {
    exit.ending = model::Ending::kTimedOut;
  } else if (WIFSIGNALED(report.wait_status)) {
    exit.ending = model::Ending::kCrashed;
    exit.status = WTERMSIG(report.wait_status);
  } else {
    exit.status = WEXITSTATUS(report.wait_status);
    exit.ending = exit.status == 0 ? model::Ending::kPassed : model::Ending::kFailed;
  }
  return exit;
}

// Of a run that did not come to its own end.
Exit Aborted(const Report& report, int number, std::string misbehaviour) {
  Exit exit = ToExit(report);
  exit.ending = number == 0 ? model::Ending::kTimedOut : model::Ending::kCrashed;
  exit.status = number;
  exit.misbehaviour = std::move(misbehaviour);
  return exit;
}

}  // namespace

const std::string& SupervisorPath() {
  static const std::string kPath = [] {
    std::error_code error;
    return (std::filesystem::read_symlink("/proc/self/exe", error).parent_path() / "csnake-supervisor").string();
  }();
  return kPath;
}

void RaiseFileLimit() {
  const rlimit raised{FirstFileLimit().rlim_max, FirstFileLimit().rlim_max};
  setrlimit(RLIMIT_NOFILE, &raised);
}

std::string ToText(const Exit& exit) {
  const std::string cause = exit.misbehaviour.empty() ? "" : ": " + exit.misbehaviour;
  if (exit.ending == model::Ending::kTimedOut) return "time limit" + cause;
  return (exit.ending == model::Ending::kCrashed ? "signal " : "exit ") + std::to_string(exit.status) + cause;
}

struct Process::State {
  SharedReport report;
  std::shared_ptr<SimulatedClock> clock;
  std::unique_ptr<Terminal> terminal;
  std::unique_ptr<Terminal> pipe;  // With Command::appends, since a program could empty the file itself.
  pid_t supervisor = -1;
  Descriptor handle;    // Its pidfd.
  bool over = false;    // The supervisor ended, and everything with it.
  bool killed = false;  // At our request.
  bool froze = false;   // The reason for that request.
  std::string program;
  std::string directory;
  std::string mark;
  int64_t grace_ns = 0;

  ~State() {
    const std::atomic<int> stop = kStopNow;
    if (supervisor > 0) Await(stop, kStopNow);
  }

  // The supervisor is reaped last, so that its number, which is also that of the run's session, stays taken.
  bool IsOver() {
    if (over) return true;
    siginfo_t info{};
    if (waitid(P_PID, static_cast<id_t>(supervisor), &info, WEXITED | WSTOPPED | WNOHANG | WNOWAIT) != 0)
      return over = errno != EINTR;
    if (info.si_pid == 0) return false;
    if (info.si_code == CLD_STOPPED) {
      kill(supervisor, SIGCONT);
      return false;
    }
    if (info.si_code != CLD_EXITED) EndOrphans();
    waitpid(supervisor, nullptr, WNOHANG);
    return over = true;
  }

  // After the supervisor was killed. The target's parent ends the run, unless it was killed too.
  void EndOrphans() const {
    constexpr int kMarginMs = 1000;
    if (const pid_t pid = (*report).parent; pid > 0) {
      const HeldProcess parent(pid);
      if (getpgid(pid) == supervisor && parent.Signal(SIGCONT))
        parent.AwaitEnd(static_cast<int>(grace_ns / 1'000'000) + kMarginMs);
    }
    KillStrays(supervisor, mark);
  }

  // Until the supervisor ends or `ms` have passed.
  void Pause(int ms) const {
    pollfd entry{*handle, POLLIN, 0};
    if (clock)
      clock->RunUntil(clock->NowNs() + int64_t{ms} * 1'000'000);
    else if (handle)
      poll(&entry, 1, ms);
    else
      std::this_thread::sleep_for(std::chrono::milliseconds(std::min(ms, 2)));
  }

  void AskToEnd() {
    if (!killed && !IsOver()) killed = kill(supervisor, SIGTERM) == 0;
  }

  void EndIfFrozen() {
    if (killed || !(*report).frozen) return;
    AskToEnd();
    froze = killed;
  }

  // Asks the supervisor to kill the run when `stop` says so, or when it is frozen and would never end.
  void Await(const std::atomic<int>& stop, int kill_at) {
    while (!IsOver()) {
      if (stop.load() >= kill_at) AskToEnd();
      EndIfFrozen();
      if (!over) Pause(kLookMs);
    }
  }
};

Process::Process(std::unique_ptr<State> state) : state_(std::move(state)) {}
Process::Process(Process&&) noexcept = default;
Process& Process::operator=(Process&&) noexcept = default;
Process::~Process() = default;
int Process::supervisor() const { return state_->supervisor; }
std::string Process::LostProgram() const { return (*state_->report).lost > 0 ? (*state_->report).lost_program : ""; }

Result<Process> Process::Start(const Command& command) {
  for (const std::string& path : {command.output, command.printed}) {
    if (path.empty()) continue;
    const Descriptor file(open(path.c_str(), O_WRONLY | O_CREAT | (command.appends ? 0 : O_TRUNC) | O_CLOEXEC, 0600));
    if (!file) return Fail(Code::kUnavailable, "cannot make " + path + ": " + ErrorText(errno) + "; free space there");
  }
  auto state = std::make_unique<State>();
  state->program = command.arguments.at(0);
  state->directory = command.directory;
  state->mark = MarkOf(command);
  state->grace_ns = command.grace_ns;
  if (!state->report.good()) return Fail(Code::kUnavailable, "cannot map memory: " + ErrorText(errno));
  state->clock = command.clock;
  if (command.appends) {
    state->pipe = Terminal::OpenPipe(command.output, command.clock.get());
    if (!state->pipe)
      return Fail(Code::kUnavailable,
                  "cannot make a pipe for " + state->program + ": " + ErrorText(errno) + "; lower --jobs");
  }
  if (command.terminal) state->terminal = Terminal::Open(command.output, command.clock.get());
  state->report.Set(command, state->terminal ? state->terminal->path() : command.printed);
  const int error = StartSupervisor(command, state->report.file(), state->pipe.get(), state->supervisor);
  if (error != 0) state->supervisor = -1;
  if (error == ENOENT || error == EACCES)
    return Fail(Code::kUnavailable, "cannot start " + SupervisorPath() + ": " + ErrorText(error) +
                                        "; it belongs beside csnake: build or install it again");
  if (error != 0)
    return Fail(Code::kUnavailable, "cannot start " + state->program + ": " + ErrorText(error) + "; lower --jobs");
  if (command.clock) command.clock->AddSupervisor(state->supervisor);
  state->handle = Descriptor(static_cast<int>(syscall(SYS_pidfd_open, state->supervisor, 0)));
  return Process(std::move(state));
}

Result<void> Process::AwaitStart() {
  while (!(*state_->report).launched && !state_->IsOver()) state_->Pause(1);
  if ((*state_->report).launched && (*state_->report).start_error == 0) return {};
  if (const auto exit = End(); !exit) return std::unexpected(exit.error());
  return {};
}

bool Process::Running() { return !(*state_->report).ended && !state_->IsOver(); }

void Process::EndIfFrozen() { state_->EndIfFrozen(); }

bool Process::Gone() { return state_->IsOver(); }

bool Process::OutlastedGrace() const { return (*state_->report).outlasted_grace; }

void Process::AskToEnd() { state_->AskToEnd(); }

Result<Exit> Process::Wait(const std::atomic<int>& stop, int kill_at) {
  state_->Await(stop, kill_at);
  return End();
}

Result<Exit> Process::End() const {
  if (state_->terminal) state_->terminal->Drain();
  if (state_->pipe) state_->pipe->Drain();
  const Report& report = *state_->report;
  const std::string& program = state_->program;
  if (report.start_error != 0 && report.no_directory)
    return Fail(Code::kUnavailable,
                "cannot enter " + state_->directory + ", the working directory of " + program + ": " +
                    ErrorText(report.start_error) +
                    "; build the project, make it again if a test or soak deleted it, or correct `dir` in csnake.yml");
  if (report.start_error != 0)
    return Fail(Code::kUnavailable, "cannot start " + program + " in " + state_->directory + ": " +
                                        ErrorText(report.start_error) + "; build it, or correct csnake.yml");
  if (state_->froze) return Aborted(report, 0, "it froze, because a signal stopped all its processes");
  if (state_->killed) return Fail(Code::kInterrupted, program + " was killed at the user's request");
  if (const int number = report.parent_signal; number != 0)
    return Aborted(report, number, std::string("it sent SIG") + sigabbrev_np(number) + " to its parent process");
  if (!report.ended && !(report.finished && report.timed_out))
    return Aborted(report, SIGKILL, "its supervisor was killed");
  Exit exit = ToExit(report);
  // A session tells this of tests itself, for all that share the folder.
  if (state_->grace_ns > 0 && exit.ending != model::Ending::kPassed && access(state_->directory.c_str(), F_OK) != 0)
    exit.misbehaviour = "its working directory " + state_->directory + " is gone";
  return exit;
}

Result<Exit> Execute(const Command& command, const std::atomic<int>& stop, int kill_at) {
  auto process = Process::Start(command);
  if (!process) return std::unexpected(process.error());
  return process->Wait(stop, kill_at);
}

std::string TailOf(const std::string& path, size_t bytes_max) {
  const Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!file) return "";
  const off_t size = lseek(*file, 0, SEEK_END);
  const off_t begin = std::max<off_t>(0, size - static_cast<off_t>(bytes_max));
  std::string text(static_cast<size_t>(std::max<off_t>(0, size - begin)), '\0');
  const ssize_t got = pread(*file, text.data(), text.size(), begin);
  text.resize(got > 0 ? static_cast<size_t>(got) : 0);
  const size_t line = text.find('\n');
  if (begin > 0 && line != std::string::npos && line + 1 < text.size()) text.erase(0, line + 1);
  return text;
}

void SetVariable(std::vector<std::string>& environment, const std::string& entry) {
  const std::string name = entry.substr(0, entry.find('=')) + "=";
  std::erase_if(environment, [&](const std::string& old) { return old.starts_with(name); });
  if (entry.find('=') != std::string::npos) environment.push_back(entry);
}

std::vector<std::string> TargetEnvironment() {
  constexpr std::array<std::string_view, 9> kLeftOut = {"CSNAKE_",
                                                        "GTEST_",
                                                        "BOOST_TEST",
                                                        "TEST_SHARD",
                                                        "TEST_TOTAL_SHARDS",
                                                        "TESTBRIDGE_",
                                                        "TEST_PREMATURE_EXIT_FILE=",
                                                        "XML_OUTPUT_FILE=",
                                                        "TEST_TMPDIR="};
  std::vector<std::string> kept;
  for (char** at = environ; at != nullptr && *at != nullptr; ++at) {
    const std::string_view entry = *at;
    if (std::ranges::none_of(kLeftOut, [&](std::string_view prefix) { return entry.starts_with(prefix); }))
      kept.emplace_back(entry);
  }
  return kept;
}

}  // namespace csnake::runner
