// soak/run/spare.h — what this machine has to spare for one more system in real time.
//
// jobs.h goes by the trials that have ended, and keeps a reserve for systems that tip over. Most real servers hardly compute,
// and their trials take minutes. So exploring and further systems start one by one, while the machine shows room.
#pragma once

#include <cstdint>

#include "runner/process/pressure.h"

namespace csnake::soak {

// Threads: one at a time.
class Spare {
 public:
  explicit Spare(double cores) : all_(cores) {}

  void Look(int64_t now_ns);
  void Started(int64_t now_ns);            // Of a system. Nothing is spare until its use has shown.
  double cores() const { return cores_; }  // 0 too when memory is short, or the kernel does not tell.

 private:
  double all_;
  runner::PressureMeter meter_;
  int64_t since_ns_ = 0;
  int64_t busy_ns_ = 0;  // Until then.
  double cores_ = 0;
};

}  // namespace csnake::soak
