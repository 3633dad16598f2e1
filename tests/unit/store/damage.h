// The ways in which a cache, a copy or a disk damages one file.
#pragma once

#include <functional>
#include <optional>
#include <random>
#include <string>
#include <vector>

namespace csnake::store {

struct Victim {
  std::string bytes;    // Not empty.
  std::string older;    // The file of its kind in an earlier state of the campaign.
  std::string foreign;  // The file of its kind in another campaign.
};

struct Damage {
  std::string name;
  std::function<std::optional<std::string>(const Victim&, std::mt19937&)> apply;  // Absent: the file is deleted.
};

std::vector<Damage> AllDamage();

}  // namespace csnake::store
