#include "runner/process/process_tree.h"

#include <poll.h>
#include <signal.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <memory>
#include <mutex>
#include <set>
#include <string_view>
#include <system_error>
#include <utility>

#include "model/runs/process_name.h"
#include "runner/process/process_stat.h"

namespace csnake::runner {
namespace {

constexpr int64_t kSecond = 1'000'000'000;
constexpr int64_t kFindAgain = kSecond / 2;
constexpr int kDepthMax = 1000;  // Of a chain of parents that changes while it is read.

int64_t Now() { return std::chrono::nanoseconds(std::chrono::steady_clock::now().time_since_epoch()).count(); }

std::vector<pid_t> AllProcesses() {
  std::vector<pid_t> all;
  std::error_code error;
  for (std::filesystem::directory_iterator it("/proc", error), end; !error && it != end; it.increment(error)) {
    const std::string name = it->path().filename().string();
    pid_t pid = 0;
    const auto [rest, bad] = std::from_chars(name.data(), name.data() + name.size(), pid);
    if (bad == std::errc() && rest == name.data() + name.size()) all.push_back(pid);
  }
  return all;
}

struct Scan {
  int64_t begun_ns = 0;
  std::vector<std::pair<pid_t, pid_t>> parents;  // Parent and child, sorted.
};

// All trees share the newest one. Otherwise the cost of watching would grow with the square of the systems that run.
std::shared_ptr<const Scan> ScanSince(int64_t since_ns) {
  static std::mutex mutex;
  static std::shared_ptr<const Scan> newest;
  if (const std::scoped_lock lock(mutex); newest && newest->begun_ns > since_ns) return newest;
  auto scan = std::make_shared<Scan>(Now());
  for (const pid_t pid : AllProcesses())
    if (const auto stat = StatOf(pid)) scan->parents.emplace_back(stat->parent, pid);
  std::ranges::sort(scan->parents);
  const std::scoped_lock lock(mutex);
  if (!newest || newest->begun_ns < scan->begun_ns) newest = scan;
  return scan;
}

std::string FileOf(pid_t pid, const char* name) { return "/proc/" + std::to_string(pid) + "/" + name; }

std::string LinkOf(pid_t pid, const char* name) {
  std::error_code error;
  return std::filesystem::read_symlink(FileOf(pid, name), error);
}

std::vector<std::string> TextsOf(pid_t pid, const char* name) {
  std::ifstream in(FileOf(pid, name), std::ios::binary);
  std::vector<std::string> texts;
  for (std::string text; std::getline(in, text, '\0');) texts.push_back(text);
  return texts;
}

std::vector<HeldProcess> Strays(pid_t supervisor, const std::string& variable) {
  const int64_t begin = StatOf(supervisor).value_or({}).start;
  std::vector<HeldProcess> strays;
  std::multimap<pid_t, HeldProcess> others;  // By their parents.
  for (const pid_t pid : AllProcesses()) {
    const auto stat = StatOf(pid);
    if (!stat || stat->ended || stat->start < begin) continue;
    HeldProcess held(pid);
    if (getsid(pid) == supervisor || std::ranges::count(EnvironmentOf(pid), variable) > 0)
      strays.push_back(std::move(held));
    else
      others.emplace(ParentOf(pid), std::move(held));
  }
  for (size_t i = 0; i < strays.size(); ++i)
    while (auto child = others.extract(strays[i].pid())) strays.push_back(std::move(child.mapped()));
  return strays;
}

}  // namespace

HeldProcess::HeldProcess(pid_t pid)
    : pid_(pid), file_(static_cast<int>(syscall(SYS_pidfd_open, pid, 0))), start_(StatOf(pid).value_or({}).start) {}

bool HeldProcess::Lives() const {
  const auto stat = StatOf(pid_);
  return stat && stat->start == start_ && !stat->ended;
}

bool HeldProcess::Signal(int number) const {
  if (file_ && syscall(SYS_pidfd_send_signal, *file_, number, nullptr, 0) == 0) return true;
  return Lives() && kill(pid_, number) == 0;
}

bool HeldProcess::AwaitEnd(int timeout_ms) const {
  pollfd entry{*file_, POLLIN, 0};
  if (file_) return poll(&entry, 1, timeout_ms) == 1;
  const int64_t until_ns = Now() + int64_t{timeout_ms} * (kSecond / 1000);
  while (Lives()) {
    if (Now() >= until_ns) return false;
    poll(nullptr, 0, 1);
  }
  return true;
}

void ProcessTree::ForgetEnded() {
  one_has_ended_ |= std::erase_if(supervisors_, [](const HeldProcess& old) { return old.AwaitEnd(0); }) > 0;
}

void ProcessTree::AddSupervisor(pid_t pid) {
  ForgetEnded();
  supervisors_.emplace_back(pid);
}

// One that has ended is none: its number may belong to anybody.
bool ProcessTree::IsSupervisor(pid_t pid) const {
  return std::ranges::any_of(supervisors_,
                             [&](const HeldProcess& one) { return one.pid() == pid && !one.AwaitEnd(0); });
}

std::vector<pid_t> ProcessTree::Find() { return FindSince(Now()); }

std::vector<pid_t> ProcessTree::FindRecent() { return FindSince(std::max(Now() - kFindAgain, found_ns_ - 1)); }

std::vector<pid_t> ProcessTree::FindSince(int64_t since_ns) {
  const std::shared_ptr<const Scan> scan = ScanSince(since_ns);
  const auto& parents = scan->parents;
  known_.clear();
  for (const HeldProcess& supervisor : supervisors_)
    if (!supervisor.AwaitEnd(0)) known_.push_back(supervisor.pid());
  const auto add_children = [&](pid_t of) {
    for (const auto& [parent, child] : std::ranges::equal_range(parents, of, {}, &std::pair<pid_t, pid_t>::first))
      if (std::ranges::find(known_, child) == known_.end()) known_.push_back(child);
  };
  const size_t outer = known_.size();  // Each supervisor is two processes (supervisor.h).
  for (size_t i = 0; i < outer; ++i) add_children(known_[i]);
  const auto supervisors = std::ssize(known_);
  for (size_t i = outer; i < known_.size(); ++i) add_children(known_[i]);
  found_ns_ = scan->begun_ns;
  return {known_.begin() + supervisors, known_.end()};
}

std::optional<HeldProcess> ProcessTree::Hold(pid_t pid) const {
  HeldProcess held(pid);
  // Asked when it is held: had the number gone to another process before, this one would be asked for its parents.
  pid_t ancestor = ParentOf(pid);
  for (int depth = 0; depth < kDepthMax && ancestor > 1; ++depth) {
    if (IsSupervisor(ancestor)) return held;
    ancestor = ParentOf(ancestor);
  }
  return std::nullopt;
}

bool ProcessTree::Signal(int number) {
  constexpr int kRounds = 20;  // Of looking for processes that began while the others got the signal.
  std::set<pid_t> reached;
  for (int round = 0; round < kRounds; ++round) {
    const size_t before = reached.size();
    for (const pid_t pid : Find())
      if (const auto held = Hold(pid); held && !reached.contains(pid) && held->Signal(number)) reached.insert(pid);
    if (reached.size() == before) break;
  }
  return !reached.empty();
}

int64_t ProcessTree::CpuNs() {
  ForgetEnded();
  if (one_has_ended_)
    Find();
  else if (Now() - found_ns_ > kFindAgain)
    FindRecent();
  int64_t sum = 0;
  for (const pid_t pid : known_)
    if (const auto stat = StatOf(pid)) sum += stat->cpu_ns;
  if (std::exchange(one_has_ended_, false)) ended_cpu_ns_ = std::max(ended_cpu_ns_, cpu_ns_ - sum);
  // The time of a process that has ended is its parent's a moment later.
  return cpu_ns_ = std::max(cpu_ns_, ended_cpu_ns_ + sum);
}

void KillStrays(pid_t supervisor, const std::string& variable) {
  constexpr int64_t kPatience = 5 * kSecond;  // A process in an uninterruptible call may never go.
  for (const int64_t end = Now() + kPatience; Now() < end;) {
    const std::vector<HeldProcess> strays = Strays(supervisor, variable);
    if (strays.empty()) return;
    for (const HeldProcess& stray : strays) stray.Signal(SIGKILL);
    strays.back().AwaitEnd(100);
  }
}

int64_t CpuNsOf(pid_t pid) { return StatOf(pid).value_or({}).cpu_ns; }

pid_t ParentOf(pid_t pid) { return StatOf(pid).value_or({}).parent; }

std::string ProgramOf(pid_t pid) {
  constexpr std::string_view kDeleted = " (deleted)";  // Built again since.
  std::string path = LinkOf(pid, "exe");
  if (path.ends_with(kDeleted)) path.resize(path.size() - kDeleted.size());
  return path;
}

std::string DirectoryOf(pid_t pid) { return LinkOf(pid, "cwd"); }
std::vector<std::string> ArgumentsOf(pid_t pid) { return TextsOf(pid, "cmdline"); }

std::string KindOf(pid_t pid) {
  const pid_t parent = ParentOf(pid);
  if (ProgramOf(parent) != ProgramOf(pid)) return std::string(model::kMainProcess);
  const std::vector<std::string> title = ArgumentsOf(pid);
  if (title.empty() || title == ArgumentsOf(parent)) return "child";
  std::istringstream words(title.front());
  std::string word;
  while (words >> word && word.ends_with(':')) {
  }
  std::erase_if(word, [](unsigned char c) { return std::isalpha(c) == 0 && c != '-' && c != '_'; });
  return word.empty() ? "child" : word;
}

std::vector<std::string> EnvironmentOf(pid_t pid) { return TextsOf(pid, "environ"); }

}  // namespace csnake::runner
