// The `servers` of a soak in csnake.yml.
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <string>
#include <utility>
#include <vector>

#include "config/config.h"
#include "config_fixture.h"

namespace csnake::config {
namespace {

using Words = std::vector<std::string>;

class ServersTest : public ConfigTest {
 protected:
  static std::string File(const std::string& servers, const std::string& more = "run: [load]") {
    return "version: 1\nsoaks:\n- name: s\n  servers: [" + servers + "]\n  " + more + "\n";
  }
  Words EventsOf(const std::string& file) {
    const auto config = LoadText(file);
    if (!config) return {config.error().message};
    Words names(config->soaks[0].events.size());
    std::ranges::transform(config->soaks[0].events, names.begin(), &SoakEvent::name);
    return names;
  }
};

TEST_F(ServersTest, EveryKeyIsRead) {
  const auto config =
      LoadText(File(R"({name: a, run: [db, "{port:a}"], ready: {port: "{port:a}"}, setup: [init, "{dir}"]},
      {name: b, run: db, env: {UP: "{port:a}"}, after: a, ready: {log: in sync}})",
                    "run: [load, '{rate}']\n  rate: 12.5\n  setup: [[fill, '{dir:b}'], [check]]"));
  ASSERT_TRUE(config) << config.error().message;
  const Soak& soak = config->soaks[0];
  EXPECT_EQ(
      soak.servers,
      (std::vector<Server>{
          {.name = "a", .run = {"db", "{port:a}"}, .setup = {{"init", "{dir}"}}, .ready = {.port = "a"}},
          {.name = "b", .run = {"db"}, .env = {{"UP", "{port:a}"}}, .after = {"a"}, .ready = {.log = "in sync"}}}));
  EXPECT_EQ(soak.setup, (std::vector<Words>{{"fill", "{dir:b}"}, {"check"}}));
  EXPECT_EQ(soak.rate, 12.5);
}

TEST_F(ServersTest, EventsComeByThemselvesAfterTheUsers) {
  const std::string two = "{name: a, run: [db, '{dir}']}, {name: b, run: [db, '{dir}'], after: a}";
  EXPECT_EQ(EventsOf(File(two)), (Words{"pause a", "pause b", "restart a", "restart b", "join b", "crash a", "crash b",
                                        "isolate a", "isolate b", "silent_loss all", "power_loss all"}));
  EXPECT_EQ(EventsOf(File(two, "run: [l]\n  events: [{name: nap, pause: b}, {name: restart a, run: [x]}]")),
            (Words{"nap", "restart a", "pause a", "restart b", "join b", "crash a", "crash b", "isolate a", "isolate b",
                   "silent_loss all", "power_loss all"}));
  EXPECT_EQ(EventsOf(File(two, "run: [l]\n  auto_events: []")), Words());
  EXPECT_EQ(EventsOf(File(two, "run: [l]\n  auto_events: [join]")), Words{"join b"});
  EXPECT_EQ(EventsOf(File("{name: a, run: db}, {name: b, run: db}", "run: [l]\n  auto_events: [join]")),
            (Words{"join a", "join b"}));
  EXPECT_EQ(EventsOf(File("{name: a, run: db, auto_events: [join]}, {name: b, run: db, after: a}")),
            (Words{"pause b", "restart b", "join a", "crash b", "isolate b", "silent_loss b"}));
}

TEST_F(ServersTest, UsersFilesAndSignalsAreRead) {
  std::ofstream(directory_ / "db.in") << "events { port {port:a}; }";
  const auto config =
      LoadText(File("{name: a, run: db, user: nobody, files: {./etc/db.conf: {template: db.in}, id: 7}}",
                    "run: [load, '{port:a}']\n  health: 'ops {number}'\n"
                    "  signals: [{name: lag, run: ask, at_most: 2.5}, {name: up, line: 'up {number}', at_least: -1}]"));
  ASSERT_TRUE(config) << config.error().message;
  const Soak& soak = config->soaks[0];
  EXPECT_EQ(soak.servers[0], (Server{.name = "a",
                                     .run = {"db"},
                                     .user = "nobody",
                                     .files = {{"etc/db.conf", "events { port {port:a}; }"}, {"id", "7"}},
                                     .templates = {"db.in"}}));
  EXPECT_EQ(soak.signals, (std::vector<Signal>{{.name = "lag", .run = {"ask"}, .at_most = 2.5},
                                               {.name = "up", .line = "up {number}", .at_least = -1}}));
}

TEST_F(ServersTest, ScalesAreReadAndTheirMistakesNamed) {
  const auto file = [](const std::string& more) {
    return File("{name: a, run: [db, '{rows}']}", "run: l\n  scales: " + more);
  };
  const Soak soak = LoadText(file("{rows: 10}")).value().soaks.at(0);
  EXPECT_EQ(soak.scales.at("rows"), 10);
  EXPECT_GT(std::ranges::count(soak.conditions, "scales"), 0);
  EXPECT_EQ(LoadText(file("{rows: 10}\n  conditions: [rate]")).value().soaks.at(0).conditions, Words{"rate"});
  for (const auto& [more, words] :
       std::vector<std::pair<std::string, std::string>>{{"[rows]", "names with values"},
                                                        {"{rows: 0}", "whole number"},
                                                        {"{rows: 10k}", "not \"10k\""},
                                                        {"{rows: [1, 2]}", "today's value"},
                                                        {"{rows: 1, rate: 1}", "another name"},
                                                        {"{rows: 1, keys: 1}", "nothing uses"},
                                                        {"{rows: 1}\n  vary: {rows: [1]}", "keep one"}}) {
    const std::string error = ErrorOf(file(more));
    EXPECT_TRUE(error.starts_with("csnake.yml:6:") && error.contains(words)) << error;
  }
}

TEST_F(ServersTest, MistakesInFilesAndSignalsAreNamed) {
  const auto files = [](const std::string& map) { return File("{name: a, run: db, files: " + map + "}"); };
  const auto signal = [](const std::string& keys) {
    return File("{name: a, run: db}", "run: [l]\n  health: '{number}'\n  signals: [{" + keys + "}]");
  };
  const std::vector<std::pair<std::string, std::string>> cases = {
      {files("{a/../../b: x}"), "is no path of a file within"},
      {files("{/etc/b: x}"), "is no path of a file within"},
      {files("{b: [x]}"), "expected the file's text"},
      {files("{b: {template: gone}}"), "gone is no file"},
      {files("{b: '{size}'}"), "{size} is no setting"},
      {signal("name: lag, run: ask"), "needs at_most or at_least"},
      {signal("name: lag, at_most: 1"), "needs run"},
      {signal("run: ask, at_most: 1"), "needs a name"},
      {signal("name: lag, run: ask, at_most: 5s"), "without a unit"},
      {signal("name: lag, line: lag, at_most: 5"), "{number} once"},
      {signal("name: lag, run: ask, at_least: 2, at_most: 1"), "no system could be healthy"},
      {File("{name: a, run: db}", "run: [l]\n  signals: [{name: lag, run: ask, at_most: 1}]"),
       "which this soak lacks"}};
  for (const auto& [file, expected] : cases) EXPECT_TRUE(ErrorOf(file).contains(expected)) << file << ErrorOf(file);
}

TEST_F(ServersTest, MistakesAreNamed) {
  const std::string one = "{name: primary, run: [db, '{port:primary}']}";
  const std::vector<std::pair<std::string, std::string>> cases = {
      {File(""), "4:12: soaks: servers: expected at least one server"},
      {File("{run: db}"), "servers: needs a name"},
      {File("{name: ../a, run: db}"), "\"../a\" is no name"},
      {File("{name: a}"), "\"a\" needs run"},
      {File("{name: a, run: db --port 1}"), "servers: run: this is one string"},
      {File(one + ", " + one), "the name \"primary\" is given twice"},
      {File(one + ", {name: b, run: db, after: primry}"), "there is no server \"primry\"; did you mean \"primary\"?"},
      {File("{name: c, run: d, after: a}, {name: a, run: d, after: b}, {name: b, run: d, after: a}"),
       "none of these can start first: a after b after a"},
      {File("{name: a, run: d, after: a}"), "a after a"},
      {File(one, "run: [l, '{port:primry}']"), "5:8: soaks: run: no server is given {port:primry}; did you mean"},
      {File(one + ", {name: b, run: [db, '{port:primry}']}"), "used only once; did you mean {port:primary}?"},
      {File(one, "run: [l, '{dir:b}']"), "{dir:b} names no server"},
      {File("{name: a, run: db, ready: {port: a}}"), "ready: port: no server is given {port:a}"},
      {File("{name: a, run: db, ready: {port: 70000}}"), "expected a name, or 1 to 65535"},
      {File("{name: a, run: db, ready: {port: 1, log: up}}"), "takes one of port, log and run"},
      {File("{name: a, run: [db, '{size}']}"), "{size} is no setting of vary"},
      {File("{name: a, run: [db, '{port}']}"), "{port} needs a server with `count`"},
      {File(one, "run: [l, '{rate}']"), "{rate} needs the number at which it begins"},
      {File(one, "run: [l]\n  rate: 5"), "rate: nothing uses it"},
      {File(one, "run: [l, '{rate}']\n  rate: nan"), "expected a number above 0"},
      {File(one, "run: [l, '{rate}']\n  rate: 5\n  vary: {rate: [a]}"), "a setting of vary already"},
      {File(one, "run: [l]\n  events: [{name: e, join: b}]"), "\"b\" is none of the soak's servers"},
      {File(one, "run: [l]\n  events: [{name: e, kill: primary, match: x}]"), "but this names a server"},
      {File(one, "run: [l]\n  conditions: [cost, load]"), "expected some of [rate, cost, clocks, bandwidth, "},
      {File(one, "run: [l]\n  dir_limit: 500"), "expected a size above 0"},
      {File(one, "run: [l]\n  auto_events: false"), "or [] for none"}};
  for (const auto& [file, expected] : cases) EXPECT_TRUE(ErrorOf(file).contains(expected)) << file << ErrorOf(file);
}

}  // namespace
}  // namespace csnake::config
