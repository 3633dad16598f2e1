// Runs of tests and soak trials.
#include <algorithm>
#include <cmath>
#include <limits>

#include "model/trials/times.h"
#include "report/explorer/api/answers.h"
#include "report/formats/json_parts.h"
#include "report/text/condition.h"
#include "report/text/trials.h"
#include "store/spool/losses.h"

namespace csnake::explorer {
namespace {

using report::InMilliseconds;

constexpr size_t kRuns = 5000;
constexpr size_t kEvents = 500;
constexpr size_t kDrawn = 500;  // Trials with their course, when they recovered.

Value RunValue(const RunRow& run) {
  Value json = {{"id", IdOf(run.key)},      {"workload", run.key.workload},
                {"repeat", run.key.repeat}, {"ending", model::ToName(run.ending)},
                {"status", run.status},     {"ms", InMilliseconds(run.body_ns)},
                {"losses", run.losses}};
  if (!run.key.fault) return json;
  json["fault"] = model::ToHex(run.key.fault->site.value);
  if (const model::Dose& dose = run.key.dose; run.key.fault->kind == model::Kind::kDelay)
    json["dose"] = {{"delay_ms", InMilliseconds(dose.delay_ns)}, {"total_ms", InMilliseconds(dose.total_ns)}};
  else
    json["dose"] = {{"first_hit", dose.first_hit}, {"hits", dose.hits}};
  if (model::HasOutcomes(run.key.fault->kind)) json["value"] = run.key.fault->value != 0;
  return json;
}

struct Event {
  uint64_t count = 0;
  int64_t first_ns = std::numeric_limits<int64_t>::max();
  int64_t last_ns = 0;
  double usual = 0;

