// soak/tipping_point.h — which length of a trigger is tried next, to find where survival ends?
//
//   a length that stayed => Next() => trial => Add() => Next() => ... => recovered_ns(), stayed_ns()
//
// Bisection on a logarithmic scale, until the two are at most kTippingRatio apart and each was tried kFresh times with
// the same result. Near the tipping point chance decides: lengths with both results lie between the two. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

namespace csnake::soak {

class TippingPoint {
 public:
  // A trial of this length stayed or recovered.
  void Add(int64_t length_ns, bool stayed);

  // Absent when both are known, or after kTippingTrials.
  std::optional<int64_t> Next() const;

  int64_t recovered_ns() const;  // The longest below all that ever stayed; 0: none.
  int64_t stayed_ns() const;     // The shortest above all that ever recovered; 0: none.
  int trials() const { return trials_; }

 private:
  struct Tried {
    int stayed = 0;
    int recovered = 0;
  };
  std::map<int64_t, Tried> tried_;
  int trials_ = 0;
};

}  // namespace csnake::soak
