/* Stands in for a program that older wrappers built: it has the catalogue that they wrote, and writes the spools that
 * their runtime wrote. Like that runtime it learns of its fault from CSNAKE_FAULT. Compile it and run it in a folder
 * with `catalogue`, `plain.spool` and `fault.spool`. With an argument it runs until it is ended, as a server does. */
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

__asm__(".pushsection csnake_info, \"a\"\n.incbin \"catalogue\"\n.popsection");

/* By this name CSnake knows the runtime of spool 3 in a program that exports it. */
void csnake_unregister(void) {}

int main(int count, char** arguments) {
  const char* folder = getenv("CSNAKE_SPOOL");
  if (!folder) return 0;
  static char bytes[1 << 16];
  char path[4096];
  snprintf(path, sizeof path, "%s/%d-0.spool", folder, (int)getpid());
  FILE* from = fopen(getenv("CSNAKE_FAULT") ? "fault.spool" : "plain.spool", "rb");
  if (!from) return 1;
  const size_t size = fread(bytes, 1, sizeof bytes, from);
  fclose(from);
  FILE* to = fopen(path, "wb");
  if (!to) return 1;
  const size_t written = fwrite(bytes, 1, size, to);
  if (fclose(to) != 0 || written != size) return 1;
  if (count > 1 && arguments[1][0]) pause();
  return 0;
}
