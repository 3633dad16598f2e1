#include "cli/reports.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <iterator>
#include <system_error>
#include <utility>

#include "cli/files.h"
#include "cli/terminal/output.h"
#include "report/text/log_text.h"

namespace csnake::cli {
namespace {

namespace fs = std::filesystem;

// `root` as seen from the top of its repository; empty when it is the top, or in none. Git is not asked: the job that
// writes reports may lack it, or git may refuse a folder of another user.
std::string FolderInRepository(const std::string& root) {
  std::error_code error;
  const fs::path folder = fs::weakly_canonical(root, error);
  const auto from = [&](const fs::path& top) { return top == folder ? "" : folder.lexically_relative(top).string(); };
  for (fs::path top = folder; !top.empty(); top = top.parent_path()) {
    if (fs::exists(top / ".git", error)) return from(top);
    if (top == top.root_path()) break;
  }
  // A checkout without git is an unpacked archive.
  for (const char* name : {"GITHUB_WORKSPACE", "CI_PROJECT_DIR"}) {
    const char* value = std::getenv(name);
    const fs::path top = value == nullptr ? fs::path() : fs::canonical(value, error);
    if (!top.empty() && std::ranges::mismatch(top, folder).in1 == top.end()) return from(top);
  }
  return "";
}

void Locate(const config::Config& config, report::Subject& subject) {
  subject.project = config.name;
  subject.folder = FolderInRepository(config.root);
  subject.config_file = fs::path(config.file).lexically_proximate(config.root).string();
}

}  // namespace

model::Result<report::Subject> JudgedSubject(const config::Config& config, const campaign::Assessment& assessment,
                                             const std::string& finding) {
  auto subject = SubjectOf(config, assessment.now.analysis, finding);
  if (!subject) return subject;
  Locate(config, *subject);
  std::ranges::copy(assessment.judgement.overruns, std::back_inserter(subject->overruns));
  subject->judged = report::JudgedOf(assessment.judgement);
  subject->verdict = report::VerdictOf(assessment.judgement);
  return subject;
}

report::Subject UnjudgedSubject(const config::Config* config, const std::string& why) {
  static const model::Catalogue kNoSites;
  static const model::Findings kNoFindings;
  report::Subject subject{.catalogue = kNoSites, .findings = kNoFindings, .project = "the project"};
  subject.verdict = report::Inconclusive(why);
  if (config != nullptr) Locate(*config, subject);
  return subject;
}

model::Result<void> WriteReports(std::span<const WantedReport> reports, const report::Subject& subject) {
  model::Result<void> first;
  for (const WantedReport& one : reports) {
    const std::string text = one.format->render(subject);
    // A CI service reads commands from stdout. The other formats stay valid with the escapes of a log.
    const auto for_log = [&] { return text.starts_with('<') ? report::ToLogMarkup(text) : report::ToLogText(text); };
    if (auto good = WriteTo(one.path, IsStdout(one.path) ? for_log() : text); first) first = std::move(good);
  }
  return first;
}

std::vector<WantedReport> Replaceable(std::span<const WantedReport> reports) {
  std::vector<WantedReport> some;
  for (const WantedReport& one : reports)
    if (IsReplaced(one.path)) some.push_back(one);
  return some;
}

bool TakesStdout(std::span<const WantedReport> reports) {
  return std::ranges::any_of(reports, [](const WantedReport& one) {
    return IsStdout(one.path) && one.format->render != report::ToAnnotations;
  });
}

}  // namespace csnake::cli
