// report/explorer/api/snapshot.h — a campaign as the answers see it: read once, never changed, shared by all threads.
//
//   store::Campaign + its analysis => ReadSnapshot() => answers
//
// What draws conclusions lies in rooms that this one does not know, so whoever starts the explorer gives it as
// functions.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/code/site.h"
#include "model/findings/cycle.h"
#include "model/status.h"
#include "model/trials/soak.h"
#include "report/text/verdict.h"
#include "store/campaign/campaign.h"
#include "store/campaign/usual.h"

namespace csnake::explorer {

// A finding of the baseline that this campaign has not.
struct Gone {
  std::string id = {};
  std::string status = {};  // "fixed" or "not-checked".
  std::string story = {};
};

// How the times of this campaign differ from those of the baseline file, in sentences.
struct BaselineTimes {
  std::vector<std::string> slower = {};
  std::vector<std::string> one_sided = {};
};

struct Analysed {
  model::Findings findings = {};
  std::string campaign = {};  // Identifies the runs behind them.
  uint64_t experiments = 0;
  std::map<std::string, std::string> status = {};  // Finding -> "new" or "known"; empty without a baseline.
  std::vector<Gone> gone = {};
  std::optional<BaselineTimes> baseline = {};  // Absent: there is no such file.
  std::set<std::string> unstable_terms = {};   // Of the analysis: the solver needs them to refuse the same links.
  model::Catalogue catalogue = {};
  std::vector<model::Trial> trials = {};  // That the findings rest on.
  report::Overruns overruns = {};
};

// Two edges whose conditions cannot hold together, though they share a fault.
struct Refusal {
  model::Fault fault = {};
  std::string occurred_in = {};  // The test in which it was an effect.
  std::string injected_in = {};
  std::vector<std::string> because = {};  // Conditions that contradict each other, in source terms.
};

struct Command {
  std::string directory = {};
  std::vector<std::pair<std::string, std::string>> environment = {};
  std::vector<std::string> arguments = {};
};

struct Conclusions {
  std::function<model::Result<Analysed>(const store::Campaign&)> analyse;
  // Among the faults of a cluster: why its hops do not join in more ways.
  std::function<std::vector<Refusal>(const model::Catalogue&, const model::Findings&,
                                     const std::set<std::string>& unstable_terms, const model::Cluster&)>
      refused;
  // How a run with a fault is repeated by hand.
  std::function<model::Result<Command>(const store::Campaign&, const model::Experiment&)> repeat;
};

// A run without what it observed.
struct RunRow {
  store::RunKey key = {};
  model::Ending ending = model::Ending::kPassed;
  int status = 0;
  int64_t body_ns = 0;
  uint64_t losses = 0;
};
std::string IdOf(const store::RunKey& key);

using store::Usual;

struct Snapshot : Analysed {
  std::string root = {};  // Absolute path of project.root.
  store::Meta meta = {};
  std::vector<store::Workload> workloads = {};
  std::vector<RunRow> runs = {};
  std::map<std::string, Usual> usual = {};      // By workload.
  std::map<std::string, uint64_t> losses = {};  // By name, over all runs.
};

// Cost: it reads no run that the analysis has seen. Errors: those of the store and of `analyse`.
model::Result<std::shared_ptr<const Snapshot>> ReadSnapshot(const std::string& root, const store::Campaign& campaign,
                                                            const Conclusions& conclusions);

}  // namespace csnake::explorer
