#include "tests/reports/samples.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "tests/reports/diagnoses.h"

namespace csnake::report {
namespace {

using model::EdgeType;
using model::Kind;

struct Written {
  Kind kind;
  const char* function;
  const char* file;
  int line;
  const char* text;
};
constexpr std::array<Written, 8> kSteps = {{
    {Kind::kDelay, "blockstore::NameNode::ApplyReport", "src/name_node.cc", 168,
     "for (const Block& block : report.blocks) {"},
    {Kind::kThrow, "blockstore::DataNode::ReportBlocks", "src/data_node.cc", 72,
     "throw RpcError(\"the name node does not answer\")"},
    {Kind::kNegation, "blockstore::ReplicationManager::Ask::lambda1", "src/replication_manager.cc", 31,
     "pending_.IsStale(now)"},
    {Kind::kDelay, "store::internal::(anonymous namespace)::BoundedQueue<std::pair<BlockId, Replica>>::PushAllThatFit",
     "src/internal/containers/bounded_queue_with_priorities.h", 1204, "while (!waiting.empty()) {"},
    {Kind::kErrorReturn, "blockstore::Pipeline::Write", "src/pipeline.cc", 9,
     "return Status::Unavailable(\"no replica took the block\")"},
    {Kind::kLibraryError, "blockstore::Socket::Send", "src/socket.cc", 55,
     "send(socket_, data.data(), data.size(), MSG_NOSIGNAL)"},
    {Kind::kDetector, "blockstore::NameNode::NodeMonitorLoop", "src/name_node_monitor.cc", 13,
     "now - node.last_heartbeat > options_.dead_after"},
    {Kind::kDelay, "blockstore::NameNode::Replicate", "src/name_node.cc", 240, "for (const BlockId id : missing) {"},
}};

model::Fault AddSite(Sample& sample, const Written& written, uint64_t id) {
  model::Site site;
  site.id = {id};
  site.kind = written.kind;
  site.file = written.file;
  site.line = written.line;
  site.column = 3;
  site.function = {id + 1000};
  site.text = written.text;
  sample.catalogue.sites[site.id] = site;
  sample.catalogue.functions[site.function] = {site.function, written.function, written.file, written.line, {}, 0};
  std::string& source = sample.sources[written.file];
  for (int line = static_cast<int>(std::ranges::count(source, '\n')) + 1; line < written.line + 8; ++line)
    source += line == written.line ? std::string("  ") + written.text + "\n"
              : line % 7 == 0      ? "\n"
                                   : "  const auto next = Look(state_, " + std::to_string(line) + ");\n";
  return {site.id, site.kind, model::HasOutcomes(site.kind) ? uint8_t{1} : uint8_t{0}};
}

EdgeType TypeOf(const model::Fault& cause, const model::Fault& effect) {
  if (cause.kind == Kind::kDelay)
    return effect.kind == Kind::kDelay ? EdgeType::kGrowthByDelay : EdgeType::kErrorByDelay;
  return effect.kind == Kind::kDelay ? EdgeType::kGrowthByError : EdgeType::kErrorByError;
}

size_t AddEdge(Sample& sample, const model::Fault& cause, const model::Fault& effect, const std::string& workload) {
  model::Edge edge;
  edge.cause = cause;
  edge.effect = effect;
  edge.type = TypeOf(cause, effect);
  edge.workload = workload;
  edge.injected_with = edge.injected_runs = 5;
  edge.plain_runs = 12;
  edge.injected_mean = effect.kind == Kind::kDelay ? 5120 : 3;
  edge.plain_mean = effect.kind == Kind::kDelay ? 64 : 0;
  edge.q = 0.0004;
  edge.dose = {.delay_ns = cause.kind == Kind::kDelay ? 20'000'000 : 0, .total_ns = 400'000'000};
  sample.findings.edges.push_back(edge);
  return sample.findings.edges.size() - 1;
}

void AddFinding(Sample& sample, const std::vector<model::Fault>& faults) {
  model::Cycle cycle;
  const uint64_t number = sample.findings.cycles.size() + 0xa1;
  cycle.fingerprint = model::ToHex(model::Hash("finding", number));
  for (size_t i = 0; i < faults.size(); ++i)
    cycle.edges.push_back(AddEdge(sample, faults[i], faults[(i + 1) % faults.size()],
                                  i % 2 == 0 ? "BalancerTest.ReportsOfManyBlocksTimeOut" : "Failover.SlowDisk"));
  if (!faults.empty()) cycle.needs = {"options.report_interval > 0", "options.replication == 3"};
  cycle.reason = model::Reason::kThreshold;
  sample.findings.cycles.push_back(cycle);
  sample.findings.clusters.push_back(
      {.id = "c-" + cycle.fingerprint.substr(0, 12), .cycles = {sample.findings.cycles.size() - 1}});
}

// 18 s in windows of 0.1 s: healthy, a short trigger, and errors that do not end.
model::Course CourseOf(const std::vector<model::Fault>& persists) {
  model::Course course;
  course.window_ns = 100'000'000;
  course.trigger_begin = 40;
  course.trigger_end = 43;
  const auto add = [&](std::optional<model::Fault> fault, auto rate) {
    model::RateLine line;
    line.fault = fault;
    for (int i = 0; i < 180; ++i) line.per_second.push_back(rate(i));
    course.rates.push_back(line);
  };
  add(std::nullopt, [](int i) { return i < 42 ? 500 + 20 * std::sin(i) : 60 + 30 * std::sin(i * .7); });
  for (size_t at = 0; at < persists.size(); ++at)
    add(persists[at], [&](int i) {
      return i < 41 ? 0 : (1200 / static_cast<double>(at + 1)) * (1 + .3 * std::sin(i * .9 + static_cast<double>(at)));
    });
  return course;
}

void Confirm(Sample& sample, const std::vector<model::Fault>& persists) {
  model::Confirmation outage;
  outage.setup = {"writers", {{"replicas", "3"}}};
  outage.trigger = {.fault = persists.front(), .length_ns = 300'000'000};
  outage.recovered_ns = 120'000'000;
  outage.with = outage.with_of = outage.without_of = 3;
  outage.persists = persists;
  outage.course = CourseOf(persists);
  sample.findings.confirmations.push_back(outage);
  sample.findings.clusters.back().confirmation = sample.findings.confirmations.size() - 1;
  model::Cycle& cycle = sample.findings.cycles[sample.findings.clusters.back().cycles.front()];
  cycle.verdict = model::Verdict::kConfirmed;
  cycle.reason = model::Reason::kStayed;
}

// `line` is to be repaired, `also` is necessary too, and `work` has five times as much to do.
void Explain(Sample& sample, const model::Fault& line, const model::Fault& also, const model::Fault& work) {
  const auto function = [&](const model::Fault& fault) { return sample.catalogue.sites.at(fault.site).function; };
  model::Confirmation& outage = sample.findings.confirmations.back();
  outage.explanation = model::Explanation::kCascade;
  outage.knock_outs = 9;
  outage.health = {.before = 500, .after = 60, .back = false};
  outage.prevented_by = {{.fault = line, .with_of = 3, .keeps_firing = true},
                         {.fault = also, .with_of = 1, .keeps_firing = true}};
  outage.failures = {{.fault = line, .per_second = 48}, {.fault = also, .per_second = .2, .usual = .01}};
  outage.work = {{.fault = work, .per_second = 2500, .usual = 500, .more_time = .7, .callers = {function(also)}}};
  outage.path = {function(line), function(also), function(work)};
  outage.log = {{.text = "node # is dead", .per_second = 48},
                {.text = "copying block #", .per_second = 96, .usual = 2}};
}

constexpr int64_t kSecond = 1'000'000'000;

model::Confirmation& MakeConditional(Sample& sample, const model::Condition& condition) {
  model::Cycle& cycle = sample.findings.cycles[sample.findings.clusters.back().cycles.front()];
  cycle.verdict = model::Verdict::kConditional;
  cycle.reason = model::Reason::kStayedUnderCondition;
  model::Confirmation& outage = sample.findings.confirmations.back();
  outage.setup.condition = condition;
  outage.trigger.length_ns = 8 * kSecond;
  outage.recovered_ns = 4 * kSecond;
  return outage;
}

model::Vulnerability CostLevels() {
  return {.knob = model::Vulnerability::Knob::kCost,
          .today = 4e3,
          .capacity = 2e6,
          .stays_from = 340e3,
          .heals_below = 290e3,
          .points = {{.level = 4e3, .length_ns = 8 * kSecond, .recovered = 1},
                     {.level = 80e3, .length_ns = 8 * kSecond, .recovered = 1},
                     {.level = 290e3, .length_ns = 8 * kSecond, .recovered = 1},
                     {.level = 340e3, .length_ns = 8 * kSecond, .stayed = 1},
                     {.level = 1.6e6, .length_ns = kSecond, .recovered = 1},
                     {.level = 1.6e6, .length_ns = 4 * kSecond, .recovered = 2},
                     {.level = 1.6e6, .length_ns = 6 * kSecond, .recovered = 1, .stayed = 1},
                     {.level = 1.6e6, .length_ns = 8 * kSecond, .stayed = 3}}};
}

std::vector<model::Fault> AddSteps(Sample& sample, int steps) {
  std::vector<model::Fault> faults;
  for (int i = 0; i < steps; ++i)
    faults.push_back(AddSite(sample, kSteps[static_cast<size_t>(i)], static_cast<uint64_t>(i) + 1));
  return faults;
}

}  // namespace

Sample CycleOf(int steps) {
  Sample sample;
  AddFinding(sample, AddSteps(sample, steps));
  return sample;
}

Sample OutageOf(int steps) {
  Sample sample;
  const auto faults = AddSteps(sample, 8);
  AddFinding(sample, {faults.begin(), faults.begin() + steps});
  Confirm(sample, faults);
  return sample;
}

Sample Cascade(bool with_cycle) {
  Sample sample;
  const auto faults = AddSteps(sample, 8);
  const model::Fault &stall = faults[0], &bystander = faults[2], &time_out = faults[6], &work = faults[7];
  const model::Fault limit = AddSite(
      sample, {Kind::kDetector, "blockstore::NameNode::MarkDead", "src/nodes.cc", 20, "copies < options_.replication"},
      faults.size() + 1);
  sample.catalogue.sites[time_out.site].role.checks = model::Checks::kTime;
  sample.catalogue.sites[limit.site].role.checks = model::Checks::kLimit;
  AddFinding(sample, with_cycle ? std::vector{work, time_out} : std::vector<model::Fault>{});
  Confirm(sample, {bystander, time_out, limit, work});
  sample.findings.confirmations.back().trigger.fault = stall;
  sample.findings.confirmations.back().others = {{.event = "restart"}};
  Explain(sample, time_out, limit, work);
  return sample;
}

Sample WithoutCause(model::Explanation explanation) {
  Sample sample = Cascade(false);
  model::Confirmation& outage = sample.findings.confirmations.back();
  outage.explanation = explanation;
  outage.prevented_by.clear();
  outage.path.clear();
  return sample;
}

Sample UnderCost() {
  Sample sample = Cascade(false);
  const model::Confirmation plain = sample.findings.confirmations.back();
  model::Confirmation& outage = MakeConditional(sample, {.slowed = plain.work.front().fault, .cost_ns = 1'596'000});
  outage.vulnerability = CostLevels();
  outage.other_conditions = {{.slowed = plain.trigger.fault, .cost_ns = 3'000'000}};
  outage.amplifier = {plain.prevented_by.front().fault, 2'000'000'000, {plain.work.front().fault, 3000, 500}};
  return sample;
}

Sample UnderRate() {
  Sample sample = Cascade(true);
  MakeConditional(sample, {.rate = 4000}).vulnerability =
      model::Vulnerability{.today = 1000,
                           .capacity = 5000,
                           .bound = model::Bound::kLoadTool,
                           .stays_from = 2500,
                           .heals_below = 2000,
                           .points = {{.level = 1000, .length_ns = 8 * kSecond, .recovered = 1},
                                      {.level = 2000, .length_ns = 8 * kSecond, .recovered = 1},
                                      {.level = 2500, .length_ns = 8 * kSecond, .stayed = 1},
                                      {.level = 4000, .length_ns = 4 * kSecond, .recovered = 1},
                                      {.level = 4000, .length_ns = 8 * kSecond, .stayed = 3}}};
  return sample;
}

Sample PutToTheTest() {
  Sample sample;
  const auto faults = AddSteps(sample, 3);
  for (const int steps : {2, 3, 1}) AddFinding(sample, {faults.begin(), faults.begin() + steps});
  sample.findings.clusters[0].survived = {{.setup = {"writers", {}, {.slowed = faults[0], .cost_ns = 2'000'000}},
                                           .trigger = {.fault = faults[0], .length_ns = 8 * kSecond}}};
  sample.findings.clusters[1].unreached = {faults[2]};
  return sample;
}

Sample Judgements() {
  Sample sample = OutageOf(2);
  for (const int steps : {3, 1, 5}) AddFinding(sample, AddSteps(sample, steps));
  const auto id = [&](size_t i) { return sample.findings.clusters[i].id; };
  sample.judged[id(0)] = {.status = Status::kNew, .fails = true};
  sample.judged[id(1)] = {.status = Status::kKnown};
  sample.judged[id(2)] = {
      .status = Status::kSuppressed, .reason = "back-off comes with 2.4", .owner = "ann", .expires = "2027-01-31"};
  sample.judged[id(3)] = {.status = Status::kNew};
  sample.judged["c-0123456789ab"] = {.status = Status::kFixed, .story = "`Client::Retry` may keep itself slow"};
  sample.judged["c-ba9876543210"] = {.status = Status::kNotChecked, .story = "`Log::Flush` may keep itself slow"};
  return sample;
}

Sample Hostile() {
  Sample sample;
  static const std::string kLong(3000, 'x');
  const std::array<Written, 4> steps = {{
      {Kind::kDelay, "evil::</script><script>document.title='bad'</script><img src=x onerror=alert(1)>::Run",
       "src/a b#?%.cc", 3, "for (;;) { // ]]> --> \"quoted\" 'single' `tick` <b>&amp;&#1;"},
      {Kind::kThrow, "evil::\xff\xfe\x01\x1b[31m\xe2\x80\xae::\"] --> x[\"", "src/::error file=x::.cc", 2,
       "throw E(\"\n\n# heading\n::error::no\n\")"},
      {Kind::kNegation, kLong.c_str(), "../../../../etc/passwd", 1, "](https://example.com) | a | b | ```\n```js"},
      {Kind::kErrorReturn, "=cmd|' /C calc'!A0", "/etc/passwd", 1, "return \\\"\\n\\"},
  }};
  std::vector<model::Fault> faults;
  for (const Written& written : steps) faults.push_back(AddSite(sample, written, faults.size() + 1));
  sample.sources["src/a b#?%.cc"] =
      "</pre></style><script>document.title='bad'</script>\n\xff\x01\n\xe2\x80\xae evil\n";
  AddFinding(sample, faults);
  for (const size_t edge : sample.findings.cycles.front().edges)
    sample.findings.edges[edge].workload = "=1+1 \"</title>\"\n%0A::warning::x `` [a](b)";
  sample.findings.cycles.front().needs = {"name == \"</code><script>\""};
  Confirm(sample, faults);
  Explain(sample, faults[1], faults[2], faults[0]);
  sample.findings.confirmations.front().log = {{.text = "</code><script>\n::error::x `", .per_second = 1}};
  sample.findings.confirmations.front().setup = {"<soak>\n\n# x", {{"`a`", "]]>"}}};
  MakeConditional(sample, {.slowed = faults[0], .cost_ns = 1'596'000}).vulnerability = CostLevels();
  sample.judged[sample.findings.clusters.front().id] = {
      .status = Status::kSuppressed, .reason = "</p><script>\n\n```\n\xff", .owner = "@all"};
  return sample;
}

Sample Unchecked() {
  const std::string name = "` <img src=x onerror=alert(1)> [l](http://l.invalid) {0}\n::error::x";
  GateResult verdict = Inconclusive("soak " + name + " did not run: port in use");
  verdict.stayed_down = {
      {.soak = "soak readers", .trigger = "event restart", .words = "soak readers stayed down after event restart"},
      {.words = name, .damage = "d-0123456789ab", .is_new = true}};
  verdict.violations = {{.kind = "guard", .subject = name, .words = name}};
  verdict.basis = {
      .tests = 1, .left_out = {{name, name}}, .soaks = {{.setup = {name, {}}, .left = 3, .notes = {name}}}};
  return {.verdict = std::move(verdict)};
}

std::vector<std::pair<std::string, Sample>> AllSamples() {
  std::vector<std::pair<std::string, Sample>> samples = {
      {"empty", {}}, {"judged", Judgements()}, {"hostile", Hostile()}, {"unchecked", Unchecked()}};
  for (const int steps : {1, 2, 3, 5, 8}) samples.emplace_back("cycle" + std::to_string(steps), CycleOf(steps));
  for (const int steps : {0, 4}) samples.emplace_back("outage" + std::to_string(steps), OutageOf(steps));
  samples.emplace_back("cascade", Cascade(true));
  samples.emplace_back("cascade-alone", Cascade(false));
  samples.emplace_back("cost", UnderCost());
  samples.emplace_back("rate", UnderRate());
  samples.emplace_back("tested", PutToTheTest());
  samples.emplace_back("open", WithoutCause(model::Explanation::kOpen));
  samples.emplace_back("unexplained", WithoutCause(model::Explanation::kUnexplained));
  samples.emplace_back("repeats", WithDiagnosis(Repeating()));
  samples.emplace_back("waits", WithDiagnosis(Waiting()));
  samples.emplace_back("overloaded", WithDiagnosis(Overloaded()));
  samples.emplace_back("ended", WithDiagnosis(Ended()));
  samples.emplace_back("diagnosis-hostile", WithDiagnosis(HostileDiagnosis()));
  return samples;
}

}  // namespace csnake::report
