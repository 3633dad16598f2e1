#include "runner/tests/revision.h"

#include <algorithm>
#include <atomic>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <vector>

#include "model/records.h"
#include "runner/process/process.h"
#include "runner/process/run_directories.h"

namespace csnake::runner {
namespace {

using model::Code;
using model::Fail;
using model::Result;

constexpr int64_t kTimeoutNs = 60'000'000'000;
constexpr size_t kComplaintMax = 4096;

// What it prints on stdout, whole; an error with its complaint when it fails. The supervisor bounds the file that it
// makes and puts both streams into it, so stdout goes to a file of its own.
Result<std::string> Git(const std::string& root, std::vector<std::string> arguments) {
  const auto directories = RunDirectories::Make();
  if (!directories) return std::unexpected(directories.error());
  const std::string verb = arguments.front(), answer = (*directories)->path() + "/answer";
  arguments.insert(arguments.begin(), {"/bin/sh", "-c", "exec git --literal-pathspecs \"$@\" >\"$0\"", answer});
  const Command command{.arguments = arguments,
                        .environment = TargetEnvironment(),
                        .directory = root,
                        .output = (*directories)->path() + "/git",
                        .timeout_ns = kTimeoutNs};
  const auto exit = Execute(command, std::atomic<int>());
  if (!exit) return std::unexpected(exit.error());
  if (exit->ending != model::Ending::kPassed) {
    const std::string said = TailOf(command.output, kComplaintMax);
    return Fail(Code::kNotFound, "git " + verb + ": " + said.substr(0, said.find('\n')));
  }
  std::ostringstream said;
  said << std::ifstream(answer, std::ios::binary).rdbuf();
  return std::move(said).str();
}

// Of an answer with -z.
Result<std::vector<std::string>> Names(const Result<std::string>& said) {
  if (!said) return std::unexpected(said.error());
  std::vector<std::string> names;
  for (const std::string_view name : model::Split(*said, '\0'))
    if (!name.empty()) names.emplace_back(name);
  return names;
}

// Where a pull request is to be merged, as GitLab, GitHub, Jenkins and Buildkite name it; then the usual branches.
std::vector<std::string> BaseCandidates() {
  std::vector<std::string> bases;
  for (const char* variable :
       {"CI_MERGE_REQUEST_DIFF_BASE_SHA", "GITHUB_BASE_REF", "CHANGE_TARGET", "BUILDKITE_PULL_REQUEST_BASE_BRANCH"})
    if (const char* base = std::getenv(variable); base != nullptr && *base != '\0')
      bases.insert(bases.end(), {std::string("origin/") + base, base});
  bases.insert(bases.end(), {"origin/HEAD", "origin/main", "origin/master", "main", "master"});
  return bases;
}

std::string FirstLine(const std::string& text) { return text.substr(0, text.find('\n')); }

// Begins a commit, and stands between its number, author and time: bytes that git quotes in names and no text file has.
constexpr char kBegin = '\x01', kThen = '\x02';

// `said`: one commit as ChangesOf() asks for it, with the whole file around its changes.
FileChange ReadChange(const std::string& said) {
  FileChange change;
  std::istringstream lines(said);
  std::string line, time;
  std::getline(lines, line);
  std::istringstream head(line);
  std::getline(std::getline(std::getline(head, change.commit, kThen), change.author, kThen), time);
  change.at_s = std::strtoll(time.c_str(), nullptr, 10);
  while (std::getline(lines, line) && !line.starts_with("@@")) {
  }
  while (std::getline(lines, line)) {
    const char side = line.empty() ? ' ' : line.front();
    const std::string text = line.substr(std::min<size_t>(1, line.size())) + "\n";
    if (side == ' ' || side == '-') change.before += text;
    if (side == ' ' || side == '+') change.after += text;
  }
  return change;
}

}  // namespace

std::string CleanRevision(const std::string& root) {
  const auto changed = Git(root, {"status", "--porcelain", "--untracked-files=no", "--", "."});
  if (!changed || !changed->empty()) return "";
  const auto head = Git(root, {"rev-parse", "HEAD"});
  return head ? FirstLine(*head) : "";
}

Result<std::string> FindRevision(const std::string& root, const std::string& wanted) {
  // No repository, or not ours to read: git says it.
  if (const auto head = Git(root, {"rev-parse", "HEAD"}); !head) return head;
  if (wanted != "auto") {
    const auto commit = Git(root, {"rev-parse", "--verify", "--quiet", "--end-of-options", wanted + "^{commit}"});
    if (commit) return FirstLine(*commit);
    return Fail(Code::kNotFound, "git knows no commit `" + wanted +
                                     "` here; a shallow clone has only the newest ones: fetch more (fetch-depth: 0)");
  }
  for (const std::string& branch : BaseCandidates())
    if (const auto base = Git(root, {"merge-base", "--end-of-options", "HEAD", branch})) return FirstLine(*base);
  return Fail(Code::kNotFound,
              "git finds no commit that this branch has in common with origin/HEAD, main or master; name one with "
              "--changed-since, "
              "and in a shallow clone fetch more (fetch-depth: 0)");
}

Result<std::vector<std::string>> TrackedFiles(const std::string& root) {
  return Names(Git(root, {"ls-files", "-z", "--recurse-submodules", "--", "."}));
}

Result<std::vector<std::string>> UntrackedFiles(const std::string& root) {
  return Names(Git(root, {"ls-files", "-z", "--others", "--exclude-standard", "--", "."}));
}

bool IsAncestor(const std::string& root, const std::string& older, const std::string& newer) {
  return Git(root, {"merge-base", "--is-ancestor", "--end-of-options", older, newer}).has_value();
}

Result<std::vector<std::string>> ChangedSince(const std::string& root, const std::string& revision) {
  return Names(Git(root, {"diff", "--name-only", "-z", "--no-renames", "--relative", "--ignore-submodules=untracked",
                          revision, "--", "."}));
}

Result<std::string> TextAt(const std::string& root, const std::string& revision, const std::string& file) {
  return Git(root, {"cat-file", "blob", revision + ":./" + file});
}

Result<std::vector<FileChange>> ChangesOf(const std::string& root, const std::string& file, int most) {
  const auto said = Git(root, {"log", "--max-count=" + std::to_string(most), "--format=%x01%H%x02%an%x02%at", "--patch",
                               "--unified=1000000", "--no-color", "--no-ext-diff", "--no-renames", "--", file});
  if (!said) return std::unexpected(said.error());
  std::vector<FileChange> changes;
  for (size_t begin = said->find(kBegin); begin != std::string::npos;) {
    const size_t end = said->find(kBegin, begin + 1);
    changes.push_back(ReadChange(said->substr(begin + 1, end - begin - 1)));
    begin = end;
  }
  return changes;
}

}  // namespace csnake::runner
