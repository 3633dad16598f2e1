#include "fca/strikes/explain.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <ranges>
#include <regex>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

namespace csnake::fca {
namespace {

using model::BranchCount;
using model::HeldWatch;
using model::Step;
using model::StepKind;
using Why = model::NamedFunction::Why;

constexpr size_t kStepsMax = 120, kMissingNamed = 2, kLastSteps = 12;
constexpr int64_t kBurstGapNs = 5'000'000;
constexpr double kSecondNs = 1e9;

// A step with what decides its part in the round.
struct Placed {
  Step step;
  bool departs = false;
  bool departs_from_own = false;  // The same node took the other outcome in the control.
  bool is_new_to_recoveries = false;
  bool is_busy = false;
  bool leads_to_trouble = false;
  bool could_reconnect = false;  // Of a wait.
  int64_t onset_ns = 0;          // When it was first taken after the event.
  uint64_t hits = 0;
};

// The answer of a logging macro, such as a rate limit, decides nothing but a line of the log.
bool AsksLogger(const std::string& condition) {
  static const std::regex kMacro(R"(^!?[A-Z_]*LOG[A-Z_]*\()");
  return std::regex_search(condition, kMacro);
}

// A burst is what one node does without a wait.
bool AreOfOneBurst(const Placed& one, const Placed& next) {
  return one.step.node == next.step.node && next.step.at_ns - one.step.at_ns < kBurstGapNs;
}

// A departure that leads to nothing but steady work is a side effect.
void DropIdleBursts(std::vector<Placed>& steps) {
  std::ranges::stable_sort(steps, {}, [](const Placed& one) { return one.step.at_ns; });
  std::vector<Placed> kept;
  for (const auto burst : steps | std::views::chunk_by(AreOfOneBurst))
    if (!std::ranges::all_of(burst, &Placed::is_busy)) kept.append_range(burst);
  if (!kept.empty()) steps = std::move(kept);
}

// A step that the first rounds lack is an effect of the repetition, such as a logger's rate limit, and not its cause.
void DropLateSteps(int64_t period_ns, std::vector<Placed>& steps) {
  auto onsets = steps | std::views::transform(&Placed::onset_ns) | std::ranges::to<std::vector>();
  std::ranges::sort(onsets);
  std::erase_if(steps, [&](const Placed& one) { return one.onset_ns > onsets[onsets.size() / 2] + (2 * period_ns); });
}

class Explainer {
 public:
  Explainer(const Compared& compared, const model::Catalogue& catalogue, const SourceLine& source)
      : failed_(compared.failed),
        control_(compared.control),
        verdict_(compared.verdict),
        healthy_(compared.healthy),
        catalogue_(catalogue),
        source_(source) {
    for (const BranchCount& count : control_.counts)
      taken_in_control_.emplace(control_.processes[count.process].node, count.at);
    for (const model::Occurrence& one : control_.trace.occurrences) {
      const model::Action& action = control_.trace.ActionOf(one);
      if (action.kind == StepKind::kLog && one.at_ns >= LateFromNs(control_)) usual_lines_.insert(action.text);
    }
  }

  model::Diagnosis Explain() {
    if (verdict_.outcome == model::StrikeOutcome::kRepeats)
      AddRound();
    else
      AddLastSteps();
    if (verdict_.outcome != model::StrikeOutcome::kCrashed) AddHealthy();
    diagnosis_.is_complete = true;
    if (failed_.state == HeldWatch::State::kDriven)
      diagnosis_.limits.emplace_back(
          "The test runs its servers itself, so it was not held, and these are the rounds that it drove until its "
          "end.");
    return std::move(diagnosis_);
  }

 private:
  Step StepOfBranch(const HeldWatch& watch, const BranchCount& count, int64_t at_ns) const {
    model::Frame frame = FrameOf(catalogue_, count.at);
    const std::string line = source_(frame.file, frame.line);
    return {.kind = StepKind::kBranch,
            .node = watch.processes[count.process].node,
            .text = (line.empty() ? "a condition" : line) + (count.at.holds ? " is true" : " is false"),
            .at_ns = at_ns,
            .stack = {std::move(frame)}};
  }

