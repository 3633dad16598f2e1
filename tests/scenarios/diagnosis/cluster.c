/* Small servers with one planted flaw each, and their load. All listen on the loopback address.
 *
 *   cluster leader PORT
 *   cluster follower PORT LEADER_PORT DIR memory|file|deadlock|connection|patient|crash|slow
 *   cluster worker PORT
 *   cluster load PORT ATTEMPTS */
#include <arpa/inet.h>
#include <pthread.h>
#include <signal.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

enum { kTickUs = 100000, kTimeoutS = 2, kRetryS = 3, kRequestsEachSecond = 6 };

static char** words;
static atomic_long fresh_s, answered;

static int Number(int word) { return (int)strtol(words[word], NULL, 10); }
static int HasFlaw(const char* name) { return strcmp(words[5], name) == 0; }

/* Its name does not say that it is a logger. */
static void Emit(const char* format, ...) {
  va_list values;
  va_start(values, format);
  (void)vfprintf(stderr, format, values);
  va_end(values);
}

static struct sockaddr_in Loopback(int port) {
  return (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(INADDR_LOOPBACK)}};
}

static void Limit(int file, int seconds) {
  setsockopt(file, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){.tv_sec = seconds}, sizeof(struct timeval));
}

static int Listen(int port) {
  const int file = socket(AF_INET, SOCK_STREAM, 0);
  const struct sockaddr_in address = Loopback(port);
  if (file < 0 || setsockopt(file, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int)) != 0 ||
      bind(file, (const struct sockaddr*)&address, sizeof address) != 0 || listen(file, 4096) != 0)
    exit(1);
  Emit("listening on port %d\n", port);
  return file;
}

static int OpenSocket(int port) {
  const int file = socket(AF_INET, SOCK_STREAM, 0);
  const struct sockaddr_in address = Loopback(port);
  if (file < 0) exit(1);
  if (connect(file, (const struct sockaddr*)&address, sizeof address) != 0) shutdown(file, SHUT_RDWR);
  return file;
}

static void InThread(void* (*work)(void*), int number) {
  pthread_t thread;
  /* NOLINTNEXTLINE(performance-no-int-to-ptr): the pointer only carries the number. */
  if (pthread_create(&thread, NULL, work, (void*)(intptr_t)number) != 0) exit(1);
  pthread_detach(thread);
}

static int CheckPosition(char position) {
  if (position == 'x') Emit("error: refusing the follower, whose position is <b>unknown</b>\n");
  return position != 'x';
}

static void* Feed(void* number) {
  const int file = (int)(intptr_t)number;
  char letter = 0;
  Emit("a follower has come\n");
  if (read(file, &letter, 1) == 1 && CheckPosition(letter)) {
    Emit("streaming to the follower\n");
    while (letter == 'p' && read(file, &letter, 1) == 1) letter = 'p';
    Limit(file, kTimeoutS);
    while (write(file, "t", 1) == 1 && read(file, &letter, 1) == 1) usleep(kTickUs);
    Emit("the follower is gone\n");
  }
  close(file);
  return NULL;
}

static void ForgetLeader(void) {
  static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
  pthread_mutex_lock(&mutex);
  pthread_mutex_lock(&mutex);
}

/* Returns the position that the follower asks for next. */
static char AfterLoss(char position) {
  if (HasFlaw("deadlock")) ForgetLeader();
  if (HasFlaw("crash")) exit(7);
  FILE* const mark = HasFlaw("file") ? fopen("lost", "w") : NULL;
  if (mark) (void)fclose(mark);
  if (HasFlaw("connection")) return position == 'p' ? 'o' : 'p';
  if (HasFlaw("patient")) return position;
  return 'x';
}

static void StoreSnapshot(void) {
  FILE* const snapshot = fopen("snapshot", "w");
  if (!snapshot) exit(1);
  for (int part = 0; part < 40; ++part)
    if (fputs("a part", snapshot) < 0 || fflush(snapshot) != 0 || fsync(fileno(snapshot)) != 0) exit(1);
  (void)fclose(snapshot);
}

static void* Replicate(void* unused) {
  for (char position = access("lost", F_OK) == 0 ? 'x' : 'o';; sleep(kRetryS)) {
    const int file = OpenSocket(Number(3));
    char letter = 0;
    const int has_asked = write(file, &position, 1) == 1;
    if (HasFlaw("slow")) StoreSnapshot();
    while (has_asked && read(file, &letter, 1) == 1 && write(file, "a", 1) == 1) fresh_s = time(NULL);
    close(file);
    Emit("lost the leader\n");
    position = AfterLoss(position);
  }
  return unused;
}

static void RenderPage(void) { usleep(kTickUs); }

static void Serve(int listener, int is_worker) {
  for (;;) {
    const int file = accept(listener, NULL, NULL);
    char letter = 0;
    if (file < 0) continue;
    if (read(file, &letter, 1) == 1) {
      if (is_worker) RenderPage();
      (void)!write(file, is_worker || time(NULL) - fresh_s <= kTimeoutS ? "y" : "n", 1);
    }
    close(file);
  }
}

static void* Request(void* unused) {
  char letter = 0;
  for (int attempt = 0; attempt < Number(3) && letter == 0; ++attempt) {
    const int file = OpenSocket(Number(2));
    Limit(file, 1);
    if (write(file, "?", 1) == 1 && read(file, &letter, 1) == 1 && letter == 'y') ++answered;
    close(file);
  }
  return unused;
}

int main(int count, char** arguments) {
  words = arguments;
  (void)signal(SIGPIPE, SIG_IGN);
  if (count == 3 && strcmp(words[1], "leader") == 0)
    for (const int listener = Listen(Number(2));;) InThread(Feed, accept(listener, NULL, NULL));
  if (count == 6 && strcmp(words[1], "follower") == 0 && chdir(words[4]) == 0) {
    InThread(Replicate, 0);
    Serve(Listen(Number(2)), 0);
  }
  if (count == 3 && strcmp(words[1], "worker") == 0) Serve(Listen(Number(2)), 1);
  while (count == 4 && strcmp(words[1], "load") == 0) {
    for (int i = 0; i < kRequestsEachSecond; ++i, usleep(1000000 / kRequestsEachSecond)) InThread(Request, 0);
    (void)printf("answered/s: %ld\n", atomic_exchange(&answered, 0));
    (void)fflush(stdout);
  }
  return 2;
}
