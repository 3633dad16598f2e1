#include "store/upgrade/committed_files.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <iterator>
#include <memory>
#include <ranges>
#include <string>
#include <utility>

namespace csnake::store {
namespace {

using input::Node;
using input::Value;

// A copy of a map that can be changed. A node of another kind stays what it is.
class Draft {
 public:
  explicit Draft(Node node) : original_(std::move(node)), members_(std::from_range, original_.Members()) {}

  // Removes a key, and returns its value.
  Node Take(std::string_view key) {
    std::erase_if(members_, [&](const input::Member& one) { return one.key.Scalar() == key; });
    return original_[key];
  }

  // An absent value sets nothing.
  void Set(std::string_view key, const Node& value) {
    if (!value) return;
    Take(key);
    members_.push_back({Make({.kind = Value::Kind::kScalar, .text = std::string(key)}), value});
  }

  void Set(std::string_view key, const std::string& text) {
    Set(key, Make({.kind = Value::Kind::kScalar, .text = text}));
  }

  // Upgrades each item of a list, and appends `more`.
  void Each(std::string_view key, Node (*upgrade)(const Node&), const std::vector<Node>& more = {}) {
    const Node list = original_[key];
    if (list.IsMap()) return;
    Value upgraded{.kind = Value::Kind::kSequence};
    for (const Node& item : list.IsScalar() ? std::span(&list, 1) : list.Items())
      upgraded.items.push_back(upgrade(item));
    upgraded.items.append_range(more);
    if (list || !more.empty()) Set(key, Make(std::move(upgraded)));
  }

  Draft NewMap() const { return Draft(Make({.kind = Value::Kind::kMap})); }
  Node Done() const { return original_.IsMap() ? Make({.kind = Value::Kind::kMap, .members = members_}) : original_; }

 private:
  Node Make(Value value) const {
    value.at = original_.Mark();
    return Node(std::make_shared<const Value>(std::move(value)));
  }

