// A program for simulated_clock_test.cc.
//
//   timed_waits waits   makes each kind of wait last a minute, all at once, and prints a line for each
//   timed_waits rest    checks clocks, and what calls tell about the time that is left
//   timed_waits hooks   runs hooks until it is ended, and prints what they do on its own clock
//   timed_waits ring    holds an io_uring until it is ended
#include <dlfcn.h>
#include <linux/futex.h>
#include <linux/io_uring.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/times.h>
#include <sys/wait.h>
#include <threads.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <condition_variable>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <future>
#include <map>
#include <mutex>
#include <semaphore>
#include <shared_mutex>
#include <string_view>
#include <thread>

#include "instrument/hooks/hooks.h"
#include "instrument/hooks/wait_hooks.h"

extern "C" int __poll_chk(pollfd* files, nfds_t count, int ms, size_t bytes);

namespace {

using std::chrono::steady_clock;
using std::chrono::system_clock;
using Cases = std::map<std::string_view, void (*)()>;

constexpr int kSeconds = 60;
constexpr int kMs = kSeconds * 1000;
constexpr std::chrono::seconds kWait(kSeconds);
constexpr timespec kLength{kSeconds, 0};
constexpr time_t kDay = 86'400;

timespec Now(clockid_t clock) {
  timespec now{};
  clock_gettime(clock, &now);
  return now;
}

// Each case has a process of its own, so it may use these once.
const timespec* End(clockid_t clock = CLOCK_REALTIME) {
  static timespec end = Now(clock);
  end.tv_sec += kSeconds;
  return &end;
}
timeval length{kSeconds, 0};
epoll_event event;
int word = 0;
std::mutex mutex;

// Another thread takes it, and keeps it.
template <typename Lock>
Lock& Taken() {
  static Lock lock;
  std::promise<void> taken;
  auto is_taken = taken.get_future();
  std::thread([promise = std::move(taken)] mutable {
    lock.lock();
    promise.set_value();
    pause();
  }).detach();
  is_taken.wait();
  return lock;
}

sem_t* Semaphore() {
  static sem_t semaphore;
  sem_init(&semaphore, 0, 0);
  return &semaphore;
}

pthread_t Sleeper() {
  pthread_t thread{};
  pthread_create(&thread, nullptr, [](void* nothing) { return pause(), nothing; }, nullptr);
  return thread;
}

const sigset_t* BlockAlarm() {
  static sigset_t signals;
  sigaddset(&signals, SIGALRM);
  sigprocmask(SIG_BLOCK, &signals, nullptr);
  return &signals;
}

void AwaitAlarm() { sigwaitinfo(BlockAlarm(), nullptr); }

void WaitOnCondition(clockid_t clock) {
  pthread_condattr_t attributes;
  pthread_cond_t condition;
  pthread_condattr_init(&attributes);
  pthread_condattr_setclock(&attributes, clock);
  pthread_cond_init(&condition, &attributes);
  const std::scoped_lock lock(mutex);
  for (const timespec* end = End(clock); pthread_cond_timedwait(&condition, mutex.native_handle(), end) == 0;) {
  }
}

void WaitInC11(bool on_condition) {
  cnd_t condition;
  mtx_t lock;
  if (cnd_init(&condition) != thrd_success || mtx_init(&lock, mtx_timed) != thrd_success) return;
  const timespec* end = End();
  for (mtx_lock(&lock); (on_condition ? cnd_timedwait(&condition, &lock, end) : mtx_timedlock(&lock, end)) == 0;) {
  }
}

void ReadTimer(clockid_t clock, int flags, const itimerspec& setting, uint64_t times = 1) {
  const int timer = timerfd_create(clock, 0);
  timerfd_settime(timer, flags, &setting, nullptr);
  for (uint64_t all = 0, more = 0; all < times && read(timer, &more, sizeof more) > 0;) all += more;
}

timer_t SetTimer(clockid_t clock, int flags, const timespec& first) {
  timer_t timer{};
  const itimerspec setting{{}, first};
  timer_create(clock, nullptr, &timer);
  timer_settime(timer, flags, &setting, nullptr);
  return timer;
}

pthread_rwlock_t* TakenForWriting() {
  return static_cast<pthread_rwlock_t*>(Taken<std::shared_mutex>().native_handle());
}

// A sanitizer looks these functions up by their version.
void SetTimerAsASanitizer() {
  const auto find = []<typename Function>(Function* plain, const char* name) {
    void* const versioned = dlvsym(RTLD_DEFAULT, name, "GLIBC_2.3.3");
    return versioned ? reinterpret_cast<Function*>(versioned) : plain;
  };
  timer_t timer{};
  const itimerspec setting{{}, *End()};
  find(timer_create, "timer_create")(CLOCK_REALTIME, nullptr, &timer);
  find(timer_settime, "timer_settime")(timer, TIMER_ABSTIME, &setting, nullptr);
}

// The kernel counts this time-out in ticks, and the first may be nearly over.
int SocketWith(int option) {
  const timeval longer{2 * kSeconds, 0};
  std::array<int, 2> pair{};
  socketpair(AF_UNIX, SOCK_STREAM, 0, pair.data());
  setsockopt(pair[0], SOL_SOCKET, option, &longer, sizeof longer);
  return pair[0];
}

void SendUntilFull() {
  static const std::array<char, 1 << 16> kBlock{};
  for (const int file = SocketWith(SO_SNDTIMEO); send(file, kBlock.data(), kBlock.size(), 0) > 0;) {
  }
}

Cases Waits() {
  return {
      {"sleep", [] { sleep(kSeconds); }},
      {"usleep", [] { usleep(kMs * 1000); }},
      {"nanosleep", [] { nanosleep(&kLength, nullptr); }},
      {"thrd_sleep", [] { thrd_sleep(&kLength, nullptr); }},
      {"clock_nanosleep", [] { clock_nanosleep(CLOCK_BOOTTIME, 0, &kLength, nullptr); }},
      {"clock_nanosleep until", [] { clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, End(), nullptr); }},
      {"poll", [] { poll(nullptr, 0, kMs + 1); }},
      {"fortified poll", [] { __poll_chk(nullptr, 0, kMs, 0); }},
      {"ppoll", [] { ppoll(nullptr, 0, &kLength, nullptr); }},
      {"select", [] { select(0, nullptr, nullptr, nullptr, &(length = {0, kMs * 1000})); }},
      {"pselect", [] { pselect(0, nullptr, nullptr, nullptr, &kLength, nullptr); }},
      {"epoll_wait", [] { epoll_wait(epoll_create1(0), &event, 1, kMs); }},
      {"epoll_pwait", [] { epoll_pwait(epoll_create1(0), &event, 1, kMs, nullptr); }},
      {"epoll_pwait2",
       [] {
         if (epoll_pwait2(epoll_create1(0), &event, 1, &kLength, nullptr) < 0 && errno == ENOSYS) sleep(kSeconds);
       }},
      {"condition on the wall clock", [] { WaitOnCondition(CLOCK_REALTIME); }},
      {"condition on the monotonic clock", [] { WaitOnCondition(CLOCK_MONOTONIC); }},
      {"cnd_timedwait", [] { WaitInC11(true); }},
      {"mtx_timedlock", [] { WaitInC11(false); }},
      {"pthread_mutex_clocklock",
       [] { pthread_mutex_clocklock(Taken<std::mutex>().native_handle(), CLOCK_REALTIME, End()); }},
      {"pthread_rwlock_clockrdlock", [] { pthread_rwlock_clockrdlock(TakenForWriting(), CLOCK_REALTIME, End()); }},
      {"pthread_rwlock_clockwrlock", [] { pthread_rwlock_clockwrlock(TakenForWriting(), CLOCK_REALTIME, End()); }},
      {"sem_timedwait", [] { sem_timedwait(Semaphore(), End()); }},
      {"sem_clockwait", [] { sem_clockwait(Semaphore(), CLOCK_MONOTONIC, End(CLOCK_MONOTONIC)); }},
      {"pthread_timedjoin_np", [] { pthread_timedjoin_np(Sleeper(), nullptr, End()); }},
      {"pthread_clockjoin_np", [] { pthread_clockjoin_np(Sleeper(), nullptr, CLOCK_REALTIME, End()); }},
      {"sigtimedwait", [] { sigtimedwait(BlockAlarm(), nullptr, &kLength); }},
      {"futex", [] { syscall(SYS_futex, &word, FUTEX_WAIT_PRIVATE, 0, &kLength); }},
      {"futex until", [] { syscall(SYS_futex, &word, FUTEX_WAIT_BITSET | FUTEX_CLOCK_REALTIME, 0, End(), 0, ~0); }},
      {"system call nanosleep", [] { syscall(SYS_nanosleep, &kLength, nullptr); }},
      {"system call ppoll", [] { syscall(SYS_ppoll, nullptr, 0, std::array{kLength}.data(), nullptr, 0); }},
      {"timerfd", [] { ReadTimer(CLOCK_MONOTONIC, 0, {{}, kLength}); }},
      {"timerfd until", [] { ReadTimer(CLOCK_BOOTTIME, TFD_TIMER_ABSTIME, {{}, *End(CLOCK_BOOTTIME)}); }},
      {"timerfd with an interval", [] { ReadTimer(CLOCK_REALTIME, 0, {kLength, {0, 1}}, 2); }},
      {"timer", [] { BlockAlarm(), SetTimer(CLOCK_MONOTONIC, 0, kLength), AwaitAlarm(); }},
      {"timer until", [] { BlockAlarm(), SetTimer(CLOCK_REALTIME, TIMER_ABSTIME, *End()), AwaitAlarm(); }},
      {"timer of a sanitizer", [] { BlockAlarm(), SetTimerAsASanitizer(), AwaitAlarm(); }},
      {"setitimer",
       [] { BlockAlarm(), setitimer(ITIMER_REAL, std::array{itimerval{{}, length}}.data(), nullptr), AwaitAlarm(); }},
      {"alarm", [] { BlockAlarm(), alarm(kSeconds), AwaitAlarm(); }},
      {"SO_RCVTIMEO", [] { recv(SocketWith(SO_RCVTIMEO), &word, 1, 0); }},
      {"SO_SNDTIMEO", SendUntilFull},
      {"std::this_thread", [] { std::this_thread::sleep_for(kWait); }},
      {"std::condition_variable",
       [] {
         std::unique_lock lock(mutex);
         std::condition_variable().wait_for(lock, kWait, [] { return false; });
       }},
      {"std::future", [] { std::promise<void>().get_future().wait_for(kWait); }},
      {"std::future until", [] { std::promise<void>().get_future().wait_until(system_clock::now() + kWait); }},
      {"std::binary_semaphore", [] { word = std::binary_semaphore(0).try_acquire_for(kWait); }},
      {"std::timed_mutex", [] { word = Taken<std::timed_mutex>().try_lock_for(kWait); }},
      {"std::timed_mutex until", [] { word = Taken<std::timed_mutex>().try_lock_until(system_clock::now() + kWait); }},
      {"writer", [] { word = Taken<std::shared_timed_mutex>().try_lock_for(kWait); }},
      {"writer until", [] { word = Taken<std::shared_timed_mutex>().try_lock_until(system_clock::now() + kWait); }},
      {"reader", [] { word = Taken<std::shared_timed_mutex>().try_lock_shared_for(kWait); }},
      {"reader until",
       [] { word = Taken<std::shared_timed_mutex>().try_lock_shared_until(system_clock::now() + kWait); }},
  };
}

