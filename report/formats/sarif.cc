// SARIF 2.1.0: a result for each finding, a code flow along its steps.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <nlohmann/json.hpp>

#include "gate/match/story.h"
#include "model/ids.h"
#include "report/formats/diagnosis_json.h"
#include "report/formats/formats.h"
#include "report/formats/json_parts.h"
#include "report/formats/verdict_json.h"
#include "report/internal/characters.h"
#include "report/internal/diagnosis_phrase.h"
#include "report/internal/phrase.h"
#include "report/text/condition.h"
#include "report/text/judgement.h"
#include "report/text/retry.h"
#include "report/text/story.h"

namespace csnake::report {
namespace {

using Json = nlohmann::ordered_json;

// In the order of the driver's rules.
enum RuleIndex : uint8_t { kConfirmed, kPlausible, kConditional, kDamage, kViolation };
constexpr std::array<const char*, 5> kRuleIds = {"CSN1001", "CSN1002", "CSN1003", "CSN1004", "CSN1005"};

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

// A frame has a place in a file only where the project has that file.
Json FrameLocation(const Subject& subject, const model::Frame& frame, const std::string& message) {
  Json location = {{"message", Message(ToPlain(message))}};
  const model::Site site = SiteAt(frame);
  if (frame.line > 0 && subject.sources.contains(frame.file))
    location["physicalLocation"] = PhysicalLocation(subject, {frame.file, frame.line}, &site);
  if (!frame.function.empty())
    location["logicalLocations"] =
        Json::array({Json{{"fullyQualifiedName", CleanText(frame.function)}, {"kind", "function"}}});
  return location;
}

Json StackOfFrames(const Subject& subject, const model::Stack& stack, const std::string& message) {
  const auto frame_json = [&](const model::Frame& frame) -> Json {
    return {{"location", FrameLocation(subject, frame, FramePhrase(frame))}, {"module", CleanText(frame.module)}};
  };
  return {{"message", Message(ToPlain(message))}, {"frames", ArrayOf(stack, frame_json)}};
}

Json RoundFlow(const Subject& subject, const model::Diagnosis& diagnosis, bool is_failing) {
  Json locations = Json::array();
  for (const model::Step& step : is_failing ? diagnosis.failing : diagnosis.healthy) {
    const std::string mark = is_failing ? MarkOf(diagnosis, locations.size()) : "";
    const std::string words = Capital(NodePhrase(step.node)) + " " + StepAsWritten(step) +
                              (mark.empty() ? "." : " (the round " + mark + ").");
    Json one = {{"location", FrameLocation(subject, step.stack.empty() ? model::Frame() : step.stack.front(), words)},
                {"executionOrder", locations.size() + 1},
                {"importance", mark.empty() ? "important" : "essential"}};
    if (!step.stack.empty()) one["stack"] = StackOfFrames(subject, step.stack, "The stack of this step.");
    locations.push_back(std::move(one));
  }
  return {{"message", Message(is_failing ? "The failing round (observed)." : "A healthy round (observed).")},
          {"threadFlows", Json::array({Json{{"locations", std::move(locations)}}})}};
}

// The rounds become code flows, and the named functions become stacks.
void AddDiagnosisTo(Json& result, const Subject& subject, const Diagnosed& diagnosed) {
  result["properties"]["sentences"] = BriefJson(diagnosed.brief);
  if (!diagnosed.diagnosis) return;
  const model::Diagnosis& diagnosis = *diagnosed.diagnosis;
  result["properties"]["diagnosis"] = DiagnosisJson(subject.catalogue, diagnosed);
  if (!diagnosis.failing.empty()) result["codeFlows"].push_back(RoundFlow(subject, diagnosis, true));
  if (!diagnosis.healthy.empty()) result["codeFlows"].push_back(RoundFlow(subject, diagnosis, false));
  for (const model::NamedFunction& function : diagnosis.functions)
    if (!function.stack.empty())
      result["stacks"].push_back(StackOfFrames(subject, function.stack, NamedPhrase(function) + " (observed)."));
}

// The steps of a code flow.
class Flow {
 public:
  explicit Flow(const Subject& subject) : subject_(subject) {}

  void Add(const model::Fault& fault, const std::string& message) {
    const model::Site* site = subject_.catalogue.Find(fault.site);
    Add(site ? PhysicalLocation(subject_, {site->file, std::max(1, site->line), std::max(1, site->column)}, site)
             : Json(),
        message);
  }
  void AddCall(model::FunctionId id) {
    if (const model::Function* function = subject_.catalogue.Find(id); function && !function->file.empty())
      Add(PhysicalLocation(subject_, {function->file, std::max(1, function->line)}, nullptr),
          "A call of " + NameWithClass(function->name) + " follows.");
  }
  void AppendTo(Json& flows, const std::string& message) const {
    if (locations_.empty()) return;
    flows.push_back(
        {{"message", Message(ToPlain(message))}, {"threadFlows", Json::array({Json{{"locations", locations_}}})}});
  }

