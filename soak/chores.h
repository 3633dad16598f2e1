// soak/chores.h — what a healthy system does now and then, and its first seconds do not show.
//
//   healthy controls => the conditions and errors that most of them had => healthy.h
//
// A chore is known by its rate and not by its name, so an outage that has it ten times as often still shows. Pure.
#pragma once

#include <map>

#include "soak/trials.h"

namespace csnake::soak {

using Chores = std::map<model::Fault, double>;  // A second, in the control that had it least often.

Chores ChoresOf(const Trials& trials);

}  // namespace csnake::soak
