#include "soak/evidence/chance.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "soak/invariant.h"

namespace csnake::soak {
namespace {

// How often instances stay down with a trigger that has an effect, and without it.
struct Alternative {
  double weight;
  double with;
  double without;
};

// An outage that always comes, ones that come every second or fourth time, and ones on a machine that
// fells a control now and then. The weights add up to 1.
constexpr std::array<Alternative, 5> kAlternatives = {
    {{0.25, 1, 0}, {0.35, 0.5, 0}, {0.25, 0.25, 0}, {0.1, 0.9, 0.1}, {0.05, 0.95, 0.02}}};

double Likelihood(Tally tally, double share) {
  return std::pow(share, tally.down) * std::pow(1 - share, tally.of - tally.down);
}

double Choose(int all, int some) {
  double ways = some <= all ? 1 : 0;
  for (int i = 1; i <= some; ++i) ways = ways * (all - some + i) / i;
  return ways;
}

}  // namespace

// The likelihood under the alternatives, divided by that under the true common share, is a martingale with mean 1. By
// Ville's inequality it ever reaches 1/x with a chance of x at most. The best-fitting share can only lower that ratio.
double SequentialChance(Tally with, Tally without) {
  Invariant(with.down <= with.of && without.down <= without.of, "no more instances stay down than were tried");
  if (with.down * without.of <= without.down * with.of) return 1;
  const Tally all{with.down + without.down, with.of + without.of};
  double effect = 0;
  for (const Alternative& one : kAlternatives)
    effect += one.weight * Likelihood(with, one.with) * Likelihood(without, one.without);
  return std::min(1.0, Likelihood(all, static_cast<double>(all.down) / all.of) / effect);
}

double FixedChance(Tally with, Tally without) {
  const int down = with.down + without.down;
  double ways = 0;
  for (int theirs = with.down; theirs <= down; ++theirs)
    ways += Choose(with.of, theirs) * Choose(without.of, down - theirs);
  return ways / Choose(with.of + without.of, down);
}

}  // namespace csnake::soak
