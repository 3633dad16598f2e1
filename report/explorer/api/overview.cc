// What was looked at, and what was left out or lost.
#include <algorithm>
#include <ranges>
#include <set>

#include "model/findings/cycle.h"
#include "model/runs/activity.h"
#include "report/explorer/api/answers.h"
#include "report/explorer/api/frames.h"
#include "report/formats/diagnosis_json.h"
#include "report/formats/json_parts.h"
#include "report/text/account.h"
#include "report/text/condition.h"
#include "report/text/survival.h"
#include "store/spool/losses.h"

namespace csnake::explorer {
namespace {

constexpr size_t kExamples = 20;

bool IsHooked(const model::Site& site) {
  return site.excluded.empty() && site.kind != model::Kind::kBranch && !model::ActivityOf(site.id);
}

std::string_view ToName(store::Severity severity) {
  constexpr std::string_view kNames[] = {"note", "warning", "error"};
  return kNames[static_cast<size_t>(severity)];
}

Value LossNotices(const std::map<std::string, uint64_t>& losses) {
  std::vector<std::pair<store::Severity, Value>> notices;
  for (const auto& [name, count] : losses) {
    const store::Loss* loss = store::FindLoss(name);
    const store::Severity severity = loss ? loss->severity : store::Severity::kWarning;
    const std::string text = loss ? std::string(loss->sentence)
                                  : "CSnake's recordings have a gap that this version does not know: " + name + ".";
    notices.push_back({severity, {{"severity", ToName(severity)}, {"text", text}, {"count", count}}});
  }
  std::ranges::stable_sort(notices, std::greater(), &std::pair<store::Severity, Value>::first);
  return report::ArrayOf(notices, &std::pair<store::Severity, Value>::second);
}

Value Notices(const Snapshot& snapshot) {
  Value json = LossNotices(snapshot.losses);
  if (!snapshot.findings.complete)
    json.push_back(
        {{"severity", "note"}, {"text", "The search reached its bound: there may be more findings than these."}});
  return json;
}

Value DamageOf(const Snapshot& snapshot) {
  Value json = Value::array();
  SourceFiles files(snapshot.root, snapshot.meta.created_s);
  for (const model::Damage& damage : snapshot.findings.damage) {
    const report::Diagnosed diagnosed = report::DiagnosedOf(snapshot.catalogue, damage);
    json.push_back({{"soak", damage.setup.name},
                    {"settings", report::SettingsJson(damage.setup)},
                    {"trigger", report::TriggerJson(damage.trigger)},
                    {"words", report::WordsOf(snapshot.catalogue, damage)},
                    {"brief", Value(report::BriefJson(diagnosed.brief))},
                    {"diagnosis", Value(report::DiagnosisJson(snapshot.catalogue, diagnosed))},
                    {"frame_sources", Value::object()}});
    AddFrameSources(json.back()["frame_sources"], files, diagnosed.diagnosis);
  }
  return json;
}

Value ExclusionsOf(const model::Catalogue& catalogue) {
  std::map<std::string_view, std::vector<const model::Site*>> by_reason;
  for (const auto& [id, site] : catalogue.sites)
    if (!site.excluded.empty()) by_reason[site.excluded].push_back(&site);
  const auto example = [&](const model::Site* site) { return report::SiteJson(catalogue, *site); };
  std::vector<Value> groups;
  for (const auto& [reason, sites] : by_reason)
    groups.push_back({{"reason", reason},
                      {"count", sites.size()},
                      {"examples", report::ArrayOf(std::views::take(sites, kExamples), example)}});
  std::ranges::stable_sort(groups, std::greater(), [](const Value& group) { return group["count"].get<size_t>(); });
  return groups;
}

}  // namespace

Value VerdictsOf(const model::Findings& findings) {
  Value json = Value::object();
  for (const model::Cluster& cluster : findings.clusters) {
    const model::Cycle& best = findings.cycles[cluster.cycles.front()];
    Value& count = json[model::IsDoubtful(best) ? "doubtful" : std::string(model::ToName(best.verdict))];
    count = count.is_null() ? 1 : count.get<int>() + 1;
  }
  return json;
}

Value OverviewAnswer(const Snapshot& snapshot, bool read_only) {
  std::set<model::SiteId> reached;
  for (const auto& [workload, usual] : snapshot.usual)
    for (const auto& [site, count] : usual)
      if (const model::Site* known = snapshot.catalogue.Find(site.first); known && IsHooked(*known))
        reached.insert(site.first);
  const auto excluded =
      std::ranges::count_if(snapshot.workloads, [](const store::Workload& one) { return !one.excluded.empty(); });
  const auto sites =
      std::ranges::count_if(snapshot.catalogue.sites, [](const auto& entry) { return IsHooked(entry.second); });
  const Value done = {
      {"workloads", snapshot.workloads.size()},
      {"workloads_excluded", excluded},
      {"sites", sites},
      {"sites_reached", reached.size()},
      {"experiments", snapshot.experiments},
      {"edges", snapshot.findings.edges.size()},
      {"runs", snapshot.runs.size()},
      {"trials", std::ssize(snapshot.trials) -
                     std::ranges::count(snapshot.trials, model::Outcome::kNotMade, &model::Trial::outcome)},
      {"wall_ms", snapshot.meta.wall_ms}};
  return {{"project", snapshot.meta.project},
          {"campaign", snapshot.campaign},
          {"created_s", snapshot.meta.created_s},
          {"read_only", read_only},
          {"complete", snapshot.findings.complete},
          {"verdicts", VerdictsOf(snapshot.findings)},
          {"done", done},
          {"damage", DamageOf(snapshot)},
          {"survival", Value(report::SurvivalJson(snapshot.catalogue, snapshot.findings.survival, snapshot.overruns))},
          {"notices", Notices(snapshot)}};
}

Value HealthAnswer(const Snapshot& snapshot) {
  Value workloads = Value::array(), units = Value::array();
  for (const store::Workload& workload : snapshot.workloads)
    if (!workload.excluded.empty()) workloads.push_back({{"name", workload.name}, {"reason", workload.excluded}});
  for (const auto& [file, reason] : snapshot.catalogue.units)
    if (!reason.empty()) units.push_back({{"file", file}, {"reason", reason}});
  std::map<std::string, int> endings;
  for (const RunRow& run : snapshot.runs)
    if (run.key.fault) ++endings[std::string(model::ToName(run.ending))];
  return {{"workloads", std::move(workloads)},
          {"endings", endings},
          {"losses", LossNotices(snapshot.losses)},
          {"exclusions", ExclusionsOf(snapshot.catalogue)},
          {"units", std::move(units)}};
}

}  // namespace csnake::explorer
