// model/code/failure_switches.h — a project's own failure switches, which are no sites.
//
//   instrument/sites/switch_facts.h, switch_tests.h, unit by unit => flows of Across, under the names below => Decide()
//
// A switch is a variable, or a function that only reads variables, which the program never turns on by itself, and of
// which something shows that it makes faults. Who sets it and who tests it may be in different units.
#pragma once

#include <string>

#include "model/code/open_sites.h"
#include "model/ids.h"

namespace csnake::model {

inline constexpr const char* kOwnSwitch = "one of the project's own failure switches decides it";

// Lists of names. A variable is "drop" or "Disk::broken_", a function's result "Armed()", its call "Arm".
inline constexpr const char* kSetByProgram = "(set)";    // Variables that it sets, and functions that it calls.
inline constexpr const char* kMakesFaults = "(faults)";  // Switches, unless the program sets them.
inline constexpr const char* kSureSwitches = "(switches)";
// What a text sets or calls. That may be the reply of a peer, as with a credit that is used up or a pause that is asked
// for, so the weaker evidence of kMayMakeFaults does not count for these.
inline constexpr const char* kSetByText = "(told)";
inline constexpr const char* kMayMakeFaults = "(perhaps faults)";

// Of a variable, the functions that set it to what they are told. Of a result, the variables and results that it reads.
inline std::string SetThrough(const std::string& name) { return name + "="; }
// The site is left out when one of these is a switch.
inline std::string SwitchedBy(SiteId site) { return ToHex(site.value) + "!"; }

// Takes back what an earlier call of LeaveOutSwitched() decided with fewer units.
void ReopenSwitched(Catalogue& catalogue);
void LeaveOutSwitched(const Flows& flows, Catalogue& catalogue);

}  // namespace csnake::model
