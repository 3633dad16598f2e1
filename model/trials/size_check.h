// model/trials/size_check.h — whether an outage under a slow device also occurs with more data or load on a faster device.
//
// A slow disk, link, processor or loop only stands in for a larger system. This is the result of testing that claim.
#pragma once

#include <cstdint>
#include <string_view>

#include "model/trials/condition.h"

namespace csnake::model {

// The larger system has so many times the data, load or absence.
inline constexpr int64_t kLargerTimes = 4;

struct SizeCheck {
  enum class Result : uint8_t {
    kHolds,        // The larger system stayed down on a device with which the soak itself recovers.
    kOpen,         // Trials are missing.
    kNoMoreWork,   // The larger system recovered, but nothing shows that it had more of the slowed work.
    kNotPossible,  // The larger system was unhealthy without any trigger, or its trials gave no verdict.
    kDisappears,   // The larger system recovered, so the outage needs a device that is really that slow.
  };

  Result result = Result::kOpen;
  Condition larger = {};           // Of the trials that gave the result.
  bool has_more_load = false;      // Otherwise the load ran for longer first, and an absence lasted longer.
  bool needs_rare_device = false;  // It disappears, and its device is slower than that of a throttled cloud machine.

  bool Holds() const { return result == Result::kHolds; }
  bool Disappears() const { return result == Result::kDisappears; }
  bool operator==(const SizeCheck&) const = default;
};

// "holds", "disappears" or "unchecked".
inline std::string_view ToName(const SizeCheck& check) {
  return check.Holds() ? "holds" : check.Disappears() ? "disappears" : "unchecked";
}

}  // namespace csnake::model
