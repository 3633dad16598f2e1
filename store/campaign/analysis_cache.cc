#include "store/campaign/analysis_cache.h"

#include <algorithm>
#include <ranges>
#include <unordered_map>

#include "model/image.h"
#include "model/runs/flat_map.h"
#include "store/campaign/convert.h"
#include "store/campaign/internal/cache_file.h"
#include "store/upgrade/campaign.h"

namespace csnake::store {
namespace {

using model::ImageReader;
using model::ImageWriter;

constexpr std::string_view kMark = "csnake analysis 1\n";

std::string PathOf(const std::string& project_root) { return project_root + "/.csnake/analysis"; }

// Field by field, without the padding between them: the same analysis gives the same bytes.
void FaultFields(auto& fault, auto& image) { image(fault.site, fault.kind, fault.value); }

void PlainFields(auto& edge, auto& image) {
  FaultFields(edge.cause, image);
  FaultFields(edge.effect, image);
  image(edge.type, edge.dose, edge.injected_runs, edge.injected_with, edge.plain_runs, edge.plain_with,
        edge.injected_mean, edge.plain_mean, edge.q, edge.gain, edge.grown, edge.not_by, edge.goes_on, edge.tipping);
}

void ContextFields(auto& context, auto& image) { image(context.callers, context.states, context.complete); }

void CycleFields(auto& cycle, auto& image) {
  image(cycle.fingerprint, cycle.edges, cycle.needs, cycle.decided, cycle.gain, cycle.verdict, cycle.reason,
        cycle.doubt);
}

void CountFields(auto& analysis, auto& image) {
  image(analysis.tests, analysis.experiments, analysis.runs, analysis.unstable_terms, analysis.findings.complete);
}

// Names and states recur, so each has a number, and its first number is followed by its value.
class Writer {
 public:
  std::string Write(const StoredAnalysis& analysis) {
    const model::Findings& findings = analysis.findings;
    constexpr size_t kBytesEachEdge = 256;  // More than most take; pages that stay untouched cost nothing.
    image_.bytes().reserve(kBytesEachEdge * findings.edges.size());
    CountFields(analysis, image_);
    PutAll(findings.edges);
    PutAll(findings.cycles);
    PutAll(findings.clusters);
    return std::move(image_.bytes());
  }

 private:
  void PutAll(const auto& values) {
    image_(values.size());
    for (const auto& value : values) Put(value);
  }

  // Whether it is new.
  bool PutNumber(auto& numbers, const auto& value) {
    const auto [at, is_new] = numbers.try_emplace(value, static_cast<uint32_t>(numbers.size()));
    last_number_ = at->second;
    image_(last_number_);
    return is_new;
  }

  void Put(const model::Fault& fault) { FaultFields(fault, image_); }
  void Put(const model::ContextStates& context) { ContextFields(context, image_); }
  void Put(const model::Cycle& cycle) { CycleFields(cycle, image_); }
  void Put(const model::States& states) {
    if (const auto known = by_address_.find(&states.all()); known != by_address_.end()) {
      image_(known->second);
      return;
    }
    const bool is_new = PutNumber(states_, states);
    by_address_.emplace(&states.all(), last_number_);
    if (is_new) PutAll(states);
  }
  void Put(const model::Mediator& mediator) {
    Put(mediator.fault);
    Put(mediator.states);
  }
  void Put(const model::Edge& edge) {
    PlainFields(edge, image_);
    if (PutNumber(workloads_, edge.workload)) image_(edge.workload);
    Put(edge.cause_states);
    Put(edge.effect_states);
    PutAll(edge.mediators);
  }
  void Put(const model::Cluster& cluster) {
    image_(cluster.id, cluster.cycles);
    PutAll(cluster.loops);
  }

  ImageWriter image_;
  model::FlatMap<std::string_view, uint32_t, std::hash<std::string_view>> workloads_;
  std::unordered_map<model::States, uint32_t, model::StatesHash> states_;
  model::FlatMap<const void*, uint32_t> by_address_;  // Of the states; it spares looking at them.
  uint32_t last_number_ = 0;
};

class Loader {
 public:
  explicit Loader(std::string_view bytes) : image_(bytes) {}

  bool Read(StoredAnalysis& analysis) {
    model::Findings& findings = analysis.findings;
    CountFields(analysis, image_);
    TakeAll(findings.edges);
    TakeAll(findings.cycles);
    TakeAll(findings.clusters);
    return numbered_ && image_.IsAtEnd();
  }

 private:
  template <typename T>
  void TakeAll(std::vector<T>& values) {
    const size_t count = image_.Count();
    values.reserve(count);
    while (values.size() < count && image_.good()) Take(values.emplace_back());
  }

  template <typename T>
  void TakeNumbered(std::vector<T>& known, T& value, const auto& take_new) {
    uint32_t number = 0;
    image_(number);
    if (number == known.size()) take_new(known.emplace_back());
    numbered_ = numbered_ && number < known.size();
    if (numbered_) value = known[number];
  }

  void Take(model::Fault& fault) { FaultFields(fault, image_); }
  void Take(model::ContextStates& context) { ContextFields(context, image_); }
  void Take(model::Cycle& cycle) { CycleFields(cycle, image_); }
  void Take(model::States& states) {
    TakeNumbered(states_, states, [this](model::States& fresh) {
      model::States::Contexts contexts;
      TakeAll(contexts);
      fresh = std::move(contexts);
    });
  }
  void Take(model::Mediator& mediator) {
    Take(mediator.fault);
    Take(mediator.states);
  }
  void Take(model::Edge& edge) {
    PlainFields(edge, image_);
    TakeNumbered(workloads_, edge.workload, [this](std::string& fresh) { image_(fresh); });
    Take(edge.cause_states);
    Take(edge.effect_states);
    TakeAll(edge.mediators);
  }
  void Take(model::Cluster& cluster) {
    image_(cluster.id, cluster.cycles);
    TakeAll(cluster.loops);
  }

  ImageReader image_;
  bool numbered_ = true;
  std::vector<std::string> workloads_;
  std::vector<model::States> states_;
};

bool Below(const std::vector<size_t>& indices, size_t end) {
  return !indices.empty() && std::ranges::all_of(indices, [end](size_t index) { return index < end; });
}

bool HasValidIndices(const model::Findings& findings) {
  return std::ranges::all_of(findings.cycles,
                             [&](const model::Cycle& cycle) { return Below(cycle.edges, findings.edges.size()); }) &&
         std::ranges::all_of(findings.clusters,
                             [&](const model::Cluster& one) { return Below(one.cycles, findings.cycles.size()); });
}

}  // namespace

std::optional<StoredAnalysis> ReadAnalysis(const std::string& project_root, const std::string& key) {
  const auto bytes = ReadCache(PathOf(project_root), kMark, key);
  StoredAnalysis analysis;
  if (!bytes || !Loader(*bytes).Read(analysis) || !HasValidIndices(analysis.findings)) return std::nullopt;
  return analysis;
}

bool IsAnalysisDamaged(const std::string& project_root) {
  if (MatchesChecksum(PathOf(project_root), kMark)) return false;
  const auto file = ReadBytes(PathOf(project_root));
  return file && !IsUnmarkedAnalysis(*file);
}

void WriteAnalysis(const std::string& project_root, const std::string& key, const StoredAnalysis& analysis) {
  WriteCache(PathOf(project_root), kMark, key, Writer().Write(analysis));
}

}  // namespace csnake::store
