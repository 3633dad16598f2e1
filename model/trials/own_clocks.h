// model/trials/own_clocks.h — what a trial has shown of clocks that stay real in simulated time.
#pragma once

#include <string>
#include <vector>

namespace csnake::model {

struct OwnClocks {
  std::vector<std::string> suspects = {};  // Each as "bin/server may read the cycle counter (rdtsc)".
  bool is_unchecked = false;               // run.clock insists on simulated time, so no trial compares the clocks.
  std::string difference = {};             // Of a trial in real time: how it differs from those in simulated time.

  std::string RemarkOn(const std::string& suspect) const {
    return suspect + ", which stays real; " +
           (is_unchecked ? "if its timeouts use that, pass --clock real" : "so CSnake makes one trial in both clocks");
  }
  bool operator==(const OwnClocks&) const = default;
};

}  // namespace csnake::model
