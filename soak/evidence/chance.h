// soak/evidence/chance.h — could instances with a trigger have fared so much worse than controls by chance? Pure.
#pragma once

namespace csnake::soak {

// "k of n".
struct Tally {
  int down = 0;
  int of = 0;
};

// A bound on the chance that a trigger without effect ever gives such tallies. It holds however often it is asked, and
// whenever the trials stop. `with` must not count the trial that was picked for its outage.
double SequentialChance(Tally with, Tally without);

// Fisher's exact test. It holds only for one look at trials whose number was fixed beforehand.
double FixedChance(Tally with, Tally without);

}  // namespace csnake::soak
