#include "soak/diagnose/waits.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <tuple>

#include "model/trials/node.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Action;
using model::MissingActivity;
using model::Occurrence;
using model::StepKind;

constexpr size_t kLastSteps = 8;

// What an instance does all through a period: in each of its thirds.
std::map<Action, MissingActivity> SteadyIn(const Observed& instance, Period period) {
  std::map<size_t, std::pair<std::set<int64_t>, double>> seen;
  std::map<size_t, const Occurrence*> last;
  for (const Occurrence& one : instance.In(period)) {
    auto& [thirds, amount] = seen[one.action];
    thirds.insert(3 * (one.at_ns - period.begin_ns) / period.LengthNs());
    amount += IsTraffic(instance.trace.ActionOf(one)) ? static_cast<double>(one.sent + one.received) : one.times;
    last[one.action] = &one;
  }
  std::map<Action, MissingActivity> steady;
  for (const auto& [action, what] : seen)
    if (what.first.size() == 3)
      steady[instance.trace.actions[action]] = {StepOf(instance.trace, *last[action], last[action]->at_ns),
                                                what.second / period.Seconds()};
  return steady;
}

std::map<Action, int64_t> LastTimes(const Observed& instance, int64_t end_ns) {
  std::vector<int64_t> times(instance.trace.actions.size(), -1);
  for (const Occurrence& one : instance.In({0, end_ns})) times[one.action] = one.at_ns;
  std::map<Action, int64_t> last;
  for (const auto& [action, at_ns] : std::views::zip(instance.trace.actions, times))
    if (at_ns >= 0) last[action] = at_ns;
  return last;
}

}  // namespace

std::vector<MissingActivity> MissingIn(const Observed& failed, const Observed& twin) {
  const std::map<Action, int64_t> last = LastTimes(failed, failed.watch.end_ns);
  const int64_t late_ns = failed.watch.LaterHalf().begin_ns;
  std::vector<MissingActivity> missing;
  for (auto& [action, activity] : SteadyIn(twin, twin.steady)) {
    const auto own = last.find(action);
    // Another node of a cluster may have this role in the twin.
    if (own != last.end() ? own->second >= late_ns : InAnyNode(action) != action) continue;
    if (own != last.end()) activity.last_ns = own->second - failed.trigger_ns;
    missing.push_back(std::move(activity));
  }
  std::ranges::stable_sort(missing, {}, [](const MissingActivity& one) {
    return std::tuple(InvolvesLoad(ActionOf(one.step)), one.step.kind != StepKind::kSend,
                      one.last_ns.value_or(INT64_MAX));
  });
  return missing;
}

// A link whose traffic is seen has to be among what has stopped, because one that was always idle is harmless.
std::optional<std::pair<std::string, std::string>> HalfOpenLink(const Observed& failed,
                                                                std::span<const MissingActivity> missing) {
  if (failed.samples.empty()) return std::nullopt;
  const auto& links = failed.samples.back().half_open;
  for (const MissingActivity& one : missing)
    for (const auto& link : {std::pair(one.step.node, one.step.peer), std::pair(one.step.peer, one.step.node)})
      if (links.contains(link)) return link;
  for (const auto& link : links)
    if (std::ranges::none_of(failed.trace.actions, [&](const Action& one) {
          return one.node == link.first && one.kind == StepKind::kConnect;
        }))
      return link;
  return std::nullopt;
}

