#include "report/formats/trace.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <nlohmann/json.hpp>

#include "report/formats/json_parts.h"
#include "report/text/condition.h"
#include "report/text/outage.h"
#include "report/text/story.h"

namespace csnake::report {
namespace {

using Json = nlohmann::ordered_json;

// Of the format: time is in microseconds.
double Microseconds(int64_t ns) { return static_cast<double>(ns) / 1e3; }

class Trace {
 public:
  explicit Trace(const std::string& name) { AddName("process_name", 0, name); }

  void AddTrack(int thread, const std::string& name) { AddName("thread_name", thread, name); }
  void AddSlice(int thread, const std::string& name, int64_t begin_ns, int64_t length_ns,
                Json arguments = Json::object()) {
    AddEvent("X", name, "csnake", thread,
             {{"ts", Microseconds(begin_ns)},
              {"dur", Microseconds(std::max<int64_t>(length_ns, 1000))},
              {"args", std::move(arguments)}});
  }
  void AddCount(const std::string& name, int64_t at_ns, double per_second) {
    AddEvent("C", name, "csnake", 0, {{"ts", Microseconds(at_ns)}, {"args", {{"per second", per_second}}}});
  }
  std::string ToText() const { return JsonText({{"displayTimeUnit", "ms"}, {"traceEvents", events_}}) + "\n"; }

 private:
  static constexpr int kProcess = 1;
  void AddName(const char* what, int thread, const std::string& name) {
    AddEvent("M", what, "__metadata", thread, {{"ts", 0}, {"args", {{"name", name}}}});
  }
  void AddEvent(const char* phase, const std::string& name, const char* category, int thread, const Json& rest) {
    events_.push_back({{"ph", phase}, {"name", name}, {"cat", category}, {"pid", kProcess}, {"tid", thread}});
    events_.back().update(rest);
  }
  Json events_ = Json::array();
};

// Counts of a site over all of its calling contexts. Their windows may differ in length; the longest holds the others.
struct Counts {
  int64_t window_ns = 0;
  std::array<double, model::Timeline::kWindows> counts{};

  void Add(const model::Timeline& timeline) {
    if (timeline.window_ns <= 0) return;
    if (timeline.window_ns > window_ns) {
      const Counts before = *this;
      *this = {.window_ns = timeline.window_ns};
      for (size_t i = 0; i < before.counts.size(); ++i)
        AddAt(static_cast<int64_t>(i) * before.window_ns, before.counts[i]);
    }
    for (size_t i = 0; i < timeline.counts.size(); ++i)
      AddAt(static_cast<int64_t>(i) * timeline.window_ns, timeline.counts[i]);
  }

 private:
  void AddAt(int64_t at_ns, double count) {
    counts[std::min(counts.size() - 1, static_cast<size_t>(at_ns / window_ns))] += count;
  }
};

std::map<model::Fault, Counts> CountsOf(const model::Catalogue& catalogue, const model::Run& run) {
  std::map<model::Fault, Counts> counts;
  for (const auto& [key, observation] : run.observations)
    if (const model::Site* site = catalogue.Find(key.site); site && site->kind != model::Kind::kBranch)
      counts[{key.site, site->kind, key.value}].Add(observation.timeline);
  return counts;
}

}  // namespace

std::string ToTrace(const model::Catalogue& catalogue, const model::Run& run) {
  Trace trace(run.workload + (run.fault ? ", with " + Describe(catalogue, *run.fault) : ", without a fault"));
  trace.AddTrack(1, "test");
  trace.AddSlice(1, "body of the test", run.start_ns, run.body_ns, {{"ending", model::ToName(run.ending)}});
  if (run.injection.fired > 0) {
    trace.AddTrack(2, "injected");
    trace.AddSlice(2, Describe(catalogue, *run.fault), run.injection.first_ns,
                   run.injection.last_ns - run.injection.first_ns,
                   {{"times", run.injection.fired}, {"slept ms", static_cast<double>(run.injection.slept_ns) / 1e6}});
  }
  for (const auto& [fault, counts] : CountsOf(catalogue, run)) {
    if (counts.window_ns == 0) continue;
    for (size_t i = 0; i < counts.counts.size(); ++i)
      trace.AddCount(Describe(catalogue, fault), static_cast<int64_t>(i) * counts.window_ns,
                     counts.counts[i] * 1e9 / static_cast<double>(counts.window_ns));
  }
  return trace.ToText();
}

std::string ToTrace(const model::Catalogue& catalogue, const model::Confirmation& outage) {
  const auto name = [&](const model::Fault& fault) { return Describe(catalogue, fault); };
  const model::Course course = outage.course;
  Trace trace(NameOf(catalogue, outage.setup));
  trace.AddTrack(1, "trigger");
  trace.AddSlice(1, NameOf(outage.trigger, name), course.trigger_begin * course.window_ns,
                 (course.trigger_end - course.trigger_begin) * course.window_ns);
  for (const model::RateLine& rate : course.rates)
    for (size_t i = 0; i < rate.per_second.size(); ++i)
      trace.AddCount(rate.fault ? name(*rate.fault) : "sign of health", static_cast<int64_t>(i) * course.window_ns,
                     rate.per_second[i]);
  return trace.ToText();
}

}  // namespace csnake::report
