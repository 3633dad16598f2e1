// tests/unit/explorer/world.h — a small project with a campaign: one loop, one exception, and names that would like to
// be markup.
//
//   slow: Drain is slow -> Deliver throws (test Suite.Slow) -> Drain has more to do (test Suite.Retry)
#pragma once

#include <string>

#include "report/explorer/api/snapshot.h"
#include "tests/support/scratch.h"

namespace csnake::explorer {

inline constexpr model::SiteId kLoop{0xa1}, kThrow{0xa2}, kLeftOut{0xa3}, kOutside{0xa4}, kLink{0xa5};
inline constexpr const char* kFinding = "c-0123456789ab";
inline constexpr const char* kMarkup = "</script><script>alert(1)</script>";

class World {
 public:
  World();

  std::string root() const { return scratch_.path().string(); }
  Conclusions conclusions() const;
  std::shared_ptr<const Snapshot> Read() const;
  void AddRun(int repeat) const;  // As another csnake would.

 private:
  void WriteSource() const;
  void WriteCampaign() const;

  support::Scratch scratch_{"explorer"};
};

}  // namespace csnake::explorer
