// report/text/sustaining_loop.h — the loop that sustains an outage, as far as its trials measured it.
//
//   model::Confirmation => SustainingLoopOf() => the findings JSON, the explorer, the drawing, DOT
//
//   trigger => slow work => failure => repeated work
//                  ^--------------------------'
//
// A step without a measurement is left out, and the last arrow leads back only if both a failure and extra work were
// measured. An arrow is proved only by an experiment that changed its cause. Pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "model/code/site.h"
#include "model/trials/soak.h"

namespace csnake::report {

// All text is plain and on one line.
struct SustainingLoop {
  // Without hooks, a log line takes the place of the failure. A loop that does not close ends with the symptom.
  enum class Role : uint8_t { kTrigger, kSlowWork, kFailure, kLogLine, kRepeatedWork, kSymptom };
  struct Node {
    Role role = Role::kTrigger;
    std::string label = {};  // "slow work", "time-out".
    std::string name = {};   // A function, an event, a server's activity, or the text of a log line.
    std::string place = {};  // "src/broker.cc:40"; empty outside of code.
    std::string measured = {};
    std::optional<model::Fault> fault = {};
  };
  struct Arrow {
    size_t from = 0, to = 0;
    bool is_proved = false;  // Otherwise both ends were only observed in the same outage.
    std::string evidence = {};
  };

  std::vector<Node> nodes = {};    // The trigger, then at least one more.
  std::vector<Arrow> arrows = {};  // Arrow i leaves node i. If the last node has an arrow, it leads back to node 1.
  std::string stress = {};         // It stays after the trigger; empty: nothing is injected then.
};

SustainingLoop SustainingLoopOf(const model::Catalogue& catalogue, const model::Confirmation& outage);

// docs/formats.md#findings
nlohmann::ordered_json LoopJson(const SustainingLoop& loop);

}  // namespace csnake::report
