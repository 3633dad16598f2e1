#include "store/analysis_cache.h"

#include <algorithm>
#include <fstream>
#include <sstream>
#include <tuple>

#include "store/internal/checksum.h"
#include "store/internal/convert_fault.h"
#include "store/replace_file.h"

namespace csnake::store {
namespace {

using store::Put;
using store::Take;

constexpr std::string_view kMark = "csnake analysis 1\n";

std::string PathOf(const std::string& project_root) { return project_root + "/.csnake/analysis"; }

void Put(const std::vector<model::ContextStates>& contexts, google::protobuf::RepeatedPtrField<schema::Context>& out) {
  for (const model::ContextStates& context : contexts) {
    schema::Context& stored = *out.Add();
    stored.set_caller0(context.callers[0].value);
    stored.set_caller1(context.callers[1].value);
    Put(context.states, *stored.mutable_states());
    stored.set_incomplete(!context.complete);
  }
}

bool Take(const google::protobuf::RepeatedPtrField<schema::Context>& stored, std::vector<model::ContextStates>& out) {
  return std::ranges::all_of(stored, [&out](const schema::Context& from) {
    model::ContextStates& context = out.emplace_back();
    context.callers = {model::FunctionId{from.caller0()}, model::FunctionId{from.caller1()}};
    context.complete = !from.incomplete();
    return Take(from.states(), context.states);
  });
}

void Put(const model::Gain& gain, schema::Gain& out) {
  out.set_low(gain.low);
  out.set_mid(gain.mid);
  out.set_high(gain.high);
}

model::Gain Take(const schema::Gain& stored) { return {stored.low(), stored.mid(), stored.high()}; }

void Put(const model::Edge& edge, schema::Edge& out) {
  Put(edge.cause, *out.mutable_cause());
  Put(edge.effect, *out.mutable_effect());
  out.set_type(static_cast<uint32_t>(edge.type));
  out.set_workload(edge.workload);
  Put(edge.dose, *out.mutable_dose());
  out.set_injected_runs(edge.injected_runs);
  out.set_injected_with(edge.injected_with);
  out.set_plain_runs(edge.plain_runs);
  out.set_plain_with(edge.plain_with);
  out.set_injected_mean(edge.injected_mean);
  out.set_plain_mean(edge.plain_mean);
  out.set_q(edge.q);
  Put(edge.cause_states, *out.mutable_cause_states());
  Put(edge.effect_states, *out.mutable_effect_states());
  out.set_goes_on(edge.goes_on);
  Put(edge.gain, *out.mutable_gain());
  for (const model::Mediator& mediator : edge.mediators) {
    schema::Mediator& stored = *out.add_mediators();
    Put(mediator.fault, *stored.mutable_fault());
    Put(mediator.states, *stored.mutable_states());
  }
  out.set_grown(edge.grown.value);
  for (const model::SiteId loop : edge.not_by) out.add_not_by(loop.value);
}

bool Take(const schema::Edge& stored, model::Edge& edge) {
  edge.type = static_cast<model::EdgeType>(stored.type());
  edge.workload = stored.workload();
  edge.dose = Take(stored.dose());
  edge.injected_runs = stored.injected_runs();
  edge.injected_with = stored.injected_with();
  edge.plain_runs = stored.plain_runs();
  edge.plain_with = stored.plain_with();
  edge.injected_mean = stored.injected_mean();
  edge.plain_mean = stored.plain_mean();
  edge.q = stored.q();
  edge.goes_on = stored.goes_on();
  edge.gain = Take(stored.gain());
  edge.grown = model::SiteId{stored.grown()};
  for (const uint64_t loop : stored.not_by()) edge.not_by.push_back(model::SiteId{loop});
  return Take(stored.cause(), edge.cause) && Take(stored.effect(), edge.effect) &&
         Take(stored.cause_states(), edge.cause_states) && Take(stored.effect_states(), edge.effect_states) &&
         std::ranges::all_of(stored.mediators(), [&edge](const schema::Mediator& from) {
           model::Mediator& mediator = edge.mediators.emplace_back();
           return Take(from.fault(), mediator.fault) && Take(from.states(), mediator.states);
         });
}

bool Below(const std::vector<size_t>& indices, size_t end) {
  return !indices.empty() && std::ranges::all_of(indices, [end](size_t index) { return index < end; });
}

bool Take(const schema::Analysis& stored, StoredAnalysis& analysis) {
  analysis.tests = stored.tests();
  analysis.experiments = stored.experiments();
  analysis.runs = stored.runs();
  model::Findings& findings = analysis.findings;
  findings.complete = !stored.incomplete();
  for (const schema::Edge& edge : stored.edges())
    if (!Take(edge, findings.edges.emplace_back())) return false;
  for (const schema::Cycle& from : stored.cycles()) {
    findings.cycles.push_back({from.fingerprint(),
                               {from.edges().begin(), from.edges().end()},
                               {from.needs().begin(), from.needs().end()},
                               !from.undecided(),
                               Take(from.gain()),
                               static_cast<model::Verdict>(from.verdict()),
                               static_cast<model::Reason>(from.reason()),
                               from.doubt()});
    if (from.verdict() > static_cast<uint32_t>(model::Verdict::kDamped)) return false;
    if (from.reason() > static_cast<uint32_t>(model::kLastReason)) return false;
    if (!Below(findings.cycles.back().edges, findings.edges.size())) return false;
  }
  for (const schema::Cluster& from : stored.clusters()) {
    findings.clusters.push_back({from.id(), {from.cycles().begin(), from.cycles().end()}});
    if (!Below(findings.clusters.back().cycles, findings.cycles.size())) return false;
    for (const schema::Fault& loop : from.loops())
      if (!Take(loop, findings.clusters.back().loops.emplace_back())) return false;
  }
  analysis.unstable_terms.insert(stored.unstable_terms().begin(), stored.unstable_terms().end());
  return true;
}

std::optional<std::string> ReadBytes(const std::string& project_root) {
  std::ifstream in(PathOf(project_root), std::ios::binary);
  if (!in) return std::nullopt;
  std::ostringstream bytes;
  bytes << in.rdbuf();
  return std::move(bytes).str();
}

}  // namespace

std::optional<StoredAnalysis> ReadAnalysis(const std::string& project_root, const std::string& key) {
  const std::string file = ReadBytes(project_root).value_or("");
  const auto bytes = WithoutChecksum(kMark, file);
  schema::Analysis stored;
  StoredAnalysis analysis;
  if (!bytes || !stored.ParseFromString(std::string(*bytes)) || stored.key() != key || !Take(stored, analysis))
    return std::nullopt;
  return analysis;
}

bool IsAnalysisDamaged(const std::string& project_root) {
  const auto file = ReadBytes(project_root);
  if (!file || WithoutChecksum(kMark, *file)) return false;
  schema::Analysis unmarked;  // Earlier releases wrote no checksum. Their analysis is out of date, not damaged.
  return !unmarked.ParseFromString(*file) || unmarked.key().empty();
}

void WriteAnalysis(const std::string& project_root, const std::string& key, const StoredAnalysis& analysis) {
  schema::Analysis out;
  out.set_key(key);
  out.set_tests(analysis.tests);
  out.set_experiments(analysis.experiments);
  out.set_runs(analysis.runs);
  out.set_incomplete(!analysis.findings.complete);
  for (const model::Edge& edge : analysis.findings.edges) Put(edge, *out.add_edges());
  for (const model::Cycle& cycle : analysis.findings.cycles) {
    schema::Cycle& stored = *out.add_cycles();
    stored.set_fingerprint(cycle.fingerprint);
    stored.mutable_edges()->Add(cycle.edges.begin(), cycle.edges.end());
    for (const std::string& need : cycle.needs) stored.add_needs(need);
    stored.set_undecided(!cycle.decided);
    Put(cycle.gain, *stored.mutable_gain());
    stored.set_verdict(static_cast<uint32_t>(cycle.verdict));
    stored.set_reason(static_cast<uint32_t>(cycle.reason));
    stored.set_doubt(cycle.doubt);
  }
  for (const model::Cluster& cluster : analysis.findings.clusters) {
    schema::Cluster& stored = *out.add_clusters();
    stored.set_id(cluster.id);
    stored.mutable_cycles()->Add(cluster.cycles.begin(), cluster.cycles.end());
    for (const model::Fault& loop : cluster.loops) Put(loop, *stored.add_loops());
  }
  for (const std::string& term : analysis.unstable_terms) out.add_unstable_terms(term);
  std::ignore = ReplaceFile(PathOf(project_root), WithChecksum(kMark, out.SerializeAsString()));
}

}  // namespace csnake::store
