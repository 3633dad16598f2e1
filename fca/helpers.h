// fca/helpers.h — loops whose growth is no work: a log formatter, a deleter, a hash.
//
// Whatever else a fault brings, it brings more of these, so they would close a cycle with any error. Three things
// together tell them, because each alone also holds for loops of real cycles: an iteration was measured to be very
// short, it holds no other delay point, and many functions call it.
#pragma once

#include <set>

#include "fca/workload_tests.h"

namespace csnake::fca {

std::set<model::SiteId> HelpersIn(const WorkloadTests& tests);

}  // namespace csnake::fca
