#include "soak/search/agenda.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "model/runs/process_name.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

// A scenario names its program as a committed file does, and the survey knows the whole path.
model::TrialPlan WithProgram(model::TrialPlan plan, const Survey& survey) {
  model::Trigger& trigger = plan.trigger;
  if (trigger.program.empty()) return plan;
  const std::string name = model::ShortNameOf(trigger.program, 0);
  const Reached* best = nullptr;
  for (const Reached& reached : survey.reached)
    if (reached.trigger.program.ends_with("/" + name) && (best == nullptr || reached.trigger.fault == trigger.fault))
      best = &reached;
  if (best != nullptr) trigger.program = best->trigger.program;
  return plan;
}

// What is left of the budget, on the clock of the trial.
int64_t OnItsClock(const Survey& survey, const model::TrialPlan& plan, int64_t left_ns) {
  constexpr int64_t kEndlessNs = INT64_MAX / 1'000'000;
  const double times = plan.clock == model::Clock::kReal ? 1 : std::max(1.0, kSpeedInTrials * survey.speed);
  return left_ns >= kEndlessNs ? left_ns : static_cast<int64_t>(times * static_cast<double>(left_ns));
}

// A soak that keeps real time may need the machine for minutes. What the others cannot do without takes them a fraction
// of that, and goes first.
bool IsDue(const Wanted& one) { return !one.is_conditional && one.priority <= Priority::kFirst; }

// However urgent it is, such a trial could take the rest of the budget and leave no result.
bool FollowsLong(const model::TrialPlan& plan) {
  return IsLongInRealTime(plan) && plan.role != model::TrialRole::kSweep;
}

int64_t NeededNs(const Wanted& one, int64_t start_ns, const Subject& subject) {
  return one.trials * (start_ns + ExpectedNs(one.plan, subject.allowance()));
}

}  // namespace

Agenda::Agenda(std::vector<Subject> subjects, std::span<const model::Trial> stored, SweepOptions options,
               bool has_machines)
    : options_(std::move(options)), has_machines_(has_machines) {
  for (Subject& subject : subjects) {
    const model::SoakSetup setup = subject.setup;
    entries_.emplace(setup, Entry{SoakSearch(std::move(subject), options_), entries_.size()});
  }
  for (const model::Trial& trial : stored)
    if (const auto entry = entries_.find(AsConfigured(trial.setup)); entry != entries_.end() && !trial.is_void)
      entry->second.search.Add(&trials_.emplace_back(trial));
}

std::optional<Task> Agenda::Take(const model::SoakSetup* running, int64_t left_ns, int64_t grace_ns,
                                 const std::function<bool(const Task&)>& has_room) {
  if (alone_ && taken_.contains(*alone_)) return std::nullopt;
  Entry* best = nullptr;
  Task task;
  std::tuple<bool, Priority, size_t, bool, size_t> least;
  for (auto& [setup, entry] : entries_) {
    const Subject& subject = entry.search.subject();
    const bool is_survey = entry.progress == Progress::kNew;
    const Wanted survey{.plan = {.setup = setup, .clock = options_.clock},
                        .priority = options_.required_first ? Priority::kRequired : Priority::kFirst};
    const Wanted* next = is_survey ? &survey : NextOf(entry, left_ns, grace_ns);
    if (next == nullptr) continue;
    // An outage is brought to its end before the next one. Sweeps take turns.
    const size_t turns =
        next->priority == Priority::kConfirm || next->priority == Priority::kExplain ? 0 : entry.sweeps / kTurn;
    const bool is_quick = (is_survey ? options_.clock : subject.survey.clock) == model::Clock::kSimulated;
    const std::tuple place(!(is_quick && IsDue(*next)), next->priority, turns,
                           running == nullptr || AsConfigured(*running) != setup, entry.place);
    if (best != nullptr && place >= least) continue;
    best = &entry;
    least = place;
    task = {next->plan, is_survey};
    task.explores =
        next->is_conditional && (task.plan.role == model::TrialRole::kSweep || model::IsProbe(task.plan.role));
    const model::Condition& condition = task.plan.setup.condition;
    if (!is_survey && subject.survey.clock == model::Clock::kReal) task.plan.clock = model::Clock::kReal;
    // In real time a system at a higher rate or scale may need all processors.
    task.alone = task.plan.clock == model::Clock::kReal &&
                 (static_cast<double>(condition.rate) > subject.rate || !condition.scales.empty());
  }
  const bool blocks = task.alone && !has_machines_;
  if (best == nullptr || (blocks && !IsIdle()) || (has_room && !has_room(task))) return std::nullopt;
  if (!task.is_survey) Shorten(*best, OnItsClock(best->search.subject().survey, task.plan, left_ns), task.plan);
  alone_ = blocks ? std::optional(task.plan) : std::nullopt;
  if (task.is_survey) {
    best->progress = Progress::kSurveying;
    ++surveys_;
  } else {
    best->sweeps += task.plan.role == model::TrialRole::kSweep ? 1 : 0;
    taken_.insert(task.plan);
  }
  return task;
}

const Wanted* Agenda::NextOf(const Entry& entry, int64_t left_ns, int64_t grace_ns) const {
  if (entry.progress != Progress::kSurveyed) return nullptr;
  for (const Wanted& one : entry.search.wanted()) {
    if (taken_.contains(one.plan)) continue;
    const bool is_optional =
        one.priority > Priority::kFirst && (one.is_conditional || (!options_.only && Probes(one.plan)));
    if (one.plan.is_required || !(is_optional || FollowsLong(one.plan)) ||
        NeededNs(one, entry.start_ns, entry.search.subject()) - grace_ns <=
            OnItsClock(entry.search.subject().survey, one.plan, left_ns))
      return &one;
  }
  return nullptr;
}

