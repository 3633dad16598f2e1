// The list of findings, and one of them with its evidence.
#include <algorithm>
#include <map>
#include <set>
#include <span>

#include "model/findings/cycle.h"
#include "report/explorer/api/answers.h"
#include "report/explorer/api/frames.h"
#include "report/formats/diagnosis_json.h"
#include "report/formats/drawing.h"
#include "report/formats/json.h"
#include "report/formats/json_parts.h"
#include "report/text/account.h"
#include "report/text/brief.h"
#include "report/text/condition.h"
#include "report/text/evidence.h"
#include "report/text/levels.h"
#include "report/text/story.h"
#include "report/text/tested.h"
#include "report/text/trials.h"

namespace csnake::explorer {
namespace {

constexpr size_t kCycles = 20;     // Of a finding; the others differ in details.
constexpr size_t kPersisting = 3;  // In the list.

void AddMarks(Value& json, const Marks& marks, const std::string& id) {
  if (const auto found = marks.find(id); found != marks.end()) json.update(found->second);
}

Value SoakRow(const model::Catalogue& catalogue, const model::Confirmation& outage) {
  const Value soak = report::SoakJson(catalogue, outage);
  Value row = {
      {"name", soak["name"]},
      {"trigger", soak["trigger"]},
      {"recovered_ms", soak["recovered_ms"]},
      {"stayed_ms", soak["stayed_ms"]},
      {"persists",
       report::FaultsJson(catalogue, std::span(outage.persists).first(std::min(kPersisting, outage.persists.size())))}};
  if (outage.trigger.fault) row["fault"] = report::FaultJson(catalogue, *outage.trigger.fault);
  if (!outage.prevented_by.empty()) row["repair"] = report::FaultJson(catalogue, outage.prevented_by.front().fault);
  row["title"] = report::AccountOf(catalogue, outage).headline;
  if (outage.vulnerability) row["share"] = outage.vulnerability->Share();
  return row;
}

Value AccountValue(const report::Account& account) {
  const auto list = [](const std::vector<report::FaultInWords>& faults) {
    return report::ArrayOf(
        faults, [](const auto& one) { return Value{{"site", report::SiteHex(one.fault)}, {"words", one.words}}; });
  };
  return {{"title", account.title},
          {"headline", account.headline},
          {"condition", account.condition},
          {"healing", account.healing},
          {"other_conditions", account.other_conditions},
          {"symptom", account.symptom},
          {"cause", account.cause},
          {"round", account.round},
          {"also_necessary", list(account.also_necessary)},
          {"failures", list(account.failures)},
          {"work", list(account.work)}};
}

// `what`, `when` and `change` are older names, which the contract keeps.
Value BriefValue(const model::Catalogue& catalogue, const model::Confirmation& outage) {
  const report::Brief brief = report::BriefOf(catalogue, outage);
  Value json = report::BriefJson(brief);
  json.update({{"what", report::EffectSentence(catalogue, outage)},
               {"when", report::TriggerSentence(catalogue, outage)},
               {"change", brief.fix.empty() ? brief.sustains : brief.fix}});
  return json;
}

// `account`, `brief`, the trials, and `picture` where levels were tried.
Value OutageValue(const Snapshot& snapshot, const model::Confirmation& outage) {
  const model::Catalogue& catalogue = snapshot.catalogue;
  Value json = {{"account", AccountValue(report::AccountOf(catalogue, outage))},
                {"brief", BriefValue(catalogue, outage)},
                {"client_retries", report::ClientRetriesIn(outage, snapshot.trials)},
                {"trials", Value::array()}};
  for (const auto& trials :
       {report::TrialsOf(outage, snapshot.trials), report::TrialsAtOtherStress(outage, snapshot.trials)})
    for (const model::Trial* trial : trials) json["trials"].push_back(report::IdOf(*trial));
  if (const model::Vulnerability* levels = report::PicturedOf(outage))
    json["picture"] = {{"svg", report::ToLevelsSvg(catalogue, outage)},
                       {"text", report::TitleOfLevels(catalogue, outage) + ". " + report::DescribeLevels(*levels)}};
  return json;
}

// The outages of the clusters behind `first` that have its id: in other soaks, or under other conditions.
Value OtherOutages(const Snapshot& snapshot, const model::Cluster& first) {
  Value json = Value::array();
  for (const model::Cluster& cluster : snapshot.findings.clusters) {
    if (&cluster == &first || cluster.id != first.id || !cluster.confirmation) continue;
    const model::Confirmation& outage = snapshot.findings.confirmations[*cluster.confirmation];
    json.push_back(OutageValue(snapshot, outage));
    json.back()["verdict"] = report::VerdictNameOf(outage);
    json.back()["soak"] = report::SoakJson(snapshot.catalogue, outage);
  }
  return json;
}

Value Row(const Snapshot& snapshot, const Marks& marks, size_t rank) {
  const model::Findings& findings = snapshot.findings;
  const model::Cluster& cluster = findings.clusters[rank];
  const model::Cycle& best = findings.cycles[cluster.cycles.front()];
  std::set<std::string> workloads;
  for (const size_t edge : best.edges)
    if (!findings.edges[edge].workload.empty()) workloads.insert(findings.edges[edge].workload);
  Value row = {{"id", cluster.id},
               {"fingerprint", best.fingerprint},
               {"verdict", model::ToName(best.verdict)},
               {"explanation", report::Explain(model::ReasonOf(best))},
               {"rank", rank + 1},
               {"story", report::StoryOf(snapshot.catalogue, findings, cluster)},
               {"faults", report::FaultsJson(snapshot.catalogue, model::FaultsOf(findings, best))},
               {"workloads", workloads}};
  if (cluster.confirmation) {
    const model::Confirmation& outage = findings.confirmations[*cluster.confirmation];
    row["soak"] = SoakRow(snapshot.catalogue, outage);
    for (const model::LogLine& line : outage.log) row["log"].push_back(line.text);
  } else {
    row["test"] = report::IsTested(findings, cluster) ? "survived"
                  : !cluster.unreached.empty()        ? "unreached"
                  : cluster.stayed.empty()            ? "open"
                                                      : "stayed";
  }
  if (model::IsDoubtful(best)) row["doubtful"] = true;
  AddMarks(row, marks, cluster.id);
  row.erase("history");  // For one finding alone.
  return row;
}

// The stable machine form of a cluster, with its best cycles.
Value ClusterValue(const Snapshot& snapshot, const model::Cluster& cluster) {
  Value json;
  for (const size_t index : std::span(cluster.cycles).first(std::min(kCycles, cluster.cycles.size()))) {
    const model::Cycle& cycle = snapshot.findings.cycles[index];
    Value one = Value::parse(report::ToJson(snapshot.catalogue, snapshot.findings, snapshot.campaign, snapshot.overruns,
                                            &cycle))["clusters"][0];
    if (!cycle.edges.empty())
      one["cycles"][0]["sentence"] = report::MarkedStory(snapshot.catalogue, snapshot.findings, cycle);
    if (json.is_null())
      json = std::move(one);
    else
      json["cycles"].push_back(std::move(one["cycles"][0]));
  }
  return json;
}

Value RefusedValue(const model::Catalogue& catalogue, const std::vector<Refusal>& refusals) {
  Value json = Value::array();
  for (const Refusal& refusal : refusals)
    json.push_back({{"fault", report::FaultJson(catalogue, refusal.fault)},
                    {"occurred_in", refusal.occurred_in},
                    {"injected_in", refusal.injected_in},
                    {"because", refusal.because}});
  return json;
}

}  // namespace

Marks MarksOf(const Snapshot& snapshot, const Decisions& decisions, const Histories& histories) {
  Marks marks;
  for (const auto& [id, status] : snapshot.status) marks[id]["status"] = status;
  for (const auto& [id, decision] : decisions) marks[id]["triage"] = decision;
  for (const auto& [id, history] : histories) marks[id]["history"] = history;
  return marks;
}

Value FindingsAnswer(const Snapshot& snapshot, const Marks& marks) {
  Value rows = Value::array();
  std::map<std::string, int> seen;
  for (size_t rank = 0; rank < snapshot.findings.clusters.size(); ++rank) {
    rows.push_back(Row(snapshot, marks, rank));
    if (const int before = seen[snapshot.findings.clusters[rank].id]++; before > 0) rows.back()["outage"] = before;
  }
  Value gone = Value::array();
  for (const Gone& one : snapshot.gone) gone.push_back({{"id", one.id}, {"status", one.status}, {"story", one.story}});
  Value json = {{"findings", std::move(rows)}, {"gone", std::move(gone)}};
  if (snapshot.baseline)
    json["baseline"] = {{"slower", snapshot.baseline->slower}, {"one_sided", snapshot.baseline->one_sided}};
  return json;
}

std::optional<Value> FindingAnswer(const Snapshot& snapshot, const Marks& marks, const Conclusions& conclusions,
                                   const std::string& id) {
  const model::Findings& findings = snapshot.findings;
  const auto cluster = std::ranges::find(findings.clusters, id, &model::Cluster::id);
  if (cluster == findings.clusters.end()) return std::nullopt;
  Value json = ClusterValue(snapshot, *cluster);
  if (cluster->confirmation) json.update(OutageValue(snapshot, findings.confirmations[*cluster->confirmation]));
  json["tests"] = report::TestsOf(snapshot.catalogue, findings, *cluster);
  json["other_outages"] = OtherOutages(snapshot, *cluster);
  json["situations"] = SituationsOf(snapshot, findings.cycles[cluster->cycles.front()]);
  json["refused"] = RefusedValue(snapshot.catalogue,
                                 conclusions.refused(snapshot.catalogue, findings, snapshot.unstable_terms, *cluster));
  SourceFiles files(snapshot.root, snapshot.meta.created_s);
  json["sites"] = SitesNamedIn(json, snapshot.catalogue, &files);
  Value& sources = json["frame_sources"] = Value::object();
  for (const model::Cluster& one : findings.clusters)
    if (one.id == id && one.confirmation)
      AddFrameSources(sources, files, findings.confirmations[*one.confirmation].diagnosis.get());
  AddMarks(json, marks, id);
  return json;
}

}  // namespace csnake::explorer
