// runner/examine/tracer.h — collects the steps of all nodes of one instance.
//
//   libcsnake_trace.so in each process => the page => Look() => Read() => model::Trace
//   their output, and their processes              =>
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/status.h"
#include "model/trials/trace.h"
#include "runner/examine/follower.h"
#include "runner/examine/log_join.h"
#include "runner/examine/symbols.h"
#include "runner/process/process.h"

struct csnake_note;
struct csnake_trace;

namespace csnake::runner {

// Threads: one at a time. Cost: a page of 16 MB, and at most about 150 MB for the steps.
class Tracer {
 public:
  using TemplateOf = std::string (*)(std::string_view line);
  // kProcesses: each process is a node whose name is its id, and steps have no stacks.
  enum class Nodes : uint8_t { kGiven, kProcesses };

  // `directory` is that of the run. Errors: kUnavailable  the library is missing, or the page cannot be made.
  static model::Result<std::unique_ptr<Tracer>> Make(const std::string& directory, TemplateOf template_of,
                                                     Nodes nodes = Nodes::kGiven);

  // `command` starts that node. With an empty name, each of its programs is a node. The command has all other libraries.
  void GiveTo(const std::string& node, Command& command);
  // Before the output is freed.
  void Look(int64_t now_ns);
  // It adds the exits that no process has noted, and the starts of those of `nodes`.
  void NoteProcesses(const std::map<pid_t, std::string>& nodes, int64_t now_ns);
  // Until EndFollowing(), the lines of this process get their stacks although it bypasses the library.
  void Follow(pid_t process, const std::string& node);
  bool IsFollowing() const { return !followed_.empty(); }
  void EndFollowing();
  void NoteListener(uint32_t port, const std::string& node) { owners_[port] = node; }
  void NoteLimit(std::string sentence) { limits_.insert(std::move(sentence)); }
  void NoteUnseen(const std::string& node, const std::string& why);  // `why` is a clause.
  // Whether the addresses are those of native code. Otherwise it notes that as a limit of the node.
  bool IsNative(const std::string& node, std::span<const CodeAddress> addresses);

  model::Trace Read(bool is_relayed);
  // The sockets that each node has opened to each other one, also those that are closed by now.
  std::map<std::pair<std::string, std::string>, std::set<uint64_t>> OpenedSockets(bool is_relayed) const;
  const std::map<uint32_t, std::string>& owners() const { return owners_; }
  Symbols& symbols() { return symbols_; }

 private:
  struct Source {
    std::string node;
    std::string output;
    int64_t read_to = 0;
    uint64_t inode = 0;
    LogJoin join = {};
  };
  struct Life {
    std::string node;
    std::string program;
    size_t start = 0;  // In `steps_`.
    bool has_ended = false;
  };
  struct Followed {
    std::string node;
    std::unique_ptr<Follower> follower;
  };
  // The lines of one template in one second.
  struct Flood {
    int64_t second = 0;
    int kept = 0;
    size_t newest = 0;  // In `steps_`.
  };

  Tracer() = default;
  void ReadPage();
  void ReadFollowed();
  void Take(const csnake_note& note);
  size_t StackOf(const csnake_note& note, const std::string& node);
  void AddLine(Noted line);
  void AddStart(Noted start);
  void AddExit(Noted exit);
  void Add(Noted step);
  std::vector<Noted> Paired(bool is_relayed) const;

  std::string library_, file_;
  std::shared_ptr<csnake_trace> page_;
  TemplateOf template_of_ = nullptr;
  Nodes nodes_ = Nodes::kGiven;
  uint64_t read_ = 0;     // Notes.
  uint64_t awaited_ = 0;  // The note that was not finished at the last look.
  std::vector<Source> sources_;
  std::vector<Noted> steps_;
  std::map<pid_t, Life> lives_;
  std::map<pid_t, Followed> followed_;
  int64_t looked_ns_ = 0;
  std::map<std::pair<std::string, std::string>, Flood> floods_;
  std::map<uint32_t, std::string> owners_;
  std::map<std::string, size_t> stack_numbers_;  // By the bytes of their frames.
  std::map<std::vector<CodeAddress>, size_t> followed_stacks_;
  std::vector<std::vector<CodeAddress>> stacks_ = {{}};
  Symbols symbols_;
  std::set<std::string> limits_;
};

}  // namespace csnake::runner
