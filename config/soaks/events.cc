#include "config/soaks/events.h"

#include <algorithm>
#include <charconv>

#include "config/input/limits.h"
#include "config/nearest.h"
#include "config/placeholders.h"
#include "config/soaks/recovery.h"
#include "config/soaks/schedule.h"
#include "config/soaks/soak_texts.h"
#include "config/soaks/victims.h"
#include "model/disturb/stress.h"

namespace csnake::config {
namespace {

using disturb::Takes;
using disturb::Trigger;

std::string Quoted(const std::string& text) { return "\"" + input::Excerpt(text) + "\""; }

// "a, b and c".
std::string KindsThat(const auto& test) {
  std::string text;
  for (const Trigger* kind : disturb::Triggers())
    if (test(*kind)) text.append(text.empty() ? "" : ", ").append(kind->name);
  const size_t last = text.rfind(',');
  return last == std::string::npos ? text : text.replace(last, 1, " and");
}

// The keys of any fault, after `keys`.
std::vector<std::string_view> WithFaultKeys(std::vector<std::string_view> keys) {
  keys.insert(keys.end(), {"match", "to", "length", "by", "then"});
  for (const Trigger* kind : disturb::Triggers()) keys.emplace_back(kind->name);
  for (const disturb::Stress* stress : disturb::AllStresses()) keys.push_back(model::ToName(stress->activity));
  return keys;
}

Entry EventEntry(const Config& config, const input::Node& node) {
  return {config, node, "events", WithFaultKeys({"name", "recovery", "repeat", "every"})};
}

int64_t ReadJump(Entry& entry, const Trigger& kind) {
  constexpr int64_t kMostNs = int64_t{3650} * 86'400 * 1'000'000'000;
  if (!entry.Has("by")) return 0;
  if (!kind.moves_clock) entry.Complain("by", "only clock_jump takes it");
  std::string text;
  entry.Text("by", text);
  const bool is_back = text.starts_with('-');
  const int64_t jump_ns = ParseDuration(text.substr(is_back || text.starts_with('+') ? 1 : 0)).value_or(0);
  if (jump_ns <= 0 || jump_ns > kMostNs)
    entry.Complain("by", "expected a duration of up to 3650d, such as 10m or -30s, not " + Quoted(text));
  return is_back ? -jump_ns : jump_ns;
}

void ReadFault(Entry& entry, SoakEvent& event) {
  event.kind = KindsThat([&](const Trigger& kind) { return entry.Has(kind.name); });
  const std::string one = "one of " + KindsThat([](const Trigger&) { return true; });
  if (event.kind.empty()) entry.Complain(Quoted(event.name) + " needs " + one + ", such as restart: build/server");
  if (disturb::TriggerNamed(event.kind) == nullptr)
    entry.Complain(Quoted(event.name) + " takes " + one + ", not " + event.kind);
  if (!entry.End()) return;
  const Trigger& kind = KindOf(event);
  if (kind.takes == Takes::kLevel)
    event.level = ReadWholeNumber(entry, kind.name, kind.levels.least, kind.levels.most);
  else
    entry.Texts(kind.name, kind.HasVictims() ? event.victims : event.run);
  entry.Pattern("match", event.match);
  entry.Texts("to", event.to);
  if (entry.Has("length") && !kind.HasLength())
    entry.Complain("length", "only " + KindsThat([](const Trigger& any) { return any.HasLength(); }) + " have one");
  event.length_ns = ReadEventTime(entry, "length", kShortestFaultNs);
  event.jump_ns = ReadJump(entry, kind);
  ReadStress(entry, event);
  const auto that_take = [](Takes takes) { return KindsThat([&](const Trigger& any) { return any.takes == takes; }); };
  if (!event.match.empty() && kind.takes != Takes::kServersOrProgram)
    entry.Complain("match", "chooses among the processes of " + that_take(Takes::kServersOrProgram) + "; " +
                                event.kind + " has none");
  if (!event.to.empty() && kind.takes != Takes::kMembers)
    entry.Complain("to", "only " + that_take(Takes::kMembers) + " have other ends");
}

model::Result<SoakEvent> ReadEvent(const Config& config, const input::Node& node) {
  Entry entry = EventEntry(config, node);
  SoakEvent event;
  entry.Text("name", event.name);
  if (event.name.empty()) entry.Complain("needs a name, such as name: restart");
  ReadFault(entry, event);
  event.recovery = ReadRecovery(config, entry);
  if (!entry.End()) return std::unexpected(entry.End().error());
  return event;
}

// Empty when each word names somebody.
std::string WhyUnknown(const Soak& soak, const SoakEvent& event, const std::vector<std::string>& words) {
  for (const std::string& word : words) {
    if (soak.servers.empty()) return Quoted(word) + " is none of the soak's servers, since it has no `servers`";
    std::vector<std::string_view> known = VictimNamesOf(soak);
    known.push_back(kAll);
    if (KindOf(event).takes == Takes::kMembers) known.push_back(kLoad);
    if (&word == words.data()) known.push_back(kMajority);
    if (&word == event.victims.data()) known.push_back(kEach);
    if (std::ranges::count(known, word) == 0)
      return Quoted(word) + " is none of the soak's servers" + Suggestion(word, known);
  }
  return "";
}

// A program need not be built yet. Beside roles or counted servers it needs a path, so that a mistyped name shows.
bool MayNameProgram(const Soak& soak, const SoakEvent& event) {
  return KindOf(event).takes == Takes::kServersOrProgram && event.victims.size() == 1 && !event.victims[0].empty() &&
         (event.victims[0].contains('/') || VictimNamesOf(soak).size() == soak.servers.size());
}

void CheckVictims(Entry& entry, const input::Node& node, const Soak& soak, SoakEvent& event) {
  const Trigger& kind = KindOf(event);
  const auto complain = [&](const char* key, const std::string& why) {
    if (!why.empty()) entry.Complain(node[key], "events: " + std::string(key) + ": " + why);
  };
  if (kind.takes == Takes::kLevel && soak.servers.empty()) complain(kind.name, "it needs a soak with `servers`");
  if (!kind.HasVictims()) return;
  const std::string unknown = WhyUnknown(soak, event, event.victims);
  event.of_server = unknown.empty();
  if (!MayNameProgram(soak, event)) complain(kind.name, unknown);
  complain("to", WhyUnknown(soak, event, event.to));
  if (event.of_server && !event.match.empty())
    complain("match", "chooses among the processes of a program, but this names a server");
  const std::vector<SoakEvent> turns = TurnsOf(soak, event);
  if (kind.fate == disturb::Fate::kStaysAway && turns.size() > 1)
    complain(kind.name, "`each` waits for one victim to return before it takes the next, and these do not");
  const auto is_alone = [](const disturb::Target& one) { return one.others.empty(); };
  if (kind.takes == Takes::kMembers && turns.size() == 1 && RolesIn(soak, event).empty() &&
      std::ranges::all_of(TargetsOf(soak, event), is_alone))
    complain(kind.name, "nobody is left for the other end of a link");
}

void ReadFurtherFaults(const Config& config, Entry& of_soak, const input::Node& node, const Soak& soak,
                       SoakEvent& event) {
  constexpr size_t kFaultsMax = 8;
  for (input::Node next = node["then"]; next && of_soak.End(); next = next["then"]) {
    Entry then(config, next, "events: then", WithFaultKeys({"when", "after"}));
    if (event.faults.size() == kFaultsMax) then.Complain("too many faults; the limit is " + std::to_string(kFaultsMax));
    SoakEvent fault{.name = event.name};
    ReadFault(then, fault);
    if (then.End()) CheckVictims(of_soak, next, soak, fault);
    if (then.End() && of_soak.End()) AddFault(then, soak, std::move(fault), event);
    of_soak.Take(then.End());
  }
  if (!of_soak.End()) return;
  Entry entry = EventEntry(config, node);
  ReadRounds(entry, soak, event);
  of_soak.Take(entry);
}

}  // namespace

int ReadWholeNumber(Entry& entry, const char* key, int least, int most) {
  std::string text;
  entry.Text(key, text);
  int number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || end != text.data() + text.size() || number < least || number > most)
    entry.Complain(key, "expected a whole number from " + std::to_string(least) + " to " + std::to_string(most) +
                            ", not " + Quoted(text));
  return number;
}

