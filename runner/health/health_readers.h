// runner/health/health_readers.h — from the lines that a load prints to its rate at that moment.
//
//   config::Soak => MakeHealthReader() => Take(the lines since the last look) => a rate, or none yet
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>

#include "config/config.h"
#include "model/status.h"

namespace csnake::runner {

// Threads: one at a time.
class HealthReader {
 public:
  virtual ~HealthReader() = default;

  // The rate for the time that `lines` cover; `at_ns` is when the last was printed. Nothing when they tell none.
  // Errors: kInvalidArgument  the numbers cannot be read, or are no rates; the message quotes a line and says what to
  //                           change.
  virtual model::Result<std::optional<double>> Take(std::span<const std::string> lines, int64_t at_ns) = 0;
  // The lines to come are those of a load that was started again.
  virtual void Restart() {}
  // So many servers are gone for good.
  virtual void NoteKilled(size_t /*servers*/) {}
  // Whether it adds up its sources by itself.
  virtual bool IsWhole() const { return false; }
  // How many lines have told a rate or a total since the last call. Their pace shows whether a source is silent.
  uint32_t TakeReports() { return std::exchange(reports_, 0); }
  // Why lines that matched have given no rate, in whole sentences; empty when none has matched.
  virtual std::string Doubt() const { return ""; }

 protected:
  void CountReports(size_t lines) { reports_ += static_cast<uint32_t>(lines); }

 private:
  uint32_t reports_ = 0;
};

// For `health` of the soak, whichever form it has.
std::unique_ptr<HealthReader> MakeHealthReader(const config::Soak& soak);

// For the name of a config::LoadTool; null for any other. In load_tool_readers.cc.
std::unique_ptr<HealthReader> MakeLoadToolReader(const std::string& tool);

}  // namespace csnake::runner
