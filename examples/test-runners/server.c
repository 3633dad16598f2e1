/* A store for short notes, on loopback. It prints its port, and answers one line on each connection:
 *
 *   put TEXT  =>  "ok", "full" or "too long"          count  =>  the number of notes */
#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum { kNotesMax = 4, kNoteBytes = 32 };

static char notes[kNotesMax][kNoteBytes];
static int note_count;

static int Put(const char* text) {
  if (note_count == kNotesMax) return -1;
  if (strlen(text) >= kNoteBytes) return -2;
  snprintf(notes[note_count++], kNoteBytes, "%s", text);
  return 0;
}

static void Answer(int client) {
  char line[256];
  size_t length = 0;
  while (length < sizeof line - 1 && read(client, &line[length], 1) == 1 && line[length] != '\n') ++length;
  line[length] = '\0';
  if (strncmp(line, "put ", 4) == 0) {
    const int result = Put(line + 4);
    dprintf(client, "%s\n", result == 0 ? "ok" : result == -1 ? "full" : "too long");
  } else {
    dprintf(client, "%d\n", note_count);
  }
}

int main(void) {
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
  socklen_t size = sizeof address;
  const int listener = socket(AF_INET, SOCK_STREAM, 0);
  if (listener < 0 || bind(listener, (struct sockaddr*)&address, size) != 0 || listen(listener, SOMAXCONN) != 0 ||
      getsockname(listener, (struct sockaddr*)&address, &size) != 0) {
    perror("server");
    return 1;
  }
  printf("%d\n", ntohs(address.sin_port));
  fflush(stdout);
  for (;;) {
    const int client = accept(listener, NULL, NULL);
    if (client < 0) continue;
    Answer(client);
    close(client);
  }
}
