// report/score/truth.h — which cycles a system under test really has, and where.
//
//   truth.yml + `// [truth: NAME]` comments in the sources => entries with the places of their hops
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/code/site.h"
#include "model/status.h"

namespace csnake::score {

enum class Role { kPlanted, kUnplanted, kDecoy };

using Place = std::pair<std::string, int>;  // File relative to root, line.

struct Hop {
  model::Kind kind;
  std::set<Place> places;
  std::string label;
  std::set<Place> limits = {};  // The time-outs and limits that make its error, or that give its loop more work.
  std::set<Place> work = {};    // Of a loop: other loops, whose extra work holds it up.
};

struct Entry {
  std::string id;
  Role role = Role::kPlanted;
  bool limited = false;  // Comes back, but something limits its growth.
  std::vector<Hop> hops;
};

// `root` is the directory whose sources carry the comments (searched below src/, or all of it when there is no src/).
// Errors: kNotFound, kInvalidArgument name file and entry: an unknown tag, kind or key.
model::Result<std::vector<Entry>> ReadTruth(const std::string& file, const std::string& root);

}  // namespace csnake::score
