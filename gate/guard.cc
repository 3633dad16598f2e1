#include "gate/guard.h"

#include <fmt/format.h>
#include <yaml-cpp/yaml.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <iterator>
#include <map>

#include "config/input/fields.h"
#include "config/input/read.h"
#include "config/input/text.h"
#include "gate/condition.h"
#include "gate/stress_at.h"

namespace csnake::gate {
namespace {

using model::Code;
using model::Fail;
using model::Result;

constexpr int64_t kMillisecond = 1'000'000;

constexpr int64_t kLengthMaxMs = 86'400'000;
constexpr int64_t kProcessMax = 1'000'000;

// These hold source text and names as the project has them, in whatever encoding.
constexpr std::array<std::string_view, 9> kFreeText = {"story",   "at",     "soak",      "settings", "event",
                                                       "program", "slowed", "slowed_in", "ordinary"};

std::map<std::string, std::string> ReadSettings(input::Fields& fields) {
  std::map<std::string, std::string> settings;
  const input::Node map = fields["settings"];
  if (map && !map.IsMap()) fields.Expected("settings", "names with values, such as {replicas: 3}");
  for (const auto& [name, value] : map.Members()) {
    if (!value.IsScalar()) fields.Complain(value, "settings: " + name.Scalar() + ": expected one value");
    settings.emplace(name.Scalar(), value.Scalar());
  }
  return settings;
}

void ReadFault(input::Fields& fields, Guard& guard) {
  if (!fields.Has("fault") || !fields.Has("at")) return fields.Complain("expected `fault` and `at`, or `event`");
  const auto kind = model::KindFromName(fields.Text("fault"));
  if (!kind) return fields.Expected("fault", "a kind of fault, as `csnake help faults` lists them");
  guard.trigger.fault = model::Fault{.site = {}, .kind = *kind, .value = uint8_t{fields.Flag("answer")}};
  guard.place = PlaceFromText(fields.Text("at"));
  if (!guard.place) fields.Expected("at", "FUNCTION (FILE): TEXT");
}

void ReadCondition(input::Fields& fields, Guard& guard) {
  model::Condition& condition = guard.setup.condition;
  condition.rate = fields.Whole("rate", 1, kLevelMax);
  condition.scales = ScalesIn(fields);
  condition.cost_ns = fields.Whole("cost_ns", 1, kLevelMax);
  condition.clock_factor = std::max(1, static_cast<int>(fields.Whole("clock_factor", 1, kClockFactorMax)));
  condition.recovery_ns = fields.Whole("recovery_ms", 0, kLengthMaxMs) * kMillisecond / condition.clock_factor;
  if (!fields.Has("slowed") && !fields.Has("slowed_in") && !fields.Has("cost_ns") && !fields.Has("recovery_ms")) return;
  fields.Require({"slowed", "cost_ns"});
  condition.slowed_in = fields.Text("slowed_in");
  condition.slowed = model::Fault{.site = {}, .kind = model::Kind::kDelay, .value = 0};
  guard.slowed = PlaceFromText(fields.Text("slowed"));
  if (fields.Has("slowed") && !guard.slowed) fields.Expected("slowed", "FUNCTION (FILE): TEXT");
  if (const disturb::Stress* stress = StressAt(guard.slowed); stress != nullptr && condition.cost_ns > stress->most_ns)
    fields.Expected("cost_ns",
                    "at most " + std::to_string(stress->most_ns) + " ns per " + std::string(stress->words.each));
}

void ReadOrdinary(input::Fields& fields, Guard& guard) {
  for (const std::string& text : fields.Texts("ordinary")) {
    if (const auto place = PlaceFromText(text))
      guard.ordinary.push_back(*place);
    else
      fields.Complain(fields["ordinary"], "`" + input::Excerpt(text) + "` names no place: FUNCTION (FILE): TEXT");
  }
}

Result<Guard> Read(const input::Node& root, const std::string& name) {
  if (root["version"] && root["version"].Scalar() != "1")
    return input::At(name, root["version"].Mark(), "this csnake reads version 1 only");
  input::Fields fields(
      name, root, {"version", "finding",     "story",        "soak",      "settings", "fault",  "answer", "at",
                   "event",   "program",     "process",      "length_ms", "health",   "rate",   "slowed", "slowed_in",
                   "cost_ns", "recovery_ms", "clock_factor", "clock",     "ordinary", "scales", "stress"});
  fields.Require({"version", "finding", "story", "soak", "length_ms"});
  Guard guard{.id = fields.Word("finding"),
              .story = input::AsUtf8(fields.Text("story")),
              .setup = {fields.Word("soak"), ReadSettings(fields)},
              .health = fields.Number("health")};
  guard.trigger.program = fields.Text("program");
  guard.trigger.instance = static_cast<int>(fields.Whole("process", 0, kProcessMax));
  ReadCondition(fields, guard);
  guard.clock = ClockIn(fields);
  if (guard.clock == model::Clock::kSimulated && (guard.setup.condition.IsNone() || fields.Has("clock_factor")))
    fields.Complain(
        fields["clock"],
        "only a guard with a `rate`, `scales` or a `slowed` loop, and without a `clock_factor`, runs in simulated "
        "time; delete `clock`");
  ReadOrdinary(fields, guard);
  guard.stress = fields.Number("stress");
  // An event such as a restart has no length.
  guard.trigger.length_ns = fields.Whole("length_ms", fields.Has("event") ? 0 : 1, kLengthMaxMs) * kMillisecond /
                            guard.setup.condition.clock_factor;
  guard.trigger.event = fields.Word("event");
  if (!fields.Has("event"))
    ReadFault(fields, guard);
  else if (fields.Has("fault") || fields.Has("at") || fields.Has("answer"))
    fields.Complain(fields["event"], "the trigger is either an `event` or a `fault` with `at`; delete one of them");
  return fields.End(std::move(guard));
}

// A loop or a library call that was edited is the same one. An error with another text is another error, and a recovery
// from it says nothing about this one.
std::map<Place, model::SiteId> SuccessorsOf(const Place& before, model::Kind kind, const model::Catalogue& catalogue) {
  const Places code = PlacesOf(catalogue);
  const bool may_be_edited = kind == model::Kind::kDelay || kind == model::Kind::kLibraryError;
  std::map<Place, model::SiteId> found;
  for (const auto& [id, site] : catalogue.sites) {
    if (site.kind != kind || !site.excluded.empty()) continue;
    const Place now = PlaceOf(catalogue, id);
    if (IsSame(before, now, code) && (may_be_edited || now.text == before.text)) found.emplace(now, id);
  }
  return found;
}

std::string WhyLeftOut(const Place& place, const model::Catalogue& catalogue) {
  for (const auto& [id, site] : catalogue.sites)
    if (!site.excluded.empty() && PlaceOf(catalogue, id) == place) return " (left out: " + site.excluded + ")";
  return "";
}

// `key` is where the guard's file names the place.
Result<model::SiteId> SiteOf(const Guard& guard, const Place& place, model::Kind kind, const std::string& key,
                             const model::Catalogue& catalogue) {
  const auto found = SuccessorsOf(place, kind, catalogue);
  if (found.size() == 1) return found.begin()->second;
  const std::string gone =
      "the guard " + guard.id + " cannot check anything: the code has no fault point any more at " + ToText(place);
  if (found.empty())
    return Fail(Code::kUnavailable, gone + WhyLeftOut(place, catalogue) +
                                        ": delete the guard, or write it anew from a finding (csnake guard FP)");
  return Fail(Code::kUnavailable, gone + ", and several may have replaced it, such as " + ToText(found.begin()->first) +
                                      ": write the right one into the guard's `" + key + "`");
}

}  // namespace

Guard GuardOf(const model::Catalogue& catalogue, const model::Confirmation& outage, const std::string& id,
              const std::string& story, const std::set<model::Fault>& ordinary) {
  Guard guard{.id = id,
              .story = story,
              .setup = outage.setup,
              .place = {},
              .trigger = outage.trigger,
              .health = HealthBefore(outage.course),
              .clock = outage.setup.condition.IsNone() ? model::Clock::kReal : outage.clock,
              .stress = std::round(100 * outage.stress) / 100};
  if (guard.trigger.fault) {
    guard.place = PlaceOf(catalogue, guard.trigger.fault->site);
    guard.trigger.fault->site = {};
  }
  if (std::optional<model::Fault>& slowed = guard.setup.condition.slowed) {
    guard.slowed = PlaceOf(catalogue, slowed->site);
    slowed->site = {};
  }
  Places places;
  for (const model::Fault& fault : ordinary) places.insert(PlaceOf(catalogue, fault.site));
  guard.ordinary.assign(places.begin(), places.end());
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

std::string WhyTooMild(const Guard& guard, const model::Trial& trial) {
  constexpr double kLeastLoad = 0.8;    // Of a load at a fixed rate, a machine with room carries all.
  constexpr double kLeastStress = 0.1;  // Of the stored stress. A repair may well halve the slowed work.
  constexpr double kUsualStress = 0.1;  // It stands in where the file has none. A lighter stress tips no system over.
  if (const double health = HealthBefore(trial.course); health < kLeastLoad * guard.health)
    return fmt::format(
        "the system recovers, but had less load: its health was {:.0f} before the trigger, and {:.0f} when the finding "
        "was confirmed. Give the guard a machine of its own; if the soak was changed on purpose, correct `health` in "
        "the guard's file",
        health, guard.health);
  const double usual = guard.stress > 0 ? guard.stress : kUsualStress;
  if (!guard.slowed || trial.IsOlder() || trial.stress >= kLeastStress * usual) return "";
  return fmt::format(
      "the system recovers, but the stress hardly applied: it took {:.1f} % of the time at most{}. If the code no "
      "longer does that work, or does it in a way that CSnake cannot slow, delete the guard or write it anew",
      100 * trial.stress,
      guard.stress > 0 ? fmt::format(", and {:.0f} % when the finding was confirmed", 100 * usual) : "");
}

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
  if (condition.recovery_ns > 0) add("recovery_ms", condition.recovery_ns * condition.clock_factor / kMillisecond);
  if (condition.clock_factor > 1) add("clock_factor", condition.clock_factor);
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
  add("length_ms", guard.trigger.length_ns * condition.clock_factor / kMillisecond);
  if (guard.health > 0) add("health", guard.health);
  if (guard.stress > 0) add("stress", fmt::format("{}", guard.stress));
  std::vector<std::string> ordinary;
  std::ranges::transform(guard.ordinary, std::back_inserter(ordinary), [](const Place& one) { return ToText(one); });
  if (!ordinary.empty()) add("ordinary", ordinary);
  out << YAML::EndMap;
  return std::string(out.c_str()) + "\n";
}

Result<Guard> GuardFromText(std::string_view text, const std::string& name) {
  const auto root = input::ReadYaml(text, name, kFreeText);
  return root ? Read(*root, name) : std::unexpected(root.error());
}

Result<model::Trigger> TriggerIn(const Guard& guard, const model::Catalogue& catalogue) {
  model::Trigger trigger = guard.trigger;
  if (!guard.place) return trigger;
  const auto site = SiteOf(guard, *guard.place, trigger.fault->kind, "at", catalogue);
  if (!site) return std::unexpected(site.error());
  trigger.fault->site = *site;
  return trigger;
}

Result<model::SoakSetup> SetupIn(const Guard& guard, const model::Catalogue& catalogue) {
  model::SoakSetup setup = guard.setup;
  if (!guard.slowed) return setup;
  const auto site = SiteOf(guard, *guard.slowed, model::Kind::kDelay, "slowed", catalogue);
  if (!site) return std::unexpected(site.error());
  setup.condition.slowed = model::Fault{.site = *site, .kind = model::Kind::kDelay, .value = 0};
  return setup;
}

std::set<model::Fault> OrdinaryIn(const Guard& guard, const model::Catalogue& catalogue) {
  std::set<model::Fault> faults;
  const Places code = PlacesOf(catalogue);
  for (const auto& [id, site] : catalogue.sites) {
    const Place now = PlaceOf(catalogue, id);
    // As for a trigger, an error with another text is another error.
    const auto is_it = [&](const Place& before) { return before.text == now.text && IsSame(before, now, code); };
    if (!model::IsError(site.kind) || std::ranges::none_of(guard.ordinary, is_it)) continue;
    faults.insert({id, site.kind, 0});
    if (model::HasOutcomes(site.kind)) faults.insert({id, site.kind, 1});
  }
  return faults;
}

}  // namespace csnake::gate
