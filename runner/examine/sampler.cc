#include "runner/examine/sampler.h"

#include <sys/ptrace.h>
#include <sys/wait.h>

#include <cerrno>
#include <chrono>
#include <filesystem>
#include <future>
#include <string>
#include <system_error>
#include <thread>

#include "runner/examine/unwinder.h"

namespace csnake::runner {
namespace {

using Addresses = std::vector<CodeAddress>;

constexpr auto kStopWithin = std::chrono::milliseconds(500);

Addresses StackOfSeized(const Unwinder& unwinder, pid_t thread) {
  int status = 0;
  pid_t stopped = 0;
  ptrace(PTRACE_INTERRUPT, thread, nullptr, nullptr);
  for (const auto end = std::chrono::steady_clock::now() + kStopWithin;
       (stopped = waitpid(thread, &status, __WALL | WNOHANG)) == 0 && std::chrono::steady_clock::now() < end;)
    std::this_thread::sleep_for(std::chrono::microseconds(50));
  if (stopped != thread || !WIFSTOPPED(status)) return {};
  Addresses addresses = unwinder.StackOf(thread);
  Resume(thread, status, PTRACE_DETACH);
  return addresses;
}

model::Result<std::vector<Addresses>> SampleFromThisThread(pid_t process) {
  std::vector<Addresses> stacks;
  const std::optional<Unwinder> unwinder = Unwinder::Of(process);
  if (!unwinder) {
    std::error_code error;
    std::ignore = std::filesystem::read_symlink("/proc/" + std::to_string(process) + "/exe", error);
    if (error == std::errc::no_such_file_or_directory) return stacks;
    return model::Fail(model::Code::kUnavailable, "its memory map cannot be read");
  }
  for (const pid_t thread : ThreadsOf(process))
    if (Seize(thread, 0))
      stacks.push_back(StackOfSeized(*unwinder, thread));
    else if (errno != ESRCH && stacks.empty())
      return model::Fail(model::Code::kUnavailable, "ptrace was refused: " + std::generic_category().message(errno));
  return stacks;
}

}  // namespace

// A thread that has not stopped cannot be detached, but the kernel lets it go when the thread that traces it ends.
model::Result<std::vector<Addresses>> SampleStacks(pid_t process) {
  return std::async(std::launch::async, SampleFromThisThread, process).get();
}

}  // namespace csnake::runner
