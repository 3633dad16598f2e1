#include "fca/strikes/stuck.h"

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "model/trials/log_lines.h"

namespace csnake::fca {
namespace {

using model::HeldWatch;
using model::StrikeOutcome;

Outcomes InAll(std::span<const Behaviour> controls, Outcomes Behaviour::* member) {
  Outcomes common = controls.front().*member;
  for (const Behaviour& control : controls) common = Common(common, control.*member);
  return common;
}

// Those of `outcomes` that each control has in more processes than `own` does.
Outcomes InFewer(Outcomes outcomes, const Behaviour& own, std::span<const Behaviour> controls,
                 std::map<model::BranchOutcome, int> Behaviour::* member) {
  const auto count_in = [&](const Behaviour& one, const model::BranchOutcome& outcome) {
    const auto found = (one.*member).find(outcome);
    return found == (one.*member).end() ? 0 : found->second;
  };
  std::erase_if(outcomes, [&](const model::BranchOutcome& outcome) {
    return std::ranges::any_of(
        controls, [&](const Behaviour& control) { return count_in(control, outcome) <= count_in(own, outcome); });
  });
  return outcomes;
}

// A busy control has short windows, and says nothing about what occurs too rarely for them.
Outcomes RepeatedIn(const HeldWatch& watch, const Behaviour& own, std::span<const Behaviour> controls,
                    const HealthyTest& healthy) {
  Outcomes repeated = Without(own.recurring, healthy.usual());
  for (const Behaviour& control : controls) repeated = Without(repeated, control.calm);
  if (!own.is_held) return repeated;
  std::map<model::BranchOutcome, double> hits;
  for (const model::BranchCount& count : watch.counts)
    if (Has(repeated, count.at)) hits[count.at] += static_cast<double>(LateHits(watch, count));
  const Behaviour& longest = *std::ranges::max_element(controls, {}, &Behaviour::late_ns);
  const double share = longest.is_held ? static_cast<double>(longest.late_ns) / static_cast<double>(own.late_ns) : 1;
  std::erase_if(repeated, [&](const model::BranchOutcome& one) { return hits[one] * share < 2; });
  return repeated;
}

// Another answer to a question that healthy servers keep asking only shows another state. A round runs other code.
bool HasOwnCode(const Outcomes& repeated, const HealthyTest& healthy) {
  return std::ranges::any_of(repeated, [&](const auto& one) { return !Has(healthy.usual(), one.Other()); });
}

// A restart also loses what the test had set at run time, such as the address of a peer.
bool IsCutOff(const model::Strike& strike, const Behaviour& own, std::span<const Behaviour> controls) {
  if (std::ranges::contains(strike.events, model::EventKind::kRestart, &model::StrikeEvent::kind)) return false;
  return std::ranges::any_of(controls.front().talking, [&](const std::string& node) {
    return !own.talking.contains(node) &&
           std::ranges::all_of(controls, [&](const Behaviour& control) { return control.talking.contains(node); });
  });
}

// A driver that does not wait for its servers may have started or ended another one by the time it is held. Where
// one process has all of them, only refused connections show that.
bool IsAtSamePoint(const Behaviour& own, std::span<const Behaviour> controls) {
  const auto is_alike = [&](const Behaviour& control) {
    return control.servers == own.servers && (own.servers > 1 || control.fails_to_connect == own.fails_to_connect);
  };
  return !own.is_held || 2 * std::ranges::count_if(controls, is_alike) >= std::ssize(controls);
}

bool IsForDebugging(const std::string& line) {
  return std::ranges::any_of(std::array{"DBG", "DEBG", "DEBUG", "debug", "TRAC"},
                             [&](const char* level) { return line.contains(level); });
}

StrikeVerdict OfCrash(const HeldWatch& watch, const HealthyTest& healthy) {
  std::set<model::BranchOutcome> signs;
  // A crash need not take any new branch, and its program and signal then stand for one.
  for (const model::TestProcess& process : watch.processes)
    if (!process.crash.empty()) signs.insert({.function = {model::Hash(process.crash, model::Hash(process.program))}});
  for (const model::BranchCount& count : watch.counts)
    if (!watch.processes[count.process].crash.empty() && count.before.count == 0 && !healthy.WasTaken(count.at))
      signs.insert(count.at);
  return {.outcome = StrikeOutcome::kCrashed, .signs = {signs.begin(), signs.end()}};
}

}  // namespace

bool HasFlawedCrash(const HeldWatch& watch, bool counts_unknown) {
  return std::ranges::any_of(watch.processes, [&](const model::TestProcess& process) {
    if (process.crash == model::kUnknownSignal) return counts_unknown;
    return std::ranges::any_of(std::array{SIGILL, SIGTRAP, SIGABRT, SIGBUS, SIGFPE, SIGSEGV, SIGPIPE},
                               [&](int signal) { return process.crash == "signal " + std::to_string(signal); });
  });
}

StrikeVerdict JudgeStrike(const model::Strike& strike, const HeldWatch& watch, std::span<const Behaviour> controls,
                          const HealthyTest& healthy) {
  const Behaviour own = BehaviourOf(watch);
  // An event may lead a server to a fail point that its test has armed.
  if (HasFlawedCrash(watch, !healthy.KillsServers()) && std::ranges::none_of(controls, &Behaviour::has_crash))
    return OfCrash(watch, healthy);
  if (!own.is_held && watch.has_passed) return {};
  const bool is_whole = own.is_held ? watch.Windows() == model::kWindowEnds.size() && healthy.HasHeldControl()
                                    : watch.state == HeldWatch::State::kDriven;
  if (!is_whole || !IsAtSamePoint(own, controls)) return {.outcome = StrikeOutcome::kUndecided};
  const Outcomes lasting = InAll(controls, &Behaviour::recurring);
  StrikeVerdict verdict{
      .repeated = RepeatedIn(watch, own, controls, healthy),
      .stopped = Without(lasting, own.calm),
      .unreached = InFewer(Without(InAll(controls, &Behaviour::after), lasting), own, controls, &Behaviour::takers)};
  if (watch.lacks_server && own.fails_to_connect && std::ranges::none_of(controls, &Behaviour::fails_to_connect))
    return verdict;
  const size_t fewer = InFewer(Without(lasting, verdict.stopped), own, controls, &Behaviour::keepers).size();
  // A server that polls an idle client's connection repeats branches too, and has not completed that client's request.
  const bool keeps_trying = !own.is_held || (own.churns && std::ranges::none_of(controls, &Behaviour::churns));
  const size_t lost = fewer + verdict.stopped.size() + (keeps_trying ? verdict.unreached.size() : 0);
  if (verdict.repeated.size() >= kTellingOutcomes && HasOwnCode(verdict.repeated, healthy) &&
      lost >= kTellingOutcomes) {
    verdict.outcome = StrikeOutcome::kRepeats;
    verdict.signs = verdict.repeated;
  } else if (own.is_held && verdict.stopped.size() >= kTellingOutcomes && IsCutOff(strike, own, controls)) {
    verdict.outcome = StrikeOutcome::kWaits;
    verdict.signs = verdict.stopped;
  } else if (!own.is_held) {
    verdict.outcome = StrikeOutcome::kUndecided;
  }
  return verdict;
}

std::string ComplaintOf(const HeldWatch& control, size_t servers) {
  const Behaviour behaviour = BehaviourOf(control);
  if (control.Windows() < model::kWindowEnds.size() || control.lacks_server || behaviour.servers < servers) return "";
  std::map<size_t, std::set<ptrdiff_t>> windows;
  for (const model::Occurrence& one : control.trace.occurrences) {
    if (one.at_ns < LateFromNs(control) || one.line.empty()) continue;
    std::set<ptrdiff_t>& own = windows[one.action];
    const bool is_new =
        own.insert(std::ranges::upper_bound(control.bounds_ns, one.at_ns) - control.bounds_ns.begin()).second;
    if (is_new && own.size() == model::kLastWindows && model::TellsOfTrouble(one.line) && !IsForDebugging(one.line))
      return one.line;
  }
  return "";
}

bool HaveSameSigns(const Outcomes& some, const Outcomes& others) {
  return 2 * Common(some, others).size() >= std::max(some.size(), others.size());
}

}  // namespace csnake::fca
