/* runner/intercept/clocks/streams.c — stdio on a socket. The C library fills and empties an ordinary stream by calls
 * that cannot be replaced, so the socket's time-outs would stay real. This stream goes through transfers.c. */
#include <stdio.h>
#include <unistd.h>

#include "wait.h"

static int FileOf(void* cookie) { return (int)(Argument){.pointer = cookie}.number; }

static ssize_t Read(void* cookie, char* data, size_t bytes) { return read(FileOf(cookie), data, bytes); }

/* The C library takes less than all for an error. */
static ssize_t Write(void* cookie, const char* data, size_t bytes) {
  size_t done = 0;
  while (done < bytes) {
    const ssize_t more = write(FileOf(cookie), data + done, bytes - done);
    if (more < 0) break;
    done += (size_t)more;
  }
  return (ssize_t)done;
}

static int Seek(void* cookie, off64_t* at, int from) {
  *at = lseek64(FileOf(cookie), *at, from);
  return *at < 0 ? -1 : 0;
}

static int Close(void* cookie) { return close(FileOf(cookie)); }

FILE* fdopen(int file, const char* mode) {
  if (!Clock() || !IsSocket(file)) return NEXT(fdopen)(file, mode);
  FILE* const stream =
      fopencookie((Argument){.number = file}.pointer, mode, (cookie_io_functions_t){Read, Write, Seek, Close});
  if (stream) stream->_fileno = file; /* For fileno(). */
  return stream;
}
