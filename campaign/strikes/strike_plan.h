// campaign/strikes/strike_plan.h — which strike comes next. Pure.
//
// A step is worth a strike if its branches have outcomes that no run has taken yet, because those handle its errors. The
// same event at the same step is worth much less in each further test or process, and so is a further event at it.
// A kind of event loses its weight while its runs show no new code.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "fca/strikes/points.h"

namespace csnake::campaign {

// What can be done in one test.
struct StrikeMeans {
  std::string test;
  bool has_links = false;
  std::set<int64_t> pauses_ns = {};
  std::vector<model::SiteId> sends = {};
};

// `timers_ns` are as HealthyTest::TimersNs(). `longest_ns` outlasts the longest timeout.
std::set<int64_t> PausesFor(std::span<const int64_t> timers_ns, int64_t longest_ns);

class StrikePlan {
 public:
  // `cost_s`: of a run with a strike there. `first`: the event whose recovery has this step.
  void AddStep(const StrikeMeans& means, const fca::RareStep& step, double cost_s,
               std::optional<model::StrikeEvent> first = {});
  // A strike that was made before, perhaps by an earlier call.
  void NoteMade(const model::Strike& strike);
  // `recovery`: as StepsOfRecovery().
  void NoteRun(const model::Strike& strike, const model::HeldWatch& watch,
               std::span<const fca::RareStep> recovery = {});

  // It counts as made. Absent: each strike was made, or would repeat a known state.
  std::optional<model::Strike> Next();
  size_t Left() const;
  size_t Choices() const;  // That were ever added.
  // The machine cannot make this kind of event. False: that was known.
  bool Forbid(model::EventKind kind) { return forbidden_.insert(kind).second; }

 private:
  // What two strikes have in common if they would lead to the same state.
  using Likeness = std::tuple<model::BranchOutcome, model::EventKind, int64_t, uint32_t, model::SiteId, bool>;
  struct Choice {
    model::StrikeEvent event;
    double weight = 1;
  };
  struct PlannedStep {
    std::string test;
    std::optional<model::StrikeEvent> first;
    fca::Outcomes outcomes;
    double cost_s = 1;
    std::vector<Choice> choices = {};

    model::Strike With(const model::StrikeEvent& event) const;
  };

  struct Yield {
    double runs = 1, with_news = 1;
  };

  double YieldOf(const model::StrikeEvent& event) const;
  static Likeness LikenessOf(const model::Strike& strike);
  int TimesMade(const model::Strike& strike) const;
  bool IsOpen(const model::Strike& strike) const;

  std::vector<PlannedStep> steps_;
  std::map<model::Strike, size_t> places_;          // Of the step of each strike that was handed out.
  std::map<model::BranchOutcome, int> strikes_at_;  // By the beginning of the step, in all tests.
  std::set<model::EventKind> forbidden_;
  std::set<model::Strike> made_;
  std::map<Likeness, int> alike_;
  std::map<std::pair<model::EventKind, int64_t>, Yield> yields_;
  std::set<model::BranchOutcome> taken_;
  std::set<model::BranchOutcome> opened_;  // The steps of recoveries that are planned.
};

}  // namespace csnake::campaign
