// campaign/slurm/work.h — what a task is asked to do, what it answers, and their bytes.
//
// Only one program reads what it wrote itself, so these bytes are no stored format.
#pragma once

#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "model/trials/trial_record.h"
#include "runner/tests/execute.h"
#include "soak/run/healthy.h"
#include "soak/run/jobs.h"
#include "soak/run/survey.h"

namespace csnake::slurm {

struct RunWork {
  runner::Target target;
  runner::RunRequest request;  // Its own `target` is not sent.
};

struct TrialWork {
  model::TrialPlan plan;  // Of a survey: only its setup.
  bool is_survey = false;
  std::vector<std::string> modules = {};
  soak::Healthy::Known known = {};
  bool has_neighbours = false;  // Other systems may run on its node.
};

struct TrialAnswer {
  soak::Survey survey = {};
  model::TrialRecord record = {};
  soak::Usage usage = {};
  std::vector<soak::Healthy::Rest> rests = {};
  std::vector<std::string> modules = {};
};

// Does a node have these programs?
struct LookWork {
  std::vector<std::string> programs;
};

struct LookAnswer {
  std::string node;
  double processors = 0;
  std::vector<std::string> missing = {};
};

using Work = std::variant<RunWork, TrialWork, LookWork>;
using Answer = std::variant<model::Error, runner::RunOutcome, TrialAnswer, LookAnswer>;

std::string Encode(const Work& work);
std::string Encode(const Answer& answer);
// Errors: kCorrupt.
model::Result<Work> DecodeWork(std::string_view bytes);
Answer DecodeAnswer(std::string_view bytes);  // Damage is an error with kCorrupt.

// The answer that a kind of work has, or its error.
template <typename Wanted>
model::Result<Wanted> AnswerIn(const model::Result<std::string>& bytes) {
  if (!bytes) return std::unexpected(bytes.error());
  Answer answer = DecodeAnswer(*bytes);
  if (auto* wanted = std::get_if<Wanted>(&answer)) return std::move(*wanted);
  if (const auto* error = std::get_if<model::Error>(&answer)) return std::unexpected(*error);
  return model::Fail(model::Code::kCorrupt, "a task has answered another kind of work");
}

}  // namespace csnake::slurm
