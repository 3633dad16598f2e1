#include "store/committed/baseline.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <span>

#include "config/input/fields.h"
#include "config/input/read.h"
#include "model/trials/cause.h"
#include "store/committed/internal/diagnosis_entry.h"
#include "store/committed/internal/keys.h"
#include "store/upgrade/committed_files.h"
#include "store/upgrade/former_ids.h"

namespace csnake::store {
namespace {

using Json = nlohmann::ordered_json;
using model::Code;
using model::Fail;
using model::Result;

constexpr int kSchema = 2;
constexpr int64_t kTimeMaxMs = 1'000'000'000'000;  // In nanoseconds it still fits 64 bits.

Json PlacesJson(std::span<const Place> places) {
  Json list = Json::array();
  for (const Place& place : places) list.push_back(ToText(place));
  return list;
}

Json TriggerJson(const TriggerKey& trigger) {
  return trigger.place ? Json{{"at", ToText(*trigger.place)}} : Json{{"event", trigger.event}};
}

// A scenario and a cell name their trial with the keys of a guard.
Json KeyJson(const CellKey& key) {
  Json json = key.soak.held_test.empty() ? Json{{"soak", key.soak.name}} : Json{{"held_test", key.soak.held_test}};
  if (!key.soak.settings.empty()) json["settings"] = key.soak.settings;
  json.update(TriggerJson(key.trigger));
  if (!key.process.program.empty()) json["program"] = key.process.program;
  if (key.process.instance != 0) json["process"] = key.process.instance;
  json["length_ms"] = key.length_ms;
  return json;
}

Json ScenarioJson(const Margin& margin) {
  Json json = KeyJson({margin.soak, margin.trigger, margin.process, margin.stayed_ms});
  if (margin.fault) json["fault"] = model::ToName(*margin.fault);
  json["survived_ms"] = margin.survived_ms;
  return json;
}

Json ConditionJson(const Condition& condition) {
  Json json = Json::object();
  if (condition.rate > 0) json["rate"] = condition.rate;
  if (!condition.scales.empty()) json["scales"] = condition.scales;
  if (condition.slowed) json.update({{"slowed", ToText(*condition.slowed)}, {"cost_ns", condition.cost_ns}});
  if (!condition.slowed_in.empty()) json["slowed_in"] = condition.slowed_in;
  if (condition.recovery_ns > 0) json["recovery_ms"] = condition.recovery_ns / kNsPerMs;
  if (condition.level > 0) json["level"] = condition.level;
  if (condition.share > 0) json["share"] = condition.share;
  if (condition.rough) json["rough"] = true;
  if (condition.clock != model::Clock::kReal) json["clock"] = model::ToName(condition.clock);
  return json;
}

Json StoryJson(const Story& story) {
  Json json = {{"id", story.id}, {"verdict", VerdictName(story)}, {"story", story.words}};
  if (!story.prevented_by.empty()) json["prevented_by"] = PlacesJson(story.prevented_by);
  if (story.amplifier) json["amplifier"] = ToText(*story.amplifier);
  if (!story.callers.empty()) json["callers"] = story.callers;
  if (!story.work.empty()) json["work"] = PlacesJson(story.work);
  if (!story.loops.empty()) json["loops"] = PlacesJson(story.loops);
  if (!story.keeps.empty())
    json["keeps"] = PlacesJson(std::span(story.keeps).first(std::min(kKeeps, story.keeps.size())));
  if (!story.tests.empty()) json["tests"] = story.tests;
  if (story.condition)
    json[story.verdict == model::Verdict::kConfirmed ? "begins_with" : "condition"] = ConditionJson(*story.condition);
  for (const TriggerKey& trigger : story.triggers) json["triggers"].push_back(TriggerJson(trigger));
  if (story.health) json["health"] = *story.health;
  if (story.by_chance) json["by_chance"] = true;
  if (story.crash) json["crash"] = *story.crash;
  if (story.may_be_outage) json["may_be_outage"] = true;
  if (story.diagnosis) json["diagnosis"] = DiagnosisKeyJson(*story.diagnosis);
  if (!story.id_by_signs.empty()) json["id_by_signs"] = story.id_by_signs;
  if (story.diagnosis && !story.variant_ids.empty()) json["variant_ids"] = story.variant_ids;
  if (story.margin) json["scenario"] = ScenarioJson(*story.margin);
  return json;
}

// The baseline tells only confirmed and conditional findings from the others.
model::Verdict VerdictFrom(input::Fields& fields) {
  using enum model::Verdict;
  const std::string name = fields.Text("verdict");
  if (name == kDamage) return kConfirmed;
  if (name == model::ToName(kConditional)) return kConditional;
  for (const model::Verdict verdict : {kConfirmed, kPlausible, kDamped, kRecovers, kExpected})
    if (name == model::ToName(verdict)) return verdict == kConfirmed ? kConfirmed : kPlausible;
  fields.Expected("verdict", "confirmed, conditional, plausible or damage");
  return kPlausible;
}

TriggerKey TriggerIn(input::Fields& fields) {
  if (fields.Has("event") == fields.Has("at")) fields.Complain("expected either `event` or `at`");
  return {fields.Word("event"), PlaceIn(fields, "at")};
}

Result<TriggerKey> TriggerFrom(const input::Node& node, const std::string& name) {
  input::Fields fields(name, node, {"event", "at"});
  return fields.End(TriggerIn(fields));
}

CellKey KeyIn(input::Fields& fields) {
  fields.Require({fields.Has("held_test") ? "held_test" : "soak", "length_ms"});
  return {{fields.Word("soak"), SettingsIn(fields), fields.Word("held_test")},
          TriggerIn(fields),
          ProcessIn(fields),
          fields.Whole("length_ms", 0, kTimeMaxMs)};
}

Result<Margin> ScenarioFrom(const input::Node& node, const std::string& name) {
  input::Fields fields(
      name, node,
      {"soak", "settings", "held_test", "event", "at", "fault", "program", "process", "length_ms", "survived_ms"});
  const CellKey key = KeyIn(fields);
  if (fields.Has("fault")) fields.Require({"at"});
  return fields.End(Margin{key.soak, key.trigger, key.process, fields.Whole("survived_ms", 0, kTimeMaxMs),
                           key.length_ms, FaultIn(fields)});
}

Result<Condition> ConditionFrom(const input::Node& node, const std::string& name) {
  input::Fields fields(
      name, node,
      {"rate", "slowed", "slowed_in", "cost_ns", "recovery_ms", "level", "share", "rough", "clock", "scales"});
  const Condition condition{.rate = fields.Whole("rate", 1, kLevelMax),
                            .slowed = PlaceIn(fields, "slowed"),
                            .slowed_in = fields.Text("slowed_in"),
                            .cost_ns = fields.Whole("cost_ns", 0, kLevelMax),
                            .recovery_ns = fields.Whole("recovery_ms", 0, kTimeMaxMs) * kNsPerMs,
                            .level = fields.Whole("level", 0, kLevelMax),
                            .share = fields.Number("share"),
                            .rough = fields.Flag("rough"),
                            .clock = ClockIn(fields),
                            .scales = ScalesIn(fields)};
  if (fields.Has("slowed_in")) fields.Require({"slowed"});
  if (!condition.slowed && condition.rate == 0 && condition.scales.empty())
    fields.Complain("a condition needs `rate`, `scales` or `slowed`");
  return fields.End(condition);
}

Result<Story> StoryFrom(const input::Node& node, const std::string& name) {
  input::Fields fields(
      name, node,
      {"id",        "verdict", "story",         "prevented_by", "amplifier",   "callers",     "work",
       "loops",     "keeps",   "tests",         "condition",    "scenario",    "triggers",    "health",
       "by_chance", "crash",   "may_be_outage", "diagnosis",    "id_by_signs", "variant_ids", "begins_with"});
  fields.Require({"id", "verdict"});
  Story story{.id = fields.Word("id"),
              .verdict = VerdictFrom(fields),
              .words = fields.Text("story"),
              .loops = PlacesIn(fields, "loops"),
              .keeps = PlacesIn(fields, "keeps"),
              .tests = fields.Texts("tests"),
              .prevented_by = PlacesIn(fields, "prevented_by"),
              .damage = fields.Text("verdict") == kDamage,
              .work = PlacesIn(fields, "work"),
              .callers = fields.Texts("callers"),
              .amplifier = PlaceIn(fields, "amplifier"),
              .by_chance = fields.Flag("by_chance"),
              .may_be_outage = fields.Flag("may_be_outage"),
              .id_by_signs = fields.Word("id_by_signs")};
  for (const input::Node& trigger : fields.List("triggers"))
    story.triggers.insert(fields.Take(TriggerFrom(trigger, name)));
  story.variant_ids.insert_range(fields.Texts("variant_ids"));
  if (fields.Has("health")) story.health = fields.Number("health");
  if (story.health > 1) fields.Expected("health", "a share from 0 to 1");
  if (fields.Has("crash")) story.crash = fields.Flag("crash");
  if (fields.Has("diagnosis")) story.diagnosis = fields.Take(DiagnosisKeyFrom(fields["diagnosis"], name));
  if (story.damage || story.diagnosis || fields.Has("begins_with")) fields.Require({"scenario"});
  if (story.verdict == model::Verdict::kConditional)
    fields.Require({"condition", "scenario"});
  else if (fields.Has("condition"))
    fields.Complain(fields["condition"], "only a finding with the verdict `conditional` has a condition");
  if (fields.Has("begins_with") && fields.Text("verdict") != model::ToName(model::Verdict::kConfirmed))
    fields.Complain(fields["begins_with"], "only a finding with the verdict `confirmed` has `begins_with`");
  for (const char* key : {"condition", "begins_with"})
    if (fields.Has(key)) story.condition = fields.Take(ConditionFrom(fields[key], name));
  if (fields.Has("scenario")) story.margin = fields.Take(ScenarioFrom(fields["scenario"], name));
  return fields.End(std::move(story));
}

Result<CellTimes> TimesFrom(const input::Node& node, const std::string& name) {
  input::Fields fields(name, node,
                       {"soak", "settings", "held_test", "event", "at", "program", "process", "length_ms",
                        "downtime_ms", "recovery_ms"});
  const auto time = [&](const char* key) {
    return fields.Has(key) ? std::optional(fields.Whole(key, 0, kTimeMaxMs)) : std::nullopt;
  };
  return fields.End(CellTimes{KeyIn(fields), time("downtime_ms"), time("recovery_ms")});
}

Result<CellFailure> FailureFrom(const input::Node& node, const std::string& name) {
  input::Fields fields(
      name, node,
      {"soak", "settings", "held_test", "event", "at", "program", "process", "length_ms", "permanent", "unconfirmed"});
  return fields.End(CellFailure{KeyIn(fields), fields.Flag("permanent"), fields.Flag("unconfirmed")});
}

Result<Baseline> BaselineFrom(const input::Node& root, const std::string& name) {
  input::Fields fields(name, root, {"schema", "findings", "times", "failures"});
  const input::Node schema = root["schema"];
  if (std::strtol(schema.Scalar().c_str(), nullptr, 10) > kSchema)
    return input::At(name, schema.Mark(),
                     "the file has a newer format than this csnake reads: use the csnake that wrote it");
  fields.Require({"schema", "findings"});
  if (schema.Scalar() != std::to_string(kSchema)) fields.Expected("schema", std::to_string(kSchema));
  std::map<std::string, Story> stories;
  for (const input::Node& node : fields.List("findings")) {
    if (!fields.good()) break;
    const Story story = fields.Take(StoryFrom(node, name));
    // A merge may leave the same line twice, which does no harm.
    if (const auto [known, added] = stories.try_emplace(story.id, story); !added && known->second != story)
      fields.Complain(node, story.id + " stands twice, with different contents; delete one of the two");
  }
  Baseline baseline;
  for (auto& [id, story] : stories) baseline.stories.push_back(std::move(story));
  std::set<CellKey> keys;  // A merge may leave a cell twice. The first stays.
  for (const input::Node& node : fields.List("times"))
    if (CellTimes times = fields.Take(TimesFrom(node, name)); keys.insert(times.key).second)
      baseline.outcomes.times.push_back(std::move(times));
  for (const input::Node& node : fields.List("failures"))
    if (fields.good()) baseline.outcomes.failures.push_back(fields.Take(FailureFrom(node, name)));
  return fields.End(std::move(baseline));
}

Json TimesJson(const CellTimes& times) {
  Json json = KeyJson(times.key);
  if (times.downtime_ms) json["downtime_ms"] = *times.downtime_ms;
  if (times.recovery_ms) json["recovery_ms"] = *times.recovery_ms;
  return json;
}

Json FailureJson(const CellFailure& failure) {
  Json json = KeyJson(failure.key);
  if (failure.is_permanent) json["permanent"] = true;
  if (failure.is_unconfirmed) json["unconfirmed"] = true;
  return json;
}

template <typename Item>
std::string Lines(const std::vector<Item>& items, Json (*to_json)(const Item&)) {
  std::string text;
  for (const Item& item : items)
    text += (text.empty() ? "\n" : ",\n") + to_json(item).dump(-1, ' ', false, Json::error_handler_t::replace);
  return text;
}

}  // namespace

std::vector<std::string> AliasesOf(const model::Catalogue& catalogue, const model::Findings& findings,
                                   const model::Confirmation& outage, size_t loops) {
  return FormerIdsOf(catalogue, findings, outage, loops);
}

bool MayPassForDamage(const model::Confirmation& outage) { return model::ShowsNoWork(WithoutProcessorTime(outage)); }

std::vector<std::string> FormerIdsOutside(const Baseline& baseline, const Story& story) {
  std::vector<std::string> ids = story.former_ids;
  std::erase_if(ids, [&](const std::string& id) {
    return std::ranges::any_of(baseline.stories,
                               [&](const Story& one) { return one.id == id || one.id_by_signs == id; });
  });
  return ids;
}

std::string ToText(const Baseline& baseline) {
  std::vector<Story> stories = baseline.stories;
  std::ranges::sort(stories, {}, &Story::id);
  return "{\"schema\": " + std::to_string(kSchema) + ", \"findings\": [" + Lines(stories, StoryJson) +
         "\n], \"times\": [" + Lines(baseline.outcomes.times, TimesJson) + "\n], \"failures\": [" +
         Lines(baseline.outcomes.failures, FailureJson) + "\n]}\n";
}

Result<Baseline> BaselineFromText(std::string_view text, const std::string& name) {
  const auto root = input::ReadJson(text, name);
  auto baseline = root ? BaselineFrom(UpgradeBaseline(*root), name) : std::unexpected(root.error());
  if (!baseline) return Fail(Code::kCorrupt, baseline.error().message);
  return baseline;
}

}  // namespace csnake::store