 private:
  void Add(Json place, const std::string& message) {
    Json location = {{"message", Message(ToPlain(message))}};
    if (!place.is_null()) location["physicalLocation"] = std::move(place);
    locations_.push_back({{"location", std::move(location)}, {"executionOrder", locations_.size() + 1}});
  }

  const Subject& subject_;
  Json locations_ = Json::array();
};

// From the trigger through the line to repair to the extra work.
Flow OutageFlow(const Subject& subject, const model::Confirmation& outage) {
  Flow flow(subject);
  if (const model::Condition& condition = outage.setup.condition; condition.slowed)
    flow.Add(*condition.slowed, "The system runs with " + NameOf(subject.catalogue, condition) + ".");
  if (outage.trigger.fault)
    flow.Add(*outage.trigger.fault, HappeningOf(subject.catalogue, *outage.trigger.fault) + ", for a moment.");
  const std::vector<model::Fault> faults = LeadingFaults(outage);
  for (size_t i = 0; i < faults.size(); ++i) {
    const Step step = PersistingStepOf(subject.catalogue, faults[i]);
    const bool is_line = i == 0 && !outage.prevented_by.empty();
    flow.Add(faults[i],
             step.who + " " + step.does + (is_line ? "; the outage needs this." : ", and this does not end."));
    if (const model::Rate* retry = is_line ? RetryOf(subject.catalogue, outage) : nullptr)
      flow.Add(retry->fault, Capital(RetryPhrase(subject.catalogue, *retry)) + " repeats the work.");
    for (size_t call = 1; is_line && call < outage.path.size(); ++call) flow.AddCall(outage.path[call]);
  }
  return flow;
}

Flow CycleFlow(const Subject& subject, const model::Cycle& cycle) {
  Flow flow(subject);
  for (const size_t index : cycle.edges) {
    const model::Edge& edge = subject.findings.edges[index];
    flow.Add(edge.cause, fmt::format("{}. It {} the next fault. {}.", HappeningOf(subject.catalogue, edge.cause),
                                     Effect(edge), Evidence(edge)));
  }
  const model::Fault& first = subject.findings.edges[cycle.edges.front()].cause;
  flow.Add(first, HappeningOf(subject.catalogue, first) + " again.");
  return flow;
}

Json CodeFlows(const Subject& subject, const Finding& finding) {
  Json flows = Json::array();
  const bool has_cycle = !finding.cycle->edges.empty();
  if (finding.outage && (!has_cycle || !finding.outage->prevented_by.empty()))
    OutageFlow(subject, *finding.outage).AppendTo(flows, finding.sentence);
  if (has_cycle)
    CycleFlow(subject, *finding.cycle)
        .AppendTo(flows, (finding.outage ? "Evidence from the tests: " : "") +
                             Story(subject.catalogue, subject.findings, *finding.cycle));
  return flows;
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
Json Invocation(const GateResult& verdict) {
  Json notifications = Json::array();
  for (const std::string& gap : verdict.gaps)
    notifications.push_back({{"level", "error"}, {"message", Message("Not checked: " + gap + ".")}});
  for (const StayedDown& one : verdict.stayed_down)
    notifications.push_back({{"level", one.fails ? "error" : "warning"}, {"message", Message(one.words + ".")}});
  if (verdict.basis)
    for (const std::string& note : NotesOf(*verdict.basis))
      notifications.push_back({{"level", "note"}, {"message", Message(note + ".")}});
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
  const RuleIndex rule = finding.confirmed() ? kConfirmed : finding.conditional() ? kConditional : kPlausible;
  Json result = {
      {"ruleId", kRuleIds[rule]},
      {"ruleIndex", static_cast<int>(rule)},
      {"level", LevelOf(finding)},
      {"message", Message(ToPlain(finding.Message()))},
      {"locations", Json::array({Json{{"physicalLocation", PhysicalLocation(subject, place, site)}}})},
      {"partialFingerprints", {{"csnakeStory/v1", finding.cluster->id}}},
      {"properties",
       {{"repeat", "csnake repro " + finding.cycle->fingerprint}, {"verdict", model::ToName(finding.cycle->verdict)}}}};
  if (Json flows = CodeFlows(subject, finding); !flows.empty()) result["codeFlows"] = std::move(flows);
  if (finding.outage) {
    AddDiagnosisTo(result, subject, finding.diagnosed);
    if (const model::Rate* retry = RetryOf(subject.catalogue, *finding.outage)) {
      const model::Site& line = *subject.catalogue.Find(retry->fault.site);
      result["relatedLocations"].push_back(
          {{"physicalLocation",
            PhysicalLocation(subject, {line.file, std::max(1, line.line), std::max(1, line.column)}, &line)},
           {"message", Message(ToPlain(finding.diagnosed.brief.fix))}});
    }
  }
  if (!subject.judged.empty()) AddJudged(result, finding.judged ? *finding.judged : Judged{});
  return result;
}

// By their ids, which only the gate gives them.
std::map<std::string, model::Damage> PermanentFailuresOf(const Subject& subject) {
  const auto stories = gate::StoriesOf(subject.catalogue, subject.findings, kWording);
  size_t story = subject.findings.clusters.size();
  std::map<std::string, model::Damage> by_id;
  for (model::Damage& damage : gate::DamageOf(subject.findings))
    by_id.emplace(stories.at(story++).id, std::move(damage));
  return by_id;
}

void ExplainPermanentFailure(Json& result, const Subject& subject, const model::Damage& damage) {
  const Diagnosed diagnosed = DiagnosedOf(subject.catalogue, damage);
  AddDiagnosisTo(result, subject, diagnosed);
  if (diagnosed.diagnosis) result["message"] = Message(ToPlain(diagnosed.brief.Paragraph()));
  if (const auto place = PlaceOfDiagnosis(subject, diagnosed))
    result["locations"][0]["physicalLocation"] = PhysicalLocation(subject, *place, nullptr);
}

// Without a line of source from a diagnosis, these stand at the first line of csnake.yml.
void AddResultsOfBuild(const Subject& subject, const GateResult& verdict, Json& results) {
  const auto add = [&](RuleIndex rule, bool fails, const std::string& id, const std::string& words) {
    results.push_back(
        {{"ruleId", kRuleIds[rule]},
         {"ruleIndex", static_cast<int>(rule)},
         {"level", fails ? "error" : "warning"},
         {"message", Message(words + ".")},
         {"locations",
          Json::array({Json{{"physicalLocation", PhysicalLocation(subject, {subject.config_file}, nullptr)}}})},
         {"partialFingerprints", {{"csnakeStory/v1", id}}},
         {"baselineState", "new"}});
  };
  const auto failures = PermanentFailuresOf(subject);
  for (const StayedDown& one : verdict.stayed_down) {
    if (!one.is_new) continue;
    add(kDamage, one.fails, one.damage, one.words);
    if (const auto found = failures.find(one.damage); found != failures.end())
      ExplainPermanentFailure(results.back(), subject, found->second);
  }
  for (const Violation& one : verdict.violations)
    add(kViolation, true, model::ToHex(model::Hash(one.Name())), one.words);
}

Json Rule(RuleIndex index, const char* name, const char* level, const char* summary, const char* help) {
  return {{"id", kRuleIds[index]},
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
  if (subject.verdict && subject.only.empty()) AddResultsOfBuild(subject, *subject.verdict, results);
  // Either all results of a run have `suppressions`, or none has (SARIF 2.1.0, 3.27.23).
  if (std::ranges::any_of(results, [](const Json& one) { return one.contains("suppressions"); }))
    for (Json& one : results) one.emplace("suppressions", Json::array());
  Json rules = Json::array(
      {Rule(kConfirmed, "ConfirmedCascade", "error",
            "A metastable failure: a short trigger takes the system down, and it does not recover.",
            "The code flow shows the sustaining loop. Limit retries, add back-off, or bound the work that an "
            "error makes. "
            "The property 'repeat' is the command that reproduces it."),
       Rule(kPlausible, "PlausibleCascade", "warning",
            "Each edge of this cycle was seen in a test, and together they may form a sustaining loop.",
            "No run has shown the whole cycle. If nothing limits it, such as a bounded number of retries, it can "
            "outlive its trigger."),
       Rule(kConditional, "ConditionalCascade", "warning",
            "A metastable failure under a condition: a higher rate, a slower loop or a slower machine.",
            "The message names the stress setting and its distance from today. Fix the sustaining loop, or keep the "
            "system below the level at which it heals. The property 'repeat' is the command that reproduces it."),
       Rule(kDamage, "PermanentFailure", "warning",
            "A short trigger causes a permanent failure, such as a crash or a deadlock.",
            "Fix it, or accept its id with 'csnake baseline accept'. It fails the build by default."),
       Rule(kViolation, "BoundOrGuard", "error",
            "An event exceeds a bound on its recovery, or the outage of a guard is back.",
            "The message names the bound in csnake.yml, or the guard in csnake-guards.")});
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
