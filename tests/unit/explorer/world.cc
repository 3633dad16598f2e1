#include "tests/unit/explorer/world.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "model/trials/diagnosis.h"

namespace csnake::explorer {
namespace {

using model::Fault;
using model::Kind;

constexpr model::FunctionId kDrain{0xf1}, kDeliver{0xf2};
constexpr Fault kSlow{kLoop, Kind::kDelay, 0}, kLate{kThrow, Kind::kThrow, 0};

model::Site MakeSite(model::SiteId id, Kind kind, const std::string& file, int line, model::FunctionId function) {
  model::Site site;
  site.id = id, site.kind = kind, site.file = file, site.line = line, site.column = 3, site.function = function;
  site.text = kMarkup;
  return site;
}

model::Catalogue MakeCatalogue() {
  model::Catalogue catalogue;
  const model::Branch branch{.number = 0, .line = 2, .condition = model::Term("late", model::Sort::kBoolean)};
  catalogue.functions[kDrain] = {kDrain, "relay::Drain", "src/relay.cc", 1, {branch}, 0};
  catalogue.functions[kDeliver] = {kDeliver, "relay::Deliver", "src/relay.cc", 3, {branch}, 0};
  for (const model::Site& site : {MakeSite(kLoop, Kind::kDelay, "src/relay.cc", 2, kDrain),
                                  MakeSite(kThrow, Kind::kThrow, "src/relay.cc", 4, kDeliver),
                                  MakeSite(kLeftOut, Kind::kDelay, "src/relay.cc", 5, kDrain),
                                  MakeSite(kOutside, Kind::kThrow, "/etc/passwd", 1, kDrain),
                                  MakeSite(kLink, Kind::kThrow, "src/link.cc", 1, kDrain)})
    catalogue.sites[site.id] = site;
  catalogue.sites[kThrow].guard = 0;
  catalogue.sites[kLeftOut].text = "for (;;) {}";
  catalogue.sites[kLeftOut].excluded = "its bound is a constant";
  catalogue.units["src/empty.cc"] = "holds no site";
  return catalogue;
}

std::vector<model::ContextStates> StatesIn(model::FunctionId function, bool taken) {
  model::LocalState state;
  state.frames[0] = {function, 1, taken ? 1U : 0U};
  return {{{kDrain, {}}, {state}, true}};
}

model::Edge MakeEdge(const Fault& cause, const Fault& effect, model::EdgeType type, const std::string& workload) {
  model::Edge edge;
  edge.cause = cause, edge.effect = effect, edge.type = type, edge.workload = workload;
  edge.injected_runs = edge.injected_with = 3, edge.plain_runs = 5, edge.q = 0.01;
  edge.cause_states = StatesIn(kDrain, true), edge.effect_states = StatesIn(kDeliver, true);
  return edge;
}

model::Course MakeCourse() {
  return {.window_ns = 500'000'000,
          .trigger_begin = 2,
          .trigger_end = 3,
          .rates = {{.per_second = {100, 100, 20, 5, 5}, .usual_low = 90, .usual_high = 110},
                    {.fault = kLate, .per_second = {0, 0, 8, 9, 9}}}};
}

// Of its frames, only the first lies in a regular file below the root.
std::shared_ptr<const model::Diagnosis> MakeDiagnosis() {
  const model::Stack stack = {{"relay::Deliver", "src/relay.cc", 4, "relay"},
                              {kMarkup, "/etc/passwd", 1, "relay"},
                              {"Linked", "src/link.cc", 1, "relay"},
                              {"Folder", "src", 1, "relay"}};
  const model::Step connects{.kind = model::StepKind::kConnect, .node = "a", .peer = "b", .is_shared = true};
  return std::make_shared<const model::Diagnosis>(
      model::Diagnosis{.shape = model::Shape::kRepeats,
                       .node = "b",
                       .failing = {connects, {.node = "b", .text = "late by #", .lines = {kMarkup}, .stack = stack}},
                       .departs = 1,
                       .fails = 1,
                       .rounds = 3,
                       .period_ns = 2'000'000'000,
                       .healthy = {connects, {.node = "b", .text = "delivered"}},
                       .twin = model::Twin::kControl,
                       .missing = {{.step = connects, .usual = 2}},
                       .queue = model::Queue{.node = "b", .last = 9},
                       .functions = {{.node = "b", .stack = stack}},
                       .first_check = kLate,
                       .remedies = {{.kind = model::RemedyKind::kRestart, .node = "b", .recovered = 2, .of = 2}},
                       .cure = 0,
                       .untreated = {.down = 1, .of = 1},
                       .is_complete = true});
}

// The same line to repair under a cost, so with the same id.
void AddConditional(model::Findings& findings) {
  model::Confirmation outage = findings.confirmations.front();
  outage.setup.condition = {.slowed = kSlow, .cost_ns = 1'596'000};
  outage.vulnerability = model::Vulnerability{.knob = model::Vulnerability::Knob::kCost,
                                              .today = 4e3,
                                              .capacity = 2e6,
                                              .stays_from = 1.6e6,
                                              .points = {{.level = 4e3, .length_ns = 300'000'000, .recovered = 1},
                                                         {.level = 1.6e6, .length_ns = 300'000'000, .stayed = 3}}};
  findings.confirmations.push_back(outage);
  findings.cycles.push_back({.fingerprint = "0123456789abcdef", .verdict = model::Verdict::kConditional});
  findings.clusters.push_back({.id = kFinding, .cycles = {1}, .confirmation = 1});
}

model::Findings MakeFindings() {
  model::Findings findings;
  findings.edges = {MakeEdge(kSlow, kLate, model::EdgeType::kErrorByDelay, "Suite.Slow"),
                    MakeEdge(kLate, kSlow, model::EdgeType::kGrowthByError, "Suite.Retry")};
  findings.cycles = {{.fingerprint = "00112233445566ff",
                      .edges = {0, 1},
                      .needs = {"mode == kSync"},
                      .verdict = model::Verdict::kConfirmed,
                      .reason = model::Reason::kStayed}};
  findings.clusters = {{.id = kFinding, .cycles = {0}, .confirmation = 0}};
  findings.confirmations = {{.setup = {"writers", {{"replicas", "3"}}},
                             .trigger = {.fault = kSlow, .length_ns = 300'000'000},
                             .recovered_ns = 100'000'000,
                             .with = 3,
                             .with_of = 3,
                             .without_of = 3,
                             .persists = {kLate},
                             .others = {},
                             .course = MakeCourse(),
                             .explanation = model::Explanation::kCascade,
                             .prevented_by = {{.fault = kLate, .with_of = 3, .keeps_firing = true}},
                             .knock_outs = 4,
                             .health = model::HealthChange{.before = 100, .after = 5, .back = false},
                             .failures = {{.fault = kLate, .per_second = 9}},
                             .work = {{.fault = kSlow, .per_second = 50, .usual = 10, .callers = {kDeliver}}},
                             .path = {kDeliver, kDrain}}};
  AddConditional(findings);
  findings.damage = {{.setup = {"writers", {}}, .trigger = {.event = "kill"}, .why = kMarkup, .with = 1, .with_of = 1}};
  findings.confirmations.back().diagnosis = findings.damage.back().diagnosis = MakeDiagnosis();
  return findings;
}

model::Run MakeRun(const std::string& workload, int repeat, std::optional<Fault> fault) {
  model::Run run;
  run.workload = workload, run.repeat = repeat, run.fault = fault, run.body_ns = 5'000'000;
  run.observations[{kLoop, 0, {}, {}}].count = 10;
  run.observations[{kThrow, 0, {}, {}}].count = fault ? 2 : 0;
  if (!fault) return run;
  run.dose = {.delay_ns = 1'000'000, .total_ns = 9'000'000};
  run.ending = model::Ending::kFailed;
  run.injection.hits = run.injection.fired = 9;
  run.losses = {{"spool_full", 3}};
  return run;
}

}  // namespace

World::World() {
  WriteSource();
  WriteCampaign();
}

void World::WriteSource() const {
  std::filesystem::create_directories(scratch_.path() / "src");
  std::ofstream(scratch_.Path("src/relay.cc"))
      << "void Drain() {\n  while (more) {\n    // caf\xe9 is no UTF-8\n  throw Late();\n  for (;;) {}\n}\n";
  std::filesystem::create_symlink("/etc/passwd", scratch_.path() / "src/link.cc");
}

void World::WriteCampaign() const {
  const auto campaign = store::Campaign::Open(root(), store::OpenMode::kWrite);
  ASSERT_TRUE(campaign) << campaign.error().message;
  ASSERT_TRUE((*campaign)->WriteMeta({.project = "relay", .seed = 1, .created_s = 1'700'000'000, .wall_ms = 1234}));
  ASSERT_TRUE((*campaign)->WriteCatalogue(MakeCatalogue()));
  ASSERT_TRUE((*campaign)->WriteWorkloads(
      {{.name = "Suite.Slow", .adapter = "command", .binary = "test", .excluded = "", .arguments = {"test", "slow"}},
       {.name = "Suite.Retry", .adapter = "command", .binary = "test", .excluded = ""},
       {.name = "Suite.Red", .adapter = "command", .binary = "test", .excluded = "fails without a fault"}}));
  ASSERT_TRUE((*campaign)->WriteRun(MakeRun("Suite.Slow", 0, std::nullopt)));
  ASSERT_TRUE((*campaign)->WriteRun(MakeRun("Suite.Slow", 0, kSlow), std::string("it broke: \xff ") + kMarkup));
  model::Trial trial{.setup = {"writers", {{"replicas", "3"}}},
                     .trigger = {.fault = kSlow, .length_ns = 300'000'000},
                     .fresh = true,
                     .outcome = model::Outcome::kStayed,
                     .watched_ns = 9'000'000'000,
                     .persists = {kLate},
                     .course = MakeCourse(),
                     .role = model::TrialRole::kKnockOut,
                     .knocked_out = {kLate},
                     .health = model::HealthChange{.before = 100, .after = 5, .back = false},
                     .output = std::string("ops/s: 5 \xff ") + kMarkup};
  ASSERT_TRUE((*campaign)->WriteTrial(trial));
  trial.outcome = model::Outcome::kRecovered, trial.recovery_ns = 2'000'000'000, trial.trigger = {.event = "restart"};
  ASSERT_TRUE((*campaign)->WriteTrial(trial));
  ASSERT_TRUE((*campaign)->WriteTrial({.setup = {"writers", {{"replicas", "3"}}, {.rate = 4000}},
                                       .trigger = {},
                                       .outcome = model::Outcome::kRecovered,
                                       .role = model::TrialRole::kCapacity,
                                       .borne = model::Borne{.load = 3900, .bound = model::Bound::kMachine}}));
}

void World::AddRun(int repeat) const {
  const auto campaign = store::Campaign::Open(root(), store::OpenMode::kWrite);
  ASSERT_TRUE(campaign) << campaign.error().message;
  ASSERT_TRUE((*campaign)->WriteRun(MakeRun("Suite.Slow", repeat, kSlow)));
}

Conclusions World::conclusions() const {
  return {.analyse = [](const store::Campaign& campaign) -> model::Result<Analysed> {
            return Analysed{.findings = MakeFindings(),
                            .campaign = "relay-1-1700000000",
                            .experiments = 1,
                            .unstable_terms = {"mode"},
                            .catalogue = campaign.ReadCatalogue().value(),
                            .trials = campaign.ReadTrials().value()};
          },
          .refused =
              [](const auto&, const auto&, const auto& unstable_terms, const auto&) {
                // The link is refused only by the solver of the analysis.
                if (!unstable_terms.contains("mode")) return std::vector<Refusal>{};
                return std::vector<Refusal>{{kLate, "Suite.Slow", "Suite.Retry", {"late", "!late"}}};
              },
          .repeat = [](const store::Campaign&, const model::Experiment&) -> model::Result<Command> {
            return Command{"/project", {{"CSNAKE_BODY", "hook"}}, {"test", "slow"}};
          }};
}

std::shared_ptr<const Snapshot> World::Read() const {
  const auto campaign = store::Campaign::Open(root(), store::OpenMode::kRead);
  if (!campaign) return nullptr;
  auto snapshot = ReadSnapshot(root(), **campaign, conclusions());
  return snapshot ? *snapshot : nullptr;
}

}  // namespace csnake::explorer
