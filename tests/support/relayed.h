// support/relayed.h — a system under the relay, whose members run the lines of Python that they are given.
#pragma once

#include <fcntl.h>
#include <sys/stat.h>

#include <list>
#include <optional>
#include <stdexcept>
#include <string>

#include "runner/process/descriptor.h"
#include "runner/process/run_directories.h"
#include "runner/system/soak_commands.h"

namespace csnake::support {

template <typename Value>
Value OrThrow(model::Result<Value> result) {
  if (!result) throw std::runtime_error(result.error().message);
  return *std::move(result);
}

inline constexpr char kActor[] = R"(
import _thread, os, resource, select, sys, zlib
from socket import *
from time import monotonic as now, sleep
def ready(s): return bool(select.select([s], [], [], .05)[0])
def give(s, n):
    data = os.urandom(n)
    _thread.start_new_thread(s.sendall, (data,))
    return zlib.crc32(data)
def take(s, n, crc=0):
    while n and (data := s.recv(min(n, 1 << 16))): crc, n = zlib.crc32(data, crc), n - len(data)
    return crc
def fill(s, n=0):
    while n < 1e8 and select.select([], [s], [], .05)[1]: n += s.send(bytes(1 << 16), MSG_DONTWAIT)
    return n
def echo(s):
    while data := s.recv(99): s.send(data)
def run(*words): return os.spawnv(os.P_WAIT, words[0], words)
resource.setrlimit(resource.RLIMIT_NOFILE, resource.getrlimit(resource.RLIMIT_NOFILE)[1:] * 2)
answers = os.open(os.environ['PIPES'] + '.out', os.O_WRONLY)
for line in open(os.environ['PIPES'] + '.in'):
    *first, last = line.split('; ')
    try: answer = exec('\n'.join(first)) or eval(last)
    except OSError as error: answer = type(error).__name__
    os.write(answers, str(answer).encode())
)";

class Actor {
 public:
  Actor(const runner::SoakCommands& commands, runner::Command command) : commands_(commands), output_(command.output) {
    runner::SetVariable(command.environment, "PIPES=" + output_);
    process_ = OrThrow(runner::Process::Start(command));
  }

  // "; " separates statements. The answer is the value of the last, or the name of an OSError.
  std::string operator()(const std::string& line) {
    Begin(line);
    return Answer();
  }
  double Number(const std::string& line) { return std::stod((*this)(line)); }

  void Begin(const std::string& line) {
    line_ = line + "\n";
    if (write(*in_, line_.data(), line_.size()) < 0) throw std::runtime_error("cannot ask " + line_);
  }
  std::string Answer() {
    constexpr int64_t kPatienceNs = 60'000'000'000, kLookNs = 1'000'000;
    for (const int64_t end_ns = commands_.NowNs() + kPatienceNs; commands_.NowNs() < end_ns && process_->Running();) {
      char text[256];
      if (const ssize_t size = read(*out_, text, sizeof text); size > 0) return {text, text + size};
      commands_.RestUntil(commands_.NowNs() + kLookNs);
    }
    throw std::runtime_error("no answer to " + line_ + runner::TailOf(output_, 1000));
  }
  runner::Process& process() { return *process_; }

 private:
  static runner::Descriptor Pipe(const std::string& path) {
    mkfifo(path.c_str(), 0);
    chmod(path.c_str(), DEFFILEMODE);
    return runner::Descriptor(open(path.c_str(), O_RDWR | O_NONBLOCK | O_CLOEXEC));
  }

  const runner::SoakCommands& commands_;
  std::string output_, line_;
  runner::Descriptor in_ = Pipe(output_ + ".in"), out_ = Pipe(output_ + ".out");
  std::optional<runner::Process> process_;
};

// Its servers are "a" and "b". Each call of Server(), Load() or Helper() starts a process.
class Relayed {
 public:
  // `like` has further settings of both servers.
  Relayed(bool simulates, const runner::Relaying& relaying, config::Server like = {}) {
    config::Config config;
    config.root = "/";
    config.jobs = 2;
    config::Soak soak;
    like.run = soak.run = {"/usr/bin/python3", "-SIc", kActor};
    like.env["PORT"] = "{port:any}";  // Otherwise the system would get a network of its own.
    for (const char* name : {"a", "b"}) soak.servers.emplace_back(like).name = name;
    auto clock = simulates ? OrThrow(runner::SimulatedClock::Make(directory_ + "/spool", "/")) : nullptr;
    commands_ = OrThrow(runner::SoakCommands::Make(config, soak, {}, std::move(clock), directory_, relaying));
  }

  runner::Command CommandOf(const std::string& name) {
    const config::Server& server = commands_->soak().servers.at(name == "a" ? 0 : 1);
    return commands_->OfSystem(server.run, &server, NewOutput());
  }
  Actor& Start(const runner::Command& command) { return actors_.emplace_back(*commands_, command); }
  Actor& Server(const std::string& name) { return Start(CommandOf(name)); }
  Actor& Load() { return Start(commands_->OfLoad(NewOutput())); }
  Actor& Helper() {
    return Start(commands_->OfHelper(commands_->soak().run, nullptr, NewOutput(), runner::kNoTimeout));
  }

  const runner::SoakCommands& commands() const { return *commands_; }
  const std::string& directory() const { return directory_; }

 private:
  std::string NewOutput() const { return "actor" + std::to_string(actors_.size()); }

  std::unique_ptr<runner::RunDirectories> directories_ = OrThrow(runner::RunDirectories::Make());
  std::string directory_ = OrThrow(directories_->Add());
  std::optional<runner::SoakCommands> commands_;
  std::list<Actor> actors_;
};

// `server` listens on `l`. Returns its address.
inline std::string Listen(Actor& server, const std::string& host = "127.0.0.1") {
  return server("l = socket(" + std::string(host.contains(':') ? "AF_INET6" : "AF_INET") +
                "); l.setsockopt(SOL_SOCKET, SO_REUSEADDR, 1); l.bind(('" + host +
                "', 0)); l.listen(1000); l.getsockname()[:2]");
}

// Both have the connection in `c` then.
inline void Connect(Actor& caller, Actor& server, const std::string& address) {
  caller("c = create_connection(" + address + "); c.setsockopt(IPPROTO_TCP, TCP_NODELAY, 1)");
  server("c, peer = l.accept(); c.setsockopt(IPPROTO_TCP, TCP_NODELAY, 1)");
}

}  // namespace csnake::support
