#include "servers.h"

#include <fcntl.h>
#include <unistd.h>

#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <functional>
#include <random>
#include <thread>

#include "front_end.h"
#include "users.h"

namespace frontcache::soak {
namespace {

constexpr Millis kStartMax{10'000};
constexpr Millis kStartPause{20};

// Below those that systems give to outgoing connections, so that a server finds it free when it is started again.
uint16_t FreePort() {
  std::random_device random;
  for (int attempt = 0; attempt < 100; ++attempt) {
    const auto port = static_cast<uint16_t>(20'000 + random() % 12'000);
    try {
      ListenOnLoopback(port);
      BindDatagramOnLoopback(port);
      return port;
    } catch (const SystemError&) {  // In use.
    }
  }
  throw SystemError("found no free port from 20000 to 31999");
}

void WaitFor(const std::string& server, const std::function<bool()>& answers) {
  for (const TimePoint deadline = Clock::now() + kStartMax; !answers(); std::this_thread::sleep_for(kStartPause)) {
    if (Clock::now() > deadline) throw SystemError(server + " does not answer 10 s after its start");
  }
}

}  // namespace

Servers::Servers(const Settings& settings, std::vector<std::string> arguments)
    : settings_(settings), arguments_(std::move(arguments)) {
  directory_ = (std::filesystem::temp_directory_path() / "frontcache-XXXXXX").string();
  if (::mkdtemp(directory_.data()) == nullptr) throw SystemError("cannot make " + directory_);
  int ends[2];
  if (::pipe2(ends, O_CLOEXEC) != 0) throw SystemError(std::string("cannot make a pipe: ") + std::strerror(errno));
  lines_ = Fd(ends[0]);
  front_end_output_ = Fd(ends[1]);
  const uint16_t database = settings_.database_port != 0 ? settings_.database_port : StartDatabase();
  const uint16_t cache = settings_.cache_port != 0 ? settings_.cache_port : StartCache(0);
  for (int i = 0; i < settings_.followers; ++i) StartCache(cache);
  WarmUp(cache, database);
  for (int i = 0; i < settings_.front_ends; ++i) StartFrontEnd(i, cache, database);
}

Servers::~Servers() {
  processes_.clear();
  std::error_code ignored;
  std::filesystem::remove_all(directory_, ignored);
}

void Servers::Start(const std::string& program, const std::vector<std::string>& own) {
  std::vector<std::string> words{(std::filesystem::read_symlink("/proc/self/exe").parent_path() / program).string()};
  words.insert(words.end(), arguments_.begin(), arguments_.end());
  words.insert(words.end(), own.begin(), own.end());
  std::vector<char*> argv;
  for (std::string& word : words) argv.push_back(word.data());
  argv.push_back(nullptr);
  processes_.push_back(ChildProcess::Start([&]() -> int {
    ::dup2(front_end_output_.get(), STDOUT_FILENO);
    ::execv(argv[0], argv.data());
    throw SystemError("cannot start " + words[0] + ": " + std::strerror(errno));
  }));
}

uint16_t Servers::StartDatabase() {
  const uint16_t port = FreePort();
  Start("frontcache_db", {"--port", std::to_string(port), "--table", directory_ + "/table"});
  WaitFor("frontcache_db", [port] { return ConnectStream(port).valid(); });
  return port;
}

uint16_t Servers::StartCache(uint16_t followed) {
  const uint16_t port = FreePort();
  std::vector<std::string> own{"--port", std::to_string(port)};
  if (followed != 0) own.insert(own.end(), {"--cache-port", std::to_string(followed)});
  Start("frontcache_cache", own);
  WaitFor("frontcache_cache", [this, port] {
    std::map<std::string, std::string> found;
    return CacheClient(settings_.options, port).Get({"any"}, found) == Status::kOk;
  });
  return port;
}

// In an all-round load the first front-end works as shipped, the second coalesces fills and asks a follower, and the
// third serves partial pages and opens a session for each request.
void Servers::StartFrontEnd(int number, uint16_t cache, uint16_t database) {
  std::vector<std::string> own;
  if (settings_.all_round && number == 1) {
    own = {"--coalesce", "1"};
    if (settings_.follower_port != 0) cache = settings_.follower_port;
  } else if (settings_.all_round && number == 2) {
    own = {"--partial-pages", "1", "--keep-sessions", "0"};
  }
  own.insert(own.end(), {"--cache-port", std::to_string(cache), "--database-port", std::to_string(database)});
  Start("frontcache_front_end", own);
}

// Users come when the cache has what they look at.
void Servers::WarmUp(uint16_t cache, uint16_t database) {
  const proto::Tally tally = RunFrontEnd(settings_.options, {cache, database}, 1, [](RequestThread& thread) {
    for (uint64_t bundle = 0; bundle < kBundles; ++bundle) {
      thread.Serve([bundle](RequestThread& serving) { serving.pages().View(bundle); });
    }
  });
  if (tally.failed() > 0) throw SystemError("the cache cannot be filled: " + tally.last_error());
}

}  // namespace frontcache::soak
