#include "runner/intercept/keeper/simulated_clock.h"

#include <fcntl.h>
#include <linux/futex.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <optional>
#include <set>
#include <span>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

#include "instrument/hooks/clocks/simulated.h"
#include "runner/intercept/keeper/clock_page.h"
#include "runner/intercept/keeper/core.h"
#include "runner/intercept/keeper/follow_check.h"
#include "runner/intercept/keeper/go_threads.h"
#include "runner/intercept/keeper/packets.h"
#include "runner/intercept/keeper/paused_listeners.h"
#include "runner/intercept/keeper/preload.h"
#include "runner/intercept/keeper/raw_waits.h"
#include "runner/intercept/keeper/threads.h"
#include "runner/process/process_tree.h"
#include "runner/process/shared_page.h"

namespace csnake::runner {
namespace {

using clock_page::Load;
using clock_page::SlotsUsed;
using clock_page::Store;
using clock_page::WatchedUsed;
using model::Result;

constexpr int64_t kSecond = 1'000'000'000;
constexpr int64_t kSlackNs = 50'000;  // A wait ends so much late, as with the kernel. Near deadlines share a jump.
// Asking the kernel about a thread takes less than a hundredth of this, so the jumps between two checks may add up to so much for
// each thread.
constexpr int64_t kUncheckedEachNs = 500'000;
constexpr int64_t kUncheckedMaxNs = 10 * kJumpErrorMaxNs;
constexpr int64_t kTrustTimes = 5;    // So many times more, where yields are trusted.
constexpr int64_t kUnaskedTimes = 8;  // Naps stand in for asking until the jumps add up to so many such sums.
constexpr int64_t kNapNs = 30'000, kLateNapNs = 250'000;  // Real time.
constexpr int64_t kDiskQuietNs = 5 * kSecond;             // After a wait for the disk, which no nap would show.
constexpr int kChecksToTrust = 50;                        // In a row, without a thread that the yields had passed over.
constexpr int64_t kPatienceNs = 200'000;     // Real time: until the keeper asks about threads that have not come back.
constexpr int64_t kObserveNs = 5'000'000;    // Between two calls of the observers in a system that never sleeps.
constexpr int64_t kLostSliceNs = 1'000'000;  // Real time: a yield that loses so much has met another program,
constexpr int64_t kRestTimes = 20;           // and the next one comes after so many times that loss.
constexpr int64_t kCreditNs = 400'000'000;   // So much of that rest is waived where losses are rare.
constexpr int64_t kPrintNs = 100'000;        // For a program to fill its pipe again.
constexpr int kChecksWhenPreempted = 3;      // In a row. A check of very many threads is always preempted.
constexpr int64_t kNever = INT64_MAX / 2;
constexpr off_t kTicksAt = offsetof(csnake_simulated, tick_ns);

int64_t RealNs() { return std::chrono::nanoseconds(std::chrono::steady_clock::now().time_since_epoch()).count(); }

int64_t FileClockNs() {
  timespec now{};
  clock_gettime(CLOCK_REALTIME_COARSE, &now);
  return (now.tv_sec * kSecond) + now.tv_nsec;
}

template <typename T>
bool Replace(T& field, std::type_identity_t<T> expected, std::type_identity_t<T> value) {
  return std::atomic_ref(field).compare_exchange_strong(expected, value);
}

int64_t Preemptions() {
  rusage used{};
  getrusage(RUSAGE_THREAD, &used);
  return used.ru_nivcsw;
}

using Page = std::shared_ptr<csnake_simulated>;

// What holds the clock.
enum class Hold : uint8_t { kNothing, kWork, kDisk, kNetwork };

// A tracer lets its thread go on in a moment, as a disk does. A jump meanwhile would be a pause that nobody asked for.
bool TakesRealTime(Doing doing) { return doing == Doing::kAwaitsDisk || doing == Doing::kAwaitsTracer; }

class Keeper final : public SimulatedClock, public std::enable_shared_from_this<Keeper> {
 public:
  Keeper(std::string file, ClockLibrary library, std::string root, Page page, SystemThreads threads)
      : file_(std::move(file)),
        library_(std::move(library)),
        page_(std::move(page)),
        threads_(std::move(threads)),
        follows_(file_, std::move(root), *page_, threads_) {
    page_->now_ns = page_->horizon_ns = begin_ns_;
    page_->wall_lead_ns =
        std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count() - RealNs();
    page_->next_ns = kNever;
    page_->first_tick_ns = FileClockNs();
    NoteTicks();
    static_assert(sizeof page_->processors == sizeof(cpu_set_t));
    std::memcpy(page_->processors, &core_.allowed(), sizeof page_->processors);
    Store(page_->magic, CSNAKE_SIMULATED_MAGIC);
  }