  double Unusual() const { return std::abs(std::log2((static_cast<double>(count) + 1) / (usual + 1))); }
};

Value EventsOf(const Snapshot& snapshot, const model::Run& run) {
  std::map<std::pair<model::SiteId, uint8_t>, Event> events;
  for (const auto& [key, seen] : run.observations) {
    const model::Site* site = snapshot.catalogue.Find(key.site);
    if (!site || site->kind == model::Kind::kBranch || seen.count == 0) continue;
    Event& event = events[{key.site, key.value}];
    event.count += seen.count;
    event.first_ns = std::min(event.first_ns, seen.first_ns);
    event.last_ns = std::max(event.last_ns, seen.last_ns);
  }
  if (const auto usual = snapshot.usual.find(run.workload); usual != snapshot.usual.end())
    for (auto& [key, event] : events)
      if (const auto count = usual->second.find(key); count != usual->second.end()) event.usual = count->second;
  std::vector<std::pair<std::pair<model::SiteId, uint8_t>, Event>> sorted(events.begin(), events.end());
  std::ranges::stable_sort(sorted, std::greater(), [](const auto& one) { return one.second.Unusual(); });
  if (sorted.size() > kEvents) sorted.resize(kEvents);
  Value json = Value::array();
  for (const auto& [key, event] : sorted) {
    json.push_back({{"site", model::ToHex(key.first.value)},
                    {"count", event.count},
                    {"usual", event.usual},
                    {"first_ms", InMilliseconds(event.first_ns)},
                    {"last_ms", InMilliseconds(event.last_ns)}});
    if (model::HasOutcomes(snapshot.catalogue.Find(key.first)->kind)) json.back()["value"] = key.second != 0;
  }
  return json;
}

Value LossesOf(const model::Run& run) {
  Value json = Value::array();
  for (const auto& [name, count] : run.losses) {
    const store::Loss* loss = store::FindLoss(name);
    json.push_back({{"severity", "warning"}, {"text", loss ? std::string(loss->sentence) : name}, {"count", count}});
  }
  return json;
}

void AddCommand(Value& json, const Snapshot& snapshot, const store::Campaign& campaign, const Conclusions& conclusions,
                const model::Run& run) {
  Value command = Value::array(), environment = Value::array();
  if (run.fault) {
    const auto again = conclusions.repeat(campaign, model::ExperimentOf(run));
    if (again) {
      command = again->arguments;
      for (const auto& [name, value] : again->environment) environment.push_back(name + "=" + value);
      json["directory"] = again->directory;
    }
  } else if (const auto known = std::ranges::find(snapshot.workloads, run.workload, &store::Workload::name);
             known != snapshot.workloads.end()) {
    command = known->arguments;
    for (const std::string& entry : known->environment)
      if (!entry.starts_with("csnake:")) environment.push_back(entry);  // Those are the test's rules.
    json["directory"] = known->directory.empty() ? snapshot.root : known->directory;
  }
  json["command"] = std::move(command);
  json["environment"] = std::move(environment);
}

Value TrialValue(const model::Catalogue& catalogue, const model::Trial& trial, bool with_course) {
  Value json = {{"soak", trial.setup.name},
                {"settings", report::SettingsJson(trial.setup)},
                {"trigger", report::TriggerJson(trial.trigger)},
                {"persists", report::ArrayOf(trial.persists, report::SiteHex)},
                {"repeat", trial.repeat},
                {"fresh", trial.fresh},
                {"outcome", model::ToName(trial.outcome)},
                {"watched_ms", InMilliseconds(trial.watched_ns)}};
  json.update(Value(report::TrialDetailsJson(catalogue, trial)));
  if (model::IsBack(trial.outcome)) json["recovery_ms"] = InMilliseconds(model::TimesOf(trial).recovery_ns);
  if (!trial.setup.condition.IsNone()) json["under"] = report::PhraseOf(catalogue, trial.setup.condition);
  if (trial.borne && trial.role == model::TrialRole::kCapacity)
    json["bore"] = report::WordsOf(*trial.borne, trial.trigger);
  if (with_course) json["timeline"] = report::TimelineJson(trial.course);
  return json;
}

}  // namespace

Value RunsAnswer(const Snapshot& snapshot) {
  std::vector<const RunRow*> chosen;
  for (const RunRow& run : snapshot.runs) chosen.push_back(&run);
  if (chosen.size() > kRuns) {
    std::ranges::stable_sort(chosen, {}, [](const RunRow* run) { return run->ending == model::Ending::kPassed; });
    chosen.resize(kRuns);
  }
  Value runs = report::ArrayOf(chosen, [](const RunRow* run) { return RunValue(*run); });
  Value sites = SitesNamedIn(runs, snapshot.catalogue, nullptr);
  return {{"total", snapshot.runs.size()}, {"runs", std::move(runs)}, {"sites", std::move(sites)}};
}

std::optional<Value> RunAnswer(const Snapshot& snapshot, const Conclusions& conclusions, const std::string& id) {
  const auto row = std::ranges::find(snapshot.runs, id, [](const RunRow& run) { return IdOf(run.key); });
  if (row == snapshot.runs.end()) return std::nullopt;
  const auto campaign = store::Campaign::Open(snapshot.root, store::OpenMode::kRead);
  if (!campaign) return std::nullopt;
  const auto run = (*campaign)->ReadRun(row->key);
  const auto output = (*campaign)->ReadOutput(row->key);
  if (!run || !*run || !output) return std::nullopt;
  Value json = {
      {"run", RunValue(*row)}, {"events", EventsOf(snapshot, **run)}, {"losses", LossesOf(**run)}, {"output", *output}};
  if ((*run)->fault) {
    const model::Injection& made = (*run)->injection;
    json["injection"] = {{"hits", made.hits},
                         {"fired", made.fired},
                         {"first_ms", InMilliseconds(made.first_ns)},
                         {"last_ms", InMilliseconds(made.last_ns)},
                         {"slept_ms", InMilliseconds(made.slept_ns)}};
  }
  AddCommand(json, snapshot, **campaign, conclusions, **run);
  json["sites"] = SitesNamedIn(json, snapshot.catalogue, nullptr);
  return json;
}

Value TrialsAnswer(const Snapshot& snapshot) {
  Value trials = Value::array();
  for (const model::Trial& trial : snapshot.trials)
    trials.push_back(TrialValue(snapshot.catalogue, trial,
                                trial.outcome != model::Outcome::kRecovered || snapshot.trials.size() <= kDrawn));
  Value sites = SitesNamedIn(trials, snapshot.catalogue, nullptr);
  return {{"trials", std::move(trials)}, {"sites", std::move(sites)}};
}

}  // namespace csnake::explorer
