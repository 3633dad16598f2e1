// tests/search_bench/curves.h — systems of one server whose recovery from a restart follows a drawn curve.
//
// Their truth is known, so they measure how often a gate is wrong.
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>

#include "blueprint.h"
#include "model/clock.h"

namespace csnake::search_bench {

using Curve = std::function<double(double seconds)>;

inline Curve Constant(double value) {
  return [value](double) { return value; };
}

struct Shape {
  Curve usual = Constant(1);  // The share of the requests that is answered, by the age of the instance.
  Curve after = Constant(1);  // From the restart on, that share is multiplied by this one,
  Curve lag = Constant(0);    // and a signal with a bound of 10 has this value.
  double mean_life_s = 0;     // Above 0, each instance also ceases to answer at a random age, whatever is done to it.
  double ends_after_s = 0;    // Above 0, the restarted server ends after so long.
  bool restarts_itself = false;  // It then comes back, and ends again.
  bool logs_work = false;        // From the restart on it writes to its disk, and logs that.
  // Above 0, the soak has a scale that stretches `after`. From this many times today's value on, it never recovers.
  double fails_from_scale = 0;
  bool falls_silent = false;     // From the restart on it sends and receives nothing.
  size_t one_in = 1;             // The restart changes only one instance in so many,
  double struck_from_scale = 0;  // and above 0, only from this many times today's value of a scale on.
  double backlog_s =
      0;  // Above 0, one instance in three answers the requests of so long at once, soon after its start.

  bool HasScale() const { return fails_from_scale > 0 || struck_from_scale > 0; }
};

enum class Answer : uint8_t { kPass, kFail, kNone };

struct Family {
  std::string_view name;
  Answer right;  // kNone: it must not fail, because the trigger is not to blame.
  std::function<Shape(Dice&)> draw;
};

std::span<const Family> Families();
// Their outages strike one instance in three, so a campaign need not see them.
std::span<const Family> RareFamilies();
Shape DrawShape(const Family& family, uint64_t seed);

// The answer of a gate with a modelled quarter of an hour. `story` gets a line for each trial.
Answer GateOn(const Shape& shape, uint64_t seed, model::Clock clock, std::string* story = nullptr);
// Whether an outage is confirmed at any time in so many calls of `csnake soak` on one campaign.
bool IsEverConfirmed(const Shape& shape, uint64_t seed, model::Clock clock, int calls);

struct Reports {
  size_t seen = 0;      // Campaigns in which an instance did not recover.
  size_t reported = 0;  // Of these: they end with a finding or a permanent failure,
  size_t open = 0;      // or with an outage that is not confirmed.
  size_t at_once = 0;   // The first call was enough for the report.
};
// A campaign for each seed. It has one call of `csnake soak` with a modelled quarter of an hour, and up to four more while
// that lists an outage as unconfirmed. `story` gets the trials of each miss.
Reports ReportsOn(const Family& family, uint64_t first, uint64_t count, model::Clock clock,
                  std::string* story = nullptr);

// The conditional findings of a search.
size_t FindingsUnderScales(const Shape& shape, uint64_t seed);

}  // namespace csnake::search_bench
