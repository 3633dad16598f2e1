#include "report/text/subject.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <set>

#include "model/trials/cause.h"
#include "report/internal/phrase.h"
#include "report/text/tested.h"

namespace csnake::report {
namespace {

constexpr uintmax_t kFileMost = 8 << 20;  // Bytes of a source file.

std::string TitleOfCycle(const model::Catalogue& catalogue, const model::Findings& findings,
                         const model::Cycle& cycle) {
  const auto faults = model::FaultsOf(findings, cycle);
  const auto delay = std::ranges::find(faults, model::Kind::kDelay, &model::Fault::kind);
  const Step step = StepOf(catalogue, delay == faults.end() ? faults.front() : *delay);
  return delay == faults.end() ? fmt::format("An error in {} may cause itself again", Code(step.who))
                               : fmt::format("{} may keep itself slow", Code(step.who));
}

Finding FindingOf(const Subject& subject, const model::Cluster& cluster) {
  Finding finding{.cluster = &cluster, .cycle = &subject.findings.cycles[cluster.cycles.front()]};
  if (cluster.confirmation) finding.outage = &subject.findings.confirmations[*cluster.confirmation];
  if (const auto found = subject.judged.find(cluster.id); found != subject.judged.end())
    finding.judged = &found->second;
  if (finding.outage) {
    finding.account = AccountOf(subject.catalogue, *finding.outage);
    finding.diagnosed = DiagnosedOf(subject.catalogue, *finding.outage);
    finding.title = finding.account.headline;
    finding.sentence = finding.conditional() ? finding.account.Whole() : finding.account.Paragraph();
  } else if (!finding.cycle->edges.empty()) {
    finding.title = TitleOfCycle(subject.catalogue, subject.findings, *finding.cycle);
    finding.sentence = SentenceOf(subject.catalogue, subject.findings, *finding.cycle);
    finding.tests = TestsOf(subject.catalogue, subject.findings, cluster);
  }
  return finding;
}

}  // namespace

std::string FromTop(const Subject& subject, const std::string& file) {
  if (subject.folder.empty()) return file;
  return (std::filesystem::path(subject.folder) / file).lexically_normal().string();
}

std::string Finding::Text() const {
  std::string text = sentence;
  for (const std::string& test : tests) text += " " + test;
  return text;
}

std::string Finding::AfterBrief() const {
  if (!diagnosed.diagnosis) return Text();
  std::vector parts = {account.condition, account.healing};
  if (model::CauseOf(*outage)) parts.insert(parts.begin() + 1, {account.title + ".", account.cause, account.round});
  std::erase(parts, "");
  return fmt::format("{}", fmt::join(parts, " "));
}

std::string Finding::Message() const { return conditional() ? Text() : title + ". " + Text(); }

std::vector<Finding> FindingsOf(const Subject& subject) {
  std::vector<Finding> findings;
  const size_t reported = subject.findings.ReportedClusters();
  for (size_t i = 0; i < subject.findings.clusters.size(); ++i) {
    const model::Cluster& cluster = subject.findings.clusters[i];
    if (subject.only.empty() ? i < reported : cluster.id == subject.only)
      findings.push_back(FindingOf(subject, cluster));
  }
  std::map<std::string, int> seen;
  for (Finding& finding : findings) {
    const int number = ++seen[finding.cluster->id];
    finding.anchor = number == 1 ? finding.cluster->id : fmt::format("{}-{}", finding.cluster->id, number);
  }
  return findings;
}

std::vector<std::pair<std::string, const Judged*>> GoneOf(const Subject& subject) {
  std::vector<std::pair<std::string, const Judged*>> gone;
  for (const auto& [id, judged] : subject.judged)
    if (subject.only.empty() && (judged.status == Status::kFixed || judged.status == Status::kNotChecked))
      gone.emplace_back(id, &judged);
  return gone;
}

std::vector<model::Fault> FaultsShown(const Subject& subject) {
  std::vector<model::Fault> faults;
  for (const Finding& finding : FindingsOf(subject)) {
    std::ranges::copy(model::FaultsOf(subject.findings, *finding.cycle), std::back_inserter(faults));
    if (!finding.outage) continue;
    if (finding.outage->trigger.fault) faults.push_back(*finding.outage->trigger.fault);
    if (const auto& slowed = finding.outage->setup.condition.slowed) faults.push_back(*slowed);
    std::ranges::copy(finding.outage->persists, std::back_inserter(faults));
    for (const model::Prevention& line : finding.outage->prevented_by) faults.push_back(line.fault);
    for (const model::Rate& rate : finding.outage->failures) faults.push_back(rate.fault);
    for (const model::Rate& rate : finding.outage->work) faults.push_back(rate.fault);
  }
  std::ranges::sort(faults);
  const auto rest = std::ranges::unique(faults);
  faults.erase(rest.begin(), rest.end());
  return faults;
}

std::map<std::string, std::string> ReadSources(const Subject& subject, const std::string& root) {
  namespace fs = std::filesystem;
  std::map<std::string, std::string> sources;
  std::error_code error;
  const fs::path top = fs::canonical(root, error);
  if (error) return sources;
  std::set<std::string> files;
  for (const model::Fault& fault : FaultsShown(subject))
    if (const model::Site* site = subject.catalogue.Find(fault.site)) files.insert(site->file);
  for (const model::Frame* frame : FramesWithSource(subject.findings)) files.insert(frame->file);
  for (const std::string& file : files) {
    const fs::path path = fs::canonical(top / file, error);
    if (error || std::ranges::mismatch(top, path).in1 != top.end()) continue;
    if (!fs::is_regular_file(path, error) || fs::file_size(path, error) > kFileMost) continue;
    std::ifstream in(path, std::ios::binary);
    sources[file] = {std::istreambuf_iterator<char>(in), {}};
  }
  return sources;
}

Excerpt ExcerptOf(const Subject& subject, const model::Site& site, int context) {
  const auto found = subject.sources.find(site.file);
  Excerpt excerpt{.first_line = std::max(1, site.line - context)};
  if (found == subject.sources.end()) return excerpt;
  std::string_view rest = found->second;
  for (int line = 1; !rest.empty() && line <= site.line + context; ++line) {
    const size_t end = std::min(rest.find('\n'), rest.size());
    std::string_view text = rest.substr(0, end);
    if (text.ends_with('\r')) text.remove_suffix(1);
    if (line >= excerpt.first_line) excerpt.lines.emplace_back(text);
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  // A file that is shorter now is another file.
  if (static_cast<int>(excerpt.lines.size()) <= site.line - excerpt.first_line) excerpt.lines.clear();
  return excerpt;
}

}  // namespace csnake::report
