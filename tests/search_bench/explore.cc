#include "explore.h"

#include <algorithm>
#include <list>

#include "blueprint.h"
#include "model/disturb/stress.h"
#include "runner/deadline.h"
#include "soak/judge/judge.h"
#include "soak/judge/levels.h"
#include "soak/obstacles.h"
#include "soak/run/recorder.h"
#include "soak/search/agenda.h"
#include "soak/search/events.h"
#include "soak/tuning.h"

namespace csnake::search_bench {
namespace {

using model::Clock;
using soak::Task;

constexpr double kCores = 2;

// A trial is recorded when it begins, and the agenda learns of it at the modelled time of its end.
class Session {
 public:
  Session(const Target& target, const Call& call)
      : config_(target.config),
        soak_(config_.soaks.front()),
        setup_{soak_.name, {}},
        catalogue_(std::make_shared<const model::Catalogue>(target.catalogue)),
        explorer_(call.explorer),
        budget_ns_(call.budget_ns),
        dice_(target.seed),
        agenda_({soak::SubjectOf(soak_, setup_)}, call.stored, call.options) {
    for (const model::Trial& trial : call.stored) began_ns_ = std::max(began_ns_, trial.made_ns);
    healthy_.Learn(setup_, search().table().Controls({}));
    world_.start = [&](const config::Soak& soak, const model::SoakSetup& setup, Clock clock,
                       const runner::Relaying& relaying) -> model::Result<std::unique_ptr<runner::Soak>> {
      return target.start(soak, {setup.condition, clock, relaying, dice_.Below(1 << 20)}, spent_ns_);
    };
    world_.sites = [this](const auto&) { return catalogue_; };
    world_.processors = kCores;
    world_.still_down = [this](model::Trial trial) { so_far_ = {spent_ns_, std::move(trial)}; };
  }

  Explored Run() {
    Survey();
    for (;;) {
      while (now_ns_ < budget_ns_ && Begin(IdleWorker())) continue;
      Worker& next = *std::ranges::min_element(workers_, {}, &Worker::NextNs);
      if (next.NextNs() > budget_ns_ + GraceNs()) return std::move(explored_);
      next.so_far ? TellStillDown(next) : End(next);
    }
  }

 private:
  struct SoFar {
    int64_t at_ns = 0;
    model::Trial trial;
  };

  struct Worker {
    std::unique_ptr<soak::Recorder> recorder;
    std::optional<Task> task = {};
    model::Trial trial = {};
    double share = 0;  // Of the machine.
    int64_t end_ns = INT64_MAX;
    std::optional<SoFar> so_far = {};

    int64_t NextNs() const { return so_far ? so_far->at_ns : end_ns; }
  };

  int64_t GraceNs() const { return runner::GraceOf(budget_ns_).count(); }
  const soak::SoakSearch& search() const { return agenda_.SearchIn(setup_); }
  double ShareOf(const Task& task) const { return task.alone ? 1 : 1 / jobs_.Room(task.plan); }

  bool HasRoom(const Task& task) const {
    double taken = ShareOf(task);
    for (const Worker& worker : workers_) taken += worker.share;
    return taken <= 1 + 1e-9;
  }

  bool IsTaken(const model::TrialPlan& plan) const {
    return std::ranges::any_of(workers_, [&](const Worker& one) { return one.task && one.task->plan == plan; });
  }

  Worker& IdleWorker() {
    const auto idle = std::ranges::find(workers_, INT64_MAX, &Worker::end_ns);
    if (idle != workers_.end()) return *idle;
    return workers_.emplace_back(std::make_unique<soak::Recorder>(config_, world_, healthy_, runner::kNeverStop));
  }

  void Survey() {
    soak::Recorder& recorder = *IdleWorker().recorder;
    soak::Survey survey = Must(recorder.TakeSurvey(setup_, agenda_.Take(nullptr).value().plan.clock));
    jobs_.Add({.setup = setup_, .clock = survey.clock}, recorder.TakeUsage());
    now_ns_ = spent_ns_;
    agenda_.Surveyed(setup_, std::move(survey), *catalogue_, now_ns_);
    NoteConfirmed();
  }

  model::TrialPlan DrawPlan() {
    const soak::Survey& survey = search().subject().survey;
    const auto any = [&](const auto& some) { return some[dice_.Below(some.size())]; };
    std::vector<model::Trigger> triggers;
    for (const auto* events : {&soak_.events, &soak_.searched_events})
      std::ranges::transform(*events, std::back_inserter(triggers), soak::FirstTrigger);
    for (const soak::Reached& loop : survey.reached)
      if (!loop.roles.empty()) triggers.push_back(soak::WithLength(loop.trigger, 1));
    model::TrialPlan plan{.setup = setup_, .trigger = any(triggers), .clock = survey.clock};
    if (plan.trigger.length_ns > 0) plan.trigger.length_ns = any(std::array{2, 6, 16, 96}) * soak::kSecond;
    std::vector<model::Fault> slowed;
    for (const auto& [id, site] : catalogue_->sites)
      if (const disturb::Stress* stress = disturb::StressOf(id);
          stress == nullptr
              ? site.kind == model::Kind::kDelay
              : soak::WhyNoStress(*stress, OwnerOf(*catalogue_, id).name, soak_.conditions, survey.obstacles).empty())
        slowed.push_back({id, site.kind});
    if (!dice_.OneIn(5))
      plan.setup.condition = {.slowed = any(slowed), .cost_ns = soak::RoundLevel(dice_.Between(1e5, 4e7))};
    else if (dice_.OneIn(2))
      plan.setup.condition.rate = soak::RoundLevel(soak_.rate * dice_.Between(2, 100));
    return search().table().Next(plan);
  }