  Placed Place(const BranchCount& count, int64_t at_ns) const {
    Step step = StepOfBranch(failed_, count, at_ns);
    const bool departs = !healthy_.WasTaken(count.at) && healthy_.WasTaken(count.at.Other()) && !AsksLogger(step.text);
    const bool departs_from_own = departs && taken_in_control_.contains({step.node, count.at.Other()});
    return {.step = std::move(step),
            .departs = departs,
            .departs_from_own = departs_from_own,
            .is_new_to_recoveries = !healthy_.WasTakenInRecovery(count.at),
            .is_busy = healthy_.IsBusy(count.at.function),
            .onset_ns = FirstAfter(count).value_or(0),
            .hits = LateHits(failed_, count)};
  }

  // Traffic is noted only once a second, so it has no place in a round. Nor has a line that healthy servers keep logging.
  std::vector<Placed> CallsIn(const HeldWatch& watch, int64_t from_ns, int64_t to_ns) const {
    std::vector<Placed> calls;
    std::map<size_t, size_t> places;
    for (const model::Occurrence& one : watch.trace.occurrences) {
      const model::Action& action = watch.trace.ActionOf(one);
      if (one.at_ns < from_ns || one.at_ns >= to_ns || action.kind == StepKind::kSend ||
          action.kind == StepKind::kReceive)
        continue;
      if (usual_lines_.contains(action.text)) continue;
      const auto [place, is_new] = places.try_emplace(one.action, calls.size());
      if (!is_new) {
        calls[place->second].step.times += one.times;
        continue;
      }
      calls.push_back({{action.kind, action.node, action.peer, action.text, one.at_ns, one.age_ns, one.sent,
                        one.received, one.times}});
      if (!one.line.empty()) calls.back().step.lines = {one.line};
    }
    return calls;
  }

  // Keeps the departures, and of each other function its first branch.
  static void Thin(std::vector<Placed>& steps) {
    std::ranges::stable_sort(steps, {}, [](const Placed& one) { return one.step.at_ns; });
    std::set<std::pair<std::string, std::string>> told;
    std::vector<Placed> kept;
    for (Placed& one : steps)
      if (one.step.kind != StepKind::kBranch || told.emplace(one.step.node, one.step.stack.front().function).second ||
          one.departs)
        kept.push_back(std::move(one));
    steps = std::move(kept);
  }

  void AddRound() {
    std::vector<Placed> steps;
    for (const BranchCount& count : failed_.counts)
      if (Has(verdict_.repeated, count.at) && count.windows.back().count > 0)
        steps.push_back(Place(count, count.windows.back().first_ns));
    // Most steps occur once in each round.
    std::map<uint64_t, int> votes;
    for (const Placed& one : steps) ++votes[one.hits];
    const uint64_t rounds = std::ranges::max_element(votes, {}, [](const auto& vote) { return vote.second; })->first;
    const int64_t period_ns = PeriodNs(rounds);
    // A branch that is asked all the time shows a state, and one that is asked more rarely has a timer of its own.
    const auto is_apart = [&](const Placed& one) {
      return (one.is_busy && !one.departs) || one.hits > (2 * rounds) + 1 || 2 * one.hits < rounds;
    };
    if (!std::ranges::all_of(steps, is_apart)) std::erase_if(steps, is_apart);
    DropLateSteps(period_ns, steps);
    const int64_t from_ns = failed_.bounds_ns[failed_.Windows() - 1];
    steps.append_range(CallsIn(failed_, from_ns, from_ns + period_ns));
    DropIdleBursts(steps);
    BeginAfterLongestGap(period_ns, steps);
    Thin(steps);
    diagnosis_.shape = model::Shape::kRepeats;
    diagnosis_.rounds = static_cast<int>(std::min<uint64_t>(rounds, INT32_MAX));
    if (failed_.state == HeldWatch::State::kHeld) diagnosis_.period_ns = period_ns;
    AddFailing(std::move(steps));
  }

