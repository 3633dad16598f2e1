// settings.h: the command line of the programs of a fleet. All get the settings of the fleet, and each the ports that
// it needs.
#ifndef FRONTCACHE_SOAK_SETTINGS_H_
#define FRONTCACHE_SOAK_SETTINGS_H_

#include <optional>
#include <stdexcept>
#include <string>

#include "options.h"

namespace frontcache::soak {

struct UsageError : std::invalid_argument {
  using std::invalid_argument::invalid_argument;
};

// What users ask for: requests of each kind per second, of all front-ends together.
struct Load {
  const char* name;
  int pages;
  int feeds;
  int reports;
  int commits;
  int sum() const { return pages + feeds + reports + commits; }
};

struct Settings {
  Settings();

  Load load;
  std::optional<double> rate;  // Requests per second, in the shares of `load`; without it, as many as `load` has.
  bool all_round = false;      // The front-ends differ, so that each way to work is in use.
  size_t threads = 16;         // Of a front-end.
  std::optional<Millis> patience = Millis(200);  // Who waits longer has not been served well.
  int front_ends = 3;
  int followers = 0;          // Of the cache.
  bool keep_sessions = true;  // Else a front-end opens a session with the database for each request.
  Options options;

  // Of one program.
  uint16_t port = 0;        // Where it listens.
  uint16_t cache_port = 0;  // Of the cache that it asks, or follows.
  uint16_t database_port = 0;  // For `soak`: the servers are running already.
  uint16_t follower_port = 0;  // Of a follower that one front-end of an all-round load asks.
  std::string table;  // The file of the database.
};

std::string UsageOfFleet();

// Throws UsageError, which says what is wrong.
Settings Parse(int argc, char** argv);

}  // namespace frontcache::soak

#endif  // FRONTCACHE_SOAK_SETTINGS_H_
