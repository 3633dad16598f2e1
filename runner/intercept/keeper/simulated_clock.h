// runner/intercept/keeper/simulated_clock.h — one clock for all processes of a system, which jumps when every thread waits.
//
//   Make() => GiveTo(each command) => runner/intercept/clocks/ in its processes => RunUntil(), again and again
//
// The clock advances by the processor time that the system gets, and in step with real time while a thread waits for
// the disk or the kernel owes a packet. Whoever calls RunUntil() is its keeper. Between two calls it stands, so what
// csnake does meanwhile costs the system no time.
//
// Threads: one at a time. Cost: some 10 us for a jump.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "model/status.h"
#include "runner/process/process.h"

namespace csnake::runner {

// The jumps that are made while a thread could run add up to no more than this. They are shorter in a small system. In a
// large one they reach ten times as much if the kernel passes over that thread in ten yields in a row.
inline constexpr int64_t kJumpErrorMaxNs = 10'000'000;

// Where the time of a system went, since its start.
struct ClockUse {
  int64_t simulated_ns = 0;
  int64_t work_ns = 0;     // Of that: processor time of the system,
  int64_t disk_ns = 0;     // waits for the disk,
  int64_t network_ns = 0;  // and waits for packets that the kernel sends again. The rest was jumped over.
  uint64_t jumps = 0;
  size_t threads = 0;  // Now.
};

class SimulatedClock {
 public:
  // It is called with the time, before each long jump and every few milliseconds, for as long as somebody holds it.
  // It returns true if it has made room for a program that may have been waiting to print.
  using Observer = std::function<bool(int64_t now_ns)>;

  // `directory`: one in which the processes of the system may write. `root`: from where programs are named.
  // Errors: kUnavailable  this machine or this installation lacks something; the message is a clause that names it.
  static model::Result<std::shared_ptr<SimulatedClock>> Make(const std::string& directory, const std::string& root);
  virtual ~SimulatedClock() = default;

  virtual void GiveTo(Command& command) = 0;
  // For Process: the processor to which a supervisor must keep, and that one has been started.
  virtual int core() const = 0;
  virtual void AddSupervisor(pid_t pid) = 0;

  virtual int64_t NowNs() const = 0;  // CLOCK_MONOTONIC of the system.
  virtual void RunUntil(int64_t end_ns) = 0;
  // The newest observer is called first, so one that watches a file sees what a later terminal has just put there.
  virtual void Observe(std::weak_ptr<Observer> observer) = 0;

  // The first process that cannot follow, as "bin/server keeps real time, because it is linked statically". Nothing that
  // such a system does can be judged. Empty is the rule.
  virtual std::string Refusal() const = 0;
  // The real timers of the kernel that the system has asked for, as "the system sets TCP_USER_TIMEOUT".
  virtual std::vector<std::string> RealTimers() const = 0;
  virtual ClockUse Use() const = 0;
};

// These two take null for real time.
int64_t NowNsOn(const SimulatedClock* clock);
void RestUntilOn(SimulatedClock* clock, int64_t end_ns);

}  // namespace csnake::runner
