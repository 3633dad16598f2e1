/* A system under load, as a soak sees one: a hooked program that turns a loop a thousand times a second and prints every
 * 0.1 s how often in a second.
 *
 * fake_system [NAME...] [--title] [--end CODE]: names are for telling processes apart; --title: writes one over its arguments;
 * --end: does not work, but ends. --listen PORT: listens on that port of 127.0.0.1. --reach PORT: only prints 1 if it can connect there.
 * --detach: goes on in a child. */
#define _GNU_SOURCE
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#include "instrument/hooks/hooks.h"

extern char** environ;
static csnake_site sites[] = {{.id = 0x11, .kind = 6}, {.id = 0x12, .kind = 1}}; /* A loop, and an error that never happens. */

static double now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return (double)time.tv_sec + (double)time.tv_nsec / 1e9;
}

static void show_title(char** arguments) {
  char** last = environ;
  while (last[0] && last[1]) ++last;
  char* const end = last[0] + strlen(last[0]);
  memset(arguments[0], 0, (size_t)(end - arguments[0]));
  strcpy(arguments[0], "fake: working");
}

static void use_port(const char* port, int listens) {
  const struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons((uint16_t)atoi(port)), .sin_addr = {htonl(INADDR_LOOPBACK)}};
  const int file = socket(AF_INET, SOCK_STREAM, 0);
  if (!listens) exit(connect(file, (const struct sockaddr*)&address, sizeof address) != 0 || puts("1") < 0);
  if (bind(file, (const struct sockaddr*)&address, sizeof address) != 0 || listen(file, 64) != 0) exit(1);
}

static void work(void) {
  csnake_path path = {100, 0, 0};
  csnake_u64* const loop = csnake_enter(&path, NULL, &sites[0], NULL);
  double since = now();
  for (int turns = 1;; ++turns) {
    csnake_iterate(&path, NULL, &sites[0], loop, ~(csnake_u64)0);
    csnake_inject(&path, NULL, &sites[1]);
    usleep(1000);
    const double passed = now() - since;
    if (passed < 0.1) continue;
    printf("ops/s: %.0f  errors/s: 0\n", turns / passed);
    fflush(stdout);
    since += passed;
    turns = 0;
  }
}

int main(int count, char** arguments) {
  csnake_register(sites, sites + 2);
  for (int i = 1; i < count; ++i) {
    if (strcmp(arguments[i], "--end") == 0) return atoi(arguments[i + 1]);
    if (strcmp(arguments[i], "--listen") == 0) use_port(arguments[i + 1], 1);
    if (strcmp(arguments[i], "--reach") == 0) use_port(arguments[i + 1], 0);
    if (strcmp(arguments[i], "--detach") == 0 && fork() != 0) return 0;
    if (strcmp(arguments[i], "--title") == 0) return show_title(arguments), work(), 0;
  }
  work();
}
