// model/trials/window.h — for how long a trial is observed, and how deep its service level dipped meanwhile.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

namespace csnake::model {

// The observation window. All lengths count from the end of the trigger. They are 0 if the system did not start.
struct Window {
  int64_t calm_ns = 0;      // The system has recovered once its service level has been back for this long.
  int64_t patience_ns = 0;  // The observation ends after this long without improvement,
  int64_t horizon_ns = 0;   // and at this time in any case.
  bool is_brief = false;    // The trial explores or explains. Its outage needs a full window to count.

  bool operator==(const Window&) const = default;
};

// Dips are measured over spans of these lengths, or of five values of health if that is longer.
inline constexpr std::array<double, 3> kDipScalesS = {5, 20, 60};
inline constexpr size_t kDipScales = kDipScalesS.size();

// For each scale: the most seconds of service that were lost in any span of that length.
struct Dips {
  using Losses = std::array<double, kDipScales>;
  Losses health = {};   // A second at half of the usual health counts half.
  Losses signals = {};  // A second counts while any signal is out of its bounds.

  bool operator==(const Dips&) const = default;
};

}  // namespace csnake::model
