#include "report/explorer/api/lanes.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <span>
#include <string_view>

#include "model/runs/activity.h"
#include "report/text/evidence.h"
#include "report/text/load_figures.h"
#include "report/text/trials.h"

namespace csnake::explorer {
namespace {

using model::Activity;
using model::TrialRecord;

constexpr size_t kPoints = 300;    // Of a line, at most.
constexpr size_t kLeastLooks = 5;  // In a point. Many counts are read once a second.

double SecondsOf(const TrialRecord& record, size_t begin, size_t end) {
  double seconds = 0;
  for (size_t i = begin; i < std::min(end, record.looks.size()); ++i)
    seconds += static_cast<double>(record.looks[i].length_ns) / 1e9;
  return seconds;
}

// [seconds from the trigger, value] for each span of looks that has a value.
Value Points(const TrialRecord& record, const std::function<std::optional<double>(size_t, size_t)>& value_of) {
  const auto rounded = [](double number) { return std::round(100 * number) / 100; };
  const size_t step = std::max(kLeastLooks, record.looks.size() / kPoints);
  Value points = Value::array();
  double at = -SecondsOf(record, 0, record.trigger_begin);
  for (size_t begin = 0; begin + step <= record.looks.size(); begin += step) {
    at += SecondsOf(record, begin, begin + step);
    if (const auto value = value_of(begin, begin + step); value && std::isfinite(*value))
      points.push_back({rounded(at), rounded(*value)});
  }
  return points;
}

Value HealthOf(const TrialRecord& record) {
  return Points(record, [&](size_t begin, size_t end) {
    double sum = 0, reports = 0;
    for (const model::TrialLook& look : std::span(record.looks).subspan(begin, end - begin))
      sum += look.health.value_or(0), reports += look.health ? 1 : 0;
    return reports > 0 ? std::optional(sum / reports) : std::nullopt;
  });
}

Value RateOf(const TrialRecord& record, const model::Fault& fault, double scale) {
  const auto series = std::ranges::find(record.series, fault, &model::Series::fault);
  return Points(record, [&](size_t begin, size_t end) {
    uint64_t count = 0;
    for (size_t i = begin; series != record.series.end() && i < std::min(end, series->counts.size()); ++i)
      count += series->counts[i];
    return scale * static_cast<double>(count) / SecondsOf(record, begin, end);
  });
}

Value Line(const char* unit, const model::Fault& fault, double scale, const TrialRecord& record,
           const TrialRecord& control) {
  // Without the relay, a control does not see the disk or the messages of some servers. That is not a rate of 0.
  const auto activity = model::ActivityOf(fault.site);
  const auto series = std::ranges::find(control.series, fault, &model::Series::fault);
  const bool is_unseen = (activity == Activity::kWrite || activity == Activity::kMessage) &&
                         (series == control.series.end() || std::ranges::all_of(series->counts, std::logical_not()));
  return {{"unit", unit},
          {"trial", RateOf(record, fault, scale)},
          {"control", is_unseen ? Value::array() : RateOf(control, fault, scale)}};
}

Value LinesOfServer(const std::string& name, const TrialRecord& record, const TrialRecord& control) {
  static constexpr std::array<std::pair<Activity, const char*>, 3> kShown = {
      {{Activity::kMessage, "messages/s"}, {Activity::kWrite, "KiB written/s"}, {Activity::kLogLine, "log lines/s"}}};
  Value lines = Value::array();
  for (const auto& [activity, unit] : kShown)
    if (const model::Fault fault = model::FaultOf(activity, name);
        std::ranges::count(record.series, fault, &model::Series::fault) > 0)
      lines.push_back(Line(unit, fault, 1, record, control));
  return lines;
}

Value Lanes(const model::Catalogue& catalogue, const TrialRecord& record, const TrialRecord& control) {
  constexpr double kPercentOfTick = 100.0 * model::kSignalTickNs / 1e9;
  Value lanes = Value::array();
  if (Value health = HealthOf(record); !health.empty()) {
    const Value line = {{"unit", "a second"}, {"trial", std::move(health)}, {"control", HealthOf(control)}};
    lanes.push_back({{"name", "health"}, {"struck", false}, {"lines", Value::array({line})}});
  }
  for (const model::Series& one : record.series)
    if (model::ActivityOf(one.fault.site) == Activity::kSignal)
      lanes.push_back({{"name", "signal " + std::string(model::OwnerOf(catalogue, one.fault.site).name)},
                       {"struck", false},
                       {"lines", Value::array({Line("% out of bounds", one.fault, kPercentOfTick, record, control)})}});
  for (const model::ServerLog& log : record.logs)
    lanes.push_back({{"name", log.name},
                     {"roles", log.roles},
                     {"struck", std::ranges::count(record.struck, log.name) > 0},
                     {"lines", LinesOfServer(log.name, record, control)},
                     {"log", log.text}});
  return lanes;
}

Value PointsOfLoad(const TrialRecord& record, std::string_view label) {
  const auto log = std::ranges::find(record.logs, "the load", &model::ServerLog::name);
  return log == record.logs.end() ? Value::array() : Value(report::FiguresAfter(label, log->text));
}

Value LoadLanes(const TrialRecord& record, const TrialRecord& control) {
  static constexpr std::array<std::array<const char*, 3>, 4> kShown = {{{"errors", "failed/s:", "failed requests/s"},
                                                                        {"retries", "repeated/s:", "retries/s"},
                                                                        {"latency p50", "p50:", "ms"},
                                                                        {"latency p99", "p99:", "ms"}}};
  Value lanes = Value::array();
  for (const auto& [name, label, unit] : kShown)
    if (Value points = PointsOfLoad(record, label); !points.empty()) {
      const Value line = {{"unit", unit}, {"trial", std::move(points)}, {"control", PointsOfLoad(control, label)}};
      lanes.push_back({{"name", name}, {"lines", Value::array({line})}});
    }
  return lanes;
}

Value FaultSpans(const TrialRecord& record) {
  Value spans = Value::array();
  for (const model::FaultSpan& span : record.faults)
    spans.push_back({{"kind", span.kind},
                     {"victims", span.victims},
                     {"from_s", SecondsOf(record, record.trigger_begin, span.begin)},
                     {"to_s", SecondsOf(record, record.trigger_begin, span.end)}});
  return spans;
}

}  // namespace

std::optional<Value> LanesAnswer(const Snapshot& snapshot, const std::string& trial_id) {
  const auto trial =
      std::ranges::find(snapshot.trials, trial_id, [](const model::Trial& one) { return report::IdOf(one); });
  if (trial == snapshot.trials.end()) return std::nullopt;
  const auto campaign = store::Campaign::Open(snapshot.root, store::OpenMode::kRead);
  if (!campaign) return std::nullopt;
  const model::Trial* control = report::ControlOf(*trial, snapshot.trials);
  const auto own = (*campaign)->ReadTrialRecord(*trial);
  const auto other = control != nullptr ? (*campaign)->ReadTrialRecord(*control) : std::optional<TrialRecord>();
  if (!own || !other) return std::nullopt;
  const TrialRecord record = own->value_or(TrialRecord()), beside = other->value_or(TrialRecord());
  Value json = {
      {"from_s", -SecondsOf(record, 0, record.trigger_begin)},
      {"trigger_s", trial->trigger.IsNothing() ? 0 : SecondsOf(record, record.trigger_begin, record.trigger_end)},
      {"to_s", SecondsOf(record, record.trigger_begin, record.looks.size())},
      {"lanes", Lanes(snapshot.catalogue, record, beside)},
      {"load", LoadLanes(record, beside)}};
  if (!record.faults.empty()) json["faults"] = FaultSpans(record);
  if (control != nullptr) json["control"] = report::IdOf(*control);
  return json;
}

}  // namespace csnake::explorer