int WaitInEachWay() {
  for (const auto& [name, wait] : Waits()) {
    if (fork() != 0) continue;
    const auto begin = steady_clock::now();
    wait();
    const bool was_long = steady_clock::now() - begin >= kWait;
    dprintf(STDOUT_FILENO, "%s: %.*s\n", was_long ? "good" : "ended early", static_cast<int>(name.size()), name.data());
    _exit(was_long ? 0 : 1);
  }
  size_t good = 0;
  for (int status = 0; wait(&status) > 0;) good += status == 0 ? 1 : 0;
  return good == Waits().size() ? 0 : 1;
}

void Want(bool condition, const char* what) {
  if (!condition) dprintf(STDOUT_FILENO, "wrong: %s\n", what);
}

// A sanitizer's allocator reads the clock before any constructor has run, and inside dlsym. A second dlsym would free
// the pending error.
bool keeps_loader_error = false;
void ReadClockEarly() {
  const bool is_missing = dlsym(RTLD_DEFAULT, "no such function") == nullptr;
  keeps_loader_error = is_missing && Now(CLOCK_MONOTONIC).tv_sec > 0 && syscall(SYS_getpid) > 0 && dlerror() != nullptr;
}
[[gnu::used, gnu::section(".preinit_array")]] void (*early)() = ReadClockEarly;

