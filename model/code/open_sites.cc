#include "model/code/open_sites.h"

#include <algorithm>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "model/code/answers.h"
#include "model/code/failure_switches.h"
#include "model/records.h"

namespace csnake::model {
namespace {

constexpr std::string_view kHead = "csnake-across";

using Arcs = std::unordered_map<std::string_view, std::vector<std::string_view>>;

// All that the arcs lead to from `from`, which is included.
std::unordered_set<std::string_view> Reach(const Arcs& arcs, std::vector<std::string_view> from) {
  std::unordered_set<std::string_view> reached(from.begin(), from.end());
  while (!from.empty()) {
    const auto next = arcs.find(from.back());
    from.pop_back();
    if (next == arcs.end()) continue;
    for (const std::string_view name : next->second)
      if (reached.insert(name).second) from.push_back(name);
  }
  return reached;
}

Arcs ArcsOf(const Flows& flows) {
  Arcs arcs;
  for (const auto& [value, sources] : flows)
    for (const std::string& source : sources) arcs[source].push_back(value);
  return arcs;
}

// Raises Role::checks of each site to what the functions that it calls check (model/code/answers.h).
void DecideChecks(const Arcs& arcs, const std::set<std::string>& clocks, Catalogue& catalogue) {
  const auto waits = Reach(arcs, {kTimedWait}), limits = Reach(arcs, {kBound}), states = Reach(arcs, {kAnyState});
  for (auto& [id, site] : catalogue.sites) {
    Checks& checks = site.role.checks;
    const std::string compared = ComparedBy(id);
    if (checks == Checks::kWait || waits.contains(AwaitedBy(id)))
      checks = Checks::kWait;
    else if (checks == Checks::kTime || clocks.contains(compared))
      checks = Checks::kTime;
    else if (limits.contains(compared))
      checks = Checks::kLimit;
    else if (states.contains(compared) && (checks == Checks::kNone || checks == Checks::kResult))
      checks = Checks::kState;
  }
}

std::set<std::string> UnescapeFrom(const std::vector<std::string_view>& fields, size_t first) {
  std::set<std::string> texts;
  for (size_t i = first; i < fields.size(); ++i) texts.insert(Unescape(fields[i]));
  return texts;
}

bool DecodeOpenSite(const std::vector<std::string_view>& f, Across& part) {
  const size_t names = 7;
  if (f.size() < names) return false;
  const auto id = FromHex(f[1]);
  const auto role = DecodeRole(f[5]);
  const auto otherwise = DecodeRole(f[6]);
  if (!id || !role || !otherwise) return false;
  part.open[SiteId{*id}] = {UnescapeFrom(f, names), Unescape(f[2]), Unescape(f[3]), Unescape(f[4]), *role, *otherwise};
  return true;
}

bool DecodeRecord(const std::vector<std::string_view>& f, Across& across) {
  if (f[0] == kHead && f.size() == 2) return f[1] == "2";
  Across part;
  if (f[0] == "O") {
    if (!DecodeOpenSite(f, part)) return false;
  } else if (f[0] == "V" && f.size() >= 2) {
    part.flows[Unescape(f[1])] = UnescapeFrom(f, 2);
  } else if (f[0] == "L" && f.size() >= 3 && (f[2] == "0" || f[2] == "1")) {
    part.looks[Unescape(f[1])] = {f[2] == "1", UnescapeFrom(f, 3)};
  } else if (f[0] == "C" && f.size() == 2) {
    part.clocks.insert(Unescape(f[1]));
  } else if (f[0] == "H" && f.size() == 2) {
    part.handlers.insert(Unescape(f[1]));
  } else {
    return false;
  }
  across.Merge(std::move(part));
  return true;
}

}  // namespace

void Across::Merge(Across other) {
  for (auto& [id, site] : other.open) {
    const auto [known, is_new] = open.try_emplace(id, site);
    if (!is_new) known->second.asks.merge(site.asks);
  }
  for (auto& [value, sources] : other.flows) flows[value].merge(sources);
  for (auto& [name, look] : other.looks) {
    const auto [known, is_new] = looks.try_emplace(name, look);
    if (is_new) continue;
    known->second.answers &= look.answers;
    known->second.calls.merge(look.calls);
  }
  clocks.merge(other.clocks);
  handlers.merge(other.handlers);
}

std::set<std::string> ValuesOfClocks(const Across& across) {
  std::vector<std::string> named;
  for (const std::string& clock : across.clocks) named.push_back(clock + "()");
  std::vector<std::string_view> from(named.begin(), named.end());
  from.push_back(kClock);
  const auto reached = Reach(ArcsOf(across.flows), std::move(from));
  return {reached.begin(), reached.end()};
}

std::set<std::string> Predicates(const std::map<std::string, Look>& looks) {
  Arcs callers;
  std::vector<std::string_view> acting;
  for (const auto& [name, look] : looks) {
    for (const std::string& callee : look.calls) {
      callers[callee].push_back(name);
      if (!looks.contains(callee)) acting.push_back(callee);
    }
  }
  const auto acts = Reach(callers, std::move(acting));
  std::set<std::string> predicates;
  for (const auto& [name, look] : looks)
    if (look.answers && !acts.contains(name)) predicates.insert(name);
  return predicates;
}

void Decide(const Across& across, Catalogue& catalogue) {
  ReopenSwitched(catalogue);
  const Arcs arcs = ArcsOf(across.flows);
  const auto waits = Reach(arcs, {kTimedWait});
  const std::set<std::string> clocks = ValuesOfClocks(across);
  const std::set<std::string> predicates = Predicates(across.looks);
  for (const auto& [id, open] : across.open) {
    const auto found = catalogue.sites.find(id);
    if (found == catalogue.sites.end()) continue;
    Site& site = found->second;
    const auto& known = site.kind == Kind::kNegation ? predicates
                        : site.kind == Kind::kDelay  ? across.handlers
                                                     : clocks;
    const bool is_known = std::ranges::any_of(
        open.asks, [&](const std::string& name) { return known.contains(name) || waits.contains(name); });
    // The call of an interface asks for an implementation, and is a fault point without one.
    const bool is = is_known != (open.role.work == Work::kSlowCall);
    site.excluded = is ? "" : open.excluded;
    site.basis = is ? open.basis : open.otherwise;
    site.role = is ? open.role : open.otherwise_role;
  }
  DecideChecks(arcs, clocks, catalogue);
  LeaveOutSwitched(across.flows, catalogue);
}

std::string Encode(const Across& across) {
  if (across.empty()) return "";
  std::string text = std::string(kHead) + "\t2\n";
  const auto add = [&text](const std::string& head, const std::set<std::string>& names) {
    text += head;
    for (const std::string& name : names) text += "\t" + Escape(name);
    text += '\n';
  };
  for (const auto& [id, open] : across.open)
    add("O\t" + ToHex(id.value) + "\t" + Escape(open.basis) + "\t" + Escape(open.excluded) + "\t" +
            Escape(open.otherwise) + "\t" + EncodeRole(open.role) + "\t" + EncodeRole(open.otherwise_role),
        open.asks);
  for (const auto& [value, sources] : across.flows) add("V\t" + Escape(value), sources);
  for (const auto& [name, look] : across.looks) add("L\t" + Escape(name) + (look.answers ? "\t1" : "\t0"), look.calls);
  for (const std::string& clock : across.clocks) add("C", {clock});
  for (const std::string& handler : across.handlers) add("H", {handler});
  return text;
}

bool IsAcross(std::string_view text) { return text.starts_with(kHead); }

Result<Across> DecodeAcross(std::string_view text) {
  Across across;
  int number = 0;
  for (const std::string_view line : Split(text, '\n')) {
    ++number;
    if (line.empty() || DecodeRecord(Split(line, '\t'), across)) continue;
    return Fail(Code::kCorrupt, "open sites: record " + std::to_string(number) +
                                    " cannot be read; rebuild the target with this version of csnake-c++");
  }
  return across;
}

}  // namespace csnake::model