  std::optional<Task> TakeAtRandom() {
    std::vector<model::TrialPlan> plans;
    for (const soak::Distinct& one : search().outages())
      for (const soak::Wanted& wanted : search().wanted())
        if (std::ranges::count(one.outage->missing, wanted.plan) + std::ranges::count(one.checks, wanted.plan) > 0 &&
            !IsTaken(wanted.plan))
          plans.push_back(wanted.plan);
    Task task{plans.empty() ? DrawPlan() : plans.front()};
    while (IsTaken(task.plan)) task.plan = DrawPlan();
    if (search().subject().survey.clock == Clock::kReal) task.plan.clock = Clock::kReal;
    return HasRoom(task) ? std::optional(task) : std::nullopt;
  }

  bool Begin(Worker& worker) {
    worker.task = explorer_ == Explorer::kRandom
                      ? TakeAtRandom()
                      : agenda_.Take(worker.recorder->running(), budget_ns_ - now_ns_, GraceNs(),
                                     [&](const Task& task) { return HasRoom(task); });
    if (!worker.task) {
      worker.recorder->EndSystem();
      return false;
    }
    const int64_t before_ns = spent_ns_;
    worker.trial = soak::Judge(Must(worker.recorder->Record(worker.task->plan)));
    worker.trial.made_ns = began_ns_ + ++now_ns_;
    worker.share = ShareOf(*worker.task);
    worker.end_ns = now_ns_ + std::max(soak::kLookNs, spent_ns_ - before_ns);
    worker.so_far = std::exchange(so_far_, {});
    if (worker.so_far) worker.so_far->at_ns += now_ns_ - before_ns;
    return true;
  }

  void TellStillDown(Worker& worker) {
    SoFar so_far = std::exchange(worker.so_far, {}).value_or(SoFar());
    now_ns_ = std::max(now_ns_, so_far.at_ns);
    so_far.trial.made_ns = worker.trial.made_ns;
    agenda_.StillDown(std::move(so_far.trial), *catalogue_);
  }

  void End(Worker& worker) {
    now_ns_ = std::max(now_ns_, worker.end_ns);
    const model::TrialPlan& plan = worker.task->plan;
    if (const soak::Usage usage = worker.recorder->TakeUsage(); !worker.task->alone) jobs_.Add(plan, usage);
    explored_.trials.push_back(worker.trial);
    explored_.ended_s.push_back(static_cast<double>(now_ns_) / soak::kSecond);
    agenda_.Withdraw(plan, *catalogue_);
    agenda_.Made(std::move(worker.trial), *catalogue_);
    healthy_.Learn(plan.setup, search().table().Controls(plan.setup.condition));
    worker = {std::move(worker.recorder)};
    NoteConfirmed();
  }

  void NoteConfirmed() {
    std::vector<std::pair<model::TrialPlan, size_t>> confirmed;
    for (const soak::Distinct& one : search().outages())
      if (one.outage->state == soak::State::kConfirmed && !one.outage->is_note)
        confirmed.emplace_back(model::PlanOf(*one.outage->seen.front()), one.lines.size());
    explored_.confirmed.clear();
    for (const auto& [first, lines] : confirmed) explored_.confirmed.push_back(first);
    if (confirmed != std::exchange(confirmed_, confirmed)) explored_.milestones.push_back(explored_.trials.size());
  }

  const config::Config& config_;
  const config::Soak& soak_;
  model::SoakSetup setup_;
  std::shared_ptr<const model::Catalogue> catalogue_;
  Explorer explorer_;
  int64_t budget_ns_;
  Dice dice_;
  soak::Agenda agenda_;
  soak::World world_;
  soak::Healthy healthy_;
  soak::Jobs jobs_{kCores};
  int64_t began_ns_ = 0;  // After all stored trials.
  int64_t now_ns_ = 0;
  int64_t spent_ns_ = 0;         // By all instances together.
  std::optional<SoFar> so_far_;  // Of the trial that is being recorded.
  std::list<Worker> workers_;
  std::vector<std::pair<model::TrialPlan, size_t>> confirmed_;
  Explored explored_;
};

}  // namespace

Explored Explore(const Target& target, const Call& call) { return Session(target, call).Run(); }

}  // namespace csnake::search_bench
