// model/disturb/trigger.h — the kinds of event. Each has a file in triggers/.
#pragma once

#include <chrono>
#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "model/disturb/cluster.h"

namespace csnake::disturb {

// What the value of its key is.
enum class Takes : uint8_t {
  kCommand,
  kLevel,
  kServers,
  kServersOrProgram,
  kMembers,  // Servers and the load. `to` names the other ends.
};

// What becomes of a victim.
enum class Fate : uint8_t {
  kRuns,
  kStandsStill,  // And so reads none of its requests.
  kRestarts,
  kLosesData,  // It restarts too.
  kStaysAway,
};

// Whether servers get it without an entry in `events`.
enum class Automatic : uint8_t {
  kNever,
  kSearched,  // It is in the required set only if `auto_events` names it.
  kRequired,
  kRequiredOnce,  // Its first event is required, at its first length. The others are searched.
};

// Whom its automatic events strike.
enum class Scope : uint8_t {
  kOne,       // Each role and each server has its own.
  kAllOrOne,  // The same, and before them comes one of all servers.
  kAll,       // All servers at once.
  kAllInTurn,
};

// What a server needs for an event of the kind.
enum class Needs : uint8_t {
  kNothing,
  kPeers,
  kFolder,      // It has a {dir}.
  kName,        // Something calls it by {host:NAME}.
  kOtherBuild,  // Its instance begins with the current build,
  kOldBuild,    // or with the previous one.
};

// An event acts on one target after the other. A kind without victims has one, without a name.
struct Target {
  Member victim = {};
  std::vector<Member> others = {};  // The other ends of its links.
  int level = 0;
  std::vector<Member> victims = {};  // Of the whole event, in their order.
  bool names_others = false;         // The event has `to`.
  int64_t length_ns = 0;
};

struct Levels {
  int least = 0;
  int usual = 0;  // Of the automatic event.
  int most = 0;
};

inline constexpr std::chrono::seconds kBrief{6};  // It outlasts most heartbeats, and takes little time.

struct Trigger {
  const char* name = "";       // Its key in `events`, `auto_events` and JSON.
  std::string_view noun = {};  // In the table of what a system survives.
  Takes takes = Takes::kServers;
  Fate fate = Fate::kRuns;
  Automatic automatic = Automatic::kSearched;
  Scope scope = Scope::kOne;
  Needs needs = Needs::kNothing;
  // Few reports begin with it. So the search tries it after the hardest recoveries, and adds no stress or second fault.
  bool is_rare = false;
  bool is_absence = false;               // It is also tried for an hour, where that is cheap.
  std::chrono::nanoseconds length = {};  // The first that is tried; 0: it has none.
  bool has_one_length = false;           // Its automatic events get no other.
  Levels levels = {};
  bool needs_links = false;
  bool touches_disk = false;
  bool loses_unsynced = false;
  bool moves_clock = false;
  bool takes_stress = false;  // A further key names the stress, which decides about links and disk.
  // It is called at the beginning, and for a kind with a length again at the end.
  model::Result<void> (*apply)(Cluster& cluster, const Target& target, bool begins) = nullptr;
  // What proves its effect on a target; null: Cluster::Reached(). `no_effect` says what a count of 0 means.
  uint64_t (*count)(const Cluster& cluster, const Target& target) = nullptr;
  std::string_view no_effect = "it reached no process";

  bool HasLength() const { return length.count() > 0; }
  bool HasVictims() const { return takes >= Takes::kServers; }
  bool SwitchesBuild() const { return needs == Needs::kOtherBuild || needs == Needs::kOldBuild; }
  bool Restarts() const { return fate == Fate::kRestarts || fate == Fate::kLosesData; }
};

// For Trigger::count.
template <Defect kDefect>
uint64_t CountOf(const Cluster& cluster, const Target& target) {
  return cluster.Met(kDefect, target.victim);
}

std::span<const Trigger* const> Triggers();
const Trigger* TriggerNamed(std::string_view name);  // Null when there is none.

}  // namespace csnake::disturb
