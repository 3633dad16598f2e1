// tests/search_bench/blueprint.h — a system that is drawn from a seed, with its csnake.yml and its sites.
#pragma once

#include <array>
#include <bitset>
#include <cstdint>
#include <random>
#include <string>

#include "config/config.h"
#include "model/code/site.h"
#include "model/runs/activity.h"

namespace csnake::search_bench {

// Its numbers are the same with every standard library.
class Dice {
 public:
  explicit Dice(uint64_t seed) : random_(seed) {}
  size_t Below(size_t end) { return random_() % end; }
  bool OneIn(size_t times) { return Below(times) == 0; }
  double Between(double least, double most);  // Each order of magnitude is as likely.

 private:
  std::mt19937_64 random_;
};

// Each has a thread. All but the last can hold a sustaining loop.
enum Part : uint8_t { kRetry, kResync, kElection, kCache, kChores };
inline constexpr std::array kLoops = {kRetry, kResync, kElection, kCache};
inline constexpr std::array kLoopNames = {"retry", "resync", "election", "cold cache"};
using Loops = std::bitset<kLoops.size()>;

enum Sight : uint8_t { kHooks, kNoHooks, kOpaque };
inline constexpr std::array kSightNames = {"hooks", "no hooks", "opaque"};

// The sites of a part. Each of the first three loops calls the next, and all parts share the third.
enum Point : uint8_t {
  kDispatch,
  kWork,
  kHelper,
  kSilence,     // A time-out that begins a recovery.
  kLine,        // The time-out or limit that throws work away.
  kSecondLine,  // It does the same in another layer.
  kPassesOn,    // The caller of kLine, which acts on it.
  kBystander,   // Up to kVersion they fire with kLine, and change nothing.
  // Of the chores. It compares a message's version, and looks like a limit that always fires. Its ablation drops the message.
  kVersion = kBystander + 9,
  kPoints,
};

struct Design {
  bool exists = false;
  double timeout_s = 0;
  double room = 0;  // The loop can sustain itself once its work is so many times slower.
  model::Activity through = model::Activity::kProcessor;
  bool has_buffer = false;  // Its line is a limit, which the configured rate fills in `timeout_s`.
  bool has_second_line = false;
  size_t bystanders = 0;
};

// With this room a loop needs no stress. A cache warms up until the first misses are late.
inline constexpr std::array kLittleRoom = {0.6, 0.6, 0.6, 0.15};

struct Blueprint {
  uint64_t seed = 0;
  Sight sight = kHooks;
  Loops loops = {};  // The repaired twin has none.
  std::array<Design, kLoops.size()> parts = {};
  size_t members = 1;
  double rate = 0;
  double attempts = 0;
  double data_kb = 0;
  double onset_s = 0;          // A member waits so long before it copies the data.
  double ages_s = 0;           // From this age on it has checkpoints and a harmless limit; 0: never.
  bool keeps_backlog = false;  // It serves requests that were given up, so it recovers slowly even without retries.
  // At twice its rate, its saves fill the disk from this age on, and it serves nothing any more; 0: never.
  double outgrows_s = 0;
  bool gossips = false;  // After a restart its members exchange messages for good, which harms nothing.
  double start_s = 0;    // Of real time.
  double speed = 1;      // Of simulated time.
};

// Any twelve seeds in a row have each loop with each sight.
Blueprint Draw(uint64_t seed);
Blueprint Repaired(Blueprint blueprint);

config::Config LoadConfig(const std::string& text);  // Of a csnake.yml.
config::Config ConfigOf(const Blueprint& blueprint);
model::Catalogue CatalogueOf(const Blueprint& blueprint, const config::Soak& soak);
model::SiteId SiteOf(size_t part, size_t point);
std::array<model::FunctionId, 2> CallersOf(size_t part, size_t point);

}  // namespace csnake::search_bench
