#include "campaign/setup/build/foreground.h"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <tuple>

namespace csnake::setup {
namespace {

// `report` gets errno when the command cannot be executed.
[[noreturn]] void Become(std::vector<char*>& arguments, const sigset_t& mask, int report) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);  // SIGKILL cannot be passed on.
  sigprocmask(SIG_SETMASK, &mask, nullptr);
  execvp(arguments[0], arguments.data());
  const int cause = errno;
  std::ignore = write(report, &cause, sizeof cause);
  _exit(1);
}

// Returns the status of waitpid(). The signals of `awaited` are blocked.
int Await(pid_t child, const sigset_t& awaited) {
  int status = 0;
  while (waitpid(child, &status, WNOHANG) == 0) {
    siginfo_t info;
    const int number = sigwaitinfo(&awaited, &info);
    // What the terminal sends has reached the whole group.
    if (number > 0 && number != SIGCHLD && (info.si_code != SI_KERNEL || number == SIGHUP)) kill(child, number);
  }
  return status;
}

}  // namespace

model::Result<ForegroundEnd> RunInForeground(std::vector<std::string> words) {
  std::vector<char*> arguments;
  arguments.reserve(words.size() + 1);
  for (std::string& word : words) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  const auto refused = [&](int cause) {
    return model::Fail(model::Code::kInvalidArgument, "cannot start " + words[0] + ": " + std::strerror(cause));
  };
  std::array<int, 2> report = {};
  if (pipe2(report.data(), O_CLOEXEC) != 0) return refused(errno);
  sigset_t awaited, before;
  sigemptyset(&awaited);
  for (const int number : {SIGCHLD, SIGHUP, SIGINT, SIGQUIT, SIGTERM}) sigaddset(&awaited, number);
  std::signal(SIGCHLD, SIG_DFL);  // Where it is ignored, a child has no status.
  sigprocmask(SIG_BLOCK, &awaited, &before);
  const pid_t child = fork();
  if (child == 0) Become(arguments, before, report[1]);
  int cause = child < 0 ? errno : 0;
  close(report[1]);
  std::ignore = read(report[0], &cause, sizeof cause);
  close(report[0]);
  const int status = child < 0 ? 0 : Await(child, awaited);
  sigprocmask(SIG_SETMASK, &before, nullptr);
  if (cause != 0) return refused(cause);
  constexpr int kSignalled = 128;
  if (WIFSIGNALED(status)) return ForegroundEnd{.code = kSignalled + WTERMSIG(status), .signal = WTERMSIG(status)};
  return ForegroundEnd{.code = WEXITSTATUS(status)};
}

}  // namespace csnake::setup