  void GiveTo(Command& command) override {
    library_.GiveTo(command);
    SetVariable(command.environment, CSNAKE_ENV_SIMULATED "=" + file_);
    command.clock = shared_from_this();
  }
  int core() const override { return core_.number(); }
  void AddSupervisor(pid_t pid) override {
    threads_.AddSupervisor(pid);
    unchecked_ns_ = kNever;
  }
  int64_t NowNs() const override { return Load(page_->now_ns); }
  void Observe(std::weak_ptr<Observer> observer) override {
    observers_.insert(observers_.begin(), std::move(observer));
  }

  void RunUntil(int64_t end_ns) override {
    const OnCore on_core(core_);
    Store(page_->horizon_ns, std::max(end_ns, NowNs()) + kJumpErrorMaxNs);
    if (!TrustsYields()) unchecked_ns_ = kNever;  // The caller may have signalled something.
    NoteTicks();
    Mark();
    for (int64_t now_ns = NowNs(); now_ns < end_ns; now_ns = NowNs()) {
      WakeDue(now_ns);
      const bool has_yielded = Yield();
      const bool any_active = csnake_any_active(page_.get()) != 0;
      if (has_yielded && NowNs() != now_ns) {
        LookIfLong(NowNs() - mark_.simulated_ns);
      } else if (!any_active) {
        Jump(now_ns, std::clamp(Load(page_->next_ns) + kSlackNs, now_ns, end_ns), has_yielded);
      } else if (!has_yielded || Pace(AskActive()) != Hold::kNothing) {
        Sleep(true);
        LookIfLong(0);
      }
      NoteTicks();
    }
    CallObservers();
  }

  std::string Refusal() const override { return follows_.Refusal(); }

  std::vector<std::string> RealTimers() const override {
    std::vector<std::string> timers;
    if (Load(page_->has_user_timeout) != 0) timers.emplace_back("the system sets TCP_USER_TIMEOUT");
    if (Load(page_->has_timestamps) != 0) timers.emplace_back("the system reads the time of each packet");
    return timers;
  }

  ClockUse Use() const override {
    ClockUse use = use_;
    use.simulated_ns = NowNs() - begin_ns_;
    use.work_ns = use.simulated_ns - jumped_ns_ - use.disk_ns - use.network_ns;
    return use;
  }

 private:
  void Mark() { mark_ = {RealNs(), NowNs()}; }

  void NoteTicks() {
    constexpr int64_t kAhead = 4096;
    const int64_t tick = (FileClockNs() - page_->first_tick_ns) / CSNAKE_TICK_NS;
    if (const int64_t room = tick + (2 * kAhead); tick + kAhead > Load(page_->ticks_room) && room <= CSNAKE_TICKS) {
      const Descriptor file(open(file_.c_str(), O_RDWR | O_CLOEXEC));
      if (file && posix_fallocate(*file, kTicksAt, room * int64_t{sizeof(int64_t)}) == 0)
        Store(page_->ticks_room, static_cast<uint32_t>(room));
    }
    csnake_note_ticks(page_.get(), tick);
  }

  void Free(uint32_t slot) {
    Store(page_->deadline_ns[slot], 0);
    csnake_clear_bit(page_->active, slot);
    Store(page_->slot[slot].charged_ns, 0);
    Store(page_->slot[slot].interval_ns, 0);
    Store(page_->slot[slot].waits, 0);
    Store(page_->slot[slot].go_read_ns, 0);
    Store(page_->slot[slot].thread, 0);
  }

  // The page is the system's to write, so a signal goes only to what the kernel says belongs to it.
  // Null: the slot was that of a thread which has ended, and is free now.
  SystemThread* OwnerOf(uint32_t slot) {
    const int32_t id = Load(page_->slot[slot].thread);
    const pid_t thread = id < 0 && id != INT32_MIN ? -id : id;
    if (SystemThread* const known = threads_.Find(thread)) return known;
    has_lost_ |= threads_.Discover();
    if (threads_.Find(thread) == nullptr) threads_.Consider(thread);
    SystemThread* const found = threads_.Find(thread);
    if (found == nullptr) Free(slot);
    return found;
  }

