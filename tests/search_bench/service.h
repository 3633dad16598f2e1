// tests/search_bench/service.h — what a generated system does from step to step. Its queues hold fluid.
//
//   load => the leader's queue => a cache => the queue of its misses        the leader => copies => the other members
#pragma once

#include <deque>
#include <vector>

#include "machine.h"

namespace csnake::search_bench {

inline constexpr double kStepS = 0.2;

class Service {
 public:
  // `instance` chooses the leader and the noise.
  Service(const Blueprint& blueprint, double rate, uint64_t instance);
  void Step();
  void Restart(size_t member);
  double LagS() const;
  Loops TurnedSince(double since_s) const;  // The planted loops that have thrown work away.

  std::vector<Machine> machines;
  double spike = 1;
  double age_s = 0;
  double served = 0;
  uint64_t held = 0;
  uint64_t paid = 0;
  std::array<double, kChores + 1> logged = {};

 private:
  struct Use {
    Meter* meter = nullptr;
    double times = 0;
    double own_s = 0;        // Of a loop: what it takes without a cost.
    bool is_cached = false;  // The page cache serves requests. Copies and the misses of a cache are of cold data.
  };
  struct Job {
    double own_s = 0;
    std::vector<Use> uses = {};
  };
  struct Queue {
    std::deque<std::pair<double, double>> waiting;  // Since when, and how many.
    double given_up = 0;
    double again = 0;
  };
  struct Recovery {
    double silent_s = 0;
    double left = 0;  // Of 1.
    double lasted_s = 0;
    double lag_s = 0;
  };

  bool Runs(size_t member, Part part) const;
  Job JobOf(Part part, size_t member, double own_s, double items, double kb);
  void Lead(size_t member);
  double Do(const Job& job, double most, bool yields = false);
  bool Check(Meter& check, bool is_due, double times = 1);
  bool Expires(Meter& check, double left_s, double times = 1);
  bool GivesUp(Part part, size_t member, double waited_s, double times = 1);
  void Log(Part part, size_t member, double times);
  double Serve(Part part, size_t member, Queue& queue, const Job& job, double arrived);
  void Follow(size_t member, double written);
  void Elect();
  void DoChores(size_t member);

  const Blueprint& blueprint_;
  double rate_;
  Dice dice_;
  size_t leader_ = 0;
  Job request_, miss_, takeover_;
  std::vector<Job> applies_, copies_, ticks_;
  Queue requests_, misses_;
  double cached_ = 1;
  bool is_gossiping_ = false;
  std::vector<Recovery> followers_;
  Recovery election_;
  std::array<double, kLoops.size()> turned_s_ = {};
};

}  // namespace csnake::search_bench
