#include "campaign/slurm/executors.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "campaign/slurm/worker.h"
#include "soak/run/real_world.h"
#include "soak/run/start.h"

namespace csnake::slurm {
namespace {

using model::Result;
using model::TrialRole;

class Runs final : public runner::Executor {
 public:
  Runs(Pool& pool, int jobs) : pool_(pool), jobs_(jobs) {}
  Runs(const Runs&) = delete;
  Runs& operator=(const Runs&) = delete;
  ~Runs() override { KillAll(); }

  void Add(uint64_t id, const runner::RunRequest& request) override {
    const Room room{std::min(1.0, static_cast<double>(request.target->cpus) / jobs_)};
    sent_.push_back(pool_.Send(
        Encode(Work(RunWork{*request.target, request})), room,
        [this, id](const Result<std::string>& answer) { Finish({id, AnswerIn<runner::RunOutcome>(answer)}); }));
  }

  void StopStarting() override {
    std::erase_if(sent_, [&](uint64_t id) { return pool_.Withdraw(id, true); });
  }

  void KillAll() override {
    for (const uint64_t id : std::exchange(sent_, {})) pool_.Withdraw(id);
  }

 private:
  Pool& pool_;
  int jobs_;
  std::vector<uint64_t> sent_;
};

// What differs between nodes must not pass for the effect of a trigger or of an ablation.
std::string GroupOf(const model::TrialPlan& plan) {
  const bool is_compared =
      model::Repeats(plan.role) || plan.role == TrialRole::kControl || plan.role == TrialRole::kKnockOut;
  return is_compared ? Encode(Work(TrialWork{{plan.setup}})) : "";
}

class Trials final : public soak::Executor {
 public:
  Trials(Pool& pool, const config::Config& config, soak::Sites& sites, soak::Healthy& healthy,
         const std::atomic<int>& stop)
      : pool_(pool), config_(config), sites_(sites), healthy_(healthy), stop_(stop) {}

  Result<soak::Survey> TakeSurvey(const model::SoakSetup& setup, model::Clock clock) override {
    unfinished_ = "the start of " + soak::NameOf(setup);
    auto answer = Ask({.setup = setup, .clock = clock}, true);
    if (!answer) return std::unexpected(answer.error());
    return std::move(answer->survey);
  }

  Result<model::TrialRecord> Record(const model::TrialPlan& plan) override {
    unfinished_ = "a trial of " + soak::NameOf(plan.setup);
    auto answer = Ask(plan, false);
    if (!answer) return std::unexpected(answer.error());
    return std::move(answer->record);
  }

  soak::Usage TakeUsage() override { return std::exchange(usage_, {}); }
  const std::string& unfinished() const override { return unfinished_; }
  bool IsBroken() const override { return pool_.HasFailed(); }
  void ShareAmong(int systems) override { share_ = 1.0 / systems; }

 private:
  Result<TrialAnswer> Ask(const model::TrialPlan& plan, bool is_survey) {
    const Work work =
        TrialWork{plan, is_survey, sites_.Modules(), healthy_.For(plan.setup), !WhyAlone(config_, plan.setup)};
    auto answer = AnswerIn<TrialAnswer>(pool_.Ask(Encode(work), {share_, GroupOf(plan)}, stop_));
    if (!answer) return answer;
    if (const auto known = sites_.With(answer->modules); !known) return std::unexpected(known.error());
    for (const soak::Healthy::Rest& rest : answer->rests) healthy_.Add(rest);
    usage_ = answer->usage;
    return answer;
  }

  Pool& pool_;
  const config::Config& config_;
  soak::Sites& sites_;
  soak::Healthy& healthy_;
  const std::atomic<int>& stop_;
  double share_ = 1;
  soak::Usage usage_;
  std::string unfinished_;
};

}  // namespace

std::unique_ptr<runner::Executor> RunExecutor(Pool& pool, int jobs) { return std::make_unique<Runs>(pool, jobs); }

std::unique_ptr<soak::Executor> TrialExecutor(Pool& pool, const config::Config& config, soak::Sites& sites,
                                              soak::Healthy& healthy, const std::atomic<int>& stop) {
  return std::make_unique<Trials>(pool, config, sites, healthy, stop);
}

}  // namespace csnake::slurm
