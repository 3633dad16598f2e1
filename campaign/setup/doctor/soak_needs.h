// campaign/setup/doctor/soak_needs.h — the programs that a soak needs. None of them is started.
#pragma once

#include <string>
#include <vector>

#include "config/config.h"
#include "store/programs/binary_catalogue.h"

namespace csnake::doctor {

// What is wrong with the commands and programs that a soak needs; empty when they are all there.
std::string ProblemOf(const config::Config& config, const config::Soak& soak);

// In which a fault can be made while it runs: those of its own commands, and of `programs`.
std::vector<store::Module> ModulesOf(const config::Config& config, const config::Soak& soak);

}  // namespace csnake::doctor
