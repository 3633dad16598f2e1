// report/text/verdict.h — the verdict on a whole build, and what it rests on, for reports and logs.
//
//   gate/ => Verdict => Subject::verdict => every format (formats.h)
//
// All texts here are plain: no character in them is markup. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/findings/basis.h"

namespace csnake::report {

enum class Ending : uint8_t { kPass, kFail, kInconclusive };
std::string_view ToName(Ending ending);  // "pass", "fail", "inconclusive".

// A trigger after which a system stayed down, and which no finding explains.
struct StayedDown {
  std::string soak = {};
  std::string trigger = {};
  std::string process = {};
  int64_t stayed_ms = 0;
  std::string words = {};   // "soak writers stayed down after 600 ms of ...".
  std::string damage = {};  // Its id; empty: fresh systems have not decided what it is.
  bool fails = false;       // It fails the build.
  bool is_new = false;      // It is damage that neither the baseline file nor a decision covers.
};

// A demand of the project that the build does not meet. It fails the build.
struct Violation {
  std::string kind = {};     // "guard", or the key of a bound: "unavailable", "back".
  std::string subject = {};  // The guard's finding, or "soak raft, event pause a".
  std::string words = {};
  // Of a bound: so many trials of so many exceeded it, and the worst took `measured_ms` or more.
  int with = 0, with_of = 0;
  int64_t bound_ms = 0, measured_ms = 0;

  std::string Name() const { return kind + ": " + subject; }  // The same in every build.
};

struct Verdict {
  Ending ending = Ending::kInconclusive;
  std::string sentence = {};  // "PASSED: ...", on one line.
  // What had to be checked and was not. An inconclusive verdict has at least one; a build that fails may have some.
  std::vector<std::string> gaps = {};
  std::vector<StayedDown> stayed_down = {};
  std::optional<model::Basis> basis = {};  // Absent: no campaign was judged.
  std::vector<Violation> violations = {};
};

// Of a gate that ended before it could judge.
Verdict Inconclusive(std::string_view why);

// "2 tests, 14 faults injected in 120 runs, 10 soak trials".
std::string Totals(const model::Basis& basis);
// One line for the tests, and one for each soak.
std::vector<std::string> RestsOn(const model::Basis& basis);
// What was planned and not done, and what limits the worth of the rest; a line each.
std::vector<std::string> Limits(const model::Basis& basis);
// Of these: the notes of the soaks, such as a collapse that did not happen again.
std::vector<std::string> NotesOf(const model::Basis& basis);

// A verdict's details for a page, the most urgent first. Sections without a line are left out.
struct Section {
  std::string title;
  std::vector<std::string> lines;
};
std::vector<Section> SectionsOf(const Verdict& verdict);

// "1 trial", "2 trials".
std::string Counted(size_t count, std::string_view noun);

}  // namespace csnake::report
