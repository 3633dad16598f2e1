/* runner/intercept/activity/streams.c — stdio. The C library fills and empties a stream's buffer by calls that cannot be
 * replaced, so the bytes count when the program takes or gives them. */
#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "runner/intercept/activity/count.h"

#undef fread_unlocked
#undef fwrite_unlocked

/* A program may move a byte at a time, so the kernel is asked about a stream only once for so many. On a socket
 * each call is a message, however small. */
enum { kBatchBytes = 4096 };

typedef struct Pending {
  FILE* stream; /* It may be closed by now, and is only compared. */
  size_t bytes;
} Pending;

static __thread Pending pending[CSNAKE_WRITE + 1] __attribute__((tls_model("initial-exec")));

static void CountStream(FILE* stream, int activity, size_t bytes) {
  if (bytes == 0) return;
  Pending* const own = &pending[activity];
  own->bytes = bytes + (own->stream == stream ? own->bytes : 0);
  if (own->stream == stream && own->bytes < kBatchBytes) return;
  const int error = errno;
  const size_t all = own->bytes;
  const int64_t buffered = activity == CSNAKE_READ ? stream->_IO_read_ptr - stream->_IO_read_end
                                                   : stream->_IO_write_ptr - stream->_IO_write_base;
  *own = (Pending){stream, 0};
  if (Streamed(fileno_unlocked(stream), activity, all, buffered)) own->stream = NULL;
  errno = error;
}

static size_t Items(FILE* stream, int activity, size_t each, size_t items) {
  CountStream(stream, activity, each * items);
  return items;
}

static char* Line(FILE* stream, char* line) {
  if (line) CountStream(stream, CSNAKE_READ, strlen(line));
  return line;
}

static ssize_t Bytes(FILE* stream, int activity, ssize_t bytes) {
  if (bytes > 0) CountStream(stream, activity, (size_t)bytes);
  return bytes;
}

size_t fread(void* data, size_t each, size_t items, FILE* stream) {
  return Items(stream, CSNAKE_READ, each, NEXT(fread)(data, each, items, stream));
}
size_t fread_unlocked(void* data, size_t each, size_t items, FILE* stream) {
  return Items(stream, CSNAKE_READ, each, NEXT(fread_unlocked)(data, each, items, stream));
}
char* fgets(char* line, int most, FILE* stream) { return Line(stream, NEXT(fgets)(line, most, stream)); }
ssize_t __getdelim(char** line, size_t* room, int end, FILE* stream) {
  return Bytes(stream, CSNAKE_READ, NEXT(__getdelim)(line, room, end, stream));
}
ssize_t getdelim(char** line, size_t* room, int end, FILE* stream) { return __getdelim(line, room, end, stream); }
ssize_t getline(char** line, size_t* room, FILE* stream) { return __getdelim(line, room, '\n', stream); }

size_t fwrite(const void* data, size_t each, size_t items, FILE* stream) {
  return Items(stream, CSNAKE_WRITE, each, NEXT(fwrite)(data, each, items, stream));
}
size_t fwrite_unlocked(const void* data, size_t each, size_t items, FILE* stream) {
  return Items(stream, CSNAKE_WRITE, each, NEXT(fwrite_unlocked)(data, each, items, stream));
}
int fputs(const char* text, FILE* stream) {
  const int result = NEXT(fputs)(text, stream);
  if (result >= 0) CountStream(stream, CSNAKE_WRITE, strlen(text));
  return result;
}
int vfprintf(FILE* stream, const char* format, va_list values) {
  return (int)Bytes(stream, CSNAKE_WRITE, NEXT(vfprintf)(stream, format, values));
}
int fprintf(FILE* stream, const char* format, ...) {
  va_list values;
  va_start(values, format);
  const int bytes = vfprintf(stream, format, values);
  va_end(values);
  return bytes;
}

/* A program with _FORTIFY_SOURCE calls these. */
size_t __fread_chk(void* data, size_t room, size_t each, size_t items, FILE* stream) {
  return Items(stream, CSNAKE_READ, each, NEXT(__fread_chk)(data, room, each, items, stream));
}
size_t __fread_unlocked_chk(void* data, size_t room, size_t each, size_t items, FILE* stream) {
  return Items(stream, CSNAKE_READ, each, NEXT(__fread_unlocked_chk)(data, room, each, items, stream));
}
char* __fgets_chk(char* line, size_t room, int most, FILE* stream) {
  return Line(stream, NEXT(__fgets_chk)(line, room, most, stream));
}
int __vfprintf_chk(FILE* stream, int level, const char* format, va_list values) {
  return (int)Bytes(stream, CSNAKE_WRITE, NEXT(__vfprintf_chk)(stream, level, format, values));
}
int __fprintf_chk(FILE* stream, int level, const char* format, ...) {
  va_list values;
  va_start(values, format);
  const int bytes = __vfprintf_chk(stream, level, format, values);
  va_end(values);
  return bytes;
}
