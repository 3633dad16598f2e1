#include "cli/terminal/standard_streams.h"

#include <fcntl.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <system_error>
#include <tuple>

#include "store/replace_file.h"

namespace csnake::cli {
namespace {

std::error_code g_stdout_error;  // The lock of the stream guards it.

// After an error nothing more is written: an answer with a hole looks whole, one that is cut off does not.
ssize_t WriteStdout(void*, const char* bytes, size_t size) {
  if (!g_stdout_error) g_stdout_error = store::WriteAll(STDOUT_FILENO, {bytes, size});
  return g_stdout_error ? 0 : static_cast<ssize_t>(size);
}

}  // namespace

void WatchStandardStreams() {
  // The number of a closed stream would go to the next file that is opened, and messages into the campaign.
  for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
    if (fcntl(stream, F_GETFD) < 0) std::ignore = open("/dev/null", O_RDONLY);
  // Unlike SIG_IGN, a handler is not passed on to the programs that csnake starts.
  if (std::signal(SIGXFSZ, [](int) {}) == SIG_IGN) std::signal(SIGXFSZ, SIG_IGN);
  // A plain stream keeps only the fact of an error, and drops text when a non-blocking pipe is full.
  std::FILE* const watched =
      fopencookie(nullptr, "w", {.read = nullptr, .write = WriteStdout, .seek = nullptr, .close = nullptr});
  if (watched == nullptr) return;
  if (isatty(STDOUT_FILENO) != 0) std::setvbuf(watched, nullptr, _IOLBF, 0);
  stdout = watched;
}

model::Result<void> CheckStdout() {
  if (std::fflush(stdout) != 0 && !g_stdout_error) g_stdout_error = store::LastError();
  // NFS tells of a full disk only when a descriptor is closed.
  if (const int copy = dup(STDOUT_FILENO); copy >= 0 && close(copy) != 0 && !g_stdout_error)
    g_stdout_error = store::LastError();
  if (!g_stdout_error) return {};
  return model::Fail(model::Code::kUnavailable, "cannot write to stdout: " + g_stdout_error.message());
}

}  // namespace csnake::cli
