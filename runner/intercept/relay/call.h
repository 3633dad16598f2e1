// runner/intercept/relay/call.h — a system call that waits for the relay's answer, and what the relay can see of its caller.
#pragma once

#include <linux/seccomp.h>
#include <sys/stat.h>
#include <sys/uio.h>

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "runner/intercept/relay/line.h"
#include "runner/intercept/relay/node.h"

namespace csnake::relay {

// An answer is a result, a negative errno, or one of these.
inline constexpr int64_t kGoOn = INT64_MIN;      // The kernel makes the call.
inline constexpr int64_t kNoAnswer = kGoOn + 1;  // It was given already, or comes later.

// A file that a process has mapped with MAP_SHARED.
struct Mapping {
  uint64_t begin = 0, end = 0;
  bool is_writable = false;
  ino_t inode = 0;
  std::string path;
};
std::vector<Mapping> SharedMappingsOf(pid_t process);

// One start of a node's command, with all its descendants.
struct Caller {
  std::set<pid_t> Processes() const;
  // Adds the inodes of its open sockets. Cost: some 3 us for each of its descriptors.
  void ListSockets(std::set<ino_t>& inodes) const;
  // The kernel's names of their protocols, such as "TCPv6".
  std::map<ino_t, std::string> Protocols() const;
  // Copies of the wanted sockets that it has open. A copy is empty where the kernel forbids it.
  std::map<ino_t, Descriptor> CopySockets(const std::set<ino_t>& wanted) const;

  Descriptor line;
  Descriptor calls = {};
  Node* node = nullptr;
  std::map<pid_t, Descriptor> memories = {};  // By process.
};

using OpenSockets = std::function<std::set<ino_t>()>;  // Of all nodes. The relay does not see a close.

struct FilePlace {
  int64_t offset = 0;
  int64_t flags = 0;  // Those of open().
};

// Where the kernel hides the caller, these functions fail and tell Node::Miss().
class Call {
 public:
  static std::optional<Call> Take(Caller& caller);          // Absent: a signal has interrupted it.
  bool Answer(int64_t answer) const;                        // False: a signal has interrupted the call.
  int64_t AnswerWith(int file, bool closes_on_exec) const;  // Returns what is still to be answered.

  Caller& caller() const { return *caller_; }
  Node& node() const { return *caller_->node; }
  pid_t thread() const { return static_cast<pid_t>(notice_.pid); }
  bool Repeats(const Call& earlier) const;  // The same thread makes the same call.
  int number() const { return notice_.data.nr; }
  uint32_t architecture() const { return notice_.data.arch; }
  uint64_t operator[](int argument) const { return notice_.data.args[argument]; }

  bool Read(uint64_t at, void* data, size_t bytes) const { return Move(at, data, bytes, false); }
  bool Write(uint64_t at, void* data, size_t bytes) const { return Move(at, data, bytes, true); }
  std::vector<iovec> PartsAt(uint64_t at, uint64_t count) const;  // Empty where they cannot be read.
  std::string TextAt(uint64_t at) const;                          // The same, and of a long text only its beginning.

  // These take one of the caller's descriptors.
  struct stat FileOf(uint64_t number) const;  // Zeros for a bad descriptor.
  Descriptor CopyOf(uint64_t number) const;   // None where the kernel forbids pidfd_getfd, as in Docker.
  FilePlace PlaceOf(uint64_t number) const;
  std::string PathOf(uint64_t number) const;
  bool IsCode(uint64_t number) const;  // Of a regular file: it is a program or a library.

  // The path at `at`, absolute and without links before its last part. `folder` is a descriptor or AT_FDCWD.
  std::string PathAt(uint64_t folder, uint64_t at) const { return Resolved(folder, TextAt(at)); }

  bool SharesNetwork() const;
  // The name of a Unix socket, the same for all callers. Empty for any other address.
  std::string UnixNameAt(uint64_t at, uint64_t length) const;

 private:
  pid_t Process() const;
  std::string Resolved(uint64_t folder, std::string name) const;
  bool Move(uint64_t at, void* data, size_t bytes, bool writes) const;
  struct stat Look(const char* path) const;
  bool Waits() const;
  void NoteHidden() const;

  Caller* caller_ = nullptr;
  seccomp_notif notice_{};
  mutable pid_t process_ = 0;
};

}  // namespace csnake::relay
