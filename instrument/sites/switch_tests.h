// instrument/sites/switch_tests.h — which variables and results a site depends on, should they be failure switches.
//
//   condition, call or function of a site => names => model/code/failure_switches.h, which knows all units
//
// A switch is off at 0. `drop`, `mode == kCrash`, `flags & kCrash`, `--left == 0`, `rand() % 100 < loss`,
// `Armed("write")` and `getenv("CRASH")` all need one to be on.
#pragma once

#include <clang/AST/ExprCXX.h>

#include <set>
#include <string>

#include "instrument/sites/guards.h"
#include "instrument/sites/subjects.h"

namespace csnake::instrument {

using SwitchNames = std::set<std::string>;

// What getenv() gives: a setting, or a switch when the variable's name asks for a fault.
inline constexpr const char* kEnvironment = "(environment)";
inline constexpr const char* kOrderedFault = "(ordered fault)";

// The variable with static storage or the field that an expression names, also as an element or through an atomic's
// load(); null for anything else.
const clang::ValueDecl* StoredIn(const clang::Expr* expr);
// A number, a truth value or an enumerator, atomic or not.
bool MayBeSwitch(clang::QualType type);
// What other units call a variable or the call of a function.
std::string SwitchName(const clang::NamedDecl* decl);
inline std::string ResultName(const clang::FunctionDecl* function) { return SwitchName(function) + "()"; }

bool ReadsEnvironment(const clang::Stmt* stmt);
bool ReadsOrderedFault(const clang::Stmt* stmt);
bool DrawsLots(const clang::Stmt* stmt);
// The operand of `--x` or `x--`; null for any other statement.
const clang::Expr* CountedDown(const clang::Stmt* stmt);

// Those that must be on for the condition to have this outcome.
SwitchNames SwitchesNeeded(const clang::Expr* condition, bool outcome);

// For an error. It has none when a time or a limit decides it too: a switch may turn a real check on.
SwitchNames SwitchesOfError(const Subjects& subjects, const Guard& guard);
// For a detector. It also has the one that is all that it looks at, as in `socket && mode != kMute`.
SwitchNames SwitchesOfDetector(const Subjects& subjects, const clang::Expr* condition);

}  // namespace csnake::instrument
