// The keys that place the faults of one event in time: `when`, `after`, `repeat` and `every`.
#include <algorithm>

#include "config/soaks/events.h"
#include "config/soaks/schedule.h"

namespace csnake::config {
namespace {

constexpr int kRepeatMax = 1000;

int64_t EndNs(const SoakEvent& fault) { return fault.begin_ns + fault.length_ns; }

// A role that is asked again has another holder if a failover has come between.
bool ShareVictim(const Soak& soak, const SoakEvent& earlier, const SoakEvent& later) {
  if (!earlier.of_server || !later.of_server) return earlier.victims == later.victims && earlier.match == later.match;
  if (!RolesIn(soak, earlier).empty() || !RolesIn(soak, later).empty()) return false;
  const std::vector<std::string> members = NodesOf(soak, earlier.victims);
  return std::ranges::find_first_of(members, NodesOf(soak, later.victims)) != members.end();
}

// Empty if the two faults can be in one event.
std::string WhyNotBoth(const Soak& soak, const SoakEvent& earlier, const SoakEvent& later) {
  const bool overlaps = later.begin_ns < EndNs(earlier);
  if (overlaps && earlier.level > 0 && later.level > 0) return "two spikes cannot overlap; use one higher spike";
  if (Kills(earlier) && ShareVictim(soak, earlier, later)) return "`kill` has taken this victim away for good";
  // The links and the disk of an absent server can be struck, so that the server returns into that fault.
  const bool meets_return = KindOf(later).fate == disturb::Fate::kRuns && EndNs(later) > EndNs(earlier);
  if (overlaps && Restarts(earlier) && !meets_return && ShareVictim(soak, earlier, later))
    return "this victim is still down from the `" + earlier.kind + "`; use when: recovering";
  return "";
}

// The search varies no length within a combined event, so a missing length is the first that it would try.
void MakeCombined(Entry& entry, const Soak& soak, SoakEvent& event) {
  if (!event.faults.empty()) return;
  if (TakesTurns(soak, event)) entry.Complain("`each` cannot be combined with `then` or `repeat`");
  SoakEvent first = event;
  if (first.length_ns == 0) first.length_ns = KindOf(first).length.count();
  event.faults.push_back(std::move(first));
}

}  // namespace

void AddFault(Entry& then, const Soak& soak, SoakEvent fault, SoakEvent& event) {
  MakeCombined(then, soak, event);
  const SoakEvent& before = event.faults.back();
  std::string when;
  then.Text("when", when);
  fault.strikes_recovery = when == "recovering";
  if (!fault.strikes_recovery && when != "during")
    then.Complain("needs when: during, which overlaps the fault before it, or when: recovering, which follows it");
  if (TakesTurns(soak, fault)) then.Complain("`each` cannot be combined with `then`");
  fault.name = event.name + ", fault " + std::to_string(event.faults.size() + 1);
  fault.begin_ns = (fault.strikes_recovery ? EndNs(before) : before.begin_ns) + ReadEventTime(then, "after", 0);
  const bool is_within = !fault.strikes_recovery && KindOf(before).HasLength();
  if (is_within && fault.begin_ns >= EndNs(before) && then.Has("after"))
    then.Complain("after", "the fault before it lasts only " + FormatDuration(before.length_ns));
  if (fault.length_ns == 0 && KindOf(fault).HasLength())
    fault.length_ns = is_within ? EndNs(before) - fault.begin_ns : KindOf(fault).length.count();
  for (const SoakEvent& earlier : event.faults)
    if (const std::string why = WhyNotBoth(soak, earlier, fault); !why.empty()) then.Complain(why);
  event.faults.push_back(std::move(fault));
}

void ReadRounds(Entry& entry, const Soak& soak, SoakEvent& event) {
  if (entry.Has("repeat") != entry.Has("every"))
    entry.Complain(entry.Has("repeat") ? "repeat" : "every", "needs both keys, such as repeat: 6, every: 15s");
  if (entry.Has("repeat")) {
    MakeCombined(entry, soak, event);
    event.repeat = ReadWholeNumber(entry, "repeat", 1, kRepeatMax);
    event.every_ns = ReadEventTime(entry, "every", kShortestFaultNs);
    if (Kills(event)) entry.Complain("repeat", "the victims of `kill` do not return for another round; use `crash`");
  }
  if (event.faults.empty() || !entry.End()) return;
  const int64_t round_ns = StepsOf(event).back().at_ns;
  if (event.every_ns > 0 && event.every_ns <= round_ns)
    entry.Complain("every", "counts from one beginning to the next, so it must exceed the " + FormatDuration(round_ns) +
                                " of one round");
  event.length_ns = ((event.repeat - 1) * event.every_ns) + round_ns;
  if (event.length_ns > kLongestEventNs)
    entry.Complain("the whole event would last " + FormatDuration(event.length_ns) + "; the limit is 1h");
}

}  // namespace csnake::config