  // The first hits of two windows lie a whole number of rounds apart.
  int64_t PeriodNs(uint64_t rounds) const {
    for (const BranchCount& count : failed_.counts) {
      if (!Has(verdict_.repeated, count.at) || LateHits(failed_, count) != rounds) continue;
      const auto late = count.windows | std::views::reverse | std::views::take(model::kLastWindows);
      if (late.size() > 1 && late.front().count > 0 && late.back().count > 0)
        return (late.front().first_ns - late.back().first_ns) / static_cast<int64_t>(rounds - late.front().count);
    }
    return (failed_.bounds_ns.back() - LateFromNs(failed_)) / static_cast<int64_t>(rounds);
  }

  // The window begins anywhere in a round. A round begins when a timer has ended the wait after the one before.
  static void BeginAfterLongestGap(int64_t period_ns, std::vector<Placed>& steps) {
    if (steps.empty()) return;
    std::ranges::stable_sort(steps, {}, [](const Placed& one) { return one.step.at_ns; });
    const int64_t first_ns = steps.front().step.at_ns, last_ns = steps.back().step.at_ns;
    int64_t begin_ns = first_ns, longest_ns = period_ns - (last_ns - first_ns);
    for (const auto& [before, after] : steps | std::views::pairwise)
      if (const int64_t gap_ns = after.step.at_ns - before.step.at_ns; gap_ns > longest_ns)
        std::tie(begin_ns, longest_ns) = std::pair(after.step.at_ns, gap_ns);
    for (Placed& one : steps)
      one.step.at_ns += (one.step.at_ns < begin_ns ? std::max(period_ns, last_ns - first_ns + 1) : 0) - begin_ns;
  }

  // What followed the event, in the process that crashed, or in all.
  void AddLastSteps() {
    const auto crashed = std::ranges::find_if(failed_.processes, [](const auto& one) { return !one.crash.empty(); });
    const bool is_crash = verdict_.outcome == model::StrikeOutcome::kCrashed;
    std::vector<Placed> steps = CallsIn(failed_, failed_.bounds_ns.front(), is_crash ? INT64_MAX : LateFromNs(failed_));
    for (const BranchCount& count : failed_.counts)
      if (const auto first = FirstAfter(count); first && count.before.count == 0 && !healthy_.WasTaken(count.at))
        steps.push_back(Place(count, *first));
    if (is_crash)
      std::erase_if(
          steps, [&](const Placed& one) { return one.step.node != crashed->node || one.step.kind == StepKind::kExit; });
    for (Placed& one : steps) one.step.at_ns -= failed_.bounds_ns.front();
    if (!is_crash) NoteOpeners(steps);
    Thin(steps);
    diagnosis_.shape = is_crash ? model::Shape::kEnded : model::Shape::kWaits;
    AddFailing(std::move(steps));
    if (!is_crash) return;
    diagnosis_.node = crashed->node;
    diagnosis_.failing.push_back({.kind = StepKind::kExit,
                                  .node = crashed->node,
                                  .text = crashed->crash,
                                  .at_ns = diagnosis_.failing.empty() ? 0 : diagnosis_.failing.back().at_ns});
    diagnosis_.fails = diagnosis_.failing.size() - 1;
  }

  // Both ends notice a lost connection, but only the one that had opened it can open it again.
  void NoteOpeners(std::vector<Placed>& steps) const {
    std::set<std::string> openers;
    for (const model::Action& action : failed_.trace.actions)
      if (action.kind == StepKind::kConnect && !action.peer.empty() && action.peer != action.node)
        openers.insert(action.node);
    for (Placed& one : steps) one.could_reconnect = openers.contains(one.step.node);
  }

  static std::optional<int64_t> FirstAfter(const BranchCount& count) {
    const auto first = std::ranges::find_if(count.windows, [](const model::Hits& hits) { return hits.count > 0; });
    return first == count.windows.end() ? std::nullopt : std::optional(first->first_ns);
  }

  bool IsTrouble(const Step& step) const {
    return step.kind == StepKind::kClose || step.kind == StepKind::kError ||
           (step.kind == StepKind::kLog && !healthy_.WasLogged(step.text));
  }

