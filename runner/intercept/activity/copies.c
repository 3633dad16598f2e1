/* runner/intercept/activity/copies.c — calls in which the kernel copies from one descriptor to another. The receiver must not
 * have the data before a slow disk has given it, so under that cost a file goes piece by piece, and each is paid first. */
#include <fcntl.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

#include "runner/intercept/activity/count.h"

enum { kPieceBytes = 64 << 10 };

/* What was paid for, and a full receiver has not taken. */
static __thread size_t read_ahead __attribute__((tls_model("initial-exec")));

typedef struct Copy {
  enum { kSendfile, kSplice, kRange } call;
  int from;
  off64_t* at;
  int file;
  off64_t* to;
  unsigned flags;
} Copy;

static ssize_t Make(Copy copy, size_t bytes) {
  if (copy.call == kSendfile) return NEXT(sendfile64)(copy.file, copy.from, copy.at, bytes);
  if (copy.call == kSplice) return NEXT(splice)(copy.from, copy.at, copy.file, copy.to, bytes, copy.flags);
  return NEXT(copy_file_range)(copy.from, copy.at, copy.file, copy.to, bytes, copy.flags);
}

static size_t Least(size_t one, size_t other) { return one < other ? one : other; }

static off64_t OffsetOf(Copy copy) { return copy.at ? *copy.at : lseek64(copy.from, 0, SEEK_CUR); }

/* How much the call can take from a disk. A pipe gets one piece, because this very thread may have to empty it. */
static size_t FromDisk(Copy copy, size_t bytes) {
  struct stat source, target;
  if (fstat(copy.from, &source) != 0 || fstat(copy.file, &target) != 0) return 0;
  if (!S_ISREG(source.st_mode) || source.st_blocks == 0) return 0;
  const off64_t at = OffsetOf(copy);
  if (at < 0 || at >= source.st_size) return 0;
  return Least((size_t)(source.st_size - at), S_ISFIFO(target.st_mode) ? Least(bytes, kPieceBytes) : bytes);
}

static ssize_t InPieces(Copy copy, size_t bytes) {
  size_t done = 0;
  while (done < bytes) {
    const size_t piece = Least(bytes - done, kPieceBytes), unpaid = piece - Least(piece, read_ahead);
    Moved(copy.from, CSNAKE_READ, (ssize_t)unpaid, OffsetOf(copy) + (off64_t)read_ahead);
    read_ahead += unpaid;
    const ssize_t moved = Make(copy, piece);
    if (moved < 0) return done > 0 ? (ssize_t)done : -1;
    read_ahead -= (size_t)moved;
    done += (size_t)moved;
    if ((size_t)moved < piece) break;
  }
  return (ssize_t)done;
}

static ssize_t Copied(Copy copy, size_t bytes) {
  const size_t slow = HasCost(CSNAKE_READ) ? FromDisk(copy, bytes) : 0;
  const ssize_t moved = slow > 0 ? InPieces(copy, slow) : Make(copy, bytes);
  if (moved <= 0) return moved;
  if (slow == 0) Moved(copy.from, CSNAKE_READ, moved, copy.at ? *copy.at - moved : kOwnOffset);
  return Moved(copy.file, CSNAKE_WRITE, moved, copy.to ? *copy.to - moved : kOwnOffset);
}

ssize_t sendfile(int file, int from, off_t* at, size_t bytes) { return sendfile64(file, from, at, bytes); }
ssize_t sendfile64(int file, int from, off64_t* at, size_t bytes) {
  return Copied((Copy){kSendfile, from, at, file, NULL, 0}, bytes);
}
ssize_t splice(int from, off64_t* at, int file, off64_t* to, size_t bytes, unsigned flags) {
  return Copied((Copy){kSplice, from, at, file, to, flags}, bytes);
}
ssize_t copy_file_range(int from, off64_t* at, int file, off64_t* to, size_t bytes, unsigned flags) {
  return Copied((Copy){kRange, from, at, file, to, flags}, bytes);
}
