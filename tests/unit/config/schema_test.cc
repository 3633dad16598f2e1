// The JSON Schema for editors against what Load() takes: the same keys, the same values.
#include "config/schema.h"

#include <yaml-cpp/yaml.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <regex>
#include <set>

// Otherwise JSON asks whether these are ranges while their iterators are incomplete, which is an error in libstdc++ 16.
namespace valijson::adapters {
class NlohmannJsonArray;
class NlohmannJsonObject;
}  // namespace valijson::adapters
template <>
struct nlohmann::adl_serializer<valijson::adapters::NlohmannJsonArray> {};
template <>
struct nlohmann::adl_serializer<valijson::adapters::NlohmannJsonObject> {};

#include <valijson/adapters/nlohmann_json_adapter.hpp>
#include <valijson/schema.hpp>
#include <valijson/schema_parser.hpp>
#include <valijson/validator.hpp>

#include "config_fixture.h"

namespace csnake::config {
namespace {

using nlohmann::json;

// As an editor reads YAML: words without quotes may be numbers.
json ToJson(const YAML::Node& node) {
  if (node.IsNull()) return nullptr;
  json value = node.IsMap() ? json::object() : json::array();
  if (node.IsMap())
    for (const auto& entry : node) value[entry.first.Scalar()] = ToJson(entry.second);
  else if (node.IsSequence())
    for (const YAML::Node& item : node) value.push_back(ToJson(item));
  else if (const json typed = json::parse(node.Scalar(), nullptr, false);
           node.Tag() == "?" && typed.is_primitive() && !typed.is_discarded())
    return typed;
  else
    return node.Scalar();
  return value;
}

class SchemaTest : public ConfigTest {
 protected:
  SchemaTest() : text_(json::parse(Schema())) {
    valijson::SchemaParser().populateSchema(valijson::adapters::NlohmannJsonAdapter(text_), schema_);
  }

  // What is wrong with it; empty: nothing.
  std::string Complaint(const std::string& yaml) {
    const json value = ToJson(YAML::Load(yaml));
    valijson::ValidationResults results;
    if (valijson::Validator().validate(schema_, valijson::adapters::NlohmannJsonAdapter(value), &results)) return "";
    std::string all;
    for (valijson::ValidationResults::Error error; results.popError(error);) all += error.description + "\n";
    return all.empty() ? "invalid" : all;
  }

  // The names that csnake lists where it does not know one: "...; known: a, b".
  std::set<std::string> Known(const std::string& yaml) {
    const std::string error = ErrorOf(yaml);
    std::set<std::string> names;
    const size_t begin = error.find("known: ");
    EXPECT_NE(begin, std::string::npos) << error;
    const std::string list = begin == std::string::npos ? "" : error.substr(begin + 7);
    const std::regex word("[^, ]+");
    for (std::sregex_iterator it(list.begin(), list.end(), word), end; it != end; ++it) names.insert(it->str());
    return names;
  }

  static std::set<std::string> Names(const json& object) {
    std::set<std::string> names;
    for (const auto& [name, value] : object.items()) names.insert(object.is_array() ? value.get<std::string>() : name);
    return names;
  }

