#include "gate/baseline.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <span>

#include "config/input/fields.h"
#include "config/input/read.h"

namespace csnake::gate {
namespace {

using Json = nlohmann::ordered_json;
using model::Code;
using model::Fail;
using model::Result;

constexpr int64_t kTimeMaxMs = 1'000'000'000'000;  // In nanoseconds it still fits 64 bits.

Json PlacesJson(std::span<const Place> places) {
  Json list = Json::array();
  for (const Place& place : places) list.push_back(ToText(place));
  return list;
}

std::optional<Place> PlaceFrom(input::Fields& fields, const char* key) {
  std::optional<Place> place = PlaceFromText(fields.Text(key));
  if (fields.Has(key) && !place) fields.Expected(key, "FUNCTION (FILE): TEXT");
  return place;
}

std::vector<Place> PlacesFrom(input::Fields& fields, const char* key) {
  std::vector<Place> places;
  for (const std::string& text : fields.Texts(key)) {
    if (auto place = PlaceFromText(text))
      places.push_back(*std::move(place));
    else
      fields.Complain(fields[key], "`" + input::Excerpt(text) + "` names no place: FUNCTION (FILE): TEXT");
  }
  return places;
}

Json ConditionJson(const Condition& condition) {
  Json json = Json::object();
  if (condition.rate > 0) json["rate"] = condition.rate;
  if (!condition.scales.empty()) json["scales"] = condition.scales;
  if (condition.slowed) json.update({{"slowed", ToText(*condition.slowed)}, {"cost_ns", condition.cost_ns}});
  if (!condition.slowed_in.empty()) json["slowed_in"] = condition.slowed_in;
  if (condition.clock_factor > 1) json["clock_factor"] = condition.clock_factor;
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
  if (story.condition) json["condition"] = ConditionJson(*story.condition);
  if (!story.triggers.empty()) json["triggers"] = story.triggers;
  if (story.health) json["health"] = *story.health;
  if (story.by_chance) json["by_chance"] = true;
  if (story.crash) json["crash"] = *story.crash;
  if (!story.margin) return json;
  Json& margin = json["margin"] = {{"soak", story.margin->soak}, {"trigger", story.margin->trigger}};
  if (!story.margin->process.empty()) margin["process"] = story.margin->process;
  margin["survived_ms"] = story.margin->survived_ms;
  margin["stayed_ms"] = story.margin->stayed_ms;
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

Result<Margin> MarginFrom(const input::Node& node, const std::string& name) {
  input::Fields fields(name, node, {"soak", "trigger", "process", "survived_ms", "stayed_ms"});
  fields.Require({"soak", "trigger", "survived_ms", "stayed_ms"});
  return fields.End(Margin{fields.Text("soak"), fields.Text("trigger"), fields.Text("process"),
                           fields.Whole("survived_ms", 0, kTimeMaxMs), fields.Whole("stayed_ms", 0, kTimeMaxMs)});
}

Result<Condition> ConditionFrom(const input::Node& node, const std::string& name) {
  input::Fields fields(
      name, node,
      {"rate", "slowed", "slowed_in", "cost_ns", "clock_factor", "level", "share", "rough", "clock", "scales"});
  const Condition condition{
      .rate = fields.Whole("rate", 1, kLevelMax),
      .slowed = PlaceFrom(fields, "slowed"),
      .slowed_in = fields.Text("slowed_in"),
      .cost_ns = fields.Whole("cost_ns", 0, kLevelMax),
      .clock_factor = std::max(1, static_cast<int>(fields.Whole("clock_factor", 1, kClockFactorMax))),
      .level = fields.Whole("level", 0, kLevelMax),
      .share = fields.Number("share"),
      .rough = fields.Flag("rough"),
      .clock = ClockIn(fields),
      .scales = ScalesIn(fields)};
  if (fields.Has("slowed_in")) fields.Require({"slowed"});
  if (!condition.slowed && condition.rate == 0 && condition.scales.empty() && condition.clock_factor == 1)
    fields.Complain("a condition needs `rate`, `scales`, `slowed`, or a `clock_factor` above 1");
  return fields.End(condition);
}

// Release 0.1.0 wrote `unasked`, which has no effect.
Result<Story> StoryFrom(const input::Node& node, const std::string& name) {
  input::Fields fields(name, node,
                       {"id", "verdict", "story", "prevented_by", "amplifier", "callers", "work", "loops", "keeps",
                        "tests", "condition", "margin", "triggers", "health", "by_chance", "crash", "unasked"});
  fields.Require({"id", "verdict"});
  Story story{.id = fields.Word("id"),
              .verdict = VerdictFrom(fields),
              .words = fields.Text("story"),
              .loops = PlacesFrom(fields, "loops"),
              .keeps = PlacesFrom(fields, "keeps"),
              .tests = fields.Texts("tests"),
              .prevented_by = PlacesFrom(fields, "prevented_by"),
              .damage = fields.Text("verdict") == kDamage,
              .work = PlacesFrom(fields, "work"),
              .callers = fields.Texts("callers"),
              .amplifier = PlaceFrom(fields, "amplifier"),
              .by_chance = fields.Flag("by_chance")};
  for (const std::string& trigger : fields.Texts("triggers")) story.triggers.insert(trigger);
  if (fields.Has("health")) story.health = fields.Number("health");
  if (story.health > 1) fields.Expected("health", "a share from 0 to 1");
  if (fields.Has("crash")) story.crash = fields.Flag("crash");
  if (story.damage) fields.Require({"margin"});
  if (story.verdict == model::Verdict::kConditional)
    fields.Require({"condition", "margin"});
  else if (fields.Has("condition"))
    fields.Complain(fields["condition"], "only a finding with the verdict `conditional` has a condition");
  if (fields.Has("condition")) story.condition = fields.Take(ConditionFrom(fields["condition"], name));
  if (fields.Has("margin")) story.margin = fields.Take(MarginFrom(fields["margin"], name));
  return fields.End(std::move(story));
}

// A cell has an `event`, or the place of a stall as its `trigger`.
CellKey KeyFrom(input::Fields& fields) {
  fields.Require({"soak", fields.Has("trigger") ? "trigger" : "event", "length_ms"});
  return {fields.Text("soak"),
          fields.Has("trigger") ? fields.Text("trigger") : std::string(kEventTrigger) + fields.Text("event"),
          fields.Text("process"), fields.Whole("length_ms", 0, kTimeMaxMs)};
}

Result<CellTimes> TimesFrom(const input::Node& node, const std::string& name) {
  input::Fields fields(
      name, node, {"soak", "event", "trigger", "process", "length_ms", "downtime_ms", "recovery_ms", "of_service"});
  CellKey key = KeyFrom(fields);
  fields.Require({"recovery_ms"});
  return fields.End(
      CellTimes{std::move(key),
                fields.Has("downtime_ms") ? std::optional(fields.Whole("downtime_ms", 0, kTimeMaxMs)) : std::nullopt,
                fields.Whole("recovery_ms", 0, kTimeMaxMs), fields.Flag("of_service")});
}

Result<CellFailure> FailureFrom(const input::Node& node, const std::string& name) {
  input::Fields fields(name, node, {"soak", "event", "trigger", "process", "length_ms", "permanent", "unconfirmed"});
  return fields.End(CellFailure{KeyFrom(fields), fields.Flag("permanent"), fields.Flag("unconfirmed")});
}

// An entry of `recoveries`, which files up to release 0.1.0 have. Only its `took_ms` waited for the servers.
Result<CellTimes> RecoveryFrom(const input::Node& node, const std::string& name) {
  input::Fields fields(name, node, {"soak", "trigger", "process", "trigger_ms", "recovered_ms", "took_ms"});
  fields.Require({"soak", "trigger", "trigger_ms", "recovered_ms"});
  return fields.End(
      CellTimes{.key = {fields.Text("soak"), fields.Text("trigger"), fields.Text("process"),
                        fields.Whole("trigger_ms", 0, kTimeMaxMs)},
                .recovery_ms = std::max({int64_t{0}, fields.Whole("recovered_ms", -kTimeMaxMs, kTimeMaxMs),
                                         fields.Whole("took_ms", 0, kTimeMaxMs)}),
                .is_of_service = !fields.Has("took_ms")});
}

// A merge may leave a cell twice, and `recoveries` repeats the cells of `times`. The first stays.
void AddTimes(CellTimes times, std::set<CellKey>& keys, Outcomes& outcomes) {
  if (keys.insert(times.key).second) outcomes.times.push_back(std::move(times));
}

Result<Baseline> BaselineFrom(const input::Node& root, const std::string& name) {
  input::Fields fields(name, root, {"schema", "findings", "times", "failures", "recoveries"});
  const input::Node schema = root["schema"];
  if (std::strtol(schema.Scalar().c_str(), nullptr, 10) > 1)
    return input::At(name, schema.Mark(),
                     "the file has a newer format than this csnake reads: use the csnake that wrote it");
  fields.Require({"schema", "findings"});
  if (schema.Scalar() != "1" && schema.Scalar() != "1.0") fields.Expected("schema", "1");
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
  std::set<CellKey> keys;
  for (const input::Node& node : fields.List("times"))
    if (fields.good()) AddTimes(fields.Take(TimesFrom(node, name)), keys, baseline.outcomes);
  for (const input::Node& node : fields.List("recoveries"))
    if (fields.good()) AddTimes(fields.Take(RecoveryFrom(node, name)), keys, baseline.outcomes);
  for (const input::Node& node : fields.List("failures"))
    if (fields.good()) baseline.outcomes.failures.push_back(fields.Take(FailureFrom(node, name)));
  return fields.End(std::move(baseline));
}

Json KeyJson(const CellKey& key) {
  Json json = {{"soak", key.soak}};
  if (key.trigger.starts_with(kEventTrigger))
    json["event"] = key.trigger.substr(kEventTrigger.size());
  else
    json["trigger"] = key.trigger;
  if (!key.process.empty()) json["process"] = key.process;
  json["length_ms"] = key.length_ms;
  return json;
}

Json TimesJson(const CellTimes& times) {
  Json json = KeyJson(times.key);
  if (times.downtime_ms) json["downtime_ms"] = *times.downtime_ms;
  json["recovery_ms"] = times.recovery_ms;
  if (times.is_of_service) json["of_service"] = true;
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

std::vector<std::string> FormerIdsOutside(const Baseline& baseline, const Story& story) {
  std::vector<std::string> ids = story.former_ids;
  std::erase_if(ids, [&](const std::string& id) { return std::ranges::count(baseline.stories, id, &Story::id) > 0; });
  return ids;
}

std::string ToText(const Baseline& baseline) {
  std::vector<Story> stories = baseline.stories;
  std::ranges::sort(stories, {}, &Story::id);
  return "{\"schema\": 1, \"findings\": [" + Lines(stories, StoryJson) + "\n], \"times\": [" +
         Lines(baseline.outcomes.times, TimesJson) + "\n], \"failures\": [" +
         Lines(baseline.outcomes.failures, FailureJson) + "\n]}\n";
}

Result<Baseline> BaselineFromText(std::string_view text, const std::string& name) {
  const auto root = input::ReadJson(text, name);
  auto baseline = root ? BaselineFrom(*root, name) : std::unexpected(root.error());
  if (!baseline) return Fail(Code::kCorrupt, baseline.error().message);
  return baseline;
}

}  // namespace csnake::gate
