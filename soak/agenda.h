// soak/agenda.h — which system is surveyed or which trial is made next, among all soaks.
//
//   Take() => a survey or a plan => somebody carries it out => Surveyed(), Made() or Dropped() => Take() ...
//
// Pure: it keeps what is known and what is under way, and asks stages.h. Threads: one at a time.
#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <vector>

#include "soak/stages.h"

namespace csnake::soak {

struct Task {
  model::TrialPlan plan;  // Of a survey: only its setup.
  bool is_survey = false;
};

class Agenda {
 public:
  // `subjects` have no survey yet. Void trials among `stored` are left out, so that they are made again.
  Agenda(std::vector<Subject> subjects, std::span<const model::Trial> stored, SweepOptions options);

  // Prefers the setup of a system that runs already. Absent: there is nothing to do until a task ends.
  std::optional<Task> Take(const model::SoakSetup* running);
  // `catalogue` is what is known by now: a soak may have started programs that csnake.yml does not name.
  void Surveyed(const model::SoakSetup& setup, Survey survey, const model::Catalogue& catalogue);
  void Made(model::Trial trial, const model::Catalogue& catalogue);
  void Dropped(const Task& task);  // It has no result, and counts as left.
  void LeaveOut(const model::SoakSetup& setup);

  const Trials& TrialsIn(const model::SoakSetup& setup) const { return entries_.at(setup).trials; }
  size_t Left(const model::SoakSetup& setup) const { return entries_.at(setup).missing.size(); }
  size_t Left() const;  // Trials that are planned, also those under way. More may follow from them.
  // Whether a trial that its sweep asks for has a result, from this call or an earlier one.
  bool HasSwept(const model::SoakSetup& setup) const;
  bool IsIdle() const { return taken_.empty() && surveys_ == 0; }

 private:
  enum class Progress : uint8_t { kNew, kSurveying, kSurveyed, kLeftOut };
  struct Entry {
    Subject subject;
    size_t place = 0;  // In csnake.yml.
    Progress progress = Progress::kNew;
    Trials trials = {};
    std::vector<Wanted> missing = {};
    size_t sweeps = 0;  // Trials of its sweep that were taken.
  };

  SweepOptions options_;
  std::deque<model::Trial> trials_;
  std::map<model::SoakSetup, Entry> entries_;
  std::set<model::TrialPlan> taken_;
  int surveys_ = 0;  // Under way.
};

}  // namespace csnake::soak
