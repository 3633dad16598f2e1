#include "runner/intercept/relay/call.h"

#include <dirent.h>
#include <elf.h>
#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/xattr.h>

#include <cerrno>
#include <climits>
#include <cstdlib>
#include <cstring>
#include <sstream>
#include <string>

#include "runner/intercept/relay/loop.h"

namespace csnake::relay {
namespace {

constexpr size_t kMemoriesMax = 64;

std::string InProc(pid_t thread, const std::string& name) { return "/proc/" + std::to_string(thread) + "/" + name; }

std::string NameOf(auto file) { return "fd/" + std::to_string(static_cast<int>(file)); }

// `attempt` returns a negative number when it fails.
int WithRightsOver(pid_t thread, const auto& attempt) {
  const int result = attempt();
  if (result < 0 && errno == EMFILE) Must(result, "look at a process");
  if (result >= 0 || errno != EACCES) return result;
  const AsUserOf user(thread);
  return attempt();
}

int Open(pid_t thread, const std::string& name) {
  return WithRightsOver(thread, [&] { return open(InProc(thread, name).c_str(), O_RDONLY | O_NONBLOCK); });
}

std::string TextOf(pid_t thread, const std::string& name) {
  const Descriptor file(Open(thread, name));
  std::string text;
  char block[4096];
  for (ssize_t size = 0; file && (size = pread(*file, block, sizeof block, std::ssize(text))) > 0;)
    text.append(block, static_cast<size_t>(size));
  return text;
}

int64_t FieldOf(const std::string& text, const std::string& name) {
  const size_t at = text.find(name);
  return at == std::string::npos ? 0 : strtoll(text.c_str() + at + name.size(), nullptr, 0);
}

void ForEachIn(pid_t process, const std::string& name, const auto& visit) {
  const int file = Open(process, name);
  DIR* const folder = file < 0 ? nullptr : fdopendir(file);
  if (folder == nullptr) return;
  while (const dirent* const entry = readdir(folder))
    if (entry->d_name[0] != '.') visit(name + "/" + entry->d_name);
  closedir(folder);
}

void AddFamily(pid_t process, std::set<pid_t>& processes) {
  if (!processes.insert(process).second) return;
  ForEachIn(process, "task", [&](const std::string& task) {
    std::string children = TextOf(process, task + "/children");
    char* at = children.data();
    while (const auto child = static_cast<pid_t>(strtol(at, &at, 10))) AddFamily(child, processes);
  });
}

// Calls `visit` with the process, the descriptor and the inode of each open socket.
void ForEachSocket(const Caller& caller, const auto& visit) {
  for (const pid_t process : caller.Processes())
    ForEachIn(process, "fd", [&](const std::string& name) {
      struct stat file{};
      WithRightsOver(process, [&] { return stat(InProc(process, name).c_str(), &file); });
      if (S_ISSOCK(file.st_mode)) visit(process, static_cast<int>(FieldOf(name, "/")), file.st_ino);
    });
}

// The caller's supervisor makes the copy, because under Yama only an ancestor may.
Descriptor CopyFrom(const Caller& caller, pid_t process, int number) {
  const Descriptor held(static_cast<int>(syscall(SYS_pidfd_open, process, 0)));
  auto copy = held && Send(*caller.line, number, *held) ? Receive(*caller.line) : std::nullopt;
  return copy ? std::move(copy->file) : Descriptor();
}

}  // namespace

// A line is "BEGIN-END rw-s OFFSET DEVICE INODE   PATH".
std::vector<Mapping> SharedMappingsOf(pid_t process) {
  std::vector<Mapping> mappings;
  std::istringstream map(TextOf(process, "maps"));
  for (std::string line; std::getline(map, line);) {
    const size_t rights = line.find(' ') + 1, path = line.find('/');
    if (path == std::string::npos || line.at(rights + 3) != 's') continue;
    Mapping& one = mappings.emplace_back(Mapping{.is_writable = line[rights + 1] == 'w', .path = line.substr(path)});
    std::string other;
    char dash = 0;
    std::istringstream(line) >> std::hex >> one.begin >> dash >> one.end >> other >> other >> other >> std::dec >>
        one.inode;
  }
  return mappings;
}

std::set<pid_t> Caller::Processes() const {
  ucred supervisor{};
  socklen_t bytes = sizeof supervisor;
  getsockopt(*line, SOL_SOCKET, SO_PEERCRED, &supervisor, &bytes);
  std::set<pid_t> processes;
  AddFamily(supervisor.pid, processes);
  for (const auto& [process, memory] : memories) AddFamily(process, processes);  // Not every kernel lists children.
  return processes;
}

std::map<ino_t, std::string> Caller::Protocols() const {
  std::map<ino_t, std::string> protocols;
  ForEachSocket(*this, [&](pid_t process, int number, ino_t inode) {
    char name[32] = {};
    WithRightsOver(process, [&] {
      return static_cast<int>(
          getxattr(InProc(process, NameOf(number)).c_str(), "system.sockprotoname", name, sizeof name - 1));
    });
    protocols[inode] = name;
  });
  return protocols;
}

void Caller::ListSockets(std::set<ino_t>& inodes) const {
  ForEachSocket(*this, [&](pid_t, int, ino_t inode) { inodes.insert(inode); });
}

// The process runs on, so a descriptor may have been closed or used again since it was listed.
std::map<ino_t, Descriptor> Caller::CopySockets(const std::set<ino_t>& wanted) const {
  std::map<ino_t, Descriptor> copies;
  ForEachSocket(*this, [&](pid_t process, int number, ino_t inode) {
    if (!wanted.contains(inode) || (copies.contains(inode) && copies.at(inode))) return;
    Descriptor copy = CopyFrom(*this, process, number);
    const std::string path = InProc(process, NameOf(number));
    struct stat file{};
    WithRightsOver(process, [&] { return copy ? fstat(*copy, &file) : stat(path.c_str(), &file); });
    if (file.st_ino == inode) copies[inode] = std::move(copy);
  });
  return copies;
}

std::optional<Call> Call::Take(Caller& caller) {
  Call call;
  call.caller_ = &caller;
  if (ioctl(*caller.calls, SECCOMP_IOCTL_NOTIF_RECV, &call.notice_) == 0) return call;
  if (errno != ENOENT && errno != EINTR) Must(-1, "take a call");
  return std::nullopt;
}

bool Call::Answer(int64_t answer) const {
  if (answer == kNoAnswer) return true;
  seccomp_notif_resp response{.id = notice_.id, .val = 0, .error = 0, .flags = 0};
  if (answer == kGoOn)
    response.flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE;
  else if (answer < 0)
    response.error = static_cast<int>(answer);
  else
    response.val = answer;
  return TEMP_FAILURE_RETRY(ioctl(*caller_->calls, SECCOMP_IOCTL_NOTIF_SEND, &response)) == 0;
}

int64_t Call::AnswerWith(int file, bool closes_on_exec) const {
  const seccomp_notif_addfd added{notice_.id, SECCOMP_ADDFD_FLAG_SEND, static_cast<uint32_t>(file), 0,
                                  closes_on_exec ? O_CLOEXEC : 0U};
  return ioctl(*caller_->calls, SECCOMP_IOCTL_NOTIF_ADDFD, &added) < 0 ? -errno : kNoAnswer;
}

bool Call::Waits() const { return ioctl(*caller_->calls, SECCOMP_IOCTL_NOTIF_ID_VALID, &notice_.id) == 0; }

// A process that is being killed is hidden too.
void Call::NoteHidden() const {
  if (Waits()) node().Miss("the kernel hides one of its processes, as after a change of its user or PR_SET_DUMPABLE");
}

bool Call::Repeats(const Call& earlier) const {
  return thread() == earlier.thread() && number() == earlier.number() && (*this)[0] == earlier[0];
}

pid_t Call::Process() const {
  if (process_ == 0) process_ = static_cast<pid_t>(FieldOf(TextOf(thread(), "status"), "\nTgid:"));
  return process_;
}

Descriptor Call::CopyOf(uint64_t number) const { return CopyFrom(*caller_, Process(), static_cast<int>(number)); }

// An open memory is empty once its process has ended or become another program.
bool Call::Move(uint64_t at, void* data, size_t bytes, bool writes) const {
  auto& memories = caller_->memories;
  const auto move = [&](int file) {
    const auto offset = static_cast<off_t>(at);
    return (writes ? pwrite(file, data, bytes, offset) : pread(file, data, bytes, offset)) ==
           static_cast<ssize_t>(bytes);
  };
  if (const auto known = memories.find(Process()); known != memories.end() && move(*known->second)) return true;
  if (memories.size() >= kMemoriesMax) memories.clear();
  auto opened = Send(*caller_->line, thread()) ? Receive(*caller_->line) : std::nullopt;
  if (opened && !opened->file) NoteHidden();
  return opened && opened->file && Waits() && move(*(memories[process_] = std::move(opened->file)));
}

struct stat Call::Look(const char* path) const {
  struct stat file{};
  if (WithRightsOver(thread(), [&] { return stat(path, &file); }) != 0 && errno == EACCES) NoteHidden();
  return file;
}

struct stat Call::FileOf(uint64_t number) const { return Look(InProc(thread(), NameOf(number)).c_str()); }

FilePlace Call::PlaceOf(uint64_t number) const {
  const std::string text = TextOf(thread(), "fdinfo/" + std::to_string(static_cast<int>(number)));
  return {FieldOf(text, "pos:"), FieldOf(text, "flags:")};
}

std::string Call::PathOf(uint64_t number) const {
  char path[PATH_MAX] = {};
  WithRightsOver(thread(), [&] {
    return static_cast<int>(readlink(InProc(thread(), NameOf(number)).c_str(), path, sizeof path - 1));
  });
  return path;
}

std::vector<iovec> Call::PartsAt(uint64_t at, uint64_t count) const {
  std::vector<iovec> parts(count > IOV_MAX ? 0 : count);
  return !parts.empty() && Read(at, parts.data(), parts.size() * sizeof(iovec)) ? parts : std::vector<iovec>();
}

// The memory may end with any page.
std::string Call::TextAt(uint64_t at) const {
  constexpr uint64_t kPageBytes = 4096;
  char text[(2 * kPageBytes) + 1] = {};
  const uint64_t first = kPageBytes - (at % kPageBytes);
  if (at != 0 && Read(at, text, first) && strlen(text) == first) Read(at + first, text + first, kPageBytes);
  return text;
}

bool Call::IsCode(uint64_t number) const {
  const Descriptor file(Open(thread(), NameOf(number)));
  std::string magic(SELFMAG, ' ');
  return file && pread(*file, magic.data(), magic.size(), 0) > 0 && magic == ELFMAG;
}

// The file need not exist, so only its folder is resolved.
std::string Call::Resolved(uint64_t folder, std::string name) const {
  while (name.size() > 1 && name.ends_with('/')) name.pop_back();
  if (name.empty()) return name;
  if (!name.starts_with('/'))
    name = InProc(thread(), (static_cast<int>(folder) == AT_FDCWD ? "cwd" : NameOf(folder)) + "/" + name);
  const size_t slash = name.rfind('/');
  char parent[PATH_MAX];
  const auto resolve = [&] { return realpath(name.substr(0, slash + 1).c_str(), parent) != nullptr ? 0 : -1; };
  return WithRightsOver(thread(), resolve) == 0 ? parent + name.substr(slash) : name;
}

std::string Call::UnixNameAt(uint64_t at, uint64_t length) const {
  constexpr size_t kHead = offsetof(sockaddr_un, sun_path);
  sockaddr_un address{};
  const auto bytes = static_cast<size_t>(Smaller(static_cast<socklen_t>(length), sizeof address));
  if (bytes <= kHead || !Read(at, &address, bytes) || address.sun_family != AF_UNIX) return "";
  std::string name(address.sun_path, bytes - kHead);
  if (name.starts_with('\0')) return name;  // An abstract name has no file.
  name.resize(strnlen(name.data(), name.size()));
  return Resolved(static_cast<uint64_t>(AT_FDCWD), std::move(name));
}

bool Call::SharesNetwork() const {
  static const ino_t kOwn = Look("/proc/self/ns/net").st_ino;
  if (Look(InProc(thread(), "ns/net").c_str()).st_ino == kOwn) return true;
  if (Waits()) node().Miss("it has a network namespace of its own");
  return false;
}

}  // namespace csnake::relay
