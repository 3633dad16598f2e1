#include "runner/process/terminal.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

#include <array>
#include <cstdlib>
#include <tuple>
#include <utility>

namespace csnake::runner {
namespace {

constexpr size_t kBlock = 4096;  // What a terminal hands over at once.
constexpr int kBlocksMax = 64;   // All that it holds, so Drain() ends although the program goes on printing.
constexpr int kLineEndMs = 100;  // How long a line that has begun waits for its end.
constexpr winsize kSize = {.ws_row = 50, .ws_col = 250, .ws_xpixel = 0, .ws_ypixel = 0};  // Programs cut lines to it.

bool MakeRaw(int slave) {
  termios modes{};
  if (tcgetattr(slave, &modes) != 0) return false;
  cfmakeraw(&modes);
  return tcsetattr(slave, TCSANOW, &modes) == 0 && ioctl(slave, TIOCSWINSZ, &kSize) == 0;
}

}  // namespace

std::unique_ptr<Terminal> Terminal::Open(const std::string& file, SimulatedClock* clock) {
  std::unique_ptr<Terminal> terminal(new Terminal);
  const int master = terminal->master_ = posix_openpt(O_RDWR | O_NOCTTY | O_CLOEXEC | O_NONBLOCK);
  std::array<char, 64> name{};
  if (master < 0 || grantpt(master) != 0 || unlockpt(master) != 0 || ptsname_r(master, name.data(), name.size()) != 0)
    return nullptr;
  terminal->path_ = name.data();
  terminal->slave_ = open(name.data(), O_RDWR | O_NOCTTY | O_CLOEXEC);
  return MakeRaw(terminal->slave_) && terminal->CopyInto(file, clock) ? std::move(terminal) : nullptr;
}

std::unique_ptr<Terminal> Terminal::OpenPipe(const std::string& file, SimulatedClock* clock) {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) return nullptr;
  std::unique_ptr<Terminal> made(new Terminal);
  made->master_ = ends[0];
  made->slave_ = ends[1];
  fcntl(ends[0], F_SETPIPE_SZ, kBlocksMax * kBlock);  // Where that is refused, it has the usual 64 KiB.
  return fcntl(ends[0], F_SETFL, O_NONBLOCK) == 0 && made->CopyInto(file, clock) ? std::move(made) : nullptr;
}

bool Terminal::CopyInto(const std::string& file, SimulatedClock* clock) {
  file_ = open(file.c_str(), O_WRONLY | O_APPEND | O_CLOEXEC);
  stop_ = eventfd(0, EFD_CLOEXEC);
  if (file_ < 0 || stop_ < 0) return false;
  if (clock == nullptr) {
    pump_ = std::thread(&Terminal::Pump, this);
    return true;
  }
  observer_ = std::make_shared<SimulatedClock::Observer>([this, came_ns = int64_t{0}](int64_t now_ns) mutable {
    const size_t bytes = Copy(true);
    if (bytes > 0) came_ns = now_ns;
    if (!begun_.empty() && now_ns - came_ns >= kLineEndMs * int64_t{1'000'000}) Drain();
    return bytes >= kBlock / 2;
  });
  clock->Observe(observer_);
  return true;
}

Terminal::~Terminal() {
  if (pump_.joinable()) {
    eventfd_write(stop_, 1);
    pump_.join();
  }
  if (master_ >= 0) Drain();
  for (const int file : {master_, slave_, file_, stop_})
    if (file >= 0) close(file);
}

void Terminal::Drain() { Copy(false); }

// Standard error goes into the same file. Whole lines are written, so that it does not land within one.
size_t Terminal::Copy(bool whole_lines) {
  const std::scoped_lock lock(mutex_);
  const size_t before = begun_.size();
  std::array<char, kBlock> block{};
  for (int i = 0; i < kBlocksMax; ++i) {
    // NOLINTNEXTLINE(clang-analyzer-unix.BlockInCriticalSection): the master is opened with O_NONBLOCK.
    const ssize_t got = read(master_, block.data(), block.size());
    if (got <= 0) break;
    begun_.append(block.data(), static_cast<size_t>(got));
  }
  const size_t came = begun_.size() - before;
  size_t length = begun_.find_last_of("\r\n") + 1;
  if (!whole_lines || begun_.size() - length > kBlock) length = begun_.size();
  // What a full disk refuses is lost, as it is for a program that writes to the file itself.
  if (length > 0) std::ignore = write(file_, begun_.data(), length);
  begun_.erase(0, length);
  return came;
}

void Terminal::Pump() {
  std::array<pollfd, 2> files = {{{master_, POLLIN, 0}, {stop_, POLLIN, 0}}};
  for (int wait_ms = -1; files[1].revents == 0;) {
    const bool quiet = poll(files.data(), files.size(), wait_ms) == 0;
    Copy(!quiet);
    wait_ms = quiet ? -1 : kLineEndMs;
  }
}

}  // namespace csnake::runner
