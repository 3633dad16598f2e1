// campaign/gating/known.h — both sides of a comparison: what the project knows (its committed files), and
// what its stored campaign says.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "campaign/analysis.h"
#include "config/config.h"
#include "gate/rules/verdict.h"
#include "store/campaign/campaign.h"

namespace csnake::campaign {

// A stored campaign as the gate sees it.
struct Now {
  Analysis analysis;
  std::vector<gate::Story> stories;  // Of analysis.findings.clusters, each at the same index; then of its damage.
  gate::Tried tried;
  std::vector<gate::Cell> cells;
};

// Errors: kRedTests       no test takes part, because all fail without a fault;
//         kNothingToTest  nothing was tried; those of the analysis.
model::Result<Now> ReadNow(const store::Campaign& campaign, const config::Config& config, const gate::Wording& wording);

// The index in `now.stories` of the finding or permanent failure whose id begins so. Errors: kNotFound, kInvalidArgument.
model::Result<size_t> FindStory(const Now& now, const std::string& prefix);

// The failures that the stored controls of a setup, or of its soak as configured, have in good health. A repeat has too
// few controls to learn them.
std::set<model::Fault> OrdinaryOf(const Analysis& analysis, const model::SoakSetup& setup);

// gate.baseline and gate.triage. A file that does not exist is empty.
// Errors: kCorrupt, kInvalidArgument with the place; kNotFound; kUnavailable.
model::Result<gate::Known> ReadKnown(const config::Config& config);

// For a command that only reads them: a missing file is an error if a flag or a variable names it, and a line for `log`
// if csnake.yml does.
using Log = void (*)(const std::string& line);
model::Result<gate::Known> ReadKnown(const config::Config& config, Log log);

std::string BaselinePath(const config::Config& config);
std::string TriagePath(const config::Config& config);

// An absent file is an empty text.
model::Result<std::string> ReadText(const std::string& path);  // Up to the limit of a YAML file.
model::Result<std::string> ReadBaselineText(const config::Config& config);
// The file must exist. `name` stands in messages.
model::Result<gate::Baseline> ReadBaseline(const std::string& path, const std::string& name);
// The decisions of a triage file's text, checked against the ids of `baseline`.
model::Result<std::vector<gate::Decision>> DecisionsFor(const gate::Baseline& baseline, std::string_view text,
                                                        const std::string& name);
// "2027-01-31", in local time.
std::string Today();

}  // namespace csnake::campaign
