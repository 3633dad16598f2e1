// csnake-relay: README.md. Its working directory is the folder of page.h.
#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/resource.h>

#include <cstring>
#include <filesystem>
#include <string>
#include <system_error>

#include "runner/intercept/relay/disks.h"
#include "runner/intercept/relay/filter.h"
#include "runner/intercept/relay/sockets.h"

namespace csnake::relay {
namespace {

// runner/system/soak_commands.h has the layout of a run's directory.
std::string FolderOf(const std::string& server) {
  std::error_code error;
  return server.empty() ? "" : (std::filesystem::current_path(error).parent_path() / "servers" / server / "").string();
}

class Relay {
 public:
  explicit Relay(Page& page) : page_(page) {
    for (size_t number = 0; number < page.nodes; ++number) {
      nodes_.push_back({&page, number, FolderOf(page.names[number])});
      char name[32];
      snprintf(name, sizeof name, "%s%zu", kFilterFile, number);
      const Descriptor file(Must(creat(name, S_IRUSR | S_IWUSR), "write a filter"));
      WriteFilter(*file, page.has_links, page.has_names, page.has_disk[number]);
    }
    const Descriptor folder(Must(open(".", O_PATH), "open its folder"));
    const sockaddr_un address = LineIn(*folder);
    Must(bind(*lines_, reinterpret_cast<const sockaddr*>(&address), sizeof address), "make a socket in its folder");
    Must(listen(*lines_, SOMAXCONN), "listen");
    loop_.Watch(*lines_, Loop::kNewLine, 0);
    loop_.Watch(*bell_, Loop::kBell, 0);
  }

  [[noreturn]] void Run() {
    while (true) {
      const int count =
          loop_.Wait(std::min({disks_.Advance(), power_losses_.Advance(), streams_.Advance(), datagrams_.Advance()}));
      for (int i = 0; i < count; ++i) OnEvent(loop_.event(i));
    }
  }

 private:
  void OnEvent(const Loop::Event& event) {
    switch (event.source) {
      case Loop::kBell:
        return Obey();
      case Loop::kNewLine:
        callers_[++newest_].line = Descriptor(Must(accept(*lines_, nullptr, nullptr), "accept a node"));
        return loop_.Watch(*callers_[newest_].line, Loop::kLine, newest_, EPOLLIN | EPOLLONESHOT);
      case Loop::kLine:
        return Admit(event.key);
      case Loop::kCalls:
        if ((event.flags & EPOLLHUP) != 0) return Forget(event.key);
        if ((event.flags & EPOLLIN) == 0) return;
        if (const auto call = Call::Take(callers_.at(event.key))) call->Answer(AnswerTo(*call));
        return;
      case Loop::kStream:
        return streams_.OnEvent(event);
      case Loop::kLookup:
        return names_.AnswerLookups();
    }
  }

  void Obey() {
    if (char ring = 0; read(*bell_, &ring, 1) != 1) return;
    const uint64_t asked = page_.asked;
    for (Node& node : nodes_) node.ReadSettings();
    sockets_.LookForUnseen();
    if (sockets_.sharing() != nullptr && std::ranges::any_of(nodes_, &Node::HasLinkFault))
      sockets_.sharing()->Miss("it shares a port with another server by SO_REUSEPORT; give each its own port");
    bypasses_.Obey();
    datagrams_.Obey();
    streams_.Obey();
    disks_.Obey();
    power_losses_.Obey();
    page_.obeyed = asked;
  }

  void Admit(uint64_t key) {
    constexpr unsigned long kSetFlags = SECCOMP_IOW(4, uint64_t), kSyncWakeUp = 1;  // Faster, since Linux 6.6.
    Caller& caller = callers_.at(key);
    auto first = Receive(*caller.line);
    if (!first) return Forget(key);
    caller.node = &nodes_.at(static_cast<size_t>(first->number));
    caller.calls = std::move(first->file);
    ioctl(*caller.calls, kSetFlags, kSyncWakeUp);
    loop_.Watch(*caller.calls, Loop::kCalls, key);
  }

  void Forget(uint64_t key) {
    const auto place = callers_.find(key);
    if (place == callers_.end()) return;
    sockets_.Forget(place->second);
    disks_.Forget(place->second);
    callers_.erase(place);
  }

  int64_t AnswerTo(const Call& call) {
    if (!IsOwnArchitecture(call.architecture())) {
      call.node().Miss("it is no 64-bit program");
      return kGoOn;
    }
    if (IsOfSocket(call.number())) return sockets_.Answer(call);
    if (const auto answer = names_.AnswerOpen(call)) return *answer;
    return page_.has_disk[call.node().number] ? disks_.Answer(call) : kGoOn;
  }

  Page& page_;
  Descriptor bell_{Must(open(kBellFile, O_RDWR | O_NONBLOCK), "open its bell")};
  Descriptor lines_{Must(socket(AF_UNIX, SOCK_SEQPACKET, 0), "make a socket")};
  Loop loop_;
  std::vector<Node> nodes_;
  std::map<uint64_t, Caller> callers_;
  uint64_t newest_ = 0;
  Copies copies_;
  OpenSockets open_sockets_ = [this] {
    std::set<ino_t> inodes;
    for (const auto& [key, caller] : callers_) caller.ListSockets(inodes);
    return inodes;
  };
  Names names_{loop_, page_, nodes_};
  SocketTimers timers_{open_sockets_};
  Streams streams_{loop_, timers_, open_sockets_};
  Bypasses bypasses_{nodes_, callers_};
  Datagrams datagrams_{loop_, nodes_, copies_, bypasses_};
  Sockets sockets_{copies_, streams_, datagrams_, bypasses_, names_, timers_, open_sockets_};
  PowerLosses power_losses_{loop_, nodes_, callers_};
  Disks disks_{loop_, power_losses_};
};

// For these calls the relay must hand over a socket, and read the caller's memory.
int TryAsNode() {
  const Descriptor file(Must(socket(AF_INET, SOCK_STREAM, 0), "hand over a socket"));
  const Address own = Address::Of(*file).AsDestination();
  return Must(bind(*file, &own.any, own.size()), "use loopback");
}

}  // namespace
}  // namespace csnake::relay

int main(int count, char** arguments) {
  using namespace csnake::relay;
  if (count == 2 && strcmp(arguments[1], kTryArgument) == 0) return TryAsNode();
  const Descriptor file(count == 1 ? open(kPageFile, O_RDWR) : -1);
  if (!file || lseek(*file, 0, SEEK_END) != sizeof(Page)) {
    fputs("csnake-relay works only for the csnake beside which it was installed.\n", stderr);
    return 2;
  }
  if (rlimit files{}; getrlimit(RLIMIT_NOFILE, &files) == 0) {
    files.rlim_cur = files.rlim_max;
    setrlimit(RLIMIT_NOFILE, &files);
  }
  void* const page = mmap(nullptr, sizeof(Page), PROT_READ | PROT_WRITE, MAP_SHARED, *file, 0);
  Must(page == MAP_FAILED ? -1 : 0, "map its page");
  Relay(*static_cast<Page*>(page)).Run();
}
