// campaign/analysis.h — what the stored runs and trials say: the rooms in the order of the method.
//
//   store/ => fca/ => solver/ => stitcher/ => findings, with what soak trials say about them (soak_story.h)
//
// Runs nothing: experiments.h gives a finding's experiments further runs.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "config/config.h"
#include "model/code/site.h"
#include "model/findings/outcomes.h"
#include "model/trials/soak.h"
#include "store/campaign/analysis_cache.h"
#include "store/campaign/campaign.h"

namespace csnake::campaign {

struct AnalysisOptions {
  std::string compat = {};  // Empty: analyze.compat.
  int length_max = 0;       // 0: analyze.length_max.
  double fdr = 0;           // 0: analyze.fdr.
};

struct Analysis : store::StoredAnalysis {
  model::Catalogue catalogue;
  std::string campaign;                          // Identifies the runs: project, seed and time of creation.
  double wall_s = 0;                             // That its runs took.
  size_t trials = 0;                             // Soak trials that were made.
  size_t strikes = 0;                            // Those with a verdict.
  std::set<std::string> unconfirmed_tests = {};  // A strike in each has failed, and is neither confirmed nor refuted.
  // All stored trials, also the skipped ones. Readers of the findings take these, so that both agree.
  std::vector<model::Trial> soak_trials = {};
};

// Analyses what is stored. Nothing is computed when the same program did so last, with the same options and runs.
model::Result<Analysis> Analyze(const store::Campaign& campaign, const config::Config& config,
                                const AnalysisOptions& options);
// Opens the campaign of the project and analyses it.
model::Result<Analysis> AnalyzeStored(const config::Config& config, const AnalysisOptions& options);
// As if of all runs only `some` had been made, and no soak trials.
model::Result<Analysis> AnalyzeSome(const store::Campaign& campaign, const store::Reader& some,
                                    const config::Config& config, const AnalysisOptions& options);

// What further experiments are chosen by.
struct Known {
  model::Outcomes outcomes = {};
  std::set<model::Fault> open = {};  // The faults that may lie on a cycle.
  model::Findings findings = {};
  // Cycles that are worth repeats: those that tell the plausible findings, then the best of each of their loops. Also
  // doubtful ones: further runs may come by the same way.
  std::vector<size_t> stories = {};
  // Were their edges beyond doubt, there might be another cycle. Most promising first.
  std::vector<model::Experiment> in_doubt = {};
  // Headroom followed their dose, in too few runs for an edge.
  std::set<model::Experiment> thin_lines = {};
};
model::Result<Known> Learn(const store::Reader& runs, const config::Config& config);

// The experiments that showed the hops of a cycle, each once. Structural hops have none.
std::vector<model::Experiment> ExperimentsOf(const model::Findings& findings, const model::Cycle& cycle);

// Further runs without a fault, analysed as if they were experiments (fca/calibration.h). Each edge is false.
struct Calibration {
  size_t experiments = 0;
  size_t tests = 0;
  size_t edges = 0;
};
// `fdr`: 0: analyze.fdr. Errors: kNothingToTest  no workload has runs to spare.
model::Result<Calibration> Calibrate(const config::Config& config, double fdr);

// Why the stored runs give no edge from `causes` to `effects`: what each test that comes nearest to one showed.
model::Result<std::string> WhyNoEdge(const config::Config& config, const std::set<model::Fault>& causes,
                                     const std::set<model::Fault>& effects);

// The finding whose id, or one of whose cycles' fingerprints, begins with `prefix`: its index among the clusters. One
// outage may stand there once for each load: then it is the first. Errors: kNotFound; kInvalidArgument when several do.
model::Result<size_t> FindFinding(const Analysis& analysis, const std::string& prefix);
// The cycle whose fingerprint begins with `prefix`, or the best one of the finding whose id does
// ("c-3f2a"). Errors: as FindFinding().
model::Result<const model::Cycle*> FindCycle(const Analysis& analysis, const std::string& prefix);

}  // namespace csnake::campaign
