// The events of a soak: their kinds, their victims, and those that come by themselves.
#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "config/schema.h"
#include "config/soaks/find_event.h"
#include "config/soaks/schedule.h"
#include "config/soaks/victims.h"
#include "config_fixture.h"

namespace csnake::config {
namespace {

using Words = std::vector<std::string>;

class EventsTest : public ConfigTest {
 protected:
  static constexpr const char* kThree = "{name: a, run: db}, {name: b, run: db}, {name: c, run: db}";
  static std::string File(const std::string& more, const std::string& servers = kThree) {
    return "version: 1\nsoaks:\n- name: s\n  run: [load]\n  servers: [" + servers + "]\n  " + more + "\n";
  }
  Soak SoakOf(const std::string& more, const std::string& servers = kThree) {
    const auto config = LoadText(File(more, servers));
    EXPECT_TRUE(config) << config.error().message;
    return config ? config->soaks.at(0) : Soak();
  }
  static Words NamesOf(const std::vector<SoakEvent>& events) {
    Words names;
    names.reserve(events.size());
    for (const SoakEvent& event : events) names.push_back(event.name);
    return names;
  }
};

TEST_F(EventsTest, EditorsKnowEveryKind) {
  const std::string schema(Schema());
  const std::string events = schema.substr(schema.find("\"events\": {"));
  const std::string automatic = schema.substr(schema.find("\"automatic\": {"));
  for (const disturb::Trigger* kind : disturb::Triggers()) {
    const std::string key = "\"" + std::string(kind->name) + "\"";
    EXPECT_TRUE(events.contains(key + ": {")) << key;
    EXPECT_EQ(automatic.contains(key), kind->automatic != disturb::Automatic::kNever) << key;
  }
}

TEST_F(EventsTest, OneEventOfARareKindIsRequiredAndADeclaredLimitLeavesThatToTheNext) {
  const std::string servers = "{name: a, run: [db, '{dir}']}, {name: b, run: [db, '{dir}', '{host:a}']}";
  const auto rare = [&](const std::string& keys) {
    Soak soak = SoakOf(keys, servers);
    std::erase_if(soak.events, [](const SoakEvent& event) { return !KindOf(event).is_rare; });
    return NamesOf(soak.events);
  };
  EXPECT_EQ(rare(""), (Words{"new_address a", "silent_loss all", "power_loss all"}));
  EXPECT_EQ(rare("limits: {power_loss all: why, silent_loss: why}"), (Words{"new_address a", "power_loss a"}));
  for (const char* name : {"power_loss b", "full_disk a", "reverse_restart all", "lone_start b", "dns_failure a"})
    EXPECT_TRUE(IsSearched(SoakOf("", servers), {.event = name})) << name;
  EXPECT_EQ(FindEvent(SoakOf("", servers), "new_address b"), nullptr) << "nothing calls it by its name";
}

TEST_F(EventsTest, AGateRequiresCrashesAndPartitionsOrTheKindsThatTheFileNames) {
  const Soak plain = SoakOf("", "{name: a, run: db}");
  EXPECT_EQ(NamesOf(plain.events), (Words{"pause a", "restart a", "crash a", "isolate a", "silent_loss a"}));
  for (const char* name : {"reset a", "spike"}) EXPECT_TRUE(IsSearched(plain, {.event = name})) << name;
  const Soak named = SoakOf("auto_events: [crash, spike]");
  EXPECT_EQ(NamesOf(named.events), (Words{"crash a", "crash b", "crash c", "spike"}));
  EXPECT_TRUE(named.searched_events.empty());
}

TEST_F(EventsTest, EachRestartCanBeStruckAgainDuringItsRecovery) {
  const Soak soak = SoakOf("auto_events: [pause, stop]", "{name: a, run: db}");
  ASSERT_EQ(NamesOf(soak.double_events), Words{"double stop a"});
  const SoakEvent& twice = *FindEvent(soak, "double stop a");
  EXPECT_TRUE(IsSearched(soak, {.event = twice.name}));
  EXPECT_EQ(StepsOf(twice).at(2), (Step{200'000'000'000, 1, true}));
  EXPECT_TRUE(twice.faults.at(1).strikes_recovery);
}

TEST_F(EventsTest, OnlyWhatTheClusterCanSpareIsTakenAwayForGood) {
  const auto events = [&](const std::string& servers) { return NamesOf(SoakOf("auto_events: kill", servers).events); };
  EXPECT_EQ(events(kThree), Words());
  EXPECT_EQ(events("{name: m, count: 2, run: db}"), Words());
  EXPECT_EQ(events("{name: m, count: 3, run: db}, {name: proxy, run: p}"), (Words{"kill m1", "kill m2", "kill m3"}));
  EXPECT_EQ(FindEvent(SoakOf("", "{name: m, count: 3, run: [db, '{dir}']}"), "join m1"), nullptr);
  EXPECT_NE(FindEvent(SoakOf("", "{name: m, count: 3, run: [db, '{dir}'], replace: add}"), "join m1"), nullptr);
}

TEST_F(EventsTest, RolesStandForEqualMembers) {
  EXPECT_EQ(NamesOf(SoakOf("roles: {leader: who}\n  auto_events: crash", "{name: m, count: 3, run: db}").events),
            (Words{"crash leader", "crash m3"}));
}

TEST_F(EventsTest, VictimsBecomeMembers) {
  const Soak soak = SoakOf("roles: {leader: who}");
  for (const auto& [words, members] :
       std::vector<std::pair<Words, Words>>{{{"all"}, {"a", "b", "c"}},
                                            {{"majority"}, {"a", "b"}},
                                            {{"majority", "leader", "all"}, {"c", "a"}},
                                            {{"c", "leader", "load"}, {"c", "the load"}}})
    EXPECT_EQ(NodesOf(soak, words, {{"leader", {"c"}}}), members);
  EXPECT_EQ(NodesOf(SoakOf("", "{name: all, run: db}, {name: b, run: db}"), Words{"all"}), Words{"all"});
}

TEST_F(EventsTest, EachFaultIsPlacedByTheFaultBeforeIt) {
  constexpr int64_t kSecond = 1'000'000'000;
  const SoakEvent event = SoakOf(
                              "events: [{name: e, crash: a, length: 10s, repeat: 3, every: 1m, then: {slow: b, delay: "
                              "1s, when: during, after: 4s, then: {pause: a, when: recovering}}}]")
                              .events.at(0);
  EXPECT_EQ(StepsOf(event), (std::vector<Step>{{0, 0, true},
                                               {4 * kSecond, 1, true},
                                               {10 * kSecond, 0, false},
                                               {10 * kSecond, 1, false},
                                               {10 * kSecond, 2, true},
                                               {16 * kSecond, 2, false}}));
  EXPECT_EQ(event.length_ns, 136 * kSecond);
  EXPECT_TRUE(NeedsLinks(event) && !TouchesDisk(event));
}

TEST_F(EventsTest, AMistakeInAMetricIsToldWithItsLine) {
  for (const auto& [keys, told] : {std::pair("prometheus: 'http://localhost/'", "needs a metric"),
                                   {"metric: x", "needs prometheus"},
                                   {"prometheus: 'https://localhost/', metric: x", "TLS"},
                                   {"prometheus: 'http://localhost/', metric: 'rate(x[1m])'", "rates and sums itself"},
                                   {"prometheus: 'http://localhost/', metric: 'x{a=~\"(\"}'", "regular expression"},
                                   {"prometheus: 'http://localhost/', metric: x, combine: max", "sum or worst"},
                                   {"prometheus: 'http://localhost/', metric: x, run: y", "does not go with"},
                                   {"prometheus: 'http://localhost:{port:z}/', metric: x", "port:z"}}) {
    const std::string error = ErrorOf(File(std::string("health: {") + keys + "}"));
    EXPECT_TRUE(error.contains(":6:") && error.contains(told)) << error;
  }
}

TEST_F(EventsTest, AMistakeIsToldWithItsLine) {
  for (const auto& [event, told] : std::vector<std::pair<std::string, std::string>>{
           {"crash: leadr", "did you mean \"leader\""},
           {"pause: leadr", "did you mean \"leader\""},
           {"crash: load", "none of the soak's servers"},
           {"cut: a, to: z", "to: \"z\" is none"},
           {"cut: a, to: a", "nobody is left"},
           {"crash: a, to: b", "have other ends"},
           {"crash: []", "at least one value"},
           {"kill: each", "these do not"},
           {"spike: 1", "from 2 to 32"},
           {"spike: 2.5", "a whole number"},
           {"slow: a", "needs one of read, write"},
           {"slow: a, delay: 1s, sync: 1s", "takes one stress"},
           {"crash: a, delay: 1s", "only `slow`"},
           {"slow: a, bandwidth: 5MB", "such as 2MB/s"},
           {"slow: a, processor: nan", "up to 50"},
           {"slow: a, delay: 2m", "up to 1m"},
           {"crash: a, repeat: 2", "needs both"},
           {"crash: a, repeat: 2, every: 6s", "must exceed the 6s"},
           {"crash: a, repeat: 1000, every: 1h", "the limit is 1h"},
           {"kill: a, repeat: 2, every: 9s", "do not return"},
           {"restart: each, repeat: 2, every: 9s", "cannot be combined"},
           {"crash: a, then: {crash: b}", "needs when"},
           {"crash: a, then: [{crash: b}]", "then"},
           {"crash: a, then: {crash: b, wen: during}", "did you mean \"when\""},
           {"crash: a, then: {crash: z, when: during}", "none of the soak's servers"},
           {"crash: a, then: {pause: all, when: during}", "still down"},
           {"kill: a, then: {crash: a, when: recovering}", "away for good"},
           {"spike: 2, then: {spike: 2, when: during}", "cannot overlap"},
           {"crash: a, then: {crash: b, when: during, after: 6s}", "lasts only 6s"},
           {"crash: a, length: 5", "expected a duration"},
           {"restart: a, length: 5s", "have one"}}) {
    const auto config = LoadText(File("roles: {leader: who}\n  events:\n  - {name: e, " + event + "}"));
    ASSERT_FALSE(config) << event;
    EXPECT_TRUE(config.error().message.contains(":8:") && config.error().message.contains(told))
        << config.error().message;
  }
}

}  // namespace
}  // namespace csnake::config
