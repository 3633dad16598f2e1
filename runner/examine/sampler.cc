#include "runner/examine/sampler.h"

#include <elfutils/libdwfl.h>
#include <sys/ptrace.h>
#include <sys/user.h>
#include <sys/wait.h>

#include <cerrno>
#include <chrono>
#include <filesystem>
#include <future>
#include <memory>
#include <string>
#include <system_error>
#include <thread>

namespace csnake::runner {
namespace {

using Addresses = std::vector<CodeAddress>;

constexpr size_t kDeepest = 48;
constexpr auto kStopWithin = std::chrono::milliseconds(500);
constexpr Dwfl_Callbacks kProcessCallbacks = {.find_elf = dwfl_linux_proc_find_elf,
                                              .find_debuginfo = dwfl_build_id_find_debuginfo,
                                              .section_address = nullptr,
                                              .debuginfo_path = nullptr};

int AddFrame(Dwfl_Frame* frame, void* list) {
  auto& addresses = *static_cast<Addresses*>(list);
  Dwarf_Addr address = 0, bias = 0;
  bool is_innermost = false;
  if (!dwfl_frame_pc(frame, &address, &is_innermost)) return DWARF_CB_ABORT;
  address -= is_innermost ? 0 : 1;  // A return address may lie in the next line.
  Dwfl_Module* const module = dwfl_addrmodule(dwfl_thread_dwfl(dwfl_frame_thread(frame)), address);
  if (module == nullptr || dwfl_module_getelf(module, &bias) == nullptr) return DWARF_CB_ABORT;
  addresses.push_back(
      {dwfl_module_info(module, nullptr, nullptr, nullptr, nullptr, nullptr, nullptr, nullptr), address - bias});
  return addresses.size() < kDeepest ? DWARF_CB_OK : DWARF_CB_ABORT;
}

// The stop ends some waits with EINTR, such as epoll_wait and a read with a timeout, and many programs take that for a
// failure. With this result instead, the kernel makes the call again unless a signal handler runs.
void ResumeWait([[maybe_unused]] pid_t thread) {
#ifdef __x86_64__
  constexpr int64_t kRestartWithoutHandler = -514;  // ERESTARTNOHAND.
  user_regs_struct registers{};
  if (ptrace(PTRACE_GETREGS, thread, nullptr, &registers) != 0 || static_cast<int64_t>(registers.orig_rax) < 0 ||
      static_cast<int64_t>(registers.rax) != -EINTR)
    return;
  registers.rax = static_cast<uint64_t>(kRestartWithoutHandler);
  ptrace(PTRACE_SETREGS, thread, nullptr, &registers);
#endif
}

Addresses StackOfSeized(Dwfl* session, pid_t thread) {
  Addresses addresses;
  int status = 0;
  pid_t stopped = 0;
  ptrace(PTRACE_INTERRUPT, thread, nullptr, nullptr);
  for (const auto end = std::chrono::steady_clock::now() + kStopWithin;
       (stopped = waitpid(thread, &status, __WALL | WNOHANG)) == 0 && std::chrono::steady_clock::now() < end;)
    std::this_thread::sleep_for(std::chrono::microseconds(50));
  if (stopped != thread || !WIFSTOPPED(status)) return addresses;
  dwfl_getthread_frames(session, thread, AddFrame, &addresses);  // It also fails at the regular end of many stacks.
  // A thread that has stopped for a signal of its own still has to get it.
  const long signal = status >> 16 == 0 ? WSTOPSIG(status) : 0;
  ResumeWait(thread);
  ptrace(PTRACE_DETACH, thread, nullptr, signal);
  return addresses;
}

model::Result<std::vector<Addresses>> SampleFromThisThread(pid_t process) {
  const std::unique_ptr<Dwfl, decltype(&dwfl_end)> session(dwfl_begin(&kProcessCallbacks), dwfl_end);
  const std::string folder = "/proc/" + std::to_string(process);
  std::error_code error;
  std::vector<Addresses> stacks;
  const bool is_readable = session && dwfl_linux_proc_report(session.get(), process) == 0 &&
                           dwfl_report_end(session.get(), nullptr, nullptr) == 0 &&
                           dwfl_linux_proc_attach(session.get(), process, true) == 0;
  if (!is_readable) {
    std::ignore = std::filesystem::read_symlink(folder + "/exe", error);
    if (error == std::errc::no_such_file_or_directory) return stacks;
    return model::Fail(model::Code::kUnavailable, "its memory map cannot be read");
  }
  for (std::filesystem::directory_iterator it(folder + "/task", error), end; !error && it != end; it.increment(error)) {
    const pid_t thread = std::stoi(it->path().filename());
    if (ptrace(PTRACE_SEIZE, thread, nullptr, nullptr) == 0)
      stacks.push_back(StackOfSeized(session.get(), thread));
    else if (errno != ESRCH && stacks.empty())
      return model::Fail(model::Code::kUnavailable, "ptrace was refused: " + std::generic_category().message(errno));
  }
  return stacks;
}

}  // namespace

// A thread that has not stopped cannot be detached, but the kernel lets it go when the thread that traces it ends.
model::Result<std::vector<Addresses>> SampleStacks(pid_t process) {
  return std::async(std::launch::async, SampleFromThisThread, process).get();
}

}  // namespace csnake::runner
