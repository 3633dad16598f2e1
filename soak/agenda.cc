#include "soak/agenda.h"

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

#include "soak/clock_choice.h"
#include "soak/confirm.h"
#include "soak/judge.h"
#include "soak/tuning.h"
#include "soak/vulnerable.h"

namespace csnake::soak {
namespace {

bool IsFirstStall(const Wanted& one) { return one.stage == Stage::kEachRole || one.stage == Stage::kRequired; }

// A scenario names its program as a committed file does, and the survey knows the whole path.
model::TrialPlan WithProgram(model::TrialPlan plan, const Survey& survey) {
  model::Trigger& trigger = plan.trigger;
  if (trigger.program.empty()) return plan;
  const std::string name = trigger.program.substr(trigger.program.rfind('/') + 1);
  const Reached* best = nullptr;
  for (const Reached& reached : survey.reached)
    if (reached.trigger.program.ends_with("/" + name) && (best == nullptr || reached.trigger.fault == trigger.fault))
      best = &reached;
  if (best != nullptr) trigger.program = best->trigger.program;
  return plan;
}

// What is left of the budget, in the time of the system.
int64_t OnItsClock(const Survey& survey, int64_t left_ns) {
  constexpr int64_t kEndlessNs = INT64_MAX / 1'000'000;
  const double times = std::max(1.0, kSpeedInTrials * survey.speed);
  return left_ns >= kEndlessNs ? left_ns : static_cast<int64_t>(times * static_cast<double>(left_ns));
}

}  // namespace

Agenda::Agenda(std::vector<Subject> subjects, std::span<const model::Trial> stored, SweepOptions options,
               bool has_machines)
    : options_(std::move(options)), has_machines_(has_machines) {
  for (Subject& subject : subjects) {
    Entry& entry = entries_[subject.setup];
    entry.place = entries_.size();
    entry.family = Family(subject.setup);
    for (const model::Trial& trial : stored)
      if (!trial.is_void && AsConfigured(trial.setup) == subject.setup) entry.family.Add(&trials_.emplace_back(trial));
    entry.demands = {.events = subject.events, .shard = options_.shard};
    entry.subject = std::move(subject);
  }
}

std::optional<Task> Agenda::Take(const model::SoakSetup* running, int64_t left_ns, int64_t grace_ns,
                                 const std::function<bool(model::Clock)>& has_room) {
  if (alone_ && taken_.contains(*alone_)) return std::nullopt;
  Entry* best = nullptr;
  Task task;
  std::tuple<Stage, size_t, bool, size_t> least;
  for (auto& [setup, entry] : entries_) {
    const Wanted* free = NextOf(entry, OnItsClock(entry.subject.survey, left_ns), grace_ns);
    const bool is_survey = entry.progress == Progress::kNew;
    if (!is_survey && (entry.progress != Progress::kSurveyed || free == nullptr)) continue;
    const Stage stage = !is_survey ? free->stage : options_.required_first ? Stage::kRequired : Stage::kEachRole;
    // An outage is brought to its end before the next one. Sweeps take turns.
    const size_t turn = stage == Stage::kConfirm || stage == Stage::kKnockOut ? 0 : entry.sweeps / kTurn;
    const std::tuple place(options_.required_first ? stage : std::max(stage, Stage::kKnockOut), turn,
                           stage > Stage::kKnockOut && (running == nullptr || AsConfigured(*running) != setup),
                           entry.place);
    if (best != nullptr && place >= least) continue;
    best = &entry;
    least = place;
    task = {is_survey ? model::TrialPlan{setup} : free->plan, is_survey, !is_survey && free->alone};
    task.plan.clock = is_survey ? options_.clock
                      : entry.subject.survey.clock == model::Clock::kReal
                          ? model::Clock::kReal
                          : ClockFor(*free, entry.family, entry.demands.scenarios);
  }
  const bool blocks = task.alone && !has_machines_;
  if (best == nullptr || (blocks && !IsIdle()) || (has_room && !has_room(task.plan.clock))) return std::nullopt;
  if (!task.is_survey) Shorten(*best, OnItsClock(best->subject.survey, left_ns), task.plan);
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

// The chores should be known before the first cost. Their long runs are no good to a short budget.
const Wanted* Agenda::NextOf(const Entry& entry, int64_t left_ns, int64_t grace_ns) const {
  const Wanted* next = nullptr;
  for (const Wanted& one : entry.missing) {
    if (taken_.contains(one.plan)) continue;
    if (!options_.only && !one.is_required && one.stage >= Stage::kShorter && Probes(one.plan) &&
        entry.start_ns + ExpectedNs(one.plan) - grace_ns > left_ns)
      continue;
    if (one.stage == Stage::kChores) {
      const int64_t watches = left_ns / (FullWatchNs(one.plan.trigger.length_ns) + 3 * one.plan.trigger.length_ns);
      if (watches > kPatience || (watches > 0 && next == nullptr)) return &one;
    } else if (next == nullptr) {
      next = &one;
    }
    if (next != nullptr && (one.stage < Stage::kShorter || one.stage > Stage::kChores)) break;
  }
  return next;
}

void Agenda::Shorten(const Entry& entry, int64_t left_ns, model::TrialPlan& plan) const {
  if (plan.role != model::TrialRole::kSweep || plan.trigger.length_ns != kStallNs.front() || HasSwept(entry)) return;
  for (const int64_t length_ns : kStallNs) {
    model::TrialPlan shorter = plan;
    shorter.trigger.length_ns = length_ns;
    if (taken_.contains(shorter) || (length_ns + kQuietNs + kBaselineNs > left_ns && length_ns != kStallNs.back()))
      continue;
    plan = std::move(shorter);
    return;
  }
}

void Agenda::AddRequired(Entry& entry) const {
  const Trials& trials = entry.family.Under({});
  entry.demands.stalls = StallsOf(entry.subject, trials, options_);
  if (options_.untriggered > 0 || FailsByItself(trials)) return;
  std::vector<Required> required = RequiredOf(entry.demands, entry.family);
  std::ranges::stable_sort(required, {}, [&](const Required& one) {
    return std::pair(!one.is_scenario, std::ranges::find(options_.order, WithLength(one.plan.trigger, 0)));
  });
  // An outage that the project knows fails no gate, so the required set must not wait for its confirmation.
  const bool known = std::ranges::any_of(required, [](const Required& one) {
    return one.is_scenario && one.trial != nullptr && one.trial->outcome == model::Outcome::kStayed;
  });
  for (Wanted& one : entry.missing)
    if (known && options_.required_first && one.stage == Stage::kConfirm) one.stage = Stage::kKnockOut;
  for (const Required& one : required) {
    if (one.state != Required::State::kOpen || one.trial != nullptr || !IsChosen(SubjectOf(one.plan), options_) ||
        (options_.as_configured && !one.plan.setup.condition.IsNone()))
      continue;
    if (const auto planned = std::ranges::find(entry.missing, one.plan, &Wanted::plan); planned != entry.missing.end())
      planned->is_required = true;
    entry.missing.push_back(
        {.stage = options_.required_first ? Stage::kRequired : Stage::kFurther, .plan = one.plan, .is_required = true});
  }
}

void Agenda::Plan(Entry& entry, const model::Catalogue& catalogue) const {
  entry.missing = Missing(catalogue, entry.subject, entry.family.Under({}), options_);
  AddRequired(entry);
  if (std::ranges::none_of(entry.missing, IsFirstStall))
    std::ranges::move(MissingUnderConditions(catalogue, entry.subject, entry.family, options_),
                      std::back_inserter(entry.missing));
  std::ranges::stable_sort(entry.missing, {}, &Wanted::stage);
  std::set<model::TrialPlan> planned;
  std::erase_if(entry.missing, [&](const Wanted& one) { return !planned.insert(one.plan).second; });
  entry.left_out = std::erase_if(entry.missing, [&](const Wanted& one) {
    return options_.required_only && !one.is_required && !one.is_conditional && one.stage > Stage::kKnockOut &&
           one.stage != Stage::kDamage;
  });
}

void Agenda::Require(const model::SoakSetup& setup, std::span<const model::Trigger> again) {
  for (const model::Trigger& trigger : again) entries_.at(setup).demands.scenarios.push_back({setup, trigger});
}

void Agenda::Surveyed(const model::SoakSetup& setup, Survey survey, const model::Catalogue& catalogue,
                      int64_t start_ns) {
  Entry& entry = entries_.at(setup);
  --surveys_;
  entry.progress = Progress::kSurveyed;
  entry.start_ns = start_ns;
  if (options_.scenarios)
    for (const model::Scenario& one : options_.scenarios(catalogue))
      entry.demands.scenarios.push_back(WithProgram(one.plan, survey));
  entry.subject.survey = std::move(survey);
  Plan(entry, catalogue);
}

void Agenda::Made(model::Trial trial, const model::Catalogue& catalogue) {
  Entry& entry = entries_.at(AsConfigured(trial.setup));
  taken_.erase(model::PlanOf(trial));
  entry.family.Add(&trials_.emplace_back(std::move(trial)));
  Plan(entry, catalogue);
}

void Agenda::Dropped(const Task& task) {
  if (task.is_survey)
    --surveys_;
  else
    taken_.erase(task.plan);
}

void Agenda::KeepRealTime(const model::SoakSetup& setup, const model::Catalogue& catalogue) {
  Entry& entry = entries_.at(AsConfigured(setup));
  entry.subject.survey.clock = model::Clock::kReal;
  entry.subject.survey.speed = 1;
  Plan(entry, catalogue);
}

void Agenda::LeaveOut(const model::SoakSetup& setup) { entries_.at(setup).progress = Progress::kLeftOut; }

bool Agenda::HasSwept(const Entry& entry) const {
  return std::ranges::any_of(entry.family.Under({}), [&](const model::Trial* trial) {
    return trial->outcome != model::Outcome::kNotMade && !trial->trigger.IsNothing() &&
           IsChosen(trial->trigger, options_);
  });
}

bool Agenda::Searches(const model::SoakSetup& setup) const {
  return soak::Searches(entries_.at(setup).subject, options_);
}

Agenda::Left Agenda::LeftIn(const model::SoakSetup& setup) const {
  const std::vector<Wanted>& missing = entries_.at(setup).missing;
  const auto conditional = static_cast<size_t>(std::ranges::count_if(missing, &Wanted::is_conditional));
  const bool waits = Searches(setup) && std::ranges::any_of(missing, IsFirstStall);
  return {missing.size() - conditional + entries_.at(setup).left_out, waits ? 1 : conditional};
}

Agenda::Left Agenda::LeftInAll() const {
  Left left;
  for (const auto& [setup, entry] : entries_) {
    const Left more = LeftIn(setup);
    left = {left.as_configured + more.as_configured - entry.left_out, left.conditional + more.conditional};
  }
  return left;
}

}  // namespace csnake::soak