  void Signal(uint32_t slot, const SystemThread& thread, int64_t state, int64_t sent) {
    if (!Replace(page_->deadline_ns[slot], state, CSNAKE_WAKING)) return;
    csnake_set_bit(page_->active, slot);
    const bool lives = tgkill(thread.process, thread.id, CSNAKE_WAKE_SIGNAL) == 0;
    if (!lives && errno != ESRCH)
      follows_.Refuse(thread, "csnake cannot wake it: " + std::generic_category().message(errno));
    // The handler may have run already, and does not know which signal it got.
    if (!Replace(page_->deadline_ns[slot], CSNAKE_WAKING, sent)) Replace(page_->deadline_ns[slot], CSNAKE_WOKEN, sent);
    if (!lives) csnake_clear_bit(page_->active, slot);
  }

  // Returns when it rings next.
  int64_t Ring(uint32_t slot, const SystemThread& process, int64_t deadline_ns, int64_t now_ns) {
    const int64_t every_ns = Load(page_->slot[slot].interval_ns);
    const int64_t next_ns = every_ns > 0 ? deadline_ns + ((now_ns - deadline_ns) / every_ns + 1) * every_ns : 0;
    if (Replace(page_->deadline_ns[slot], deadline_ns, next_ns)) kill(process.process, SIGALRM);
    unchecked_ns_ = kNever;
    return next_ns > 0 ? next_ns : kNever;
  }

  // It also notes the next deadline. A thread that sets another meanwhile has moved the clock, so no jump follows from this.
  void WakeDue(int64_t now_ns) {
    int64_t next_ns = kNever;
    for (uint32_t slot = 0, used = SlotsUsed(*page_); slot < used; ++slot) {
      const int64_t deadline_ns = std::atomic_ref(page_->deadline_ns[slot]).load(std::memory_order_relaxed);
      if (deadline_ns > now_ns) next_ns = std::min(next_ns, deadline_ns);
      if (deadline_ns <= 0 || deadline_ns > now_ns) continue;
      const SystemThread* const owner = OwnerOf(slot);
      if (owner != nullptr && Load(page_->slot[slot].thread) < 0)
        next_ns = std::min(next_ns, Ring(slot, *owner, deadline_ns, now_ns));
      else if (owner != nullptr && WaitsInGo(*page_, slot) && Replace(page_->deadline_ns[slot], deadline_ns, 0))
        WakeGoThread(*page_, slot, *owner);
      else if (owner != nullptr)
        Signal(slot, *owner, deadline_ns, CSNAKE_WOKEN);
    }
    std::atomic_ref(page_->next_ns).store(next_ns, std::memory_order_relaxed);
  }

  // Until the last active thread begins to wait, a deadline is due, or the patience since the mark is over.
  void Sleep(bool unless_idle) {
    const int64_t end_ns = mark_.real_ns + kPatienceNs;
    const timespec end{end_ns / kSecond, end_ns % kSecond};
    Store(page_->keeper_sleeps, 1);
    if (!unless_idle || csnake_any_active(page_.get()) != 0)
      syscall(SYS_futex, &page_->keeper_sleeps, FUTEX_WAIT_BITSET, 1, &end, nullptr, FUTEX_BITSET_MATCH_ANY);
    Store(page_->keeper_sleeps, 0);
  }

  // Most threads that can run then do, which spares the keeper its sleep and many a check. A busy program on the core
  // would get a whole slice each time, so after such a loss the keeper does without for a while.
  bool Yield() {
    const int64_t begin_ns = RealNs(), before_ns = NowNs();
    if (begin_ns < shared_until_ns_) return false;
    sched_yield();
    const int64_t end_ns = RealNs(), lost_ns = (end_ns - begin_ns) - 2 * (NowNs() - before_ns);
    if (lost_ns <= kLostSliceNs) return true;
    Pace(AskActive());  // A thread of the system may have computed without a look at the clock.
    const int64_t rest_ns = kRestTimes * ((end_ns - begin_ns) - 2 * (NowNs() - before_ns));
    if (rest_ns > 0) shared_until_ns_ = std::max(shared_until_ns_, end_ns - kCreditNs) + std::min(kSecond, rest_ns);
    return true;
  }

  // `told_ns`: the work of which the threads have told since the mark.
  void LookIfLong(int64_t told_ns) {
    if (RealNs() - mark_.real_ns < kPatienceNs || csnake_any_active(page_.get()) == 0) return;
    if (NowNs() - observed_ns_ >= kObserveNs) CallObservers();
    if (RealNs() - mark_.real_ns >= kPatienceNs + told_ns) Pace(AskActive());
  }

