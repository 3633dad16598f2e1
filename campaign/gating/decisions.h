// campaign/gating/decisions.h — changes the baseline file and the triage file together, for the commands and for the explorer.
//
// The caller holds store::LockFolder() of the project, since before it read what it passes here.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>

#include "campaign/gating/known.h"
#include "store/committed/triage.h"

namespace csnake::campaign {

// Replaces a file at once, or leaves it.
using WriteText = model::Result<void> (*)(const std::string& path, std::string_view text);

// Neither file is written unless both can be read again. `edit` makes the new text of the triage file from the old one.
// An absent `baseline` stays as it is.
model::Result<void> SaveKnown(const config::Config& config, const std::optional<gate::Baseline>& baseline,
                              const std::function<model::Result<std::string>(const std::string&)>& edit,
                              WriteText write);

// A decided finding enters the baseline file, which remembers what it looks like, so that the decision follows it when
// code is renamed. A finding whose decision is removed leaves that file too, and counts as new again.
// `findings` are those of the campaign. Errors: kNotFound  a decision is about none of them; those of the files.
model::Result<void> Decide(const config::Config& config, std::span<const store::Change> changes,
                           std::span<const gate::Story> findings, WriteText write);

}  // namespace csnake::campaign
