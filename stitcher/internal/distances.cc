#include "stitcher/internal/distances.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace csnake::stitcher {
namespace {

constexpr int kFar = std::numeric_limits<int>::max();
constexpr uint32_t kNone = std::numeric_limits<uint32_t>::max();

}  // namespace

Distances::Distances(const LinkGraph& graph, const Scope& scope)
    : graph_(graph), scope_(scope), nodes_(graph.faults.size()) {
  for (uint32_t arc = 0; arc < graph.arcs.size(); ++arc)
    for (uint32_t lane = graph.arcs[arc].lanes_begin; lane < graph.arcs[arc].lanes_end; ++lane) {
      if (scope.open_below[lane] == 0) continue;
      const Step& step = steps_[kForwards].emplace_back(StepOf(arc, lane));
      ++nodes_[step.from].size[kForwards];
      ++nodes_[step.to].size[kBackwards];
    }
  steps_[kBackwards] = steps_[kForwards];
  std::ranges::sort(steps_[kBackwards], {}, [](const Step& step) { return uint64_t{step.to} << 32 | step.workload; });
  Node sums;
  for (size_t fault = 0; fault < nodes_.size(); ++fault) {
    Node& node = nodes_[fault];
    node.begin = sums.begin;
    node.arriving = sums.arriving;
    node.leaving = sums.leaving;
    for (const Direction direction : {kForwards, kBackwards}) sums.begin[direction] += node.size[direction];
    sums.arriving += static_cast<uint32_t>(graph.junctions[fault].in.size());
    sums.leaving += static_cast<uint32_t>(graph.junctions[fault].out.size());
  }
  arrivals_.resize(sums.arriving);
  departed_.resize(sums.leaving);
}

Distances::Step Distances::StepOf(uint32_t arc, uint32_t lane) const {
  const Lane& known = graph_.lanes[lane];
  return {arc,
          scope_.open_below[lane],
          known.from,
          known.to,
          known.out,
          known.in,
          graph_.junctions[known.to].in[known.in].workload};
}

std::span<const Distances::Step> Distances::StepsOf(uint32_t fault, Direction direction) const {
  return std::span(steps_[direction]).subspan(nodes_[fault].begin[direction], nodes_[fault].size[direction]);
}

Distances::Node& Distances::NodeOf(uint32_t fault) {
  Node& node = nodes_[fault];
  if (std::exchange(node.turn, turn_) == turn_) return node;
  node.reached = {};
  node.all_into = false;
  node.last_into = kNone;
  return node;
}

void Distances::Reach(uint32_t fault, Direction direction) {
  Node& node = NodeOf(fault);
  if (std::exchange(node.reached[direction], true)) return;
  fronts_[direction].faults.push_back(fault);
  fronts_[direction].cost += node.size[direction];
  met_ = met_ || (node.reached[kForwards] && node.reached[kBackwards]);
}

void Distances::Begin() {
  length_ = 0;
  ++turn_;
  forward_steps_.clear();
  own_ports_.clear();
  fronts_ = {};
  Reach(scope_.start, kBackwards);
  NodeOf(scope_.start).reached[kForwards] = true;
  met_ = false;
  for (uint32_t arc = graph_.arcs_begin[scope_.start]; arc < graph_.arcs_begin[scope_.start + 1]; ++arc)
    for (uint32_t lane = graph_.arcs[arc].lanes_begin; lane < graph_.arcs[arc].lanes_end; ++lane) {
      if (!scope_.IsOpen(lane, graph_.lanes[lane])) continue;
      Follow(StepOf(arc, lane));
      own_ports_.push_back(graph_.lanes[lane].out);
    }
  std::ranges::sort(own_ports_);
  own_ports_.erase(std::ranges::unique(own_ports_).begin(), own_ports_.end());
}

void Distances::Follow(const Step& step) {
  const auto index = static_cast<uint32_t>(forward_steps_.size());
  forward_steps_.push_back({step, std::exchange(NodeOf(step.to).last_into, index)});
  met_ = met_ || step.to == scope_.start;
  Reach(step.to, kForwards);
}

void Distances::Forwards() {
  for (const uint32_t fault : std::exchange(fronts_[kForwards], {}).faults)
    for (const Step& step : StepsOf(fault, kForwards))
      if (IsOpen(step)) Follow(step);
}

