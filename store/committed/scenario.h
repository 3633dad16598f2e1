// store/committed/scenario.h — what a committed file says of a trial: its soak, its trigger and its condition.
//
// A site changes its id when its function is renamed or its text is edited. So these types name places in the source,
// which people and later builds recognise. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "model/disturb/stress.h"
#include "model/trials/soak.h"

namespace csnake::store {

// It has no line number, so it stays when code moves.
struct Place {
  std::string function = {};
  std::string file = {};
  std::string text = {};
  auto operator<=>(const Place&) const = default;
};

// A soak of csnake.yml under one choice of its `vary` settings, or else a held test.
struct SoakKey {
  std::string name = {};
  std::map<std::string, std::string> settings = {};
  std::string held_test = {};
  auto operator<=>(const SoakKey&) const = default;
};

// An event, or else the place of a fault. A control has neither.
struct TriggerKey {
  std::string event = {};
  std::optional<Place> place = {};
  auto operator<=>(const TriggerKey&) const = default;
};

// As in model::Trigger. The program has no folder, because the file is read in other checkouts.
struct ProcessKey {
  std::string program = {};  // Empty: the first process that reaches the fault.
  int instance = 0;
  auto operator<=>(const ProcessKey&) const = default;
};

// The scenario of an outage: how much it takes until the system stays down.
struct Margin {
  SoakKey soak = {};
  TriggerKey trigger = {};
  ProcessKey process = {};
  int64_t survived_ms = 0;  // The longest trigger that was survived; 0: none.
  int64_t stayed_ms = 0;    // The shortest that was not.
  // A call may be slowed and may fail, so its place does not tell the kind. Absent: an event, or the file does not say.
  std::optional<model::Kind> fault = {};
  bool operator==(const Margin&) const = default;
};

struct Condition {
  int64_t rate = 0;  // These five are as in model::Condition.
  std::optional<Place> slowed = {};
  std::string slowed_in = {};
  int64_t cost_ns = 0;
  int64_t recovery_ns = 0;
  int64_t level = 0;   // Of an outage the lowest that stayed down (model::Vulnerability).
  double share = 0;    // The level as a share of the capacity; 0: there is no capacity, or it is not known.
  bool rough = false;  // The search for the level was cut short.
  model::Clock clock = model::Clock::kReal;    // Of its trials.
  std::map<std::string, int64_t> scales = {};  // Without a cost, `level` is that of the first, and has no share.
  bool operator==(const Condition&) const = default;
};

SoakKey SoakKeyOf(const model::SoakSetup& setup);
ProcessKey ProcessKeyOf(const model::Trigger& trigger);

// The first three are frozen, because the ids of permanent failures are hashes of them.
std::string ToText(const Place& place);         // "relay::Relay::Drain (src/relay.cc): while (!queue_.empty()) {"
std::string ToText(const SoakKey& soak);        // "soak writers, replicas 3", "held test many".
std::string ToText(const TriggerKey& trigger);  // "event restart", or its place.
std::string ToText(const ProcessKey& process);  // "2 of server"; empty without a program.

// Committed files write a place as ToText() does.
std::optional<Place> PlaceFromText(const std::string& text);

// The kind of stress that a slowed place stands for; null for a place in code.
const disturb::Stress* StressAt(const std::optional<Place>& place);

}  // namespace csnake::store
