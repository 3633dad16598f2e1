#include "runner/system/relaying.h"

#include "config/soaks/schedule.h"
#include "config/soaks/victims.h"

namespace csnake::runner {

// The library misses the calls that the C library makes by itself. Any server may come to hold a role.
void Relaying::AddNeedsOf(const config::Soak& soak, const config::SoakEvent& event) {
  links |= config::NeedsLinks(event);
  for (const config::Server& server : soak.servers)
    if (config::TouchesDisk(event)) disks.insert(server.name);
  bool has_switched = false;
  for (const config::SoakEvent& fault : config::FaultsOf(event)) {
    const disturb::Trigger& kind = config::KindOf(fault);
    keeps_unsynced |= kind.loses_unsynced;
    skews_clocks |= kind.moves_clock;
    has_previous_build |= kind.needs == disturb::Needs::kOldBuild && !has_switched;
    has_switched |= kind.SwitchesBuild();
  }
}

}  // namespace csnake::runner
