// soak/search/agenda.h — which system is surveyed or which trial is made next, among all soaks.
//
//   Take() => a survey or a plan => somebody carries it out => Surveyed(), Made() or Dropped() => Take() ...
//
// Pure: it keeps what is under way, and takes the best of what each search.h wants. Threads: one at a time.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <vector>

#include "soak/search/search.h"

namespace csnake::soak {

struct Task {
  model::TrialPlan plan;  // Of a survey: only its setup. Its clock is set.
  bool is_survey = false;
  bool alone = false;     // No other system may run beside it.
  bool explores = false;  // No verdict waits for it.
};

// Whether it is a trigger's first try in the soak as configured, and could show an outage that fails a gate.
inline bool Probes(const model::TrialPlan& plan) {
  return plan.role == model::TrialRole::kSweep && plan.setup.condition.IsNone() && plan.trigger.IsFromOutside();
}

class Agenda {
 public:
  // `subjects` have no survey yet. Void trials among `stored` are left out, so that they are made again.
  // `has_machines`: a task that must run alone gets a machine of its own, so no other task waits for it.
  Agenda(std::vector<Subject> subjects, std::span<const model::Trial> stored, SweepOptions options,
         bool has_machines = false);
  Agenda(const Agenda&) = delete;
  Agenda& operator=(const Agenda&) = delete;

  // Prefers the setup of a system that runs already. Absent: there is nothing to do until a task ends.
  // `left_ns`: of the budget. A soak whose first stall would not end in time gets a shorter one. `grace_ns` after it
  // trials are cut off, which is a gap, so a sweep that is not required begins only if it has the time. So does the
  // follow-up of a long trigger in real time.
  // The next task waits until there is room for its system.
  std::optional<Task> Take(const model::SoakSetup* running, int64_t left_ns = INT64_MAX, int64_t grace_ns = 0,
                           const std::function<bool(const Task&)>& has_room = {});

  // `catalogue` is what is known by now: a soak may have started programs that csnake.yml does not name.
  void Surveyed(const model::SoakSetup& setup, Survey survey, const model::Catalogue& catalogue, int64_t start_ns = 0);
  // Before the survey: these join the required set.
  void Require(std::span<const model::TrialPlan> again);
  // The search counts such a trial as an outage until Withdraw(), so that its follow-up begins beside it.
  void StillDown(model::Trial so_far, const model::Catalogue& catalogue);
  bool IsUnderWay(const model::Trial& trial) const { return so_far_.contains(model::PlanOf(trial)); }
  void Made(model::Trial trial, const model::Catalogue& catalogue);
  // Gives a trial with a trigger a new verdict, so that the search goes on as a resumed search would.
  void Replace(const model::Trial& made, model::Trial again, const model::Catalogue& catalogue);
  void Dropped(const Task& task);  // It has no result, and counts as left.
  void Withdraw(const model::TrialPlan& plan,
                const model::Catalogue& catalogue);  // It comes before Made() or Dropped().
  void KeepRealTime(const model::SoakSetup& setup, const model::Catalogue& catalogue);  // From now on.
  void LeaveOut(const model::SoakSetup& setup);

  // It takes a setup under any condition.
  const SoakSearch& SearchIn(const model::SoakSetup& setup) const { return entries_.at(AsConfigured(setup)).search; }

  // Trials that are planned, also those under way. More may follow from them.
  struct Left {
    size_t as_configured = 0;
    size_t conditional = 0;  // At least 1 while the search for a vulnerable state waits for the first stalls.
  };
  Left LeftIn(const model::SoakSetup& setup) const;  // With those that `required_only` leaves out.
  Left LeftInAll() const;                            // Without them.
  // With a smaller budget, the confirmation of some outage as configured does not go on. 0: any budget will do.
  int64_t BudgetToConfirmNs() const;
  bool IsIdle() const { return taken_.empty() && surveys_ == 0; }
  bool IsDone() const;  // The same, or only controls run whose outage has been refuted beside them.

 private:
  enum class Progress : uint8_t { kNew, kSurveying, kSurveyed, kLeftOut };
  struct Entry {
    SoakSearch search;
    size_t place = 0;  // In csnake.yml.
    Progress progress = Progress::kNew;
    size_t sweeps = 0;  // Trials of its sweep that were taken.
    int64_t start_ns = 0;
  };

  const Wanted* NextOf(const Entry& entry, int64_t left_ns, int64_t grace_ns) const;
  void Shorten(const Entry& entry, int64_t left_ns, model::TrialPlan& plan) const;

  SweepOptions options_;
  bool has_machines_;
  std::deque<model::Trial> trials_;
  std::map<model::SoakSetup, Entry> entries_;
  std::set<model::TrialPlan> taken_;
  std::map<model::TrialPlan, model::Trial> so_far_;

  std::optional<model::TrialPlan> alone_;  // Of `taken_`: it has the machine for itself.
  int surveys_ = 0;                        // Under way.
};

}  // namespace csnake::soak