int64_t ReadEventTime(Entry& entry, const char* key, int64_t least_ns) {
  constexpr int64_t kMillisecond = 1'000'000;
  if (!entry.Has(key)) return 0;
  std::string text;
  entry.Text(key, text);
  const int64_t time_ns = ParseDuration(text).value_or(-1);
  if (time_ns >= least_ns && time_ns <= kLongestEventNs)
    return time_ns / kMillisecond * kMillisecond;  // As guards and baselines have it.
  entry.Complain(
      key, "expected a duration from " + FormatDuration(least_ns) + " to 1h, such as 20s or 2m, not " + Quoted(text));
  return 0;
}

void ReadRoles(Entry& entry, Soak& soak) {
  for (const auto& [name, node] : entry.Members("roles", "{leader: [./leader.sh]}")) {
    if (soak.servers.empty()) entry.Complain("roles", "only a soak with `servers` has roles");
    if (soak.roles.size() == input::kServersMax)
      entry.Complain("roles", "too many; the limit is " + std::to_string(input::kServersMax));
    if (!IsName(name))
      entry.Complain(node, "roles: " + Quoted(name) + " is no name: a letter, then letters, digits, _ and -");
    if (std::ranges::count(VictimNamesOf(soak), name) > 0)
      entry.Complain(node, "roles: " + Quoted(name) + " is the name of a server too");
    if (!entry.End()) return;
    entry.Texts("roles: " + name, node, soak.roles[name]);
  }
}

// Of several victims, one that has what the kind needs will do.
void CheckNeeds(Entry& entry, const Soak& soak) {
  for (size_t i = 0; i < soak.events.size() && entry.End(); ++i)
    for (const SoakEvent& fault : FaultsOf(soak.events[i])) {
      const Trigger& kind = KindOf(fault);
      const auto victims = RolesIn(soak, fault).empty() ? NodesOf(soak, fault.victims) : NodesOf(soak, {});
      const auto lack = [&](const std::string& name) { return WhatIsLacking(soak, *FindServer(soak, name), kind); };
      if (kind.needs != disturb::Needs::kNothing && std::ranges::none_of(victims, &std::string::empty, lack))
        entry.Complain(entry.At("events").Items()[i],
                       "events: " + fault.kind + " cannot strike " + victims.front() + ": " + lack(victims.front()));
    }
}

void ReadEvents(const Config& config, Entry& entry, Soak& soak) {
  if (!entry.Has("events")) return;
  const input::Node list = entry.At("events");
  entry.Take(ReadEntries(config, list, "events", ReadEvent, soak.events));
  for (size_t i = 0; i < soak.events.size() && entry.End(); ++i) {
    CheckVictims(entry, list.Items()[i], soak, soak.events[i]);
    ReadFurtherFaults(config, entry, list.Items()[i], soak, soak.events[i]);
  }
}

}  // namespace csnake::config