  // A thread that computes may not read the clock for long, and one that sleeps may not have said so.
  Hold AskActive() {
    Hold hold = Hold::kNothing;
    for (uint32_t left = SlotsUsed(*page_); left > 0; --left) {
      const uint32_t slot = turn_ = (turn_ + 1) % SlotsUsed(*page_);
      SystemThread* const thread = csnake_has_bit(page_->active, slot) != 0 ? OwnerOf(slot) : nullptr;
      if (thread == nullptr) continue;
      const Doing doing = SystemThreads::Ask(*thread);
      if (doing == Doing::kRuns) return Charge(*thread);
      if (TakesRealTime(doing)) {
        hold = Hold::kDisk;
        continue;
      }
      if (WaitsInGo(*page_, slot)) {
        if (const auto why = WhyReal(NoteGoWait(*page_, slot, *thread, doing)); !why.empty())
          follows_.Refuse(*thread, std::string(why));
        continue;
      }
      const int64_t state = Load(page_->deadline_ns[slot]);
      // Mostly it waits for the mutex of its condition, and will never say so. So it is asked again after a yield.
      if (doing == Doing::kSleeps && state == CSNAKE_WOKEN) {
        Signal(slot, *thread, state, CSNAKE_WOKEN_TWICE);
        continue;
      }
      // A wait in real time does harm only if the clock jumps meanwhile. The relay answers a name look-up before that.
      if (doing == Doing::kSleeps && Load(page_->slot[slot].waits) == 0 && follows_.WaitsInRealTime(*thread))
        unchecked_ns_ = kNever;
      csnake_clear_bit(page_->active, slot);
    }
    return hold;
  }

  Hold Charge(SystemThread& thread) {
    if (thread.IsSupervisor()) return Hold::kWork;
    const int64_t total_ns = SystemThreads::ProcessorNs(thread);
    if (const int slot = csnake_find_slot(page_.get(), thread.id); slot >= 0)
      csnake_charge(page_.get(), slot, total_ns);
    else if (total_ns > thread.charged_ns)
      csnake_advance(page_.get(), total_ns - std::exchange(thread.charged_ns, total_ns));
    return Hold::kWork;
  }

  // The disk and the kernel's timers take real time. What the system worked meanwhile is charged already.
  Hold Pace(Hold hold) {
    if (hold == Hold::kDisk || hold == Hold::kNetwork) {
      const int64_t idle_ns = (RealNs() - mark_.real_ns) - (NowNs() - mark_.simulated_ns);
      const int64_t by_ns = std::clamp<int64_t>(idle_ns, 0, kJumpErrorMaxNs);
      std::atomic_ref(page_->now_ns).fetch_add(by_ns);
      (hold == Hold::kDisk ? use_.disk_ns : use_.network_ns) += by_ns;
      if (hold == Hold::kDisk) naps_from_ns_ = NowNs() + kDiskQuietNs;
    }
    Mark();
    return hold;
  }

  int64_t UncheckedAllNs() const { return std::ssize(threads_) * kUncheckedEachNs; }
  bool TrustsYields() const { return clean_checks_ >= kChecksToTrust && UncheckedAllNs() > kJumpErrorMaxNs; }

  // No scheduler leaves a core idle while a thread can run there, and the keeper preempts none when it wakes up. So all
  // threads wait if it is back at once. That costs the same for any number of them. But it does not show a thread that
  // has woken up without a word and then waits for the disk, so the kernel is asked whether there is any.
  bool NapsAlone(int64_t now_ns) {
    CallObservers();
    loopback_.Flush();
    const int64_t begin_ns = RealNs();
    std::this_thread::sleep_for(std::chrono::nanoseconds(kNapNs));
    if (NowNs() != now_ns) clean_checks_ = 0;
    return RealNs() - begin_ns < kLateNapNs && !SystemThreads::MayAwaitDisk();
  }

