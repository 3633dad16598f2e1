// soak/axes/cost.h — what the axes of a steady cost and of a slowed recovery share. A level is the cost of one iteration.
#pragma once

#include "soak/axes/axis.h"

namespace csnake::soak {

class Cost : public Axis {
 public:
  using Axis::Axis;

  std::optional<int64_t> LevelOf(const Scenario& scenario) const final;
  Scenario At(int64_t level) const final;
  int64_t Least() const final;

 protected:
  model::Vulnerability Today() const;  // What trials without this cost have shown of the slowed work.
  // The longer of two times: that of the extra work which the trigger brings without the cost, and the recovery at the
  // next lower cost, in proportion.
  int64_t CatchUpNs() const;
};

}  // namespace csnake::soak
