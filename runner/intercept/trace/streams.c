/* runner/intercept/trace/streams.c — log lines that go through stdio. The C library empties a stream's buffer by calls
 * that cannot be replaced, so the text is noted when the program gives it. */
#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "runner/intercept/trace/descriptors.h"

#undef fwrite_unlocked

/* fileno() would set errno for a stream without a descriptor, and a format may print errno. */
static int FileOf(const FILE* stream) { return stream->_fileno; }

static void LogText(FILE* stream, const char* text, size_t bytes) {
  if (!IsLog(FileOf(stream))) return;
  struct csnake_note note = {0};
  AddText(&note, text, bytes);
  Logs(FileOf(stream), &note);
}

static void LogFormat(FILE* stream, const char* format, va_list values) {
  if (!IsLog(FileOf(stream))) return;
  const int error = errno;
  struct csnake_note note = {0};
  va_list copy;
  va_copy(copy, values);
  (void)vsnprintf(note.text, sizeof note.text, format, copy);
  va_end(copy);
  errno = error;
  Logs(FileOf(stream), &note);
}

/* The body of a function with a variable list of values, which `call` takes as `values`. */
#define WITH_VALUES(call)   \
  va_list values;           \
  va_start(values, format); \
  const int bytes = call;   \
  va_end(values);           \
  return bytes

size_t fwrite(const void* data, size_t each, size_t items, FILE* stream) {
  LogText(stream, data, each * items);
  return NEXT(fwrite)(data, each, items, stream);
}
size_t fwrite_unlocked(const void* data, size_t each, size_t items, FILE* stream) {
  LogText(stream, data, each * items);
  return NEXT(fwrite_unlocked)(data, each, items, stream);
}
int fputs(const char* text, FILE* stream) {
  LogText(stream, text, strlen(text));
  return NEXT(fputs)(text, stream);
}
int puts(const char* text) {
  LogText(stdout, text, strlen(text));
  return NEXT(puts)(text);
}
int vfprintf(FILE* stream, const char* format, va_list values) {
  LogFormat(stream, format, values);
  return NEXT(vfprintf)(stream, format, values);
}
int vprintf(const char* format, va_list values) { return vfprintf(stdout, format, values); }
int fprintf(FILE* stream, const char* format, ...) { WITH_VALUES(vfprintf(stream, format, values)); }
int printf(const char* format, ...) { WITH_VALUES(vfprintf(stdout, format, values)); }

FILE* fopen64(const char* path, const char* mode) {
  FILE* const stream = NEXT(fopen64)(path, mode);
  NoteFailure(stream ? 0 : -1, "open", path);
  return stream;
}
FILE* fopen(const char* path, const char* mode) { return fopen64(path, mode); }
int fclose(FILE* stream) {
  Closes(FileOf(stream));
  return NEXT(fclose)(stream);
}

/* A program with _FORTIFY_SOURCE calls these. */
int __vfprintf_chk(FILE* stream, int level, const char* format, va_list values) {
  LogFormat(stream, format, values);
  return NEXT(__vfprintf_chk)(stream, level, format, values);
}
int __fprintf_chk(FILE* stream, int level, const char* format, ...) {
  WITH_VALUES(__vfprintf_chk(stream, level, format, values));
}
int __printf_chk(int level, const char* format, ...) { WITH_VALUES(__vfprintf_chk(stdout, level, format, values)); }