  json text_;
  valijson::Schema schema_;
};

TEST_F(SchemaTest, HasTheKeysThatCsnakeKnows) {
  const json& top = text_["properties"];
  const auto of = [&](const char* section) { return Names(top[section]["properties"]); };
  const std::string unknown = "qqqqqqqqqqqqqqqqqqqq: 1";
  EXPECT_EQ(Known("version: 1\n" + unknown), Names(top));
  for (const char* section : {"project", "faults", "run", "analyze", "gate"})
    EXPECT_EQ(Known("version: 1\n" + std::string(section) + ": {" + unknown + "}"), of(section)) << section;
  for (const char* part : {"repeat", "timeout"})
    EXPECT_EQ(Known("version: 1\nrun: {" + std::string(part) + ": {" + unknown + "}}"),
              Names(top["run"]["properties"][part]["properties"]));
  EXPECT_EQ(Known("version: 1\ntests: [{" + unknown + "}]"), Names(top["tests"]["items"]["properties"]));
  EXPECT_EQ(Known("version: 1\nsoaks: [{" + unknown + "}]"), Names(top["soaks"]["items"]["properties"]));
  EXPECT_EQ(Known("version: 1\nsoaks: [{name: a, run: b, events: [{" + unknown + "}]}]"),
            Names(top["soaks"]["items"]["properties"]["events"]["items"]["properties"]));
  EXPECT_EQ(Known("version: 1\nsoaks: [{name: a, run: b, timeouts: {" + unknown + "}}]"),
            Names(top["soaks"]["items"]["properties"]["timeouts"]["properties"]));
  EXPECT_EQ(Known("version: 1\nfaults: {exclude: [{" + unknown + "}]}"),
            Names(top["faults"]["properties"]["exclude"]["items"]["properties"]));
  EXPECT_EQ(Known("version: 1\nprofiles: {a: {" + unknown + "}}"),
            Names(top["profiles"]["additionalProperties"]["properties"]));
}

TEST_F(SchemaTest, HasTheWordsThatCsnakeKnows) {
  EXPECT_EQ(Known("version: 1\ntests: [{adapter: qqqqqqqqqqqq}]"),
            Names(text_["properties"]["tests"]["items"]["properties"]["adapter"]["enum"]));
  EXPECT_EQ(Known("version: 1\ngate: {fail_on: qqqqqqqqqqqqqqqqqqqqqqqqq}"),
            Names(text_["definitions"]["verdict"]["enum"]));
}

TEST_F(SchemaTest, TakesWhatCsnakeTakes) {
  for (const std::string text :
       {"run: {repeat: {min: 4, max: 13}, jobs: auto, timeout: {factor: 1.5, min: 6s}}",
        "run:", "programs: build/server",
        "tests: [{adapter: list, list: ./t, run: [./t, 5, \"{test}\"], env: {A: 3, B: \"\", C: true}}]",
        "gate: {fail_on: new-plausible, baseline: b.json}", "profiles: {a: {budget: 500runs/1h30m}, b: {budget: all}}",
        "soaks: [{name: a, run: [b, \"{n}\"], vary: {n: [1, 2]}, warmup: 500ms, health: {run: c}, events: [{name: e, "
        "kill: d}]}]",
        "faults: {delay: {max_total: 1.5h}, clocks: [time_msec], exclude: [{file: a.cc, reason: none}]}"}) {
    EXPECT_EQ(ErrorOf("version: 1\n" + text), "no error");
    EXPECT_EQ(Complaint("version: 1\n" + text), "") << text;
  }
}

TEST_F(SchemaTest, RefusesWhatCsnakeRefuses) {
  for (const std::string text :
       {"version: 2", "version: 1\nrun: 5", "version: 1\nrun: {jobs: many}", "version: 1\nrun: {jobs: 0}",
        "version: 1\nrun: {jobs: [1]}", "version: 1\nrun: {timeout: {min: 5}}", "version: 1\ntests: {a: b}",
        "version: 1\ntests: [{binary: a}]", "version: 1\ntests: [{adapter: gtest, binary: [a]}]",
        "version: 1\nprofiles: {a: {budget: 15}}", "version: 1\nprofiles: {a: {budget: [1]}}",
        "version: 1\nsoaks: [{name: a}]", "version: 1\nsoaks: [{name: a, run: b, timeouts: {stop: 5}}]",
        "version: 1\nfaults: {clocks: {a: b}}", "version: 1\nfaults: {exclude: [{file: a.cc}]}",
        "version: 1\nanalyze: {compat: some}", "version: 1\nanalyze: {fdr: 2}"}) {
    EXPECT_NE(ErrorOf(text), "no error") << text;
    EXPECT_NE(Complaint(text), "") << text;
  }
}

TEST_F(SchemaTest, EveryKeyHasAMeaning) {
  const auto config = LoadText("version: 1\n");
  ASSERT_TRUE(config);
  for (const Effective& one : Explain(*config)) EXPECT_FALSE(one.meaning.empty()) << one.key;
  EXPECT_EQ(Explain(*config).front().key, "project.name");
}

}  // namespace
}  // namespace csnake::config
