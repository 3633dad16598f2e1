// runner/health/load_warnings.h — what a load prints about the weaknesses of its own test.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace csnake::runner {

class LoadWarnings {
 public:
  // `text` is new output of examples/csnake_load.py or of k6.
  void Read(std::string_view text) {
    if (text.contains(" requests expired unsent"))
      passing_ =
          "requests expired before the load could send them, which may hide a retry storm: raise or remove its "
          "--clients, and give its driver a timeout";
    if (text.contains("dropped_iterations,"))
      passing_ =
          "k6 dropped iterations because all its virtual users were busy, which may hide a retry storm: raise "
          "maxVUs, and give its requests a timeout";
    if (text.contains("warning: nothing checks the writes"))
      lasting_ = "the load has a `read`, but no write is checked: let `verify` run the load with --verify";
  }

  // Adds the warnings since the last call. A warning that the load prints only at its start holds for every trial.
  void MoveTo(std::vector<std::string>& remarks) {
    if (!passing_.empty()) remarks.push_back(std::exchange(passing_, {}));
    if (!lasting_.empty()) remarks.push_back(lasting_);
  }

 private:
  std::string passing_, lasting_;
};

}  // namespace csnake::runner
