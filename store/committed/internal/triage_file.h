// store/committed/internal/triage_file.h — a triage file as it was read, with the place of each decision for those who edit it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "config/input/node.h"
#include "store/committed/triage.h"

namespace csnake::store {

struct TriageFile {
  input::Node root = {};
  input::Node list = {};                 // The value of `findings`.
  std::vector<Decision> decisions = {};  // One for each item of the list.
};

// Errors: as DecisionsFromText().
model::Result<TriageFile> ReadTriageFile(std::string_view text, const std::string& name);

// What is wrong with a decision; empty when nothing is.
std::string Complaint(const Decision& decision);

}  // namespace csnake::store
