// A program for simulated_clock_test.cc, which runs it in simulated time. Each case prints what it has measured on its
// own clock, in milliseconds. main() lists them.
#include <aio.h>
#include <arpa/inet.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sched.h>
#include <sys/epoll.h>
#include <sys/sendfile.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <csignal>
#include <cstdio>
#include <ctime>
#include <functional>
#include <future>
#include <map>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

namespace {

using Clock = std::chrono::steady_clock;
using std::chrono_literals::operator""ms;
using std::chrono_literals::operator""s;

double Timed(const std::function<void()>& work) {
  const auto begin = Clock::now();
  work();
  return std::chrono::duration<double, std::milli>(Clock::now() - begin).count();
}

void Say(double number) { dprintf(STDOUT_FILENO, "%f\n", number); }

void Check(bool good) {
  if (!good) _exit(1);
}

sockaddr_in Loopback(int port) { return {AF_INET, htons(static_cast<uint16_t>(port)), {htonl(INADDR_LOOPBACK)}, {}}; }

int Listen(int backlog, int& port) {
  const int file = socket(AF_INET, SOCK_STREAM, 0);
  sockaddr_in address = Loopback(0);
  socklen_t bytes = sizeof address;
  auto* const any = reinterpret_cast<sockaddr*>(&address);
  Check(file >= 0 && bind(file, any, bytes) == 0 && listen(file, backlog) == 0 && getsockname(file, any, &bytes) == 0);
  port = ntohs(address.sin_port);
  return file;
}

int Connect(int port) {
  const int file = socket(AF_INET, SOCK_STREAM, 0);
  const sockaddr_in address = Loopback(port);
  Check(file >= 0 && connect(file, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0);
  return file;
}

std::array<int, 2> Connection() {
  int port = 0;
  const int listener = Listen(1, port);
  return {Connect(port), accept(listener, nullptr, nullptr)};
}

// Sleepers make the bound its widest, and the ticker always gives the clock a deadline to jump to.
void AddCrowd() {
  for (int i = 0; i < 60; ++i) std::thread(pause).detach();
  std::thread([] {
    for (;;) std::this_thread::sleep_for(1ms);
  }).detach();
}

// Prints the time that 99 of 100 answers keep to, and the longest.
void AskOften(const std::function<void()>& ask) {
  AddCrowd();
  std::vector<double> times;
  for (int i = 0; i < 1000; ++i, std::this_thread::sleep_for(3ms)) times.push_back(Timed(ask));
  std::ranges::sort(times);
  Say(times[times.size() * 99 / 100]);
  Say(times.back());
}

// The other process has a session of its own and the least priority, and waits in stdin, which no library can replace.
void AskAnotherSession() {
  const auto [own, other] = Connection();
  if (fork() == 0) {
    Check(other >= 0 && setsid() > 0 && nice(19) >= 0 && dup2(other, STDIN_FILENO) == 0);
    while (getchar() != EOF) Check(write(other, "a", 1) == 1);
    _exit(0);
  }
  AskOften([&] {
    char answer = 0;
    Check(write(own, "q", 1) == 1 && read(own, &answer, 1) == 1);
  });
}

void AskBySignal() {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGUSR1);
  sigprocmask(SIG_BLOCK, &signals, nullptr);
  const pid_t other = fork();
  while (other == 0) Check(sigwaitinfo(&signals, nullptr) > 0 && kill(getppid(), SIGUSR1) == 0);
  AskOften([&] { Check(kill(other, SIGUSR1) == 0 && sigwaitinfo(&signals, nullptr) > 0); });
}

void AskNewThreads() {
  AskOften([] { std::thread([] {}).join(); });
}

// Without a call of any kind, so that only the keeper can charge it.
void SpinBesideSleeper() {
  std::atomic<bool> enough = false;
  const std::jthread spinner([&] {
    while (!enough) {
    }
  });
  const clock_t begin = clock();
  Say(Timed([] { std::this_thread::sleep_for(200ms); }));
  Say(1000.0 * static_cast<double>(clock() - begin) / CLOCKS_PER_SEC);
  enough = true;
}

// Prints how long another thread has waited for it, with a minute as its limit.
void Awaited(const std::function<void()>& work) {
  auto done = std::async(std::launch::async, work);
  Say(Timed([&] { done.wait_for(60s); }));
}

void Compute() {
  for (const clock_t begin = clock(); clock() - begin < CLOCKS_PER_SEC / 10;) {
  }
}

void Sync() {
  const int file = open("synced", O_WRONLY | O_CREAT, 0600);
  for (int i = 0; i < 10; ++i) Check(file >= 0 && write(file, "x", 1) == 1 && fsync(file) == 0);
}

// Nagle's algorithm holds the second write back until a delayed ACK comes, and a cork holds it for longer.
void WriteWriteRead() {
  const auto [own, other] = Connection();
  std::thread([&] {
    for (std::array<char, 2> both{}; recv(other, both.data(), 2, MSG_WAITALL) == 2;) Check(write(other, "a", 1) == 1);
  }).detach();
  AskOften([&] {
    char answer = 0;
    Check(write(own, "q", 1) == 1 && send(own, "q", 1, MSG_MORE) == 1 && read(own, &answer, 1) == 1);
  });
}

// The kernel drops the SYN of the third connection, and sends it again after a real second.
void FillAcceptQueue() {
  int port = 0;
  const int listener = Listen(1, port);
  Connect(port), Connect(port);
  const std::jthread server([&] {
    std::this_thread::sleep_for(100ms);
    accept(listener, nullptr, nullptr);
  });
  Awaited([&] { Connect(port); });
}

// The reader comes late, so the writer meets back-pressure. Prints how much it had written by then, and the rest's time.
void FillWindow() {
  constexpr size_t kBytes = 20'000'000;
  const auto [own, other] = Connection();
  std::atomic<size_t> written = 0;
  const std::jthread writer([&] {
    for (const std::array<char, 500> part{}; written < kBytes; written += part.size())
      Check(write(own, part.data(), part.size()) == std::ssize(part));
  });
  std::this_thread::sleep_for(30s);
  Say(static_cast<double>(written) / kBytes);
  Awaited([&] {
    std::vector<char> all(kBytes);
    for (ssize_t got = 0, more = 0; got < std::ssize(all); got += more)
      Check((more = read(other, all.data(), 4096)) > 0);
  });
}

// Daemons do both.
void ResetAndBlockSignals() {
  sigset_t all;
  sigfillset(&all);
  for (int number = 1; number < NSIG; ++number) std::ignore = signal(number, SIG_DFL);
  sigprocmask(SIG_BLOCK, &all, nullptr);
  const timespec minute{60, 0};
  Say(Timed([&] { ppoll(nullptr, 0, &minute, &all), sigtimedwait(&all, nullptr, &minute), sleep(60); }));
}

void WaitInsideHandler() {
  std::ignore = signal(SIGALRM, [](int) { poll(nullptr, 0, 1000); });
  alarm(1);
  std::promise<void> never;
  Say(Timed([&] { never.get_future().wait_for(60s); }));
}

// Each of these waits ends while a sleeper has its mutex, so its thread sleeps on without a word to the keeper.
void WakeBehindMutex() {
  std::mutex mutex;
  std::condition_variable never;
  Say(Timed([&] {
    std::array<std::jthread, 20> waiters;
    for (std::jthread& waiter : waiters)
      waiter = std::jthread([&] {
        std::unique_lock lock(mutex);
        Check(!never.wait_for(lock, 2s, [] { return false; }));
      });
    std::this_thread::sleep_for(1s);
    const std::scoped_lock lock(mutex);
    std::this_thread::sleep_for(59s);
  }));
}

void TellProcessors() {
  cpu_set_t allowed{};
  sched_getaffinity(0, sizeof allowed, &allowed);
  Say(CPU_COUNT(&allowed));
}

// The C library's own syscall(), which the preloaded one hides.
template <typename... Arguments>
long PastTheLibrary(long number, Arguments... arguments) {
  static const auto kCall = reinterpret_cast<long (*)(long, ...)>(dlsym(dlopen("libc.so.6", RTLD_LAZY), "syscall"));
  return kCall(number, arguments...);
}

// The C library's resolver waits so, too.
void SleepPastTheLibrary() {
  const timespec moment{0, 300'000'000};
  PastTheLibrary(SYS_nanosleep, &moment, nullptr);
}

void ReadSocketThroughStdin() {
  const timeval second{1, 0};
  const int file = Connection()[0];
  Check(setsockopt(file, SOL_SOCKET, SO_RCVTIMEO, &second, sizeof second) == 0 && dup2(file, STDIN_FILENO) == 0);
  Check(getchar() == EOF);
}

void ReadAsynchronously() {
  static char byte = 0;
  static aiocb request{};
  request.aio_fildes = open("/dev/zero", O_RDONLY);
  request.aio_buf = &byte;
  request.aio_nbytes = 1;
  Check(aio_read(&request) == 0);
}

// A thread makes that wait while the process sleeps for 5 s. A known thread has called the library and slept before.
void WaitPastTheLibrary(const std::string& call, bool is_known) {
  static int word = 0;
  static timespec length{1, 0}, end{time(nullptr) + 2, 0}, centuries{int64_t{1} << 33, 0};
  static epoll_event event{};
  static const uint64_t kSignals = 1 << (SIGUSR1 - 1);
  static const std::map<std::string, std::function<void()>> kCalls = {
      {"futex", [] { PastTheLibrary(SYS_futex, &word, FUTEX_WAIT_PRIVATE, 0L, &length); }},
      {"deadline",
       [] { PastTheLibrary(SYS_futex, &word, FUTEX_WAIT_BITSET | FUTEX_CLOCK_REALTIME, 0L, &end, 0L, -1L); }},
      {"epoll", [] { PastTheLibrary(SYS_epoll_pwait2, epoll_create1(0), &event, 1L, &length, 0L, 8L); }},
      {"select", [] { PastTheLibrary(SYS_pselect6, 0L, 0L, 0L, 0L, &length, 0L); }},
      {"signal", [] { PastTheLibrary(SYS_rt_sigtimedwait, &kSignals, 0L, &length, 8L); }},
      {"stdio", ReadSocketThroughStdin},
      {"endless", [] { PastTheLibrary(SYS_futex, &word, FUTEX_WAIT_PRIVATE, 0L, 0L); }},
      {"centuries", [] { PastTheLibrary(SYS_futex, &word, FUTEX_WAIT_PRIVATE, 0L, &centuries); }},
      {"zero",
       [] {
         for (int i = 0; i < 500; ++i) usleep(0);
       }},
      {"aio", ReadAsynchronously},
  };
  static std::mutex start;
  start.lock();
  std::thread([call, is_known] {
    if (is_known) std::this_thread::sleep_for(1ms);
    const std::scoped_lock lock(start);
    kCalls.at(call)();
  }).detach();
  std::this_thread::sleep_for(100ms);
  start.unlock();
  std::this_thread::sleep_for(5s);
}

// A child has a timer of a second, and is paused for a minute.
void CountOverruns() {
  const pid_t child = fork();
  if (child != 0) {
    Check(waitpid(child, nullptr, WUNTRACED) == child);
    std::this_thread::sleep_for(60'500ms);
    return Check(kill(child, SIGCONT) == 0 && waitpid(child, nullptr, 0) == child);
  }
  sigset_t alarms;
  timer_t timer{};
  const itimerspec second{{1, 0}, {1, 0}};
  Check(sigemptyset(&alarms) == 0 && sigaddset(&alarms, SIGALRM) == 0 &&
        pthread_sigmask(SIG_BLOCK, &alarms, nullptr) == 0 && timer_create(CLOCK_MONOTONIC, nullptr, &timer) == 0 &&
        timer_settime(timer, 0, &second, nullptr) == 0 && raise(SIGSTOP) == 0);
  while (sigwaitinfo(&alarms, nullptr) != SIGALRM) Check(errno == EINTR);
  Say(timer_getoverrun(timer));
}

// On the wall clock this deadline is past. Prints how many of the waits have ended.
void WaitForDecades() {
  static const timespec kEnd{time(nullptr) - 1000, 0};
  static std::atomic<int> ended = 0;
  const auto begin = [](void (*wait)()) { std::thread([wait] { wait(), ++ended; }).detach(); };
  begin([] { clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &kEnd, nullptr); });
  begin([] {
    int word = 0;
    syscall(SYS_futex, &word, FUTEX_WAIT_BITSET_PRIVATE, 0, &kEnd, nullptr, FUTEX_BITSET_MATCH_ANY);
  });
  begin([] {
    pthread_condattr_t monotonic;
    pthread_condattr_init(&monotonic);
    pthread_condattr_setclock(&monotonic, CLOCK_MONOTONIC);
    pthread_cond_t never;
    pthread_cond_init(&never, &monotonic);
    std::mutex mutex;
    const std::scoped_lock lock(mutex);
    pthread_cond_timedwait(&never, mutex.native_handle(), &kEnd);
  });
  begin([] {
    pollfd timer{timerfd_create(CLOCK_MONOTONIC, 0), POLLIN, 0};
    const itimerspec setting{{}, kEnd};
    timerfd_settime(timer.fd, TFD_TIMER_ABSTIME, &setting, nullptr);
    poll(&timer, 1, -1);
  });
  std::this_thread::sleep_for(60s);
  Say(ended);
}

void TimeOutInStreamAndSplice() {
  const auto [own, other] = Connection();
  Check(own >= 0 && other >= 0);
  FILE *const in = fdopen(own, "r"), *const out = fdopen(other, "w");
  const timeval minute{60, 0};
  std::array<int, 2> ends{};
  Check(in != nullptr && out != nullptr && pipe(ends.data()) == 0 && fileno(in) == own);
  Check(setsockopt(own, SOL_SOCKET, SO_RCVTIMEO, &minute, sizeof minute) == 0);
  Check(fputc('a', out) == 'a' && fflush(out) == 0 && fgetc(in) == 'a');
  Say(Timed([&] { Check(fgetc(in) == EOF && ferror(in) != 0 && splice(own, nullptr, ends[1], nullptr, 1, 0) < 0); }));
  Check(fclose(out) == 0 && read(own, ends.data(), 1) == 0 && fclose(in) == 0);
}

void PollAllSignals() {
  sigset_t all;
  sigfillset(&all);
  sigprocmask(SIG_BLOCK, &all, nullptr);
  pollfd signals{signalfd(-1, &all, 0), POLLIN, 0};
  Say(poll(&signals, 1, 60'000));
}

// Prints how long the third connection takes after the pause.
void FillQueueOfPaused() {
  int port = 0;
  const int listener = Listen(1, port);
  const pid_t server = fork();
  if (server == 0) Check(raise(SIGSTOP) == 0);
  if (server == 0)
    for (;;) accept(listener, nullptr, nullptr);
  Check(close(listener) == 0 && waitpid(server, nullptr, WUNTRACED) == server);
  Connect(port), Connect(port);
  auto third = std::async(std::launch::async, Connect, port);
  Check(third.wait_for(96s) == std::future_status::timeout && kill(server, SIGCONT) == 0);
  Say(Timed([&] { third.wait_for(600s); }));
}

// Five of these calls wait for the disk.
void SyncInOtherWays() {
  const int file = creat("plain", 0600), synced = open("synced", O_WRONLY | O_CREAT | O_DSYNC, 0600);
  char byte = 0;
  const iovec part{&byte, 1};
  Check(file >= 0 && synced >= 0 && write(synced, &byte, 1) == 1 && pwritev2(synced, &part, 1, 0, RWF_DSYNC) == 1);
  for (const int flags : {0, RWF_SYNC, RWF_DSYNC}) Check(pwritev2(file, &part, 1, 0, flags) == 1);
  sync_file_range(file, 0, 1, SYNC_FILE_RANGE_WRITE);
  sync_file_range(file, 0, 1, SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER);
  pause();
}

// For each call, it prints how long a reader waits for the last byte of 200 KiB.
void CopyInTheKernel() {
  constexpr size_t kBytes = 200 << 10;
  const int to = creat("to", 0600);
  std::vector<char> data(kBytes);
  std::array<int, 2> ends{};
  Check(to >= 0 && pipe(ends.data()) == 0);
  const auto uncached = [](const char* name) {
    const int file = open(name, O_RDWR | O_CREAT, 0600);
    Check(file >= 0 && posix_fallocate(file, 0, kBytes) == 0);
    return file;
  };
  const std::array from = {uncached("sent"), uncached("spliced"), uncached("copied")};
  const auto [own, other] = Connection();
  std::this_thread::sleep_for(2s);
  const auto measure = [](const std::function<ssize_t(off_t*)>& copy, const std::function<void()>& await) {
    const std::jthread sender([&] {
      for (off_t at = 0; copy(&at) > 0;) {
      }
    });
    Say(Timed(await));
  };
  const auto drain = [&](int file) {
    for (ssize_t got = 0; got < std::ssize(data);) got += read(file, data.data(), kBytes);
  };
  measure([&](off_t* at) { return sendfile(own, from[0], at, 9 * kBytes); }, [&] { drain(other); });
  measure([&](off_t* at) { return splice(from[1], at, ends[1], nullptr, kBytes, 0); }, [&] { drain(ends[0]); });
  measure([&](off_t* at) { return copy_file_range(from[2], at, to, nullptr, kBytes, 0); },
          [&] {
            while (lseek(to, 0, SEEK_CUR) < std::ssize(data)) std::this_thread::sleep_for(10ms);
          });
  pause();
}

// Prints the median of the time that a short piece of work takes beyond its own processor time.
void WorkAfterSleeps() {
  const auto processor_ms = [] {
    timespec used{};
    Check(clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used) == 0);
    return (static_cast<double>(used.tv_sec) * 1e3) + (static_cast<double>(used.tv_nsec) / 1e6);
  };
  std::vector<double> excess;
  for (int round = 0; round < 41; ++round) {
    for (int i = 0; i < 20; ++i) std::this_thread::sleep_for(200ms);
    const double begin_ms = processor_ms();
    const double timed_ms = Timed([&] {
      while (processor_ms() < begin_ms + 0.2) {
      }
    });
    excess.push_back(timed_ms - (processor_ms() - begin_ms));
  }
  std::ranges::sort(excess);
  Say(excess[excess.size() / 2]);
}

void HaveOwnClocks() {
  Say(dlsym(RTLD_DEFAULT, "__vdso_clock_gettime") != nullptr ? 1 : 0);
#ifdef __x86_64__
  Say(static_cast<double>(__builtin_ia32_rdtsc()));
  long seconds = SYS_time;
  __asm__ volatile("syscall" : "+a"(seconds) : "D"(0L) : "rcx", "r11", "memory");
#endif
  const int limit_ms = 5000;
  Check(setsockopt(socket(AF_INET, SOCK_STREAM, 0), IPPROTO_TCP, TCP_USER_TIMEOUT, &limit_ms, sizeof limit_ms) == 0);
  pause();
}

}  // namespace

int main(int count, char** arguments) {
  const std::vector<std::string> words(arguments + 1, arguments + count);
  const std::map<std::string, std::function<void()>> cases = {
      {"session", AskAnotherSession},
      {"signal", AskBySignal},
      {"threads", AskNewThreads},
      {"nagle", WriteWriteRead},
      {"spin", SpinBesideSleeper},
      {"compute", [] { Awaited(Compute); }},
      {"rested", WorkAfterSleeps},
      {"sync", [] { Awaited(Sync); }},
      {"queue", FillAcceptQueue},
      {"window", FillWindow},
      {"masks", ResetAndBlockSignals},
      {"handler", WaitInsideHandler},
      {"processors", TellProcessors},
      {"own", SleepPastTheLibrary},
      {"raw", [&] { WaitPastTheLibrary(words.at(1), words.at(2) == "known"); }},
      {"overruns", CountOverruns},
      {"connect", [&] { Connect(std::stoi(words.at(1))); }},
      {"mutex", WakeBehindMutex},
      {"decades", WaitForDecades},
      {"stream", TimeOutInStreamAndSplice},
      {"signalfd", PollAllSignals},
      {"paused", FillQueueOfPaused},
      {"syncs", SyncInOtherWays},
      {"copies", CopyInTheKernel},
      {"clocks", HaveOwnClocks},
  };
  cases.at(words.at(0))();
  _exit(0);
}
