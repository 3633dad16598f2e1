#include "model/findings/cycle.h"

#include <algorithm>

namespace csnake::model {

Gain operator*(const Gain& a, const Gain& b) {
  const double high = a.high > 0 && b.high > 0 ? a.high * b.high : 0;  // Not 0 times infinity.
  return {a.low * b.low, a.mid * b.mid, high};
}

std::string_view ToName(Verdict verdict) {
  switch (verdict) {
    case Verdict::kPlausible:
      return "plausible";
    case Verdict::kDamped:
      return "damped";
    case Verdict::kConfirmed:
      return "confirmed";
    case Verdict::kRecovers:
      return "recovers";
    case Verdict::kExpected:
      return "expected";
    case Verdict::kConditional:
      return "conditional";
  }
  return "unknown";
}

std::string_view ToName(Reason reason) {
  switch (reason) {
    case Reason::kNone:
      return "";
    case Reason::kThreshold:
      return "threshold";
    case Reason::kPersists:
      return "persists";
    case Reason::kReturnsEnough:
      return "returns_enough";
    case Reason::kRareRound:
      return "rare_round";
    case Reason::kDiesOut:
      return "dies_out";
    case Reason::kReturnsLess:
      return "returns_less";
    case Reason::kStayed:
      return "stayed";
    case Reason::kCameBack:
      return "came_back";
    case Reason::kMarked:
      return "marked";
    case Reason::kStayedUnderCondition:
      return "stayed_under_condition";
  }
  return "unknown";
}

Verdict VerdictOf(Reason reason) {
  switch (reason) {
    case Reason::kNone:
    case Reason::kThreshold:
    case Reason::kPersists:
    case Reason::kReturnsEnough:
      break;
    case Reason::kRareRound:
    case Reason::kDiesOut:
    case Reason::kReturnsLess:
      return Verdict::kDamped;
    case Reason::kStayed:
      return Verdict::kConfirmed;
    case Reason::kCameBack:
      return Verdict::kRecovers;
    case Reason::kMarked:
      return Verdict::kExpected;
    case Reason::kStayedUnderCondition:
      return Verdict::kConditional;
  }
  return Verdict::kPlausible;
}

Reason ReasonOf(const Cycle& cycle) {
  switch (cycle.verdict) {
    case Verdict::kPlausible:
    case Verdict::kDamped:
      break;
    case Verdict::kConfirmed:
      return Reason::kStayed;
    case Verdict::kRecovers:
      return Reason::kCameBack;
    case Verdict::kExpected:
      return Reason::kMarked;
    case Verdict::kConditional:
      return Reason::kStayedUnderCondition;
  }
  return cycle.reason;
}

size_t Findings::ReportedClusters() const {
  return static_cast<size_t>(std::ranges::count_if(
      clusters, [this](const Cluster& cluster) { return IsReported(cycles[cluster.cycles.front()]); }));
}

const Edge* TippingEdgeOf(const std::vector<Edge>& edges, const Cycle& cycle) {
  const Edge* greatest = nullptr;
  for (const size_t index : cycle.edges)
    if (edges[index].tipping.seconds > (greatest != nullptr ? greatest->tipping.seconds : 0)) greatest = &edges[index];
  return greatest;
}

std::vector<Fault> FaultsOf(const Findings& findings, const Cycle& cycle) {
  std::vector<Fault> faults;
  for (const size_t edge : cycle.edges) faults.push_back(findings.edges[edge].cause);
  return faults;
}

std::string_view ToName(EdgeType type) {
  switch (type) {
    case EdgeType::kErrorByDelay:
      return "E(D)";
    case EdgeType::kGrowthByDelay:
      return "S+(D)";
    case EdgeType::kErrorByError:
      return "E(I)";
    case EdgeType::kGrowthByError:
      return "S+(I)";
    case EdgeType::kEnclosing:
      return "ICFG";
    case EdgeType::kSibling:
      return "CFG";
    case EdgeType::kSamePredicate:
      return "PRED";
  }
  return "unknown";
}

}  // namespace csnake::model
