#include "store/committed/guard.h"

#include <fmt/format.h>
#include <yaml-cpp/yaml.h>

#include <algorithm>
#include <array>
#include <iterator>

#include "config/input/read.h"
#include "config/input/text.h"
#include "store/committed/internal/keys.h"
#include "store/upgrade/committed_files.h"

namespace csnake::store {
namespace {

constexpr int64_t kLengthMaxMs = 86'400'000;

// These hold source text and names as the project has them, in whatever encoding.
constexpr std::array<std::string_view, 9> kFreeKeys = {"story",   "at",     "soak",      "settings", "event",
                                                       "program", "slowed", "slowed_in", "ordinary"};

void ReadCondition(input::Fields& fields, Guard& guard) {
  model::Condition& condition = guard.setup.condition;
  condition.rate = fields.Whole("rate", 1, kLevelMax);
  condition.scales = ScalesIn(fields);
  condition.cost_ns = fields.Whole("cost_ns", 1, kLevelMax);
  condition.recovery_ns = fields.Whole("recovery_ms", 0, kLengthMaxMs) * kNsPerMs;
  if (!fields.Has("slowed") && !fields.Has("slowed_in") && !fields.Has("cost_ns") && !fields.Has("recovery_ms")) return;
  fields.Require({"slowed", "cost_ns"});
  condition.slowed_in = fields.Text("slowed_in");
  condition.slowed = model::Fault{.site = {}, .kind = model::Kind::kDelay, .value = 0};
  guard.slowed = PlaceIn(fields, "slowed");
  if (const disturb::Stress* stress = StressAt(guard.slowed); stress != nullptr && condition.cost_ns > stress->most_ns)
    fields.Expected("cost_ns", fmt::format("at most {} ns per {}", stress->most_ns, stress->words.each));
}

void ReadTrigger(input::Fields& fields, Guard& guard) {
  const ProcessKey process = ProcessIn(fields);
  // An event such as a restart has no length.
  const int64_t length_ms = fields.Whole("length_ms", fields.Has("event") ? 0 : 1, kLengthMaxMs);
  guard.trigger = {.event = fields.Word("event"),
                   .program = process.program,
                   .instance = process.instance,
                   .length_ns = length_ms * kNsPerMs};
  if (fields.Has("event")) {
    if (fields.Has("fault") || fields.Has("at") || fields.Has("answer"))
      fields.Complain(fields["event"], "the trigger is either an `event` or a `fault` with `at`; delete one of them");
    return;
  }
  if (!fields.Has("fault") || !fields.Has("at")) fields.Complain("expected `fault` and `at`, or `event`");
  if (const auto kind = FaultIn(fields))
    guard.trigger.fault = model::Fault{.site = {}, .kind = *kind, .value = uint8_t{fields.Flag("answer")}};
  guard.place = PlaceIn(fields, "at");
}

model::Result<Guard> GuardFrom(const input::Node& root, const std::string& name) {
  if (root["version"] && root["version"].Scalar() != "1")
    return input::At(name, root["version"].Mark(), "this csnake reads version 1 only");
  input::Fields fields(name, root,
                       {"version", "finding",     "story",   "soak",      "settings", "fault", "answer", "at",
                        "event",   "program",     "process", "length_ms", "health",   "rate",  "slowed", "slowed_in",
                        "cost_ns", "recovery_ms", "clock",   "ordinary",  "scales",   "stress"});
  fields.Require({"version", "finding", "story", "soak", "length_ms"});
  Guard guard{.id = fields.Word("finding"),
              .story = input::AsUtf8(fields.Text("story")),
              .setup = {fields.Word("soak"), SettingsIn(fields)},
              .health = fields.Number("health"),
              .ordinary = PlacesIn(fields, "ordinary"),
              .clock = ClockIn(fields),
              .stress = fields.Number("stress")};
  ReadCondition(fields, guard);
  if (guard.clock == model::Clock::kSimulated && guard.setup.condition.IsNone())
    fields.Complain(fields["clock"],
                    "only a guard with a `rate`, `scales` or a `slowed` loop runs in simulated time; delete `clock`");
  ReadTrigger(fields, guard);
  return fields.End(std::move(guard));
}

}  // namespace

std::string ToText(const Guard& guard) {
  YAML::Emitter out;
  out << YAML::Comment(
      "An outage that must not come back. `csnake guard --run FILE`: 0, the system recovers; 1, it stays "
      "down.");
  out << YAML::BeginMap << YAML::Key << "version" << YAML::Value << 1;
  const auto add = [&](const char* key, const auto& value) { out << YAML::Key << key << YAML::Value << value; };
  add("finding", guard.id);
  add("story", guard.story);
  add("soak", guard.setup.name);
  if (!guard.setup.settings.empty()) add("settings", guard.setup.settings);
  const model::Condition& condition = guard.setup.condition;
  if (condition.rate > 0) add("rate", condition.rate);
  if (!condition.scales.empty()) add("scales", condition.scales);
  if (guard.slowed) add("slowed", ToText(*guard.slowed));
  if (!condition.slowed_in.empty()) add("slowed_in", condition.slowed_in);
  if (guard.slowed) add("cost_ns", condition.cost_ns);
  if (condition.recovery_ns > 0) add("recovery_ms", condition.recovery_ns / kNsPerMs);
  if (guard.clock != model::Clock::kReal) add("clock", std::string(model::ToName(guard.clock)));
  if (guard.trigger.fault) {
    add("fault", std::string(model::ToName(guard.trigger.fault->kind)));
    if (model::HasOutcomes(guard.trigger.fault->kind)) add("answer", guard.trigger.fault->value != 0);
    add("at", ToText(*guard.place));
  } else {
    add("event", guard.trigger.event);
  }
  if (!guard.trigger.program.empty()) add("program", guard.trigger.program);
  if (guard.trigger.instance != 0) add("process", guard.trigger.instance);
  add("length_ms", guard.trigger.length_ns / kNsPerMs);
  if (guard.health > 0) add("health", guard.health);
  if (guard.stress > 0) add("stress", fmt::format("{}", guard.stress));
  std::vector<std::string> ordinary;
  std::ranges::transform(guard.ordinary, std::back_inserter(ordinary), [](const Place& one) { return ToText(one); });
  if (!ordinary.empty()) add("ordinary", ordinary);
  out << YAML::EndMap;
  return std::string(out.c_str()) + "\n";
}

model::Result<Guard> GuardFromText(std::string_view text, const std::string& name) {
  const auto root = input::ReadYaml(text, name, kFreeKeys);
  return root ? GuardFrom(UpgradeGuard(*root), name) : std::unexpected(root.error());
}

}  // namespace csnake::store
