// stitcher/internal/core.h — whose work feeds itself? What a finding depends on: clusters.h tells why.
#pragma once

#include <cstdint>
#include <vector>

#include "model/code/site.h"
#include "model/findings/cycle.h"

namespace csnake::stitcher {

// Functions, as hashes of their names: sorted, without repetition, never empty.
using Core = std::vector<uint64_t>;

class Cores {
 public:
  // Keeps references to both.
  Cores(const model::Catalogue& catalogue, const std::vector<model::Edge>& edges)
      : catalogue_(catalogue), edges_(edges) {}

  // Of the loops that are slow in the cycle, or of its errors when none is. `cycle`: indices into the edges.
  Core Of(const std::vector<size_t>& cycle) const;
  Core Of(const std::vector<model::Fault>& faults) const;

  // The injected delays of the cycle; all its injected errors when it has none. Sorted.
  std::vector<model::Fault> FaultsOf(const std::vector<size_t>& cycle) const;

 private:
  const model::Catalogue& catalogue_;
  const std::vector<model::Edge>& edges_;
};

}  // namespace csnake::stitcher
