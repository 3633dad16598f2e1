// model/findings/cycle.h — what the analysis concludes: edges, cycles, clusters.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "model/runs/run.h"
#include "model/runs/states.h"
#include "model/trials/soak.h"
#include "model/trials/survival.h"

namespace csnake::model {

// fca/method.md#kinds-of-edges tells them apart.
enum class EdgeType : uint8_t {
  kErrorByDelay = 1,
  kGrowthByDelay = 2,
  kErrorByError = 3,
  kGrowthByError = 4,
  kEnclosing = 5,
  kSibling = 6,
  kSamePredicate = 7  // Another place that asks the same predicate gets the same answer.
};
// Follows from how the code is put together: loops that were seen one inside the other, or one predicate that several
// places ask; nothing was injected.
inline bool IsStructural(EdgeType type) { return type >= EdgeType::kEnclosing; }
// A loop iterated more.
inline bool IsGrowth(EdgeType type) { return type == EdgeType::kGrowthByDelay || type == EdgeType::kGrowthByError; }
std::string_view ToName(EdgeType type);  // "E(D)", "S+(D)", "E(I)", "S+(I)", "ICFG", "CFG", "PRED".

// An error that had to happen on the way from a cause to its effect (fca/mediators.h).
struct Mediator {
  Fault fault;
  States states;

  auto operator<=>(const Mediator&) const = default;
};

// How much of the effect one unit of the cause makes: delays in seconds, everything else in occurrences, so that gains
// multiply around a cycle. `low` and `high` are a range over runs; high is infinite where nothing bounds it.
struct Gain {
  double low = 0;
  double mid = 0;
  double high = std::numeric_limits<double>::infinity();

  auto operator<=>(const Gain&) const = default;
};
Gain operator*(const Gain& a, const Gain& b);

// A delay used up the headroom of a timeout or limit in proportion to its dose. Headroom has the program's own unit.
struct Tipping {
  double seconds = 0;  // Extrapolated: the check fires when one execution of the loop takes so much longer. 0: unknown.
  double usual_headroom = 0;
  double least_headroom = 0;  // With the greatest dose after which the check did not fire,
  double dose_seconds = 0;    // which added so much to one execution.
  uint64_t comparison = 0;    // Of the check, as in Headroom.

  auto operator<=>(const Tipping&) const = default;
};

// With `cause` injected in `workload`, `effect` occurred more than the profile explains. Structural ones say less: of
// kEnclosing and kSibling the cause is a loop that grew, and they hold in the workload that showed the nesting;
// kSamePredicate has no workload and no states.
struct Edge {
  Fault cause;
  Fault effect;
  EdgeType type = EdgeType::kErrorByDelay;
  std::string workload;
  Dose dose;
  int injected_runs = 0;
  int injected_with = 0;  // Injection runs that showed the effect (for growth: above every profile run).
  int plain_runs = 0;
  int plain_with = 0;
  double injected_mean = 0;  // Occurrences or iterations per run, length-normalised where the loop is periodic.
  double plain_mean = 0;
  // Of the test named in fca/method.md, Benjamini-Hochberg over the campaign.
  double q = 1;
  States cause_states;              // Of the injections.
  States effect_states;             // Of the extra occurrences.
  std::vector<Mediator> mediators;  // In the order in which they came.
  Gain gain;                        // 1 for structural edges: what slows a loop slows the one around it.
  SiteId grown;                     // Of kEnclosing and kSibling: the loop that holds the others up because it grew.
  // Counter-evidence, of a delay: loops that were delayed at least as long in this workload and did not cause
  // `effect` (fca/refuted.h). Sorted.
  std::vector<SiteId> not_by;
  bool goes_on = false;  // After the injection the effect kept occurring to the end of most runs.
  Tipping tipping = {};  // Of kErrorByDelay.

