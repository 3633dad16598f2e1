#include "soak/diagnose/overload.h"

#include <algorithm>
#include <array>
#include <functional>
#include <set>

#include "model/trials/node.h"

namespace csnake::soak {
namespace {

using model::InstanceSample;
using model::NodeSample;
using model::Queue;
using model::StepKind;
using Reading = std::function<double(const InstanceSample&)>;

constexpr double kFarLonger = 3;
constexpr double kStaysAbove = 0.7;  // Of its first length. A queue that is bounded by timeouts wavers.
constexpr double kBusyCores = 0.5, kBusier = 1.2, kGoodPart = 0.2;

struct Place {
  Queue::Kind kind;
  double NodeSample::* length;
  double least;  // A healthy node has so much now and then.
};
constexpr std::array<Place, 3> kPlaces = {{{Queue::Kind::kBacklog, &NodeSample::backlog, 3},
                                           {Queue::Kind::kUnread, &NodeSample::unread, 2048},
                                           {Queue::Kind::kConnections, &NodeSample::connections, 20}}};

std::optional<Queue> Measured(const Observed& failed, const Observed& twin, Queue queue, double least,
                              const Reading& read) {
  for (const InstanceSample& sample : twin.samples)
    queue.usual += read(sample) / static_cast<double>(twin.samples.size());
  queue.first = read(failed.samples.front());
  queue.last = read(failed.samples.back());
  const bool is_long =
      std::ranges::all_of(std::span(failed.samples).subspan(failed.samples.size() / 2),
                          [&](auto& sample) { return read(sample) > std::max(least, kFarLonger * queue.usual); });
  return is_long && queue.last >= kStaysAbove * queue.first ? std::optional(queue) : std::nullopt;
}

double Of(const InstanceSample& sample, const std::string& node, auto NodeSample::* member) {
  const auto found = sample.nodes.find(node);
  return found == sample.nodes.end() ? 0 : static_cast<double>(found->second.*member);
}

double CoresOf(const Observed& instance, const std::string& node) {
  if (instance.samples.size() < 2) return 0;
  const InstanceSample &first = instance.samples.front(), &last = instance.samples.back();
  return (Of(last, node, &NodeSample::cpu_ns) - Of(first, node, &NodeSample::cpu_ns)) /
         static_cast<double>(last.at_ns - first.at_ns);
}

double PaceOf(const Observed& instance, Period period, const std::string& node) {
  double steps = 0;
  for (const model::Occurrence& one : instance.In(period))
    if (const model::Action& action = instance.trace.ActionOf(one);
        action.node == node && (action.kind == StepKind::kSend || action.kind == StepKind::kLog))
      steps += one.times;
  return steps / period.Seconds();
}

}  // namespace

std::optional<Queue> QueueOf(const Observed& failed, const Observed& twin) {
  if (failed.samples.empty() || twin.samples.empty()) return std::nullopt;
  for (const Place& place : kPlaces) {
    std::optional<Queue> longest;
    for (const auto& [node, last] : failed.samples.back().nodes) {
      if (node == model::kLoadNode) continue;
      const auto queue = Measured(failed, twin, {place.kind, node}, place.least,
                                  [&](const InstanceSample& sample) { return Of(sample, node, place.length); });
      if (queue && (!longest || queue->last > longest->last)) longest = queue;
    }
    if (longest) return longest;
  }
  for (const auto& [name, last] : failed.samples.back().signals) {
    const auto read = [&](const InstanceSample& sample) {
      return sample.signals.contains(name) ? sample.signals.at(name) : 0;
    };
    if (auto queue = Measured(failed, twin, {.kind = Queue::Kind::kSignal, .name = name}, 0, read)) return queue;
  }
  return std::nullopt;
}

std::string BusyNode(const Observed& failed, const Observed& twin) {
  std::string busiest;
  double most = kBusyCores;
  if (failed.samples.empty()) return busiest;
  for (const auto& [node, last] : failed.samples.back().nodes)
    if (const double cores = CoresOf(failed, node);
        node != model::kLoadNode && cores > most && cores > kBusier * CoresOf(twin, node))
      std::tie(busiest, most) = std::pair(node, cores);
  return busiest;
}

bool MakesProgress(const Observed& failed, const Observed& twin, const std::string& node) {
  return PaceOf(failed, failed.watch.LaterHalf(), node) > kGoodPart * PaceOf(twin, twin.steady, node);
}

void AddWaste(const Observed& failed, model::Diagnosis& diagnosis) {
  std::set<uint64_t> given_up, served, wasted;
  const int64_t late_ns = failed.watch.LaterHalf().begin_ns;
  for (const model::Occurrence& one : failed.In(failed.watch)) {
    const model::Action& action = failed.trace.ActionOf(one);
    if (action.kind == StepKind::kClose && action.text == model::kUnanswered) given_up.insert(one.subject);
    if (action.node != diagnosis.node || one.at_ns < late_ns) continue;
    if (action.kind == StepKind::kAccept) served.insert(one.subject);
    if (served.contains(one.subject) && given_up.contains(one.subject) &&
        (IsTraffic(action) || action.kind == StepKind::kAccept))
      wasted.insert(one.subject);
  }
  diagnosis.wasted = static_cast<int>(wasted.size());
  diagnosis.wasted_of = static_cast<int>(served.size());
}

}  // namespace csnake::soak
