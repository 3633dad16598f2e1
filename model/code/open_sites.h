// model/code/open_sites.h — what one unit must know of others to tell whether a place is a fault point.
//
//   instrument/, unit by unit => Across beside the catalogue => Decide(), when all units are read
//     => Site::excluded, Site::basis, Site::role
//
// A unit sees `now - c->seen > limit` and neither who writes `seen` nor what `now()` returns. So it hooks the
// comparison, notes what it compares, and each unit notes where its values come from: a name for a field, a variable, a
// parameter ("Check(0)") or what a function returns ("Now()").
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>

#include "model/code/site.h"
#include "model/ids.h"
#include "model/status.h"

namespace csnake::model {

// A hooked site that is no fault point unless others say so.
struct OpenSite {
  // Of a detector: the values that it compares. Of a negation: the function that it calls. Of a delay: its function.
  std::set<std::string> asks;
  std::string basis;         // Site::basis when a value is a clock's, or the function is a predicate or a handler.
  std::string excluded;      // Else these are Site::excluded ...
  std::string otherwise;     // ... and Site::basis.
  Role role = {};            // Site::role that goes with `basis`.
  Role otherwise_role = {};  // Site::role that goes with `otherwise`.

  bool operator==(const OpenSite&) const = default;
};

// A function that changes nothing itself but numbers: one that looks, if those that it calls do.
struct Look {
  bool answers = false;         // All that it returns is yes or no.
  std::set<std::string> calls;  // Functions of the target.

  bool operator==(const Look&) const = default;
};

inline constexpr const char* kClock = "(clock)";  // The value of every clock that a unit knows by itself.

using Flows = std::map<std::string, std::set<std::string>>;  // A value -> those that it is made of.

struct Across {
  std::map<SiteId, OpenSite> open;
  Flows flows;
  std::map<std::string, Look> looks;
  std::set<std::string> clocks;    // Functions that return a time, as csnake.yml names them.
  std::set<std::string> handlers;  // Functions of other units that this one keeps or gives away.

  bool operator==(const Across&) const = default;
  bool empty() const { return *this == Across(); }
  void Merge(Across other);
};

// Settles the open sites of a catalogue by what is merged so far; again after more is merged.
void Decide(const Across& across, Catalogue& catalogue);

// All values that a clock's may have become, kClock included. Linear in the flows.
std::set<std::string> ValuesOfClocks(const Across& across);

// Functions that answer yes or no and only look. What has no entry in `looks` acts, and so does who calls it.
std::set<std::string> Predicates(const std::map<std::string, Look>& looks);

// The text form (store/formats.md#catalogue). Errors: kCorrupt, naming the record.
std::string Encode(const Across& across);
bool IsAcross(std::string_view text);  // By its first line; else it is a catalogue's.
Result<Across> DecodeAcross(std::string_view text);

}  // namespace csnake::model
