#include "soak/diagnose/compare.h"

#include <algorithm>
#include <utility>

#include "model/runs/activity.h"
#include "model/trials/node.h"
#include "soak/diagnose/functions.h"
#include "soak/diagnose/overload.h"
#include "soak/diagnose/rounds.h"
#include "soak/diagnose/waits.h"
#include "soak/judge/signs.h"

namespace csnake::soak {
namespace {

using model::Diagnosis;
using model::Shape;

constexpr size_t kMissingShown = 4;
constexpr int kCrowd = 10;  // So many attempts in one round are the load's, and not a recovery's.

// One recovery that fails again and again keeps its node busy and its peer waiting too, but that is not its cause.
bool IsOneRecovery(const model::Trace& trace, const Repeat* marker, const Diagnosis& diagnosis) {
  return marker != nullptr && marker->is_paced && !diagnosis.overlaps && IsFailure(trace.actions[marker->action]) &&
         marker->count < kCrowd * std::ssize(marker->bursts) && trace.actions[marker->action].node != model::kLoadNode;
}

std::string OverloadedNode(const Observed& failed, const Observed& twin, const Circumstances& circumstances,
                           const Diagnosis& diagnosis) {
  const std::string busy = circumstances.saturated.empty() ? BusyNode(failed, twin) : circumstances.saturated;
  const std::string queued = diagnosis.queue ? diagnosis.queue->node : "";
  return busy.empty() && !queued.empty() && MakesProgress(failed, twin, queued) ? queued : busy;
}

// A node that only logs its failures, and no longer gets anything from a peer, suffers from a wait. That is believed if a
// connection is half-open, or if the cure treats another server.
bool OnlyComplains(const Diagnosis& diagnosis, const std::string& node, bool has_half_open) {
  const auto is_own_line = [&](const model::Step& one) {
    return one.node == node && one.kind == model::StepKind::kLog;
  };
  const auto is_own_input = [&](const model::MissingActivity& one) {
    return one.step.node == node && one.step.kind == model::StepKind::kReceive;
  };
  const model::Remedy* const cure = diagnosis.Cure();
  return std::ranges::all_of(diagnosis.failing, is_own_line) && std::ranges::any_of(diagnosis.missing, is_own_input) &&
         (has_half_open || (cure != nullptr && !cure->node.empty() && cure->node != node));
}

// The load fails whenever a server is silent. So its own failures make a round only if the servers still answer.
bool HasRound(const model::Action& action, const Repeat& marker, const Diagnosis& diagnosis) {
  const bool is_silent = std::ranges::any_of(
      diagnosis.missing, [](const model::MissingActivity& one) { return one.step.kind == model::StepKind::kSend; });
  return !is_silent || (IsFailure(action) ? action.node != model::kLoadNode : !InvolvesLoad(action) && marker.is_paced);
}

// A failed instance may be observed for longer than its twin, which then cannot show a slower chore. So such steps make a
// round only together with a failure.
void ForgetPossibleChores(const model::Trace& trace, const Observed& twin, std::map<size_t, Repeat>& repeats) {
  if (std::ranges::none_of(repeats, [&](const auto& one) { return IsFailure(trace.actions[one.first]); }))
    std::erase_if(repeats, [&](const auto& one) { return one.second.period_ns > twin.steady.LengthNs(); });
}

void ForgetRound(Diagnosis& diagnosis) {
  diagnosis.healthy.clear();
  diagnosis.twin = model::Twin::kNone;
  diagnosis.departs = diagnosis.fails = std::nullopt;
  diagnosis.period_ns = diagnosis.rounds = 0;
  diagnosis.overlaps = false;
}

}  // namespace

void CompareWithTwins(const Observed& failed, const Observed& twin, std::span<const Recovery> recoveries,
                      const Circumstances& circumstances, Diagnosis& diagnosis) {
  const auto is_of_absent = [&](const model::Action& action) {
    return !circumstances.taken_away.empty() &&
           (action.node == circumstances.taken_away || action.peer == circumstances.taken_away);
  };
  ForgetRound(diagnosis);
  diagnosis.shape = Shape::kUnknown;
  diagnosis.node.clear();
  diagnosis.failing.clear();
  diagnosis.waits_for.clear();
  diagnosis.is_half_open = false;
  const std::map<model::Action, double> usual = RatesIn(twin, twin.steady);
  std::map<size_t, Repeat> repeats = RepeatsOf(failed, usual);
  std::erase_if(repeats, [&](const auto& one) { return is_of_absent(failed.trace.actions[one.first]); });
  ForgetPossibleChores(failed.trace, twin, repeats);
  const Repeat* const marker = Marker(failed.trace, repeats);
  if (marker != nullptr) AddRounds(failed, repeats, *marker, recoveries, usual, diagnosis);
  diagnosis.missing = MissingIn(failed, twin);
  std::erase_if(diagnosis.missing, [&](const auto& one) { return is_of_absent(ActionOf(one.step)); });
  diagnosis.queue = QueueOf(failed, twin);
  const std::string overloaded = OverloadedNode(failed, twin, circumstances, diagnosis);
  const std::string queued = diagnosis.queue ? diagnosis.queue->node : "";
  const auto link = HalfOpenLink(failed, diagnosis.missing);

  if (!circumstances.ended.empty())
    std::tie(diagnosis.shape, diagnosis.node) = std::pair(Shape::kEnded, circumstances.ended);
  else if (!overloaded.empty() && !IsOneRecovery(failed.trace, marker, diagnosis))
    std::tie(diagnosis.shape, diagnosis.node) = std::pair(Shape::kOverloaded, overloaded);
  else if (marker != nullptr && HasRound(failed.trace.actions[marker->action], *marker, diagnosis) &&
           !OnlyComplains(diagnosis, failed.trace.actions[marker->action].node, link.has_value()))
    std::tie(diagnosis.shape, diagnosis.node) = std::pair(Shape::kRepeats, failed.trace.actions[marker->action].node);
  else if (link)
    std::tie(diagnosis.shape, diagnosis.node, diagnosis.waits_for, diagnosis.is_half_open) =
        std::tuple(Shape::kWaits, link->first, link->second, true);
  else if (!queued.empty() || !diagnosis.missing.empty())
    std::tie(diagnosis.shape, diagnosis.node) =
        std::pair(Shape::kWaits, queued.empty() ? WaitingNode(failed, twin, diagnosis) : queued);

  if (diagnosis.shape == Shape::kEnded || diagnosis.shape == Shape::kWaits) {
    ForgetRound(diagnosis);
    AddLastSteps(failed, twin, diagnosis);
  }
  if (diagnosis.shape == Shape::kOverloaded)
    AddWaste(failed, diagnosis);
  else if (diagnosis.shape != Shape::kWaits || queued.empty() || diagnosis.is_half_open)
    diagnosis.queue.reset();
  diagnosis.functions = FunctionsOf(failed, twin, diagnosis);
  diagnosis.missing.resize(std::min(diagnosis.missing.size(), kMissingShown));
}

double StressShare(const Measures& measures, Span span) {
  const model::TrialRecord& record = measures.record();
  const model::Condition& condition = record.plan.setup.condition;
  const auto slowed = std::ranges::find(record.series, condition.slowed, &model::Series::fault);
  return slowed == record.series.end() ? 0
                                       : measures.Rate(*slowed, span) * static_cast<double>(condition.cost_ns) / 1e9;
}

// A check that a healthy recovery also meets for a while may begin the outage, but does not make the difference.
std::optional<model::Fault> FirstDifferingCheck(const model::TrialRecord& failed, const model::TrialRecord& twin) {
  const Measures down(failed), healthy(twin);
  std::optional<model::Fault> first;
  std::pair<bool, ptrdiff_t> earliest;
  for (const model::Series& series : failed.series) {
    if (IsWork(series.fault) || model::IsActivity(series.fault) ||
        Measures::Count(series, down.watch().Part(1, 2)) == 0 || Measures::Count(series, down.before()) > 0)
      continue;
    const auto other = std::ranges::find(twin.series, series.fault, &model::Series::fault);
    const auto occurs_in = [&](Span span) { return other != twin.series.end() && Measures::Count(*other, span) > 0; };
    if (occurs_in(healthy.watch().Part(1, 2))) continue;
    const std::pair place(occurs_in(healthy.watch()),
                          std::ranges::find_if(series.counts, std::identity()) - series.counts.begin());
    if (!first || place < earliest) std::tie(first, earliest) = std::pair(series.fault, place);
  }
  return first;
}

}  // namespace csnake::soak
