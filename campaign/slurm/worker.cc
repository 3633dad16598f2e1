#include "campaign/slurm/worker.h"

#include <unistd.h>

#include <algorithm>

#include "config/processors.h"
#include "runner/system/soak_network.h"
#include "runner/tests/project.h"
#include "soak/run/recorder.h"

namespace csnake::slurm {
namespace {

using model::Result;

// csnake has said these things of the same programs.
class Silent final : public runner::ProgressSink {
 public:
  void OnProgress(const runner::Progress& /*progress*/) override {}
  void OnMessage(runner::Severity /*severity*/, const std::string& /*text*/) override {}
};

}  // namespace

std::optional<std::string> WhyAlone(const config::Config& config, const model::SoakSetup& setup) {
  const auto soak = std::ranges::find(config.soaks, setup.name, &config::Soak::name);
  return soak == config.soaks.end() ? std::nullopt : runner::MustRunAlone(config, *soak);
}

std::string Worker::Do(std::string_view work, const std::atomic<int>& stop) {
  auto decoded = DecodeWork(work);
  if (!decoded) return Encode(Answer(decoded.error()));
  return Encode(std::visit(
      [&](auto& one) -> Answer {
        auto answer = Do(std::move(one), stop);
        if (answer) return *std::move(answer);
        return model::Error{answer.error().code, "on node " + node_ + ": " + answer.error().message};
      },
      *decoded));
}

Result<runner::RunOutcome> Worker::Do(RunWork work, const std::atomic<int>& stop) {
  work.request.target = &work.target;
  return runner::ExecuteRun(work.request, config_.root, directories_, stop);
}

Result<TrialAnswer> Worker::Do(TrialWork work, const std::atomic<int>& stop) {
  if (const auto why = WhyAlone(config_, work.plan.setup); why && work.has_neighbours)
    return model::Fail(model::Code::kUnavailable, *why + ". Give --jobs 1, or let CSnake choose the ports");
  const auto sites = SitesOnce();
  if (!sites) return std::unexpected(sites.error());
  if (const auto known = (*sites)->With(work.modules); !known) return std::unexpected(known.error());
  const soak::World world = soak::RealWorld(config_, **sites, directories_, stop);
  soak::Healthy healthy(std::move(work.known));
  soak::Recorder recorder(config_, world, healthy, stop);
  auto survey = work.is_survey ? recorder.TakeSurvey(work.plan.setup, work.plan.clock) : soak::Survey();
  if (!survey) return std::unexpected(survey.error());
  auto record = work.is_survey ? model::TrialRecord() : recorder.Record(work.plan);
  if (!record) return std::unexpected(record.error());
  return TrialAnswer{*std::move(survey), *std::move(record), recorder.TakeUsage(), healthy.Added(),
                     (*sites)->Modules()};
}

Result<LookAnswer> Worker::Do(const LookWork& work, const std::atomic<int>& /*stop*/) const {
  LookAnswer answer{node_, config::UsableProcessors().count};
  for (const std::string& program : work.programs)
    if (access(program.c_str(), R_OK) != 0) answer.missing.push_back(program);
  return answer;
}

Result<soak::Sites*> Worker::SitesOnce() {
  const std::scoped_lock lock(mutex_);
  if (sites_) return sites_.get();
  runner::Project project;
  Silent sink;
  if (auto good = runner::AddPrograms(config_, project, sink); !good) return std::unexpected(good.error());
  sites_ = std::make_unique<soak::Sites>(config_.root, std::move(project));
  return sites_.get();
}

}  // namespace csnake::slurm
