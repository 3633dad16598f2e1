#include "store/committed/internal/diagnosis_entry.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "config/input/fields.h"

namespace csnake::store {
namespace {

// Of a step or a remedy.
nlohmann::ordered_json KindAndNodesJson(const auto& key) {
  nlohmann::ordered_json json = {{"kind", ToName(key.kind)}};
  if (!key.node.empty()) json["node"] = key.node;
  if (!key.peer.empty()) json["peer"] = key.peer;
  return json;
}

// The kinds are numbered from `first` on, and a number behind the last has no name.
template <typename Kind>
Kind KindIn(input::Fields& fields, Kind first) {
  fields.Require({"kind"});
  const std::string name = fields.Text("kind");
  std::string names;
  for (auto number = std::to_underlying(first); !ToName(Kind{number}).empty(); ++number) {
    if (ToName(Kind{number}) == name) return Kind{number};
    names += (names.empty() ? "one of " : ", ") + std::string(ToName(Kind{number}));
  }
  fields.Expected("kind", names);
  return first;
}

model::Result<model::StepKey> StepKeyFrom(const input::Node& node, const std::string& name) {
  input::Fields fields(name, node, {"kind", "node", "peer", "text"});
  return fields.End(model::StepKey{KindIn(fields, model::StepKind::kLog), fields.Text("node"), fields.Text("peer"),
                                   fields.Text("text")});
}

model::Result<model::RemedyKey> RemedyKeyFrom(const input::Node& node, const std::string& name) {
  input::Fields fields(name, node, {"kind", "node", "peer"});
  return fields.End(
      model::RemedyKey{KindIn(fields, model::RemedyKind::kPauseLoad), fields.Text("node"), fields.Text("peer")});
}

}  // namespace

nlohmann::ordered_json DiagnosisKeyJson(const model::DiagnosisKey& key) {
  nlohmann::ordered_json json = {{"failing_step", KindAndNodesJson(key.fails)}};
  if (!key.fails.text.empty()) json["failing_step"]["text"] = key.fails.text;
  if (!key.last_line.empty()) json["last_line"] = key.last_line;
  if (key.cure) json["cure"] = KindAndNodesJson(*key.cure);
  for (const model::RemedyKey& remedy : key.in_vain) json["in_vain"].push_back(KindAndNodesJson(remedy));
  return json;
}

model::Result<model::DiagnosisKey> DiagnosisKeyFrom(const input::Node& node, const std::string& name) {
  input::Fields fields(name, node, {"failing_step", "last_line", "cure", "in_vain"});
  fields.Require({"failing_step"});
  model::DiagnosisKey key{.last_line = fields.Text("last_line")};
  if (fields.Has("failing_step")) key.fails = fields.Take(StepKeyFrom(fields["failing_step"], name));
  if (fields.Has("cure")) key.cure = fields.Take(RemedyKeyFrom(fields["cure"], name));
  for (const input::Node& remedy : fields.List("in_vain")) key.in_vain.insert(fields.Take(RemedyKeyFrom(remedy, name)));
  return fields.End(std::move(key));
}

}  // namespace csnake::store
