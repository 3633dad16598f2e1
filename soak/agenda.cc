#include "soak/agenda.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "soak/tuning.h"

namespace csnake::soak {

Agenda::Agenda(std::vector<Subject> subjects, std::span<const model::Trial> stored, SweepOptions options)
    : options_(std::move(options)) {
  for (Subject& subject : subjects) {
    Entry& entry = entries_[subject.setup];
    entry.place = entries_.size();
    for (const model::Trial* trial : TrialsOf(stored, subject.setup))
      if (!trial->is_void) entry.trials.push_back(&trials_.emplace_back(*trial));
    entry.subject = std::move(subject);
  }
}

std::optional<Task> Agenda::Take(const model::SoakSetup* running) {
  Entry* best = nullptr;
  Task task;
  std::tuple<Stage, size_t, bool, size_t> least;
  for (auto& [setup, entry] : entries_) {
    const auto free =
        std::ranges::find_if(entry.missing, [&](const Wanted& one) { return !taken_.contains(one.plan); });
    const bool is_survey = entry.progress == Progress::kNew;
    if (!is_survey && (entry.progress != Progress::kSurveyed || free == entry.missing.end())) continue;
    const Stage stage = is_survey ? Stage::kEachRole : free->stage;
    // An outage is brought to its end before the next one. Sweeps take turns.
    const size_t turn = stage <= Stage::kKnockOut ? 0 : entry.sweeps / kTurn;
    const std::tuple place(std::max(stage, Stage::kKnockOut), turn,
                           stage > Stage::kKnockOut && (running == nullptr || *running != setup), entry.place);
    if (best != nullptr && place >= least) continue;
    best = &entry;
    least = place;
    task = {is_survey ? model::TrialPlan{setup} : free->plan, is_survey};
  }
  if (best == nullptr) return std::nullopt;
  if (task.is_survey) {
    best->progress = Progress::kSurveying;
    ++surveys_;
  } else {
    best->sweeps += task.plan.role == model::TrialRole::kSweep ? 1 : 0;
    taken_.insert(task.plan);
  }
  return task;
}

void Agenda::Surveyed(const model::SoakSetup& setup, Survey survey, const model::Catalogue& catalogue) {
  Entry& entry = entries_.at(setup);
  --surveys_;
  entry.progress = Progress::kSurveyed;
  entry.subject.survey = std::move(survey);
  entry.missing = Missing(catalogue, entry.subject, entry.trials, options_);
}

void Agenda::Made(model::Trial trial, const model::Catalogue& catalogue) {
  Entry& entry = entries_.at(trial.setup);
  taken_.erase(model::PlanOf(trial));
  const auto later = std::ranges::upper_bound(entry.trials, trial.made_ns, {}, &model::Trial::made_ns);
  entry.trials.insert(later, &trials_.emplace_back(std::move(trial)));
  entry.missing = Missing(catalogue, entry.subject, entry.trials, options_);
}

void Agenda::Dropped(const Task& task) {
  if (task.is_survey)
    --surveys_;
  else
    taken_.erase(task.plan);
}

void Agenda::LeaveOut(const model::SoakSetup& setup) { entries_.at(setup).progress = Progress::kLeftOut; }

bool Agenda::HasSwept(const model::SoakSetup& setup) const {
  return std::ranges::any_of(TrialsIn(setup), [&](const model::Trial* trial) {
    return trial->outcome != model::Outcome::kNotMade && !trial->trigger.IsNothing() &&
           IsChosen(trial->trigger, setup, options_);
  });
}

size_t Agenda::Left() const {
  size_t left = 0;
  for (const auto& [setup, entry] : entries_) left += entry.missing.size();
  return left;
}

}  // namespace csnake::soak
