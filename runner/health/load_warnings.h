// runner/health/load_warnings.h — what a load prints about its own test: its weaknesses, and what it has sent.
#pragma once

#include <charconv>
#include <cstdint>
#include <memory>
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
          "--clients, and give each wait of its driver a timeout, also that for a connection of its pool";
    if (text.contains("dropped_iterations,"))
      passing_ =
          "k6 dropped iterations because all its virtual users were busy, which may hide a retry storm: raise "
          "maxVUs, and give its requests a timeout";
    if (text.contains("warning: nothing checks the writes"))
      lasting_ = "the load has a `read`, but no write is checked: let `verify` run the load with --verify";
    constexpr std::string_view kSent = " sent/s: ";
    for (size_t at = text.find(kSent); at != std::string_view::npos; at = text.find(kSent, at + 1)) {
      const std::string_view rest = text.substr(at + kSent.size());
      uint64_t requests = 0;
      std::from_chars(std::to_address(rest.begin()), std::to_address(rest.end()), requests);
      sent_ += requests;
    }
  }

  uint64_t sent() const { return sent_; }

  // Adds the warnings since the last call. A warning that the load prints only at its start holds for every trial.
  void MoveTo(std::vector<std::string>& remarks) {
    if (!passing_.empty()) remarks.push_back(std::exchange(passing_, {}));
    if (!lasting_.empty()) remarks.push_back(lasting_);
  }

 private:
  std::string passing_, lasting_;
  uint64_t sent_ = 0;
};

}  // namespace csnake::runner
