#include "cluster/slurm.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <set>
#include <span>
#include <string_view>

#include "cluster/tuning.h"
#include "model/records.h"
#include "runner/process.h"
#include "runner/run_directories.h"
#include "runner/shell.h"

namespace csnake::cluster {
namespace {

using model::Code;
using model::Fail;
using model::Result;

constexpr size_t kWordsKept = 2 << 10;  // Bytes.
constexpr size_t kListingMax = size_t{64} << 20;
constexpr std::string_view kNoAnswer = "gave no answer";
// What sbatch says when it is worth asking again.
constexpr std::array<std::string_view, 7> kPassing = {
    "temporarily", "MaxSubmit", "GrpSubmit", "Invalid job array", "Unable to contact", "timed out", kNoAnswer};
// Parts of the reasons for which a job waits for ever.
constexpr std::array<std::string_view, 10> kStuck = {
    "PartitionConfig", "PartitionNodeLimit", "PartitionTimeLimit", "BadConstraints", "PerJob", "PerNode",
    "QOSMin",          "NotAllowed",         "InvalidAccount",     "InvalidQOS"};

bool HasAny(std::string_view text, std::span<const std::string_view> words) {
  return std::ranges::any_of(words, [&](std::string_view word) { return text.contains(word); });
}

// The lines of a text as one, each once.
std::string OneLine(const std::string& text) {
  std::string line;
  std::set<std::string_view> seen;
  for (const std::string_view part : model::Split(text, '\n'))
    if (!part.empty() && seen.insert(part).second) line.append(line.empty() ? "" : "; ").append(part);
  return line;
}

// A user's filters for squeue and scancel would hide our jobs.
std::vector<std::string> Environment() {
  std::vector<std::string> variables;
  for (char** entry = environ; *entry != nullptr; ++entry)
    if (const std::string_view one = *entry;
        !one.starts_with("SQUEUE_") && !one.starts_with("SCANCEL_") && !one.starts_with("SBATCH_WAIT="))
      variables.emplace_back(one);
  return variables;
}

// Returns its stdout.
Result<std::string> Call(std::vector<std::string> words, const std::atomic<int>& stop) {
  const auto directories = runner::RunDirectories::Make();
  if (!directories) return std::unexpected(directories.error());
  const std::string& folder = (*directories)->path();
  const runner::Command command{.arguments = std::move(words),
                                .environment = Environment(),
                                .directory = "/",
                                .output = folder + "/errors",
                                .timeout_ns = std::chrono::nanoseconds(kCommandTime).count(),
                                .printed = folder + "/printed"};
  const auto exit = runner::Execute(command, stop, runner::kStopStarting);
  if (!exit) return std::unexpected(exit.error());
  if (exit->ending == model::Ending::kPassed) return runner::TailOf(command.printed, kListingMax);
  const std::string said = OneLine(runner::TailOf(command.output, kWordsKept));
  if (!said.empty() && exit->ending == model::Ending::kFailed) return Fail(Code::kUnavailable, said);
  return Fail(Code::kUnavailable, fmt::format("{} {} ({}){}", command.arguments.front(), kNoAnswer,
                                              runner::ToText(*exit), said.empty() ? "" : ": " + said));
}

std::string OfThisUser() { return "--user=" + std::to_string(getuid()); }

// Slurm reads % in the name of a log as the beginning of a pattern.
std::string WithoutPatterns(std::string_view path) {
  std::string text;
  for (const char c : path) text.append(c == '%' ? 2 : 1, c);
  return text;
}

}  // namespace

std::expected<std::string, Refusal> Slurm::Submit(int tasks, const std::string& node) {
  // Lost work is given out again, so a requeued task would only come late.
  std::vector<std::string> words = {"sbatch", "--no-requeue", "--export=ALL"};
  const bool has_limit = std::getenv("SBATCH_TIMELIMIT") != nullptr ||
                         std::ranges::any_of(settings_.arguments, [](const std::string& word) {
                           return word.starts_with("--time") || word.starts_with("-t");
                         });
  if (!has_limit)
    words.insert(words.end(),
                 {fmt::format("--time={}", kTimeLimit.count()), fmt::format("--time-min={}", kLeastTimeLimit.count())});
  words.insert(words.end(), settings_.arguments.begin(), settings_.arguments.end());
  if (!node.empty()) words.push_back("--nodelist=" + node);
  words.insert(words.end(),
               {"--parsable", "--job-name=" + settings_.name, fmt::format("--array=0-{}", tasks - 1), "--nodes=1",
                "--ntasks=1", fmt::format("--cpus-per-task={}", settings_.cpus), "--chdir=" + settings_.directory,
                "--output=" + WithoutPatterns(LogsOf(settings_)) + "/%A_%a.log",
                "--wrap=exec " + runner::ShellWords(settings_.command)});
  const auto printed = Call(std::move(words), stop_);
  if (printed) {
    std::string id = printed->substr(0, printed->find_first_not_of("0123456789"));
    if (id.empty()) return std::unexpected(Refusal{"sbatch printed no job id: " + OneLine(*printed)});
    return id;
  }
  Refusal refusal{printed.error().message};
  refusal.passes = HasAny(refusal.why, kPassing);
  if (const auto known =
          refusal.why.contains("partition") ? Call({"sinfo", "--noheader", "--format=%P"}, stop_) : std::string();
      known && !known->empty())
    refusal.why += ". The partitions are: " + OneLine(*known);
  return std::unexpected(refusal);
}

Result<std::vector<Listed>> Slurm::List() {
  const auto printed =
      Call({"squeue", "--noheader", "--all", "--array", OfThisUser(), "--name=" + settings_.name, "--format=%i|%T|%r"},
           stop_);
  if (!printed) return std::unexpected(printed.error());
  std::vector<Listed> tasks;
  for (const std::string_view line : model::Split(*printed, '\n'))
    if (const auto fields = model::Split(line, '|'); fields.size() >= 3)
      tasks.push_back(
          {std::string(fields[0]), fields[1] == "RUNNING", std::string(fields[2]), HasAny(fields[2], kStuck)});
  return tasks;
}

Result<void> Slurm::Cancel(const std::vector<std::string>& tasks) {
  std::vector<std::string> words = {"scancel", "--quiet", OfThisUser(), "--name=" + settings_.name};
  words.insert(words.end(), tasks.begin(), tasks.end());
  const auto printed = Call(std::move(words), stop_);
  return printed ? Result<void>() : std::unexpected(printed.error());
}

std::string Slurm::WhyFailed(const std::string& task) const {
  const std::string log = LogsOf(settings_) + "/" + task + ".log";
  if (std::error_code ignored; !std::filesystem::exists(log, ignored))
    return "it was cancelled, or its node cannot write to " + settings_.folder +
           ". All nodes must see the project and that folder under the same paths; --slurm-folder names another folder";
  const std::string said = OneLine(runner::TailOf(log, kWordsKept));
  return said.empty() ? "it printed nothing" : "it printed: " + said;
}

Result<void> CancelJobs(const std::string& name) {
  const std::atomic<int> never = 0;
  const auto printed = Call({"scancel", "--quiet", OfThisUser(), "--name=" + name}, never);
  return printed ? Result<void>() : std::unexpected(printed.error());
}

}  // namespace csnake::cluster