  // To ask hundreds of threads takes longer than their work. Where yields have proved to let them run, each short step
  // has a yield of its own, and the kernel is asked less often.
  void Jump(int64_t now_ns, int64_t to_ns, bool has_yielded) {
    const bool trusts_yields = has_yielded && TrustsYields();
    const int64_t bound_ns = trusts_yields ? std::min(kUncheckedMaxNs, kTrustTimes * UncheckedAllNs())
                                           : std::min(kJumpErrorMaxNs, UncheckedAllNs());
    if (trusts_yields && unchecked_ns_ + (to_ns - now_ns) <= bound_ns)
      to_ns = std::min(to_ns, now_ns + kJumpErrorMaxNs);
    paused_.Take(threads_, *page_);  // Otherwise each attempt of each client would have all threads asked.
    const bool must_ask = unchecked_ns_ >= kNever || WatchesSocket();
    const bool checks = must_ask || unchecked_ns_ + (to_ns - now_ns) > bound_ns;
    const bool may_nap =
        trusts_yields && !must_ask && now_ns >= naps_from_ns_ && to_ns - asked_ns_ <= kUnaskedTimes * bound_ns;
    const bool asks = checks && !(may_nap && NapsAlone(now_ns));
    if (trusts_yields && !checks && to_ns - observed_ns_ > UncheckedAllNs()) CallObservers();
    if (const Hold hold = asks ? Check(now_ns) : Hold::kNothing; hold != Hold::kNothing) {
      if (has_yielded && unchecked_ns_ < kNever && NowNs() == now_ns) clean_checks_ = 0;
      // A charge moves the clock too, and must not pass for a thread that has run during the check.
      if (hold == Hold::kWork) Charge(*threads_.Find(last_runner_));
      unchecked_ns_ = kNever;
      Pace(hold);
      if (NowNs() < to_ns) Sleep(false);
      return;
    }
    // A program that has filled its pipe again since then waits for the keeper, and not for a deadline.
    if (std::exchange(has_made_room_, false)) to_ns = std::min(to_ns, now_ns + kPrintNs);
    if (asks) follows_.LookForRawWaits(to_ns);
    if (!Replace(page_->now_ns, now_ns, to_ns)) return;  // A thread has run.
    unchecked_ns_ = checks ? 0 : unchecked_ns_ + (to_ns - now_ns);
    jumped_ns_ += to_ns - now_ns;
    if (asks) asked_ns_ = now_ns;
    clean_checks_ += checks && has_yielded ? 1 : 0;
    ++use_.jumps;
    Mark();
  }

  // While the keeper is preempted, a thread that it has still to ask may wake one that it has asked.
  Hold Check(int64_t now_ns) {
    CallObservers();
    if (!has_outsider_) ExcuseGoPeer(*page_, threads_);
    has_outsider_ = Load(page_->refusal) != 0;
    loopback_.Flush();
    for (int checks = 1;; ++checks) {
      const int64_t preemptions = Preemptions();
      has_lost_ |= threads_.Discover();
      if (const Hold hold = AskAll(); hold != Hold::kNothing) return hold;
      if (NowNs() != now_ns) return Hold::kNothing;  // The jump fails by itself.
      if (Preemptions() == preemptions || checks == kChecksWhenPreempted) break;
    }
    threads_.NoteAllSleep();
    if (std::exchange(has_lost_, false))
      for (uint32_t slot = 0; slot < SlotsUsed(*page_); ++slot)
        if (Load(page_->slot[slot].thread) != 0) OwnerOf(slot);
    return AwaitsPackets() ? Hold::kNetwork : Hold::kNothing;
  }

  // kWork: `last_runner_` can run.
  Hold AskAll() {
    if (SystemThread* const last = threads_.Find(last_runner_); last && SystemThreads::Ask(*last) == Doing::kRuns)
      return Hold::kWork;
    Hold hold = Hold::kNothing;
    standing_.clear();
    std::vector<SystemThread*> sleepers;
    auto& all = threads_.all();
    for (auto at = all.begin(); at != all.end();) {
      SystemThread& thread = at->second;
      const Doing doing = SystemThreads::Ask(thread);
      if (doing == Doing::kRuns) return last_runner_ = thread.id, Hold::kWork;
      if (TakesRealTime(doing)) hold = Hold::kDisk;
      if (doing == Doing::kSleeps && thread.id == thread.process && !thread.IsSupervisor()) sleepers.push_back(&thread);
      if (doing == Doing::kStands && thread.id == thread.process) standing_.insert(thread.id);
      has_lost_ |= doing == Doing::kGone;
      at = doing == Doing::kGone ? all.erase(at) : std::next(at);
    }
    // Only now, since a process that is still being loaded may wait for the relay.
    for (SystemThread* const process : sleepers) follows_.LookAtProcess(*process);
    use_.threads = all.size();
    return hold;
  }

