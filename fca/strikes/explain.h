// fca/strikes/explain.h — the failing round of a strike beside the healthy one of its control, in the form that the
// diagnosis of a soak has. Pure.
//
// A round *departs* where it takes an outcome that no run without an event took, of a branch that those runs passed. The
// failing step is the first departure with which a node begins to close a connection, to fail or to log something new. A timer
// that only starts the next attempt does none of these.
#pragma once

#include <functional>
#include <string>

#include "fca/strikes/stuck.h"
#include "model/code/site.h"

namespace csnake::fca {

// The condition at a line of a source file. Empty: it cannot be read.
using SourceLine = std::function<std::string(const std::string& file, int line)>;

struct Compared {
  const model::HeldWatch& failed;
  const model::HeldWatch& control;
  const StrikeVerdict& verdict;
  const HealthyTest& healthy;
};

model::Diagnosis ExplainStrike(const Compared& compared, const model::Catalogue& catalogue, const SourceLine& source);

// The function, the file and the line of a branch. They are empty if the catalogue lacks it.
model::Frame FrameOf(const model::Catalogue& catalogue, const model::BranchOutcome& outcome);

}  // namespace csnake::fca