void Agenda::Shorten(const Entry& entry, int64_t left_ns, model::TrialPlan& plan) const {
  if (plan.role != model::TrialRole::kSweep || plan.trigger.length_ns != kStallNs.front() || entry.search.HasSwept())
    return;
  for (const config::SoakEvent& event : entry.search.subject().events)
    if (event.name == plan.trigger.event && event.length_ns > 0) return;
  for (const int64_t length_ns : kStallNs) {
    model::TrialPlan shorter = plan;
    shorter.trigger.length_ns = length_ns;
    if (taken_.contains(shorter) || (length_ns + kQuietNs + kBaselineNs > left_ns && length_ns != kStallNs.back()))
      continue;
    plan = std::move(shorter);
    return;
  }
}

void Agenda::Require(std::span<const model::TrialPlan> again) {
  for (const model::TrialPlan& plan : again) entries_.at(plan.setup).search.Require(plan);
}

bool Agenda::IsDone() const {
  return IsIdle() ||
         (surveys_ == 0 && std::ranges::all_of(taken_, &model::Trigger::IsNothing, &model::TrialPlan::trigger) &&
          std::ranges::all_of(entries_, [](const auto& one) {
            return one.second.progress != Progress::kNew && one.second.search.wanted().empty();
          }));
}

void Agenda::Surveyed(const model::SoakSetup& setup, Survey survey, const model::Catalogue& catalogue,
                      int64_t start_ns) {
  Entry& entry = entries_.at(setup);
  --surveys_;
  entry.progress = Progress::kSurveyed;
  entry.start_ns = start_ns;
  if (options_.scenarios)
    for (const model::Scenario& one : options_.scenarios(catalogue))
      entry.search.Require(WithProgram(one.plan, survey));
  entry.search.Surveyed(std::move(survey));
  entry.search.Plan(catalogue);
}

void Agenda::StillDown(model::Trial so_far, const model::Catalogue& catalogue) {
  const model::TrialPlan plan = model::PlanOf(so_far);
  SoakSearch& search = entries_.at(AsConfigured(plan.setup)).search;
  const auto [added, is_new] = so_far_.emplace(plan, std::move(so_far));
  if (is_new) search.Add(&added->second);
  search.Plan(catalogue);
}

void Agenda::Withdraw(const model::TrialPlan& plan, const model::Catalogue& catalogue) {
  const auto so_far = so_far_.extract(plan);
  if (!so_far) return;
  SoakSearch& search = entries_.at(AsConfigured(plan.setup)).search;
  search.Remove(&so_far.mapped());
  search.Plan(catalogue);
}

void Agenda::Made(model::Trial trial, const model::Catalogue& catalogue) {
  SoakSearch& search = entries_.at(AsConfigured(trial.setup)).search;
  taken_.erase(model::PlanOf(trial));
  search.Add(&trials_.emplace_back(std::move(trial)));
  search.Plan(catalogue);
}

void Agenda::Replace(const model::Trial& made, model::Trial again, const model::Catalogue& catalogue) {
  *std::ranges::find(trials_, &made, [](const model::Trial& trial) { return &trial; }) = std::move(again);
  SoakSearch& search = entries_.at(AsConfigured(made.setup)).search;
  search.Changed(made);
  search.Plan(catalogue);
}

void Agenda::Dropped(const Task& task) {
  if (task.is_survey)
    --surveys_;
  else
    taken_.erase(task.plan);
}

void Agenda::KeepRealTime(const model::SoakSetup& setup, const model::Catalogue& catalogue) {
  SoakSearch& search = entries_.at(AsConfigured(setup)).search;
  Survey survey = search.subject().survey;
  survey.clock = model::Clock::kReal;
  survey.speed = 1;
  search.Surveyed(std::move(survey));
  search.Plan(catalogue);
}

void Agenda::LeaveOut(const model::SoakSetup& setup) { entries_.at(setup).progress = Progress::kLeftOut; }

Agenda::Left Agenda::LeftIn(const model::SoakSetup& setup) const {
  const SoakSearch& search = SearchIn(setup);
  Left left{.as_configured = search.left_out()};
  for (const Wanted& one : search.wanted()) ++(one.is_conditional ? left.conditional : left.as_configured);
  if (left.conditional == 0 && search.Searches() && search.waits_for_stalls()) left.conditional = 1;
  return left;
}

int64_t Agenda::BudgetToConfirmNs() const {
  int64_t most_ns = 0;
  for (const auto& [setup, entry] : entries_)
    for (const Wanted& one : entry.search.wanted())
      if (entry.progress == Progress::kSurveyed && one.priority == Priority::kConfirm && FollowsLong(one.plan))
        most_ns = std::max(most_ns, NeededNs(one, entry.start_ns, entry.search.subject()));
  return most_ns;
}

Agenda::Left Agenda::LeftInAll() const {
  Left left;
  for (const auto& [setup, entry] : entries_) {
    const Left more = LeftIn(setup);
    left = {left.as_configured + more.as_configured - entry.search.left_out(), left.conditional + more.conditional};
  }
  return left;
}

}  // namespace csnake::soak