void CheckClocks() {
  Want(keeps_loader_error, "an early call uses the dynamic loader");
  const auto read_all = [] {
    timeval wall{};
    timespec standard{};
    timespec raw{};
    tms used{};
    gettimeofday(&wall, nullptr);
    timespec_get(&standard, TIME_UTC);
    syscall(SYS_clock_gettime, CLOCK_MONOTONIC, &raw);
    return std::array{time(nullptr),
                      wall.tv_sec,
                      standard.tv_sec,
                      raw.tv_sec,
                      times(&used) / sysconf(_SC_CLK_TCK),
                      Now(CLOCK_REALTIME_COARSE).tv_sec,
                      Now(CLOCK_MONOTONIC_COARSE).tv_sec,
                      Now(CLOCK_MONOTONIC_RAW).tv_sec,
                      Now(CLOCK_BOOTTIME).tv_sec,
                      Now(CLOCK_TAI).tv_sec};
  };
  const auto before = read_all();
  sleep(kSeconds + 1);
  const auto after = read_all();
  for (size_t i = 0; i < before.size(); ++i) Want(after.at(i) - before.at(i) >= kSeconds, "a clock is slow");
  Want(Now(CLOCK_PROCESS_CPUTIME_ID).tv_sec < kSeconds, "processor time is fast");
}

