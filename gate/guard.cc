#include "gate/guard.h"

#include <yaml-cpp/yaml.h>

#include <algorithm>

namespace csnake::gate {
namespace {

using model::Code;
using model::Fail;
using model::Result;

constexpr int64_t kMillisecond = 1'000'000;

std::unexpected<model::Error> At(const std::string& name, const YAML::Mark& mark, const std::string& what) {
  return Fail(Code::kInvalidArgument,
              name + ":" + std::to_string(mark.line + 1) + ":" + std::to_string(mark.column + 1) + ": " + what);
}

Result<Guard> Read(const YAML::Node& root, const std::string& name) {
  for (const char* key : {"version", "finding", "story", "soak", "length_ms"})
    if (!root.IsMap() || !root[key])
      return At(name, root.Mark(),
                std::string("expected a guard, as `csnake guard` writes it: `") + key + "` is missing");
  if (root["version"].Scalar() != "1") return At(name, root["version"].Mark(), "this csnake reads version 1 only");
  Guard guard{.id = root["finding"].as<std::string>(),
              .story = root["story"].as<std::string>(),
              .setup = {},
              .place = {},
              .trigger = {}};
  guard.setup.name = root["soak"].as<std::string>();
  if (root["settings"]) guard.setup.settings = root["settings"].as<std::map<std::string, std::string>>();
  guard.trigger.length_ns = root["length_ms"].as<int64_t>() * kMillisecond;
  if (root["health"]) guard.health = root["health"].as<double>();
  if (root["program"]) guard.trigger.program = root["program"].as<std::string>();
  if (root["process"]) guard.trigger.instance = root["process"].as<int>();
  if (root["event"]) {
    guard.trigger.event = root["event"].as<std::string>();
    return guard;
  }
  if (!root["fault"] || !root["at"]) return At(name, root.Mark(), "expected `fault` and `at`, or `event`");
  const auto kind = model::KindFromName(root["fault"].Scalar());
  if (!kind) return At(name, root["fault"].Mark(), "unknown kind of fault `" + root["fault"].Scalar() + "`");
  guard.trigger.fault = model::Fault{
      .site = {}, .kind = *kind, .value = root["answer"] ? uint8_t{root["answer"].as<bool>()} : uint8_t{0}};
  guard.place = PlaceFromText(root["at"].Scalar());
  if (!guard.place) return At(name, root["at"].Mark(), "expected FUNCTION (FILE): TEXT");
  return guard;
}

}  // namespace

Guard GuardOf(const model::Catalogue& catalogue, const model::Confirmation& outage, const std::string& id,
              const std::string& story) {
  Guard guard{.id = id,
              .story = story,
              .setup = outage.setup,
              .place = {},
              .trigger = outage.trigger,
              .health = HealthBefore(outage.course)};
  if (guard.trigger.fault) {
    guard.place = PlaceOf(catalogue, guard.trigger.fault->site);
    guard.trigger.fault->site = {};
  }
  return guard;
}

double HealthBefore(const model::Course& course) {
  if (course.rates.empty() || course.rates.front().fault || course.trigger_begin < 1) return 0;
  std::vector<double> before = course.rates.front().per_second;
  before.resize(std::min(before.size(), static_cast<size_t>(course.trigger_begin)));
  if (before.empty()) return 0;
  const auto middle = before.begin() + static_cast<ptrdiff_t>(before.size() / 2);
  std::ranges::nth_element(before, middle);
  // Above its band the system was making up for an earlier trial.
  const double most = course.rates.front().usual_high;
  return most > 0 ? std::min(*middle, most) : *middle;
}

bool HadItsLoad(const Guard& guard, const model::Trial& trial) {
  return HealthBefore(trial.course) >= kGuardLoad * guard.health;
}

std::string ToText(const Guard& guard) {
  YAML::Emitter out;
  out << YAML::Comment(
      "A cascade that must not come back. `csnake guard --run` this file: 0: the system recovers; 1: it stays down "
      "again.");
  out << YAML::BeginMap << YAML::Key << "version" << YAML::Value << 1;
  const auto add = [&](const char* key, const auto& value) { out << YAML::Key << key << YAML::Value << value; };
  add("finding", guard.id);
  add("story", guard.story);
  add("soak", guard.setup.name);
  if (!guard.setup.settings.empty()) add("settings", guard.setup.settings);
  if (guard.trigger.fault) {
    add("fault", std::string(model::ToName(guard.trigger.fault->kind)));
    if (model::HasOutcomes(guard.trigger.fault->kind)) add("answer", guard.trigger.fault->value != 0);
    add("at", ToText(*guard.place));
  } else {
    add("event", guard.trigger.event);
  }
  if (!guard.trigger.program.empty()) add("program", guard.trigger.program);
  if (guard.trigger.instance != 0) add("process", guard.trigger.instance);
  add("length_ms", guard.trigger.length_ns / kMillisecond);
  if (guard.health > 0) add("health", guard.health);
  out << YAML::EndMap;
  return std::string(out.c_str()) + "\n";
}

Result<Guard> GuardFromText(std::string_view text, const std::string& name) {
  try {
    return Read(YAML::Load(std::string(text)), name);
  } catch (const YAML::Exception& error) {
    return At(name, error.mark, error.msg);
  }
}

Result<model::Trigger> TriggerIn(const Guard& guard, const model::Catalogue& catalogue) {
  model::Trigger trigger = guard.trigger;
  if (!guard.place) return trigger;
  const Places code = PlacesOf(catalogue);
  for (const auto& [id, site] : catalogue.sites)
    if (site.kind == trigger.fault->kind && site.excluded.empty() &&
        IsSame(*guard.place, PlaceOf(catalogue, id), code)) {
      trigger.fault->site = id;
      return trigger;
    }
  return Fail(Code::kNotFound, "the code has no fault point any more at " + ToText(*guard.place) +
                                   ": delete the guard, or write it anew from a finding (csnake guard FP)");
}

}  // namespace csnake::gate