  Node original_;
  std::vector<input::Member> members_;
};

double NumberOf(const Node& node) { return std::strtod(node.Scalar().c_str(), nullptr); }

// "held test many", or "soak writers, mode a, b, replicas 3". A setting has a space behind its name, and the names are
// sorted; any other comma belongs to a value.
void SplitSoak(Draft& entry) {
  constexpr std::string_view kHeld = "held test ", kSoak = "soak ";
  const Node soak = entry.Take("soak");
  std::string text = soak.Scalar();
  if (text.starts_with(kHeld)) return entry.Set("held_test", text.substr(kHeld.size()));
  if (!text.starts_with(kSoak)) return entry.Set("soak", soak);
  std::vector<std::pair<std::string, std::string>> parts = {{"", ""}};  // The first has the soak's name as its value.
  for (const auto range : text.erase(0, kSoak.size()) | std::views::split(std::string_view(", "))) {
    const std::string part(range.begin(), range.end()), name = part.substr(0, part.find(' '));
    if (range.begin() == text.begin())
      parts.back().second = part;
    else if (name != part && name > parts.back().first)
      parts.emplace_back(name, part.substr(name.size() + 1));
    else
      parts.back().second += ", " + part;
  }
  Draft settings = entry.NewMap();
  for (const auto& [name, value] : parts | std::views::drop(1)) settings.Set(name, value);
  entry.Set("soak", parts.front().second);
  entry.Set("settings", settings.Done());
}

// "event restart", or a place.
void SetTrigger(const Node& trigger, Draft& entry) {
  constexpr std::string_view kEvent = "event ";
  if (trigger.Scalar().starts_with(kEvent))
    entry.Set("event", trigger.Scalar().substr(kEvent.size()));
  else
    entry.Set("at", trigger);
}

Node UpgradeTrigger(const Node& trigger) {
  Draft map = Draft(trigger).NewMap();
  SetTrigger(trigger, map);
  return map.Done();
}

// Schema 1 named the soak, the trigger and the process of a scenario or a cell in the words of the build log.
Draft WithTypedKeys(const Node& node) {
  constexpr std::string_view kOf = " of ";
  Draft entry(node);
  SplitSoak(entry);
  SetTrigger(entry.Take("trigger"), entry);
  const std::string process = node["process"].Scalar();
  if (const size_t of = process.find(kOf); of != std::string::npos) {
    entry.Set("process", process.substr(0, of));
    entry.Set("program", process.substr(of + kOf.size()));
  }
  return entry;
}

// A time `of_service` did not wait for the servers, so no other can be compared with it.
Node UpgradeCell(const Node& node) {
  Draft cell = WithTypedKeys(node);
  if (cell.Take("of_service").Scalar() == "true") cell.Take("recovery_ms");
  return cell.Done();
}

// An entry of `recoveries`, which files up to release 0.1.0 have. Only its `took_ms` waited for the servers.
Node CellOfRecovery(const Node& node) {
  Draft cell = WithTypedKeys(node);
  cell.Set("length_ms", cell.Take("trigger_ms"));
  const Node took = cell.Take("took_ms"), recovered = cell.Take("recovered_ms");
  if (took) cell.Set("recovery_ms", NumberOf(recovered) > NumberOf(took) ? recovered : took);
  return cell.Done();
}

// Faster clocks become a scale that no soak has, as in stored trials. So the file opens, and its trial is not made.
Draft WithoutFasterClocks(const Node& node) {
  Draft draft(node);
  const Node factor = draft.Take("clock_factor");
  if (!factor || NumberOf(factor) == 1) return draft;
  Draft scales = node["scales"] ? Draft(node["scales"]) : draft.NewMap();
  scales.Set("clock_factor", factor);
  draft.Set("scales", scales.Done());
  return draft;
}

// Schema 1 lacks the length of a slowed recovery. These are the lengths with which its gates repeated a cost without a share.
Node UpgradeCondition(const Node& node) {
  Draft condition = WithoutFasterClocks(node);
  if (!node["level"]) condition.Set("level", node["clock_factor"]);
  if (node["slowed"] && NumberOf(node["share"]) == 0)
    condition.Set("recovery_ms", node["clock"].Scalar() == "simulated" ? "160000" : "16000");
  return condition.Done();
}

// Damage without `crash` tells its kind only in words. The releases that wrote it called a collapse without visible work
// damage, and took whatever followed a `kill` event for a crash.
void AddKindOfDamage(const std::string& words, Draft& damage) {
  constexpr std::string_view kNoWork = "no loop has more to do";
  constexpr std::array<std::string_view, 3> kLatched = {"nothing sustains it", "forced internal error",
                                                        "keeps this error"};
  const bool lacks_work = words.contains(kNoWork);
  const bool is_crash = !lacks_work && std::ranges::none_of(kLatched, [&](auto part) { return words.contains(part); });
  damage.Set("crash", is_crash ? "true" : "false");
  if (lacks_work || is_crash) damage.Set("may_be_outage", "true");
}

Node UpgradeFinding(const Node& node) {
  Draft finding(node);
  finding.Take("unasked");  // Release 0.1.0 wrote it, and it has no effect.
  finding.Each("triggers", UpgradeTrigger);
  finding.Set("condition", UpgradeCondition(node["condition"]));
  Draft scenario = WithTypedKeys(finding.Take("margin"));
  scenario.Set("length_ms", scenario.Take("stayed_ms"));
  finding.Set("scenario", scenario.Done());
  if (node["verdict"].Scalar() == "damage" && !node["crash"]) AddKindOfDamage(node["story"].Scalar(), finding);
  return finding.Done();
}

}  // namespace

Node UpgradeBaseline(const Node& root) {
  if (NumberOf(root["schema"]) != 1) return root;
  Draft file(root);
  std::vector<Node> recoveries;
  if (!root["recoveries"].IsScalar() && !root["recoveries"].IsMap())
    std::ranges::transform(file.Take("recoveries").Items(), std::back_inserter(recoveries), CellOfRecovery);
  file.Set("schema", "2");
  file.Each("findings", UpgradeFinding);
  file.Each("times", UpgradeCell, recoveries);
  file.Each("failures", UpgradeCell);
  return file.Done();
}

Node UpgradeGuard(const Node& root) { return WithoutFasterClocks(root).Done(); }

}  // namespace csnake::store