void Distances::Backwards() {
  for (const uint32_t fault : std::exchange(fronts_[kBackwards], {}).faults) {
    NodeOf(fault).all_into = true;
    for (const Step& step : StepsOf(fault, kBackwards))
      if (IsOpen(step)) Reach(step.from, kBackwards);
  }
}

bool Distances::Lengthen() {
  ++round_;
  if (++length_ > 1) fronts_[kForwards].cost <= fronts_[kBackwards].cost ? Forwards() : Backwards();
  if (met_) Measure();
  return met_ || (!fronts_[kForwards].faults.empty() && !fronts_[kBackwards].faults.empty());
}

// The open ones. Where a `workload` is given, steps of others may be left out.
void Distances::ForEachInto(uint32_t fault, uint32_t workload, const auto& visit) {
  const Node& node = NodeOf(fault);
  for (uint32_t at = node.last_into; at != kNone; at = forward_steps_[at].before)
    if (!node.all_into || forward_steps_[at].step.from == scope_.start) visit(forward_steps_[at].step);
  if (!node.all_into) return;
  std::span<const Step> steps = StepsOf(fault, kBackwards);
  if (workload != 0) steps = std::ranges::equal_range(steps, workload, {}, &Step::workload);
  for (const Step& step : steps)
    if (IsOpen(step) && IsOnCycle(step.from)) visit(step);
}

// `distance` is that from the end of the step.
void Distances::StepBack(const Step& step, int distance) {
  Node& node = nodes_[step.from];
  if (std::exchange(node.round, round_) != round_) node.last_exit = node.sorted = kNone;
  const auto index = static_cast<uint32_t>(exits_.size());
  exits_.push_back({{step.arc, distance}, std::exchange(node.last_exit, index)});
  if (step.from != scope_.start && std::exchange(departed_[node.leaving + step.out], round_) != round_)
    departures_.push_back({step.from, step.out, distance + 1});
}

// Of the faults that the backward search reached last, only those may be that the other has reached, too.
bool Distances::IsOnCycle(uint32_t fault) {
  const Node& node = NodeOf(fault);
  return node.reached[kForwards] || node.all_into;
}

void Distances::StepBackFromStart() {
  const Junction& junction = graph_.junctions[scope_.start];
  ForEachInto(scope_.start, 0, [&](const Step& step) {
    Arrival& arrival = arrivals_[nodes_[scope_.start].arriving + step.in];
    const auto closes = [&](uint32_t out) { return scope_.Allows(junction.Between(step.in, out)); };
    if (arrival.round != round_) arrival = {round_, kNone, std::ranges::any_of(own_ports_, closes) ? 0 : kFar};
    if (arrival.distance == 0) StepBack(step, 0);
  });
}

// Breadth first, backwards.
void Distances::Measure() {
  departures_.clear();
  exits_.clear();
  onward_.clear();
  StepBackFromStart();
  for (uint32_t index = 0; index < departures_.size() && departures_[index].distance < length_; ++index) {
    const Departure departure = departures_[index];
    const Junction& junction = graph_.junctions[departure.fault];
    ForEachInto(departure.fault, junction.out[departure.out].workload, [&](const Step& step) {
      Arrival& arrival = arrivals_[nodes_[departure.fault].arriving + step.in];
      if (arrival.round != round_ && scope_.Allows(junction.Between(step.in, departure.out)))
        arrival = {round_, index, departure.distance};
      if (arrival.round == round_ && arrival.departure == index) StepBack(step, departure.distance);
    });
  }
}

std::span<const Distances::Onward> Distances::OnwardFrom(uint32_t fault) {
  Node& node = nodes_[fault];
  if (node.round != round_) return {};
  if (node.sorted != kNone) return onward_[node.sorted];
  node.sorted = static_cast<uint32_t>(onward_.size());
  std::vector<Onward>& onward = onward_.emplace_back();
  for (uint32_t at = node.last_exit; at != kNone; at = exits_[at].before) onward.push_back(exits_[at].onward);
  std::ranges::sort(onward, {}, [](const Onward& one) { return std::pair(one.arc, one.distance); });
  onward.erase(std::ranges::unique(onward, {}, &Onward::arc).begin(), onward.end());
  return onward;
}

int Distances::From(uint32_t fault, uint32_t in) const {
  const Arrival& arrival = arrivals_[nodes_[fault].arriving + in];
  return arrival.round == round_ ? arrival.distance : kFar;
}

}  // namespace csnake::stitcher
