#include "runner/examine/unwinder.h"

#include <elfutils/libdwfl.h>
#include <sys/ptrace.h>
#include <sys/user.h>
#include <sys/wait.h>

#include <cerrno>
#include <chrono>
#include <filesystem>
#include <string>
#include <system_error>
#include <thread>

namespace csnake::runner {
namespace {

using Addresses = std::vector<CodeAddress>;

constexpr size_t kDeepest = 48;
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

}  // namespace

Unwinder::Unwinder(Dwfl* session) : session_(session, dwfl_end) {}

std::optional<Unwinder> Unwinder::Of(pid_t process) {
  Unwinder made(dwfl_begin(&kProcessCallbacks));
  Dwfl* const session = made.session_.get();
  const bool is_readable = session != nullptr && dwfl_linux_proc_report(session, process) == 0 &&
                           dwfl_report_end(session, nullptr, nullptr) == 0 &&
                           dwfl_linux_proc_attach(session, process, true) == 0;
  return is_readable ? std::optional(std::move(made)) : std::nullopt;
}

Addresses Unwinder::StackOf(pid_t thread) const {
  Addresses addresses;
  dwfl_getthread_frames(session_.get(), thread, AddFrame,
                        &addresses);  // It also fails at the regular end of many stacks.
  return addresses;
}

std::vector<pid_t> ThreadsOf(pid_t process) {
  std::vector<pid_t> threads;
  std::error_code error;
  for (std::filesystem::directory_iterator it("/proc/" + std::to_string(process) + "/task", error), end;
       !error && it != end; it.increment(error))
    threads.push_back(std::stoi(it->path().filename()));
  return threads;
}

// The kernel lets the threads of an earlier tracer go a moment after its end.
bool Seize(pid_t thread, long options) {
  constexpr int kAttempts = 20;
  for (int attempt = 1; ptrace(PTRACE_SEIZE, thread, nullptr, options) != 0; ++attempt) {
    if (errno != EPERM || attempt == kAttempts) return false;
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  return true;
}

// A thread that has stopped for a signal of its own still has to get it.
void Resume(pid_t thread, int status, int request) {
  const bool is_event = status >> 16 != 0;
  const long signal = is_event || WSTOPSIG(status) == kAtSystemCall ? 0 : WSTOPSIG(status);
  if (WSTOPSIG(status) != kAtSystemCall) ResumeWait(thread);
  ptrace(static_cast<__ptrace_request>(request), thread, nullptr, signal);
}

}  // namespace csnake::runner