  auto operator<=>(const Edge&) const = default;  // Of all fields: what differs in any is another edge.
};

// Runs of an experiment before what none of them showed counts against anything: another run may come by another way.
inline constexpr int kTellingRuns = 3;

// Measured, with a delay injected.
inline bool IsOfDelay(const Edge& edge) { return edge.cause.kind == Kind::kDelay && !IsStructural(edge.type); }

// The check never fired, and only its headroom shows the edge.
inline bool IsExtrapolated(const Edge& edge) { return edge.tipping.seconds > 0 && edge.injected_mean == 0; }

// That showed it; of a structural one, the workload alone means something.
inline Experiment ExperimentOf(const Edge& edge) { return {edge.cause, edge.dose, edge.workload}; }

// Whether a finding can feed itself, as far as is known. Numbers are frozen: they stand in stores.
enum class Verdict : uint8_t {
  kPlausible = 0,    // Stitched; how much comes back is not known.
  kDamped = 1,       // It dies out, for one of several reasons.
  kConfirmed = 2,    // It stayed in fresh soaks after a short trigger, and not without: Cluster::confirmation.
  kRecovers = 3,     // Soaks had its conditions, and the system came back.
  kExpected = 4,     // Marked by the user.
  kConditional = 5,  // As kConfirmed, but only under a condition: Confirmation::IsConditional().
};
// "plausible", "damped", "confirmed", "recovers", "expected", "conditional".
std::string_view ToName(Verdict verdict);

// Why a finding has its verdict; each belongs to one. The first six are what the edges of a cycle tell:
// stitcher/verdict.h. To add one: a name in ToName(), a verdict in VerdictOf(), a clause in report/text/story.cc, a row in
// docs/formats.md#findings. Numbers are frozen: they stand in stores.
enum class Reason : uint8_t {
  kNone = 0,                   // Not judged.
  kThreshold = 1,              // Plausible: an error lies on the way, so a small load says nothing about a larger one.
  kPersists = 2,               // Plausible: errors alone, and each kept occurring after the injection.
  kReturnsEnough = 3,          // Plausible: where loops only pass work on, as much may come out as went in.
  kRareRound = 4,              // Damped: all hops together happen in half of the tries at most.
  kDiesOut = 5,                // Damped: errors alone, and not each of them kept occurring.
  kReturnsLess = 6,            // Damped: where loops only pass work on, less comes out than went in.
  kStayed = 7,                 // Confirmed by soak trials.
  kCameBack = 8,               // Recovers, in soak trials.
  kMarked = 9,                 // Expected, says the user.
  kStayedUnderCondition = 10,  // Conditional, by soak trials.
};
inline constexpr Reason kLastReason = Reason::kStayedUnderCondition;
std::string_view ToName(
    Reason reason);  // "threshold", "persists", ...: as the enumerators, with underscores; "" for kNone.
Verdict VerdictOf(Reason reason);

struct Cycle {
  std::string fingerprint = {};  // 16 hexadecimal digits; docs/formats.md#findings.
  // Indices into the edge list; edges[i].effect == edges[i+1].cause, cyclic, from an injected delay when there is one.
  // None: a soak trial showed an outage that no cycle explains.
  std::vector<size_t> edges = {};
  std::vector<std::string> needs = {};  // A model of the joint conditions, in source terms.
  bool decided = true;                  // False when the solver gave up on a link: it stays, undecided.
  Gain gain = {};                       // Product over the edges.
  Verdict verdict = Verdict::kPlausible;
  Reason reason = Reason::kNone;  // What its edges tell: ReasonOf() knows whether that still decides.
  // Not empty: why it is doubtful. An edge rests on one run, or the two sides of a link had different callers.
  std::string doubt = {};

  bool operator==(const Cycle&) const = default;
};

// A finding is what its best cycle is. Doubtful: plausible, but with a doubt, so it is set apart until a second run
// or a soak trial decides. Reported: confirmed, conditional, or plausible without a doubt.
inline bool IsDoubtful(const Cycle& best) { return best.verdict == Verdict::kPlausible && !best.doubt.empty(); }
inline bool IsReported(const Cycle& best) {
  return best.verdict == Verdict::kConfirmed || best.verdict == Verdict::kConditional ||
         (best.verdict == Verdict::kPlausible && best.doubt.empty());
}

// Why it has its verdict, also when soak trials or the user overruled the edges.
Reason ReasonOf(const Cycle& cycle);

// A trial in which a stitched cycle was put to the test, and after which the system came back.
struct Survived {
  SoakSetup setup;  // With the cost in a loop of the cycle, if it had one.
  Trigger trigger;
  bool errors_occurred = false;  // All errors of the cycle occurred in it.

  bool operator==(const Survived&) const = default;
};

// A trial of a stitched cycle after which the system did not come back. That alone does not show the cycle.
struct Stayed {
  SoakSetup setup;
  Trigger trigger;
  std::string finding = {};  // The id of the finding that has this outage; empty: none has.

  bool operator==(const Stayed&) const = default;
};

struct Cluster {
  // "c-" and 12 hexadecimal digits: of its loops (stitcher/clusters.h), or of the error that joins several
  // (stitcher/join.h).
  std::string id;
  // Indices into the cycle list; the first is the representative, which tells most and whose verdict is the cluster's.
  std::vector<size_t> cycles;
  std::optional<size_t> confirmation = {};  // Index into Findings::confirmations.
  std::vector<Fault> loops = {};            // That feed themselves, as delays; its errors when it has no loop. Sorted.
  // Of a stitched finding without an outage. All are empty while it has not been put to the test.
  std::vector<Survived> survived = {};  // The hardest trial for each soak and loop.
  std::vector<Fault> unreached = {};    // Its faults that no soak reaches.
  std::vector<Stayed> stayed = {};      // One for each soak.

  bool operator==(const Cluster&) const = default;
};

struct Findings {
  std::vector<Edge> edges;
  std::vector<Cycle> cycles;      // Ranked.
  std::vector<Cluster> clusters;  // Ranked by their representative.
  std::vector<Confirmation> confirmations;
  std::vector<Damage> damage = {};      // No findings: the gate fails on them only when it is told to.
  std::vector<Survival> survival = {};  // Of each soak that has trials.

  // Of which IsReported(). They come first.
  size_t ReportedClusters() const;
  bool complete = true;  // False when the search hit its bound: more cycles may exist.

  bool operator==(const Findings&) const = default;
};

// The edge of the cycle with the greatest tipping point; null if none was measured.
const Edge* TippingEdgeOf(const std::vector<Edge>& edges, const Cycle& cycle);

// The faults in order: faults[i] is the cause of the cycle's i-th edge.
std::vector<Fault> FaultsOf(const Findings& findings, const Cycle& cycle);

}  // namespace csnake::model
