#include "soak/diagnose/observed.h"

#include <algorithm>
#include <ranges>

#include "model/trials/log_lines.h"
#include "model/trials/node.h"

namespace csnake::soak {

using model::Action;
using model::Occurrence;
using model::StepKind;

namespace {

// Not each occurrence is unwound: the library leaves out frequent ones, and other programs are followed only at the end.
size_t StackOf(const model::Trace& trace, const Occurrence& occurrence) {
  const auto is_unwound = [&](const Occurrence& one) { return one.action == occurrence.action && one.stack != 0; };
  const std::span before(trace.occurrences.data(), &occurrence + 1);
  if (const auto last = std::ranges::find_last_if(before, is_unwound); !last.empty()) return last.front().stack;
  const auto later = std::ranges::find_if(trace.occurrences, is_unwound);
  return later == trace.occurrences.end() ? 0 : later->stack;
}

}  // namespace

std::span<const Occurrence> Observed::In(Period period) const {
  const auto begin = std::ranges::lower_bound(trace.occurrences, period.begin_ns, {}, &Occurrence::at_ns);
  return {begin, std::ranges::lower_bound(begin, trace.occurrences.end(), period.end_ns, {}, &Occurrence::at_ns)};
}

std::string WithoutNumber(std::string node) {
  node.erase(node.find_last_not_of("0123456789") + 1);
  return node;
}

Action InAnyNode(Action action) {
  action.node = WithoutNumber(std::move(action.node));
  action.peer = WithoutNumber(std::move(action.peer));
  return action;
}

bool IsTraffic(const Action& action) { return action.kind == StepKind::kSend || action.kind == StepKind::kReceive; }

bool InvolvesLoad(const Action& action) { return action.node == model::kLoadNode || action.peer == model::kLoadNode; }

bool IsEnding(const Action& action) {
  return action.kind == StepKind::kClose || (action.kind == StepKind::kExit && action.text != "exit 0");
}

bool IsFailure(const Action& action) {
  return IsEnding(action) || action.kind == StepKind::kError ||
         (action.kind == StepKind::kLog && model::PlaceInLog({action.text}).first == 0);
}

std::map<Action, double> RatesIn(const Observed& instance, Period period) {
  std::vector<double> counts(instance.trace.actions.size());
  for (const Occurrence& one : instance.In(period)) counts[one.action] += one.times;
  std::map<Action, double> rates;
  for (const auto& [action, count] : std::views::zip(instance.trace.actions, counts))
    if (count > 0) rates[InAnyNode(action)] += count / period.Seconds();
  return rates;
}

model::Step StepOf(const model::Trace& trace, const Occurrence& occurrence, int64_t begin_ns) {
  const Action& action = trace.ActionOf(occurrence);
  return {.kind = action.kind,
          .node = action.node,
          .peer = action.peer,
          .text = action.text,
          .at_ns = occurrence.at_ns - begin_ns,
          .age_ns = occurrence.age_ns,
          .sent = occurrence.sent,
          .received = occurrence.received,
          .times = occurrence.times,
          .lines = occurrence.line.empty() ? std::vector<std::string>() : std::vector{occurrence.line},
          .stack = trace.stacks[StackOf(trace, occurrence)]};
}

}  // namespace csnake::soak
