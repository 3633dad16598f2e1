// instrument/sites/switch_facts.h — what one unit knows about failure switches: who sets a variable, and what shows that it
// makes faults.
//
//   all functions and variables of a unit => SwitchFacts() => model/code/failure_switches.h, which knows all units
//
// The program does not set a variable by itself when it only takes it from a command or the environment, turns it off,
// or moves it on while it is on. A setter counts when the program calls it.
#pragma once

#include <clang/AST/ASTContext.h>

#include <set>
#include <string>

#include "instrument/sites/scope.h"
#include "model/code/open_sites.h"

namespace csnake::instrument {

model::Flows SwitchFacts(clang::ASTContext& context, const Scope& scope);

// Notes in `flows` that the site is left out when one of `names` turns out to be a switch.
void NoteSwitches(model::SiteId site, std::set<std::string> names, model::Flows& flows);
// The same for a site of a function that may itself answer for a switch. `flows` has the facts of its unit.
void NoteSwitchFunction(const model::Site& site, const clang::FunctionDecl* function, model::Flows& flows);

}  // namespace csnake::instrument
