#include "campaign/slurm/queue.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <set>
#include <span>
#include <string_view>
#include <utility>

#include "campaign/slurm/tuning.h"
#include "model/records.h"
#include "runner/process/process.h"
#include "runner/process/run_directories.h"
#include "runner/shell.h"

namespace csnake::slurm {
namespace {

using model::Code;
using model::Fail;
using model::Result;

constexpr size_t kWordsKept = 2 << 10;  // Bytes.
constexpr size_t kListingMax = size_t{64} << 20;
constexpr std::string_view kNoAnswer = "gave no answer";
// What sbatch says when it is worth asking again.
constexpr auto kPassing = std::to_array<std::string_view>(
    {"temporarily", "MaxSubmit", "GrpSubmit", "Unable to contact", "timed out", kNoAnswer});
// Parts of the reasons for which a job waits for ever.
constexpr auto kStuck = std::to_array<std::string_view>({"PartitionConfig", "PartitionNodeLimit", "PartitionTimeLimit",
                                                         "BadConstraints", "PerJob", "PerNode", "QOSMin", "NotAllowed",
                                                         "InvalidAccount", "InvalidQOS", "MaxMemPerLimit"});
// For a QOS, an account or a group that a partition does not allow, squeue prints a sentence in place of the word.
constexpr std::string_view kNotInPartition = "use this partition";
constexpr const char* kClusterFile = "/cluster";  // In the jobs' folder, for the command that clears it.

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

// The clusters that sbatch chooses from. The last mention wins.
std::string ClustersIn(const std::vector<std::string>& arguments) {
  std::string clusters;
  for (const char* variable : {"SBATCH_CLUSTERS", "SLURM_CLUSTERS"})
    if (const char* value = std::getenv(variable)) clusters = value;
  for (size_t i = 0; i < arguments.size(); ++i) {
    const std::string& word = arguments[i];
    if (word == "-M" || word == "--clusters" || word == "--cluster")
      clusters = i + 1 < arguments.size() ? arguments[++i] : "";
    else if (word.starts_with("--clusters=") || word.starts_with("--cluster="))
      clusters = word.substr(word.find('=') + 1);
    else if (word.starts_with("-M"))
      clusters = word.substr(2);
  }
  return clusters;
}

// Each of Slurm's commands sees only the clusters that it is told of.
std::vector<std::string> On(const std::string& clusters, std::vector<std::string> words) {
  if (!clusters.empty()) words.push_back("--clusters=" + clusters);
  return words;
}

}  // namespace

Slurm::Slurm(JobSettings settings, const std::atomic<int>& stop)
    : settings_(std::move(settings)), stop_(stop), clusters_(ClustersIn(settings_.arguments)) {}

std::expected<std::vector<std::string>, Refusal> Slurm::Submit(int tasks, const std::string& node) {
  std::vector<std::string> submitted;
  while (array_max_ > 0) {
    const int size = std::min(tasks, array_max_);
    const auto array = Sbatch(size, node);
    for (int index = 0; array && index < size; ++index) submitted.push_back(fmt::format("{}_{}", *array, index));
    if (array) return submitted;
    if (!array.error().message.contains("Invalid job array")) return std::unexpected(RefusalOf(array.error()));
    array_max_ = size / 2;  // MaxArraySize is smaller, or 0.
  }
  while (std::ssize(submitted) < std::min(tasks, kPlainJobsMax)) {
    const auto job = Sbatch(0, node);
    if (!job && submitted.empty()) return std::unexpected(RefusalOf(job.error()));
    if (!job) break;
    submitted.push_back(*job + "_0");
  }
  return submitted;
}

Result<std::string> Slurm::Sbatch(int tasks, const std::string& node) {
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
  if (tasks > 0) words.push_back(fmt::format("--array=0-{}", tasks - 1));
  // A task reads its name from these variables, and a plain job would inherit those of a job around csnake.
  const std::string naming = tasks > 0 ? "" : "export SLURM_ARRAY_JOB_ID=$SLURM_JOB_ID SLURM_ARRAY_TASK_ID=0; ";
  words.insert(words.end(),
               {"--parsable", "--job-name=" + settings_.name, "--nodes=1", "--ntasks=1",
                fmt::format("--cpus-per-task={}", settings_.cpus), "--chdir=" + settings_.directory,
                "--output=" + WithoutPatterns(LogsOf(settings_)) + (tasks > 0 ? "/%A_%a.log" : "/%j_0.log"),
                "--wrap=" + naming + "exec " + runner::ShellWords(settings_.command)});
  const auto printed = Call(On(clusters_, std::move(words)), stop_);
  if (!printed) return std::unexpected(printed.error());
  // The line is `ID` or `ID;CLUSTER`. A site's script around sbatch may print others.
  for (const std::string_view line : model::Split(*printed, '\n')) {
    const std::string_view id = line.substr(0, line.find(';'));
    if (id.empty() || id.find_first_not_of("0123456789") != std::string_view::npos) continue;
    if (id.size() < line.size()) {
      // All further tasks go there too, because the ids of two clusters may be equal.
      clusters_ = line.substr(id.size() + 1);
      std::ofstream(settings_.folder + kClusterFile) << clusters_;
    }
    return std::string(id);
  }
  return Fail(Code::kUnavailable, "sbatch printed no job id: " + OneLine(*printed));
}

Refusal Slurm::RefusalOf(const model::Error& error) const {
  Refusal refusal{.why = error.message, .passes = HasAny(error.message, kPassing)};
  if (!refusal.why.contains("partition")) return refusal;
  if (const auto known = Call(On(clusters_, {"sinfo", "--noheader", "--format=%P"}), stop_); known && !known->empty())
    refusal.why += ". The partitions are: " + OneLine(*known);
  return refusal;
}

Result<std::vector<Listed>> Slurm::List() {
  const auto printed = Call(On(clusters_, {"squeue", "--noheader", "--all", "--array", OfThisUser(),
                                           "--name=" + settings_.name, "--format=%i|%T|%r|%P"}),
                            stop_);
  if (!printed) return std::unexpected(printed.error());
  std::vector<Listed> tasks;
  plain_.clear();
  for (const std::string_view line : model::Split(*printed, '\n')) {
    const auto fields = model::Split(line, '|');
    if (fields.size() < 3) continue;
    std::string task(fields[0]);
    if (!task.contains('_')) plain_.insert(task.append("_0"));
    const bool has_other_partition = fields.size() > 3 && fields.back().contains(',');
    tasks.push_back(
        {.task = std::move(task),
         .runs = fields[1] == "RUNNING",
         .reason = std::string(fields[2]),
         .is_stuck = HasAny(fields[2], kStuck) || (fields[2].contains(kNotInPartition) && !has_other_partition)});
  }
  return tasks;
}

Result<void> Slurm::Cancel(const std::vector<std::string>& tasks) {
  std::vector<std::string> words = On(clusters_, {"scancel", "--quiet", OfThisUser(), "--name=" + settings_.name});
  for (const std::string& task : tasks) words.push_back(plain_.contains(task) ? task.substr(0, task.find('_')) : task);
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

Result<void> CancelJobs(const std::string& folder, const std::vector<std::string>& arguments) {
  const std::atomic<int> never = 0;
  const std::string name = std::filesystem::path(folder).filename();
  std::string clusters;
  if (!(std::ifstream(folder + kClusterFile) >> clusters)) clusters = ClustersIn(arguments);
  const auto printed = Call(On(clusters, {"scancel", "--quiet", OfThisUser(), "--name=" + name}), never);
  return printed ? Result<void>() : std::unexpected(printed.error());
}

}  // namespace csnake::slurm
