// campaign/impact/users.h — who uses code that has no fault points?
//
//   a changed helper, constant or fixture => by its names, through all who mention it => functions with fault points,
//   and tests
//
// Nobody records who runs such code, so its text has to tell (source_text.h). It finds too many users rather than too
// few. Pure.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "campaign/impact/source_text.h"
#include "model/code/site.h"

namespace csnake::impact {

// The project's code in one build.
struct Sources {
  std::vector<std::string> files = {};  // That the compiler read, relative to project.root.
  std::set<std::string> of_tests = {};  // Those of them that only test code includes.
  std::function<std::optional<std::string>(const std::string&)> text_of = {};  // Absent: it is not to be had.
};

// File => numbers of lines, from 1.
using ChangedLines = std::map<std::string, std::set<int>>;

struct Extent {
  int begin = 0, end = 0;
  std::string function = {};  // Qualified name.

  bool Holds(int line) const { return begin <= line && line <= end; }
};

// The functions of a build that have fault points, by file.
class Hooked {
 public:
  // `catalogue` must stay where it is.
  explicit Hooked(const model::Catalogue& catalogue);
  std::vector<Extent> In(const std::string& file, const SourceText& text) const;

 private:
  std::map<std::string, std::set<const model::Function*>> by_file_;
};

struct Used {
  std::set<std::string> functions = {};        // With fault points: qualified names.
  std::set<std::set<std::string>> tests = {};  // Words of their names.
  std::string unknown = {};                    // Why nobody can tell; empty: one can.
  std::string to_main = {};                    // "file:line" of the first line that led to main; empty: none did.
};

class Users {
 public:
  // Reads all of `sources`.
  Users(const Sources& sources, const Hooked& hooked);

  // Of what stands in lines of code that are in no function with fault points. Functions that such code calls count,
  // too: it may call them in another way. Code that leads to neither has users that its text does not show.
  Used Of(const ChangedLines& lines) const;
  // The functions with fault points that mention one of the variables or members in `assigned`, directly or through
  // others; or one that a function without fault points among `called` assigns to.
  std::set<std::string> ReadersOf(std::set<std::string> assigned, const std::set<std::string>& called) const;
  // The functions with fault points that mention `function`, which has some, directly or through others.
  std::set<std::string> CallersOf(const std::string& function) const;
  // All tests that the sources define, as in Used::tests.
  std::set<std::set<std::string>> Tests() const;

 private:
  struct Part {
    std::string file = {};
    std::string function = {};  // Empty: it has no fault points.
    Declaration code = {};
    bool of_tests = false;
    std::set<std::string> assigned = {};

    bool IsEnd() const { return !function.empty() || code.kind == Declaration::Kind::kMacro; }
  };
  using Places = std::set<size_t>;  // In parts_.

  void AddFile(const std::string& file, const std::string& text, const Hooked& functions, bool of_tests);
  // Returns why the users of a part cannot be found; empty: they were added.
  std::string Add(size_t place, Used& used) const;
  std::set<std::string> HookedUsersOf(Places places) const;
  Places Mentioning(size_t place) const;
  Places CalledBy(size_t place) const;
  Places Follow(Places open, Places (Users::*next)(size_t) const) const;

  std::vector<Part> parts_;
  std::map<std::string, Places> users_, named_;  // Of each word.
  std::map<std::string, Places> in_file_;
  std::set<std::string> unreadable_;  // Files.
  std::string absent_;                // A file whose text is not to be had.
};

}  // namespace csnake::impact
