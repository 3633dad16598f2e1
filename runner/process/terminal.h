// runner/process/terminal.h — a terminal for a program's standard output, whose text is appended to a file.
//
// C, Python and others hold back what they print into a file until some kilobytes have come together, but pass each
// line on to a terminal. This works for static programs and through shells, which a preloaded library would not.
// The terminal is nobody's controlling one, so it sends no signal, and it changes no byte.
// A pipe is emptied in the same way. Unlike a file, it loses nothing when a program opens /dev/stderr anew.
//
// Threads: it has one of its own, which empties the terminal so that the program does not wait. With a simulated clock
// the keeper does that instead, since it would jump over the thread. Drain() may be called from any.
#pragma once

#include <memory>
#include <mutex>
#include <string>
#include <thread>

#include "runner/intercept/keeper/simulated_clock.h"

namespace csnake::runner {

class Terminal {
 public:
  // Null where the system gives none, as in a container without /dev/pts, or `file` cannot be appended to.
  static std::unique_ptr<Terminal> Open(const std::string& file, SimulatedClock* clock = nullptr);
  static std::unique_ptr<Terminal> OpenPipe(const std::string& file, SimulatedClock* clock);  // It has no path().
  ~Terminal();
  Terminal(const Terminal&) = delete;
  Terminal& operator=(const Terminal&) = delete;

  // What the program opens, or inherits, as its output.
  const std::string& path() const { return path_; }
  int reading_end() const { return master_; }
  int writing_end() const { return slave_; }
  // Returns when all that was printed so far is in the file.
  void Drain();

 private:
  Terminal() = default;
  bool CopyInto(const std::string& file, SimulatedClock* clock);
  void Pump();
  size_t Copy(bool whole_lines);  // Returns the bytes that came.

  int master_ = -1;
  int slave_ = -1;  // Kept open, or the master would report a hang-up whenever no program has it.
  int file_ = -1;
  int stop_ = -1;  // An eventfd.
  std::string path_;
  std::mutex mutex_;
  std::string begun_;  // Of a line that has no end yet.
  std::thread pump_;
  std::shared_ptr<SimulatedClock::Observer> observer_;
};

}  // namespace csnake::runner
