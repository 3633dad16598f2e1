#include "runner/intercept/keeper/threads.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <fstream>
#include <span>
#include <string_view>
#include <system_error>
#include <utility>

namespace csnake::runner {
namespace {

constexpr int kLooksForUnseen = 64;  // In a system that never sleeps. A thread that takes a slot is found at once.

Descriptor Open(const std::string& path) { return Descriptor(open(path.c_str(), O_RDONLY | O_CLOEXEC)); }

Descriptor Open(const SystemThread& thread, std::string_view name) {
  return Open(fmt::format("/proc/{}/task/{}/{}", thread.process, thread.id, name));
}

std::string_view Read(const Descriptor& file, std::span<char> room) {
  const ssize_t size = file ? pread(*file, room.data(), room.size(), 0) : 0;
  return {room.data(), static_cast<size_t>(std::max<ssize_t>(size, 0))};
}

int64_t NumberAt(std::string_view text) {
  int64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

pid_t FieldOf(std::string_view status, std::string_view name) {
  const size_t at = status.find(name);
  return at == std::string_view::npos ? 0 : static_cast<pid_t>(NumberAt(status.substr(at + name.size())));
}

pid_t TracerOf(const SystemThread& thread) {
  std::array<char, 512> room{};
  return FieldOf(Read(Open(thread, "status"), room), "\nTracerPid:\t");
}

int64_t NumberIn(const Descriptor& file) {
  std::array<char, 96> room{};
  return NumberAt(Read(file, room));
}

bool HasFilesToSpare() {
  constexpr rlim_t kPlenty = 16'384;
  rlimit files{};
  return getrlimit(RLIMIT_NOFILE, &files) == 0 && files.rlim_cur >= kPlenty;
}

// The kernel names no function for a thread that can run. In these it waits for another thread, and never for a disk.
// Which function of a call the kernel names depends on what its compiler has inlined.
bool IsOrdinarySleep(std::string_view function) {
  constexpr std::array<std::string_view, 12> kParts = {"futex",       "nanosleep",  "sigtimedwait",  "poll_schedule",
                                                       "do_sys_poll", "ep_poll",    "do_epoll_wait", "do_select",
                                                       "sk_wait",     "wait_woken", "unix_stream",   "inet_csk_accept"};
  return std::ranges::any_of(kParts, [&](std::string_view part) { return function.contains(part); });
}

}  // namespace

model::Result<SystemThreads> SystemThreads::Make() {
  Descriptor last_id = Open("/proc/sys/kernel/ns_last_pid");
  if (NumberIn(last_id) <= 0 || !Open("/proc/thread-self/schedstat"))
    return model::Fail(model::Code::kUnavailable,
                       "this kernel lacks /proc/sys/kernel/ns_last_pid or /proc/PID/schedstat, which tell of new "
                       "threads and their processor time");
  return SystemThreads(std::move(last_id));
}

SystemThreads::SystemThreads(Descriptor last_id) : last_id_(std::move(last_id)), considered_(LastId()) {}

pid_t SystemThreads::LastId() const { return static_cast<pid_t>(NumberIn(last_id_)); }

void SystemThreads::Add(pid_t id, pid_t process) {
  const std::string path = fmt::format("/proc/{}/task/{}/stat", process, id);
  const int file = open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0) {
    if (errno != ENOENT && errno != ESRCH)
      failure_ = "its threads cannot all be watched: " + std::generic_category().message(errno);
    return;
  }
  SystemThread thread{.id = id, .process = process, .state = Descriptor(file)};
  if (id != process && HasFilesToSpare()) thread.place = Open(thread, "wchan");
  threads_.insert_or_assign(id, std::move(thread));
}

// A parent has the earlier id. An orphan's parent is a supervisor.
bool SystemThreads::Consider(pid_t id) {
  std::array<char, 512> room{};
  const Descriptor file = Open(fmt::format("/proc/{}/status", id));
  if (!file && (errno == EMFILE || errno == ENFILE))
    failure_ = "its threads cannot all be watched: " + std::generic_category().message(errno);
  const std::string_view status = Read(file, room);
  const pid_t process = FieldOf(status, "\nTgid:\t");
  if (process == 0) return false;
  SystemThread* const elder = Find(process != id ? process : FieldOf(status, "\nPPid:\t"));
  if (elder != nullptr && Ask(*elder) != Doing::kGone) Add(id, process);
  return true;
}

// The keeper asks all threads only when the system is idle. An overloaded one never is, and may start one for each request.
bool SystemThreads::ForgetEnded() {
  if (threads_.size() <= 2 * living_) return false;
  const size_t before = threads_.size();
  for (auto at = threads_.begin(); at != threads_.end();)
    at = Ask(at->second) == Doing::kGone ? threads_.erase(at) : std::next(at);
  living_ = threads_.size();
  return living_ < before;
}

bool SystemThreads::Discover() {
  const bool has_forgotten = ForgetEnded();
  std::erase_if(unseen_, [&](auto& one) { return Consider(one.first) || ++one.second > kLooksForUnseen; });
  const pid_t last = LastId();
  const size_t before = unseen_.size();
  const auto consider_to = [&](pid_t end) {
    while (considered_ < end)
      if (!Consider(++considered_)) unseen_.emplace_back(considered_, 0);
  };
  if (last < considered_) {
    consider_to(static_cast<pid_t>(NumberIn(Open("/proc/sys/kernel/pid_max"))));
    considered_ = 0;
  }
  consider_to(last);
  return has_forgotten || unseen_.size() > before;
}

SystemThread* SystemThreads::Find(pid_t id) {
  const auto found = threads_.find(id);
  return found == threads_.end() ? nullptr : &found->second;
}

// "ID (NAME) STATE 12 ...", where the name may hold anything.
Doing SystemThreads::Ask(SystemThread& thread) {
  std::array<char, 48> room{};
  if (thread.place && IsOrdinarySleep(Read(thread.place, room))) return Doing::kSleeps;
  const std::string_view text = Read(thread.state, room);
  const size_t begin = text.find('(') + 1, end = text.rfind(')');
  if (end == std::string_view::npos || end + 2 >= text.size()) return Doing::kGone;
  if (const std::string_view name = text.substr(begin, end - begin); thread.name != name) thread.name = name;
  switch (text[end + 2]) {
    case 'R':
      return Doing::kRuns;
    case 'D':
      return Doing::kAwaitsDisk;
    case 'S':
    case 'I':
      return Doing::kSleeps;
    case 't':
      return TracerOf(thread) == gettid() ? Doing::kStands : Doing::kAwaitsTracer;
    default:
      return Doing::kStands;
  }
}

int64_t SystemThreads::ProcessorNs(SystemThread& thread) {
  if (!thread.time && HasFilesToSpare()) thread.time = Open(thread, "schedstat");
  return thread.time ? NumberIn(thread.time) : NumberIn(Open(thread, "schedstat"));
}

bool SystemThreads::SleepsInIdleSystem(SystemThread& thread) {
  const int64_t used_ns = ProcessorNs(thread);
  const auto runs = [](auto& one) { return Ask(one.second) == Doing::kRuns; };
  return Ask(thread) == Doing::kSleeps && std::ranges::none_of(threads_, runs) && Ask(thread) == Doing::kSleeps &&
         ProcessorNs(thread) == used_ns;
}

std::string SystemThreads::CallOf(SystemThread& thread) {
  std::array<char, 192> room{};
  if (!thread.call && HasFilesToSpare()) thread.call = Open(thread, "syscall");
  return std::string(thread.call ? Read(thread.call, room) : Read(Open(thread, "syscall"), room));
}

// "procs_blocked 2".
bool SystemThreads::MayAwaitDisk() {
  std::ifstream in("/proc/stat");
  for (std::string line; std::getline(in, line);)
    if (line.starts_with("procs_blocked ")) return line != "procs_blocked 0";
  return true;
}

}  // namespace csnake::runner
