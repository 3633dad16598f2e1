// SARIF 2.1.0: a result for each finding, a code flow along its steps.
#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "report/formats.h"
#include "report/internal/characters.h"
#include "report/internal/phrase.h"
#include "report/story.h"
#include "report/verdict_json.h"

namespace csnake::report {
namespace {

using Json = nlohmann::ordered_json;

constexpr const char* kConfirmed = "CSN1001";
constexpr const char* kPlausible = "CSN1002";

// Of a plain message, where `[text](target)` would be a link, and `{0}` a placeholder.
Json Message(std::string text) {
  text = CleanText(text);
  for (size_t at = text.find("]("); at != std::string::npos; at = text.find("](", at + 3)) text.insert(at + 1, " ");
  for (size_t at = text.find_first_of("{}"); at != std::string::npos; at = text.find_first_of("{}", at + 2))
    text.insert(at, 1, text[at]);
  return {{"text", std::move(text)}};
}

// Clang counts a column in bytes, and SARIF in units of UTF-16.
int Utf16Column(std::string_view line, int column) {
  const auto bytes = static_cast<size_t>(column - 1);
  if (bytes > line.size()) return column;
  int units = 1;
  for (const char c : CleanText(line.substr(0, bytes))) {
    const auto byte = static_cast<unsigned char>(c);
    units += byte >= 0xF0 ? 2 : (byte & 0xC0U) == 0x80 ? 0 : 1;
  }
  return units;
}

std::string ToUri(std::string_view path) {
  std::string uri = path.starts_with('/') ? "file://" : "";
  for (const char c : path) {
    const bool plain = std::isalnum(static_cast<unsigned char>(c)) || std::string_view("/._-~+@").contains(c);
    uri += plain ? std::string(1, c) : fmt::format("%{:02X}", static_cast<unsigned char>(c));
  }
  return uri;
}

Json PhysicalLocation(const Subject& subject, const Place& place, const model::Site* site) {
  Json artifact = {{"uri", ToUri(FromTop(subject, place.file))}};
  if (!place.file.starts_with('/')) artifact["uriBaseId"] = "%SRCROOT%";
  Json region = {{"startLine", place.line}, {"startColumn", place.column}};
  Json location = {{"artifactLocation", std::move(artifact)}};
  if (site)
    if (const Excerpt line = ExcerptOf(subject, *site, 0); !line.lines.empty()) {
      region["startColumn"] = Utf16Column(line.lines.front(), place.column);
      region["snippet"] = {{"text", CleanText(line.lines.front())}};
      const Excerpt around = ExcerptOf(subject, *site, 3);
      std::string text;
      for (const std::string& one : around.lines) text += CleanText(one) + "\n";
      location["contextRegion"] = {{"startLine", around.first_line},
                                   {"endLine", around.first_line + static_cast<int>(around.lines.size()) - 1},
                                   {"snippet", {{"text", text}}}};
    }
  location["region"] = std::move(region);
  return location;
}

// A step of a code flow.
Json FlowLocation(const Subject& subject, const model::Fault& fault, const std::string& message, size_t order) {
  const model::Site* site = subject.catalogue.Find(fault.site);
  Json location = {{"message", Message(message)}};
  if (site)
    location["physicalLocation"] =
        PhysicalLocation(subject, {site->file, std::max(1, site->line), std::max(1, site->column)}, site);
  return {{"location", std::move(location)}, {"executionOrder", order}};
}

Json CodeFlow(const Subject& subject, const Finding& finding) {
  Json locations = Json::array();
  const auto add = [&](const model::Fault& fault, const std::string& message) {
    locations.push_back(FlowLocation(subject, fault, message, locations.size() + 1));
  };
  const auto tell = [&](const model::Fault& fault) {
    const Step step = StepOf(subject.catalogue, fault);
    return ToPlain(step.who + " " + step.does);
  };
  for (const size_t index : finding.cycle->edges) {
    const model::Edge& edge = subject.findings.edges[index];
    add(edge.cause, fmt::format("{}. It {} the next fault. {}.", tell(edge.cause), Effect(edge), Evidence(edge)));
  }
  if (!finding.cycle->edges.empty()) {
    const model::Fault& first = subject.findings.edges[finding.cycle->edges.front()].cause;
    add(first, tell(first) + " again.");
  } else if (finding.outage) {
    if (finding.outage->trigger.fault)
      add(*finding.outage->trigger.fault, tell(*finding.outage->trigger.fault) + ", for a moment.");
    for (const model::Fault& fault : finding.outage->persists) add(fault, tell(fault) + ", and this does not end.");
  }
  return {{"message", Message(ToPlain(finding.sentence))},
          {"threadFlows", Json::array({Json{{"locations", std::move(locations)}}})}};
}

void AddJudged(Json& result, const Judged& judged) {
  result["baselineState"] = judged.status == Status::kNew ? "new" : "unchanged";
  if (judged.status != Status::kSuppressed) return;
  Json suppression = {{"kind", "external"}, {"status", "accepted"}, {"justification", CleanText(judged.reason)}};
  if (!judged.owner.empty() || !judged.expires.empty())
    suppression["properties"] = {{"owner", CleanText(judged.owner)}, {"expires", judged.expires}};
  result["suppressions"] = Json::array({std::move(suppression)});
}

// GitHub reads neither `suppressions` nor `baselineState`, so the level has to say what the project lives with.
const char* LevelOf(const Finding& finding) {
  if (finding.judged && finding.judged->status == Status::kSuppressed) return "note";
  return finding.fails() ? "error" : "warning";
}

// Without it, a run without results would say that the build is clean.
Json Invocation(const Verdict& verdict) {
  Json notifications = Json::array();
  for (const std::string& gap : verdict.gaps)
    notifications.push_back({{"level", "error"}, {"message", Message("Not checked: " + gap + ".")}});
  for (const StayedDown& one : verdict.stayed_down)
    notifications.push_back({{"level", one.fails ? "error" : "warning"}, {"message", Message(one.words + ".")}});
  return {{"executionSuccessful", verdict.ending != Ending::kInconclusive},
          {"toolExecutionNotifications", std::move(notifications)},
          {"properties", VerdictJson(verdict)}};
}

Json Result(const Subject& subject, const Finding& finding) {
  const Place place = PlaceOf(subject, finding);
  const model::Site* site = nullptr;
  for (const model::Fault& fault : FaultsShown(subject))
    if (const model::Site* one = subject.catalogue.Find(fault.site);
        one && one->file == place.file && one->line == place.line)
      site = one;
  Json result = {
      {"ruleId", finding.confirmed() ? kConfirmed : kPlausible},
      {"ruleIndex", finding.confirmed() ? 0 : 1},
      {"level", LevelOf(finding)},
      {"message", Message(ToPlain(finding.title + ". " + finding.sentence))},
      {"locations", Json::array({Json{{"physicalLocation", PhysicalLocation(subject, place, site)}}})},
      {"partialFingerprints",
       {{"primaryLocationLineHash", finding.cluster->id + ":1"}, {"csnakeStory/v1", finding.cluster->id}}},
      {"properties",
       {{"repeat", "csnake repro " + finding.cycle->fingerprint}, {"verdict", model::ToName(finding.cycle->verdict)}}}};
  if (Json flow = CodeFlow(subject, finding); !flow["threadFlows"][0]["locations"].empty())
    result["codeFlows"] = Json::array({std::move(flow)});
  if (!subject.judged.empty()) AddJudged(result, finding.judged ? *finding.judged : Judged{});
  return result;
}

Json Rule(const char* id, const char* name, const char* level, const char* summary, const char* help) {
  return {{"id", id},
          {"name", name},
          {"shortDescription", {{"text", summary}}},
          {"fullDescription", {{"text", summary}}},
          {"help", {{"text", help}}},
          {"defaultConfiguration", {{"level", level}}}};
}

}  // namespace

std::string ToSarif(const Subject& subject) {
  Json results = Json::array();
  for (const Finding& finding : FindingsOf(subject)) results.push_back(Result(subject, finding));
  Json rules = Json::array(
      {Rule(kConfirmed, "ConfirmedCascade", "error",
            "A metastable failure: a short trigger takes the system down, and it does not recover.",
            "The code flow shows the sustaining loop. Limit retries, add back-off, or bound the work that an "
            "error makes. "
            "The property 'repeat' is the command that reproduces it."),
       Rule(kPlausible, "PlausibleCascade", "warning",
            "Each edge of this cycle was seen in a test, and together they may form a sustaining loop.",
            "No run has shown the whole cycle. If nothing limits it, such as a bounded number of retries, it can "
            "outlive its trigger.")});
  Json driver = {{"name", "CSnake"},
                 {"version", CSNAKE_VERSION},
                 {"semanticVersion", CSNAKE_VERSION},
                 {"rules", std::move(rules)}};
  Json run = {
      {"tool", {{"driver", std::move(driver)}}},
      {"automationDetails",
       {{"id", "csnake/" + CleanText(subject.project) + "/"},
        {"description", Message(subject.campaign.empty() ? "No campaign." : "Campaign " + subject.campaign + ".")}}},
      {"originalUriBaseIds",
       {{"%SRCROOT%", {{"description", {{"text", "The top of the repository; without one, project.root."}}}}}}},
      {"columnKind", "utf16CodeUnits"},
      {"results", std::move(results)}};
  if (subject.verdict) run["invocations"] = Json::array({Invocation(*subject.verdict)});
  const Json json = {{"$schema", "https://json.schemastore.org/sarif-2.1.0.json"},
                     {"version", "2.1.0"},
                     {"runs", Json::array({std::move(run)})}};
  return json.dump(1, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace csnake::report