// The experiment decides first. Where both ends of a link fall silent, a node that has seen its connection end is the one to
// open the next.
std::string WaitingNode(const Observed& failed, const Observed& twin, const model::Diagnosis& diagnosis) {
  std::map<std::string, double> steady, stopped;
  for (const auto& [action, activity] : SteadyIn(twin, twin.steady)) steady[action.node] += IsTraffic(action) ? 1 : 0;
  for (const MissingActivity& one : diagnosis.missing) stopped[one.step.node] += IsTraffic(ActionOf(one.step)) ? 1 : 0;
  std::set<std::string> openers, disconnected;
  for (const Occurrence& one : failed.In({0, failed.watch.end_ns})) {
    const Action& action = failed.trace.ActionOf(one);
    if (action.kind == StepKind::kConnect) {
      openers.insert(action.node);
      disconnected.erase(action.node);
    } else if (one.subject != 0 && !IsTraffic(action) && action.kind != StepKind::kAccept &&
               openers.contains(action.node)) {
      disconnected.insert(action.node);
    }
  }
  const int64_t late_ns = failed.watch.LaterHalf().begin_ns;
  for (const Occurrence& one : failed.In({late_ns, failed.watch.end_ns}))
    if (failed.trace.ActionOf(one).kind == StepKind::kConnect) disconnected.erase(failed.trace.ActionOf(one).node);
  const model::Remedy* const cure = diagnosis.Cure();
  if (cure != nullptr && stopped.contains(cure->node) && cure->kind != model::RemedyKind::kReset) return cure->node;
  return std::ranges::max_element(stopped, {},
                                  [&](const auto& named) {
                                    const auto& [node, count] = named;
                                    return std::tuple(disconnected.contains(node) && count > 0,
                                                      node != model::kLoadNode, count / std::max(1.0, steady[node]));
                                  })
      ->first;
}

void AddLastSteps(const Observed& failed, const Observed& twin, model::Diagnosis& diagnosis) {
  // What the node still does, and a healthy one does too, is a chore.
  const std::map<Action, double> usual = RatesIn(twin, twin.steady);
  std::set<size_t> left_out;
  for (const Occurrence& one : failed.In(failed.watch.LaterHalf()))
    if (diagnosis.shape == model::Shape::kWaits || usual.contains(InAnyNode(failed.trace.ActionOf(one))))
      left_out.insert(one.action);
  // Nor has its work with a peer stopped if some of that goes on.
  std::set<std::string> served;
  for (const size_t number : left_out)
    if (const Action& action = failed.trace.actions[number]; action.node == diagnosis.node && !action.peer.empty())
      served.insert(action.peer);
  // The last traffic of a node that waits may lie before the trigger. That of one which has ended says nothing.
  const auto is_telling = [&](const Occurrence& one) {
    const Action& action = failed.trace.ActionOf(one);
    const bool is_routine = usual.contains(InAnyNode(action));
    // What comes later than the twin was observed may be a slow chore, unless it is a failure.
    if (diagnosis.shape == model::Shape::kWaits && !IsFailure(action) &&
        one.at_ns - failed.watch.begin_ns > twin.watch.LengthNs())
      return false;
    return action.node == diagnosis.node && !served.contains(action.peer) &&
           (one.at_ns >= failed.trigger_ns || is_routine) &&
           (diagnosis.shape == model::Shape::kWaits || !is_routine || action.kind == StepKind::kLog);
  };
  std::vector<const Occurrence*> last;
  for (const Occurrence& one : failed.In({0, failed.watch.end_ns}) | std::views::reverse)
    if (last.size() < kLastSteps && is_telling(one) && left_out.insert(one.action).second)
      last.insert(last.begin(), &one);
  diagnosis.failing.clear();
  for (const Occurrence* one : last) {
    diagnosis.failing.push_back(StepOf(failed.trace, *one, last.front()->at_ns));
    diagnosis.failing.back().is_shared = usual.contains(InAnyNode(failed.trace.ActionOf(*one)));
  }
  if (!last.empty()) diagnosis.fails = last.size() - 1;
  // A node that leaves its own queue unread, or has no connection to its peer, does not wait for that peer.
  if (diagnosis.shape != model::Shape::kWaits || (diagnosis.queue && diagnosis.queue->node == diagnosis.node) ||
      failed.samples.empty())
    return;
  const auto& links = failed.samples.back().links;
  for (const MissingActivity& one : diagnosis.missing)
    if (diagnosis.waits_for.empty() && one.step.node == diagnosis.node && one.step.kind == StepKind::kReceive &&
        one.step.peer != one.step.node &&
        (links.contains({one.step.node, one.step.peer}) || links.contains({one.step.peer, one.step.node})))
      diagnosis.waits_for = one.step.peer;
  if (diagnosis.waits_for.empty())
    std::ranges::stable_partition(diagnosis.missing,
                                  [&](const MissingActivity& one) { return one.step.node == diagnosis.node; });
}

}  // namespace csnake::soak
