// cli/commands/doctor_soaks.h — the part of `csnake doctor` that tries the soaks: its flags, and what it prints of them.
#pragma once

#include <cstdint>
#include <nlohmann/json.hpp>
#include <regex>
#include <string>
#include <vector>

#include "cli/command.h"

namespace csnake::cli {

// What is said of one soak under one choice of its settings.
struct SoakAnswer {
  std::string name;  // "soak writers, replicas 3"
  int exit = kPass;
  bool skipped = false;  // Nothing is known to be wrong, but it was not measured.
  bool warns = false;    // It runs, but a part of it was not checked or cannot be tried.
  std::string summary = {};
  std::string lines = {};  // They follow the summary, indented.
  nlohmann::ordered_json json = nlohmann::ordered_json::object();
};

class SoakTries {
 public:
  void AddFlags(CLI::App& app);
  // Errors: kInvalidArgument  a flag cannot be read.
  model::Result<void> ReadFlags();
  bool MayTry() const { return !skip_; }
  int64_t wait_ns() const { return wait_ns_; }

  // Tries those of `soaks` that the flags choose, one after the other. Interrupts are caught from here on.
  // Errors: kInterrupted; kNothingToTest  --soak matches no soak of `config`; those of doctor::TrySoak().
  model::Result<std::vector<SoakAnswer>> Run(const config::Config& config,
                                             const std::vector<const config::Soak*>& soaks, bool quiet) const;

 private:
  bool skip_ = false;
  std::string only_, wait_ = "30s", budget_ = "3m";
  std::regex chosen_;
  int64_t wait_ns_ = 0, budget_ns_ = 0;
};

}  // namespace csnake::cli
