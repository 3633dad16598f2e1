// gate/times.h — has a recovery become clearly slower than in the baseline file?
//
//   the resilience matrix => TimesOf() => the baseline file => CheckTimes() => a violation, a note, a gap, or nothing
//
// Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/survival.h"

namespace csnake::gate {

struct Judgement;

inline constexpr std::string_view kSlowerRecovery = "slower-recovery";  // The rule in gate.fail_on.

// One cell of the matrix in which instances recovered.
struct EventTimes {
  std::string soak = {};
  std::string event = {};
  int64_t length_ms = 0;
  std::optional<int64_t> downtime_ms = {};
  int64_t recovery_ms = 0;

  bool operator==(const EventTimes&) const = default;
};

std::vector<EventTimes> TimesOf(std::span<const model::Survival> soaks);

void CheckTimes(std::span<const EventTimes> before, std::span<const EventTimes> now, Judgement& judgement);

}  // namespace csnake::gate