  // The trouble of a burst is blamed on the last departure before the first sign of it.
  // That of a helper, such as a logger's rate limit, counts only if there is no other.
  void NoteTrouble(std::vector<Placed>& steps) const {
    for (const auto burst : steps | std::views::chunk_by(AreOfOneBurst)) {
      Placed* blamed = nullptr;
      for (Placed& one : burst) {
        if (one.departs && (blamed == nullptr || (!blamed->leads_to_trouble && !one.is_busy))) blamed = &one;
        if (blamed != nullptr) blamed->leads_to_trouble |= IsTrouble(one.step);
      }
    }
  }

  // A follower that sends each request on to its leader refuses it too, but only the leader has once accepted one.
  void AddFailing(std::vector<Placed> steps) {
    if (steps.empty()) return;
    NoteTrouble(steps);
    const auto fails = std::ranges::min_element(steps, {}, [](const Placed& one) {
      return std::tuple(!one.could_reconnect, !one.departs, one.step.kind != StepKind::kBranch, !one.leads_to_trouble,
                        one.is_busy, !one.departs_from_own, !one.is_new_to_recoveries);
    });
    const auto place = static_cast<size_t>(fails - steps.begin());
    Name(Why::kFails, fails->step);
    if (const auto first = std::ranges::find(steps, StepKind::kBranch, [](const Placed& one) { return one.step.kind; });
        first != steps.end() && first != fails && diagnosis_.shape == model::Shape::kRepeats)
      Name(Why::kRetries, first->step);
    diagnosis_.node = fails->step.node;
    diagnosis_.fails = place;
    if (const auto first = std::ranges::find_if(steps, &Placed::departs); first != steps.end())
      diagnosis_.departs = static_cast<size_t>(first - steps.begin());
    for (Placed& one : steps | std::views::take(std::max(kStepsMax, place + kLastSteps)))
      diagnosis_.failing.push_back(std::move(one.step));
  }

  void Name(Why why, const Step& step) {
    if (!step.stack.empty() && !step.stack.front().function.empty())
      diagnosis_.functions.push_back({.why = why, .node = step.node, .stack = step.stack});
  }

  // What the control does after the point, and the failed run does not.
  void AddHealthy() {
    std::vector<Placed> steps;
    for (const BranchCount& count : control_.counts) {
      const bool has_stopped = Has(verdict_.stopped, count.at);
      if (const auto first = FirstAfter(count);
          first && (has_stopped || (Has(verdict_.unreached, count.at) && !healthy_.IsBusy(count.at.function))))
        steps.push_back({.step = StepOfBranch(control_, count, *first - control_.bounds_ns.front()),
                         .hits = has_stopped ? LateHits(control_, count) : 0});
    }
    Thin(steps);
    const double late_s = static_cast<double>(control_.bounds_ns.back() - LateFromNs(control_)) / kSecondNs;
    for (const Placed& one : steps)
      if (one.hits > 0 && diagnosis_.missing.size() < kMissingNamed) {
        diagnosis_.missing.push_back({.step = one.step, .usual = static_cast<double>(one.hits) / late_s});
        Name(Why::kMissing, one.step);
      }
    for (Placed& one : steps | std::views::take(kStepsMax)) diagnosis_.healthy.push_back(std::move(one.step));
    if (!steps.empty()) diagnosis_.twin = model::Twin::kHeldControl;
  }

  const HeldWatch& failed_;
  const HeldWatch& control_;
  const StrikeVerdict& verdict_;
  const HealthyTest& healthy_;
  const model::Catalogue& catalogue_;
  const SourceLine& source_;
  std::set<std::string> usual_lines_;
  std::set<std::pair<std::string, model::BranchOutcome>> taken_in_control_;  // By each node.
  model::Diagnosis diagnosis_;
};

}  // namespace

model::Frame FrameOf(const model::Catalogue& catalogue, const model::BranchOutcome& outcome) {
  const model::Function* function = catalogue.Find(outcome.function);
  if (function == nullptr) return {};
  const bool is_known = outcome.branch < function->branches.size();
  return {.function = function->name,
          .file = function->file,
          .line = is_known ? function->branches[outcome.branch].line : function->line};
}

model::Diagnosis ExplainStrike(const Compared& compared, const model::Catalogue& catalogue, const SourceLine& source) {
  return Explainer(compared, catalogue, source).Explain();
}

}  // namespace csnake::fca