  // Each connect takes a place, and mostly gives it back at once.
  bool WatchesSocket() const {
    const std::span used(page_->watched, WatchedUsed(*page_));
    return std::ranges::any_of(used, [](const uint64_t& inode) { return Load(inode) != 0; });
  }

  bool AwaitsPackets() {
    paused_.Update(standing_, threads_, *page_);
    const uint32_t used = WatchedUsed(*page_);
    std::set<uint64_t> inodes(page_->watched, page_->watched + used);
    inodes.erase(0);
    const int64_t begin_ns = RealNs();
    if (!inodes.empty() && !pacer_.IsDue(begin_ns)) return true;
    std::optional<std::set<uint64_t>> awaiting = std::set<uint64_t>();
    for (const auto& [id, thread] : threads_.all()) {
      if (inodes.empty() || thread.IsSupervisor() || id != thread.process) continue;
      awaiting = AwaitingResend(id, inodes);
      if (awaiting) break;
    }
    if (!awaiting) follows_.RefuseSystem("/proc does not list its sockets");
    for (uint64_t& inode : std::span(page_->watched, used))
      if (const uint64_t one = Load(inode); inodes.contains(one) && !(awaiting && awaiting->contains(one)))
        Replace(inode, one, 0);
    if (awaiting && !awaiting->empty()) return pacer_.NoteOwed(begin_ns, RealNs()), true;
    pacer_ = {};
    Store(page_->watched_used, 0);
    for (uint32_t i = 0; i < used; ++i)  // A thread may have run meanwhile.
      if (Load(page_->watched[i]) != 0) csnake_raise_to(&page_->watched_used, i + 1);
    return false;
  }

  void CallObservers() {
    observed_ns_ = NowNs();
    std::erase_if(observers_, [&](const std::weak_ptr<Observer>& one) {
      const std::shared_ptr<Observer> observer = one.lock();
      if (observer && (*observer)(observed_ns_)) has_made_room_ = true;
      return !observer;
    });
  }

  const std::string file_;
  const ClockLibrary library_;
  const Page page_;
  const Core core_;
  const Loopback loopback_;
  const int64_t begin_ns_ = RealNs();
  SystemThreads threads_;
  FollowCheck follows_;
  std::vector<std::weak_ptr<Observer>> observers_;
  struct {
    int64_t real_ns, simulated_ns;
  } mark_{};                  // The last jump or look.
  int64_t unchecked_ns_ = 0;  // The sum of the jumps since all threads were found to wait.
  int64_t clean_checks_ = 0;
  int64_t asked_ns_ = 0;  // When each thread was asked last.
  int64_t naps_from_ns_ = 0;
  int64_t observed_ns_ = 0;
  bool has_made_room_ = false;  // An observer has, since the last jump.
  TablePacer pacer_;
  std::set<pid_t> standing_;  // Processes, as of the last AskAll().
  PausedListeners paused_;
  int64_t shared_until_ns_ = 0;
  int64_t jumped_ns_ = 0;
  uint32_t turn_ = 0;
  pid_t last_runner_ = 0;
  bool has_outsider_ = false;  // A refusal stands that no Go program explains.
  bool has_lost_ = false;      // A slot may be that of a thread which has ended.
  ClockUse use_;
};

}  // namespace

Result<std::shared_ptr<SimulatedClock>> SimulatedClock::Make(const std::string& directory, const std::string& root) {
  auto library = ClockLibrary::Find(CSNAKE_SIMULATED_LIBRARY, "simulated time needs", directory);
  if (!library) return std::unexpected(library.error());
  RaiseFileLimit();
  auto threads = SystemThreads::Make();
  if (!threads) return std::unexpected(threads.error());
  std::error_code error;  // The memory map of a process has the path without links.
  const std::string file = std::filesystem::weakly_canonical(directory, error) / "clock";
  auto page = MakeSharedPage<csnake_simulated>(error ? directory + "/clock" : file, kTicksAt);
  if (!page) return std::unexpected(page.error());
  return std::make_shared<Keeper>(file, *std::move(library), root, *std::move(page), *std::move(threads));
}

int64_t NowNsOn(const SimulatedClock* clock) { return clock != nullptr ? clock->NowNs() : RealNs(); }

void RestUntilOn(SimulatedClock* clock, int64_t end_ns) {
  if (clock != nullptr)
    clock->RunUntil(end_ns);
  else
    std::this_thread::sleep_until(std::chrono::steady_clock::time_point(std::chrono::nanoseconds(end_ns)));
}

}  // namespace csnake::runner
