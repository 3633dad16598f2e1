// gate/rules/result.h — the verdict on a whole build, as reports show it. No character in its texts is markup.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/findings/basis.h"

namespace csnake::gate {

enum class Ending : uint8_t { kPass, kFail, kInconclusive };

// A bound that a trial exceeded.
struct Overrun {
  model::SoakSetup setup = {};
  std::string event = {};
  int64_t length_ns = 0;     // Of the event.
  bool is_downtime = false;  // Otherwise the bound is on the recovery time.
  int64_t bound_ns = 0;
};
using Overruns = std::vector<Overrun>;

// A demand of the project that the build does not meet. It fails the build.
struct Violation {
  std::string kind = {};     // "guard", or the key of a bound: "unavailable", "back".
  std::string subject = {};  // The guard's finding, or "soak raft, event pause a".
  std::string words = {};
  // Of a bound: so many trials of so many exceeded it, and the worst took `measured_ms` or more.
  int with = 0, with_of = 0;
  int64_t bound_ms = 0, measured_ms = 0;

  std::string Name() const { return kind + ": " + subject; }  // The same in every build.
};

struct GateResult {
  // A trigger after which a system stayed down, and which no finding explains.
  struct StayedDown {
    std::string soak = {};
    std::string trigger = {};
    std::string process = {};
    int64_t stayed_ms = 0;
    std::string words = {};   // "soak writers stayed down after 600 ms of ...".
    std::string damage = {};  // Its id; empty: fresh systems have not decided what it is.
    bool fails = false;       // It fails the build.
    bool is_new = false;      // It is damage that neither the baseline file nor a decision covers.
  };

  Ending ending = Ending::kInconclusive;
  std::string sentence = {};  // "PASSED: ...", on one line.
  // What had to be checked and was not. An inconclusive verdict has at least one; a build that fails may have some.
  std::vector<std::string> gaps = {};
  std::vector<StayedDown> stayed_down = {};
  std::optional<model::Basis> basis = {};  // Absent: no campaign was judged.
  std::vector<Violation> violations = {};
};

}  // namespace csnake::gate