// A day is 86 real seconds, so even on a busy machine most of it is left.
void CheckWhatIsLeft() {
  const auto is_most = [](time_t left) { return left > kDay / 2 && left <= kDay; };
  timespec rest{kDay, 0};
  itimerspec setting{};
  timer_gettime(SetTimer(CLOCK_MONOTONIC, 0, rest), &setting);
  Want(is_most(setting.it_value.tv_sec), "timer_gettime");
  alarm(kDay);
  Want(is_most(alarm(0)), "alarm");

  const int file = SocketWith(SO_RCVTIMEO);
  timeval left{};
  socklen_t bytes = sizeof left;
  Want(getsockopt(file, SOL_SOCKET, SO_RCVTIMEO, &left, &bytes) == 0 && left.tv_sec >= 2 * kSeconds, "getsockopt");
  fd_set writable{};
  FD_SET(file, &writable);
  left = {kDay, 0};
  Want(select(file + 1, nullptr, &writable, nullptr, &left) == 1 && is_most(left.tv_sec), "select");

  const itimerval each_second{{1, 0}, {1, 0}};
  signal(SIGALRM, [](int) {});
  setitimer(ITIMER_REAL, &each_second, nullptr);
  Want(nanosleep(&rest, &rest) == -1 && errno == EINTR && is_most(rest.tv_sec), "nanosleep");
  alarm(0);
}

void CheckOddTimes() {
  const timespec invalid{0, -1};
  Want(nanosleep(&invalid, nullptr) == -1 && errno == EINVAL, "an invalid length");
  const int timer = timerfd_create(CLOCK_REALTIME, 0);
  const auto fires = [&](time_t at, int within_ms) {
    const itimerspec setting{{}, {at, 0}};
    pollfd entry{timer, POLLIN, 0};
    return timerfd_settime(timer, TFD_TIMER_ABSTIME, &setting, nullptr) != 0 || poll(&entry, 1, within_ms) != 0;
  };
  Want(fires(1, -1), "a deadline in the past");
  Want(!fires(0, 1000), "a timer that is stopped");
  Want(!fires(INT64_MAX, 1000), "the last deadline");

  // It would fire after 5 ms if it were shortened.
  BlockAlarm();
  SetTimer(CLOCK_THREAD_CPUTIME_ID, 0, {5, 0});
  for (const clock_t begin = clock(); clock() - begin < CLOCKS_PER_SEC / 25;) {
  }
  Want(sigtimedwait(BlockAlarm(), nullptr, std::array{timespec{}}.data()) < 0, "a timer of processor time");
}

[[noreturn]] void RunHooks() {
  static std::array<csnake_site, 3> sites{};
  for (size_t i = 0; i < sites.size(); ++i) sites.at(i).id = i + 1;
  csnake_register(sites.data(), sites.data() + sites.size());
  csnake_path path{};
  csnake_u64* const loop = csnake_enter(&path, nullptr, &sites[0], nullptr);
  for (;; sleep(5)) {
    const auto begin = steady_clock::now();
    csnake_iterate(&path, nullptr, &sites[0], loop, ~csnake_u64{0});
    if (steady_clock::now() - begin >= kWait) dprintf(STDOUT_FILENO, "the loop took a minute\n");
    if (csnake_owed_ms(&path, nullptr, &sites[1]) >= kMs) dprintf(STDOUT_FILENO, "the coroutine owes a minute\n");
    if (std::chrono::nanoseconds(csnake_extra(&sites[2], 0)) > std::chrono::hours(900))
      dprintf(STDOUT_FILENO, "the wait is 900 hours longer\n");
  }
}

int HoldRing() {
  io_uring_params parameters{};
  const auto ring = static_cast<int>(syscall(SYS_io_uring_setup, 1, &parameters));
  const bool has_ring = ring >= 0 && mmap(nullptr, 1, PROT_READ, MAP_SHARED, ring, IORING_OFF_SQ_RING) != MAP_FAILED;
  return has_ring ? pause() : 1;
}

}  // namespace

int main(int count, char** arguments) {
  const std::string_view mode = count > 1 ? arguments[1] : "";
  if (mode == "waits") return WaitInEachWay();
  if (mode == "hooks") RunHooks();
  if (mode == "ring") return HoldRing();
  CheckClocks();
  CheckWhatIsLeft();
  CheckOddTimes();
  return 0;
}
