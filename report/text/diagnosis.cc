#include "report/text/diagnosis.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdint>
#include <ranges>
#include <span>
#include <tuple>
#include <utility>

#include "report/internal/characters.h"
#include "report/internal/diagnosis_phrase.h"
#include "report/internal/outage_phrase.h"
#include "report/internal/phrase.h"
#include "report/text/remedies.h"
#include "report/text/retry.h"

namespace csnake::report {
namespace {

constexpr size_t kStepsAroundMark = 8;  // On each side. With the brief, such a round about fills a terminal.
constexpr size_t kHealthyStepsShown = 10;
constexpr size_t kCallersShown = 3;

Diagnosed::Row RowOfStep(const model::Step& step, std::string mark) {
  return {.time = fmt::format("+{:.3f} s", static_cast<double>(step.at_ns) / 1e9),
          .node = Words(step.node),
          .words = StepAsWritten(step),
          .mark = std::move(mark)};
}

// Neighbours that are not shown become one row.
std::vector<Diagnosed::Row> RowsOfSteps(size_t steps, const auto& is_shown, const auto& row_of) {
  std::vector<Diagnosed::Row> rows;
  const auto are_alike = [&](size_t a, size_t b) { return is_shown(a) == is_shown(b); };
  for (const auto run : std::views::iota(size_t{0}, steps) | std::views::chunk_by(are_alike)) {
    const auto length = static_cast<size_t>(std::ranges::distance(run));
    if (is_shown(run.front()) || length == 1)
      for (const size_t step : run) rows.push_back(row_of(step));
    else
      rows.push_back({.words = fmt::format("({} more steps)", length)});
  }
  return rows;
}

Diagnosed::Round FailingRoundOf(const model::Diagnosis& diagnosis, bool whole) {
  const bool is_ending = diagnosis.shape == model::Shape::kWaits || diagnosis.shape == model::Shape::kEnded;
  const size_t fails = diagnosis.fails.value_or(is_ending ? diagnosis.failing.size() - 1 : 0);
  const auto is_shown = [&](size_t step) {
    const auto is_near = [&](size_t mark) { return std::max(step, mark) - std::min(step, mark) <= kStepsAroundMark; };
    return whole || is_near(fails) || is_near(diagnosis.departs.value_or(fails));
  };
  const auto row_of = [&](size_t step) { return RowOfStep(diagnosis.failing[step], MarkOf(diagnosis, step)); };
  return {.title = is_ending            ? "The last steps of " + NodePhrase(diagnosis.node) + " (observed)"
                   : diagnosis.overlaps ? "One of the failing rounds (observed)"
                                        : "The failing round (observed)",
          .rows = RowsOfSteps(diagnosis.failing.size(), is_shown, row_of)};
}

Diagnosed::Round HealthyRoundOf(const model::Diagnosis& diagnosis, bool whole) {
  const size_t from = whole ? 0 : HealthyFrom(diagnosis);
  const auto steps = std::span(diagnosis.healthy).subspan(from);
  const auto is_shown = [&](size_t step) { return whole || step < kHealthyStepsShown; };
  const std::string_view twin = TwinPhrase(diagnosis.twin);
  return {.title = fmt::format("A healthy round{} (observed{}{})", from > 0 ? " goes on like this instead" : "",
                               twin.empty() ? "" : " ", twin),
          .rows = RowsOfSteps(steps.size(), is_shown, [&](size_t step) { return RowOfStep(steps[step], ""); })};
}

std::string FunctionItem(const model::NamedFunction& function) {
  const auto callers = function.stack | std::views::drop(1) | std::views::take(kCallersShown);
  if (callers.empty()) return NamedPhrase(function);
  return fmt::format("{}; called by {}", NamedPhrase(function),
                     fmt::join(callers | std::views::transform(FramePhrase), " from "));
}

std::vector<std::string> LimitItems(const model::Diagnosis& diagnosis) {
  auto items = diagnosis.limits | std::views::transform(Words) | std::ranges::to<std::vector>();
  const auto package = [](const std::string& name) { return Code(name); };
  if (!diagnosis.debug_packages.empty())
    items.push_back(fmt::format("Install {} for function names and line numbers, and run `csnake soak --diagnose`.",
                                fmt::join(diagnosis.debug_packages | std::views::transform(package), " and ")));
  if (!diagnosis.is_complete) items.emplace_back("It is incomplete; `csnake soak --diagnose` makes it anew.");
  return items;
}

void AddExperiments(const model::Catalogue& catalogue, std::span<const model::Prevention> ablations,
                    Diagnosed& diagnosed) {
  const auto add = [&](std::string text, bool is_in_brief) {
    if (!text.empty()) diagnosed.statements.push_back({std::move(text), true, is_in_brief});
  };
  for (const model::Prevention& line : ablations)
    add(fmt::format("With the {} disabled{}, {}.", ConditionOf(catalogue, line.fault).Name(),
                    line.jointly ? " together with other checks" : "",
                    StayedDownPhrase({.down = line.with, .of = line.with_of}, "instance")),
        false);
  add(ProofOfLifting(*diagnosed.diagnosis), false);
  add(ProofOfRemedies(*diagnosed.diagnosis), true);
}

void AddObservations(const model::Catalogue& catalogue, Diagnosed& diagnosed) {
  const model::Diagnosis& diagnosis = *diagnosed.diagnosis;
  const auto add = [&](const std::string& clause) {
    const std::string text = Capital(clause) + ".";
    if (!clause.empty()) diagnosed.statements.push_back({text, false, diagnosed.brief.sustains.contains(text)});
  };
  for (const model::MissingActivity& missing : diagnosis.missing) add(MissingPhrase(missing));
  if (diagnosis.queue) add(QueuePhrase(*diagnosis.queue));
  add(WastePhrase(diagnosis));
  if (diagnosis.first_check)
    add("the first check that goes differently than in a healthy recovery is " +
        ConditionOf(catalogue, *diagnosis.first_check).Whole());
}

Diagnosed DiagnosedFrom(const model::Catalogue& catalogue, const auto& finding) {
  Diagnosed diagnosed{.diagnosis = finding.diagnosis.get(), .brief = BriefOf(catalogue, finding)};
  if (diagnosed.diagnosis == nullptr) return diagnosed;
  AddExperiments(catalogue, finding.prevented_by, diagnosed);
  AddObservations(catalogue, diagnosed);
  return diagnosed;
}

std::string RoundForTerminal(const Diagnosed::Round& round, const std::string& indent) {
  size_t times = 0, nodes = 0;
  for (const Diagnosed::Row& row : round.rows) {
    times = std::max(times, row.time.size());
    nodes = std::max(nodes, Columns(row.node));
  }
  std::string text = fmt::format("\n{}  {}:\n", indent, round.title);
  for (const Diagnosed::Row& row : round.rows)
    text +=
        fmt::format("{}    {:>{}}  {}{}  {}{}\n", indent, row.time, times, row.node,
                    std::string(nodes - Columns(row.node), ' '), row.words, row.mark.empty() ? "" : " <== " + row.mark);
  return text;
}

}  // namespace

std::vector<Diagnosed::Round> Diagnosed::Rounds(bool whole) const {
  if (diagnosis == nullptr) return {};
  std::vector rounds = {FailingRoundOf(*diagnosis, whole), HealthyRoundOf(*diagnosis, whole)};
  std::erase_if(rounds, [](const Round& round) { return round.rows.empty(); });
  return rounds;
}

std::vector<Diagnosed::List> Diagnosed::Lists() const {
  if (diagnosis == nullptr) return {};
  List observed{"Also observed"}, functions{"Functions to look at, the likeliest first (observed)"};
  List shown{"Shown by an experiment"}, remedies{"Remedies, in the order in which they were tried (experiments)"};
  for (const Statement& statement : statements)
    if (!statement.is_in_brief) (statement.is_experiment ? shown : observed).items.push_back(statement.text);
  for (const model::NamedFunction& function : diagnosis->functions)
    if (!function.stack.empty()) functions.items.push_back(FunctionItem(function));
  for (const model::Remedy& remedy : diagnosis->remedies)
    remedies.items.push_back(fmt::format("{}: {}{}", RemedyPhrase(remedy), ResultPhrase(remedy),
                                         &remedy == diagnosis->Cure() ? "; this is the cure"
                                         : remedy.recovered > 0       ? "; unconfirmed"
                                                                      : ""));
  std::vector<List> lists = {std::move(observed),
                             std::move(functions),
                             std::move(shown),
                             std::move(remedies),
                             {"Limits of this diagnosis", LimitItems(*diagnosis)}};
  std::erase_if(lists, [](const List& list) { return list.items.empty(); });
  return lists;
}

Diagnosed DiagnosedOf(const model::Catalogue& catalogue, const model::Confirmation& outage) {
  Diagnosed diagnosed = DiagnosedFrom(catalogue, outage);
  if (const model::Rate* retry = RetryOf(catalogue, outage); retry != nullptr && outage.diagnosis)
    diagnosed.statements.push_back(
        {.text = fmt::format("{} runs {}.", Capital(RetryPhrase(catalogue, *retry)), HowOften(*retry))});
  return diagnosed;
}

Diagnosed DiagnosedOf(const model::Catalogue& catalogue, const model::Damage& damage) {
  return DiagnosedFrom(catalogue, damage);
}

size_t HealthyFrom(const model::Diagnosis& diagnosis) {
  const auto identity = [](const model::Step& step) { return std::tie(step.kind, step.node, step.peer, step.text); };
  auto next = diagnosis.healthy.begin();
  for (const model::Step& step : std::span(diagnosis.failing).first(diagnosis.departs.value_or(0)))
    if (const auto same = std::ranges::find(next, diagnosis.healthy.end(), identity(step), identity);
        same != diagnosis.healthy.end())
      next = same + 1;
  return static_cast<size_t>(next - diagnosis.healthy.begin());
}

std::string MarkOf(const model::Diagnosis& diagnosis, size_t step) {
  // The last step before a wait did not fail.
  const std::string fails = diagnosis.shape == model::Shape::kWaits ? "stops here" : "fails here";
  if (step == diagnosis.fails) return step == diagnosis.departs ? "departs here, and " + fails : fails;
  return step == diagnosis.departs ? "departs here" : "";
}

std::vector<const model::Frame*> FramesWithSource(const model::Diagnosis* diagnosis) {
  if (diagnosis == nullptr) return {};
  std::vector<const model::Frame*> frames;
  const auto add = [&](const auto& owners) {
    for (const auto& owner : owners)
      for (const model::Frame& frame : owner.stack)
        if (!frame.file.empty() && frame.line > 0) frames.push_back(&frame);
  };
  add(diagnosis->functions);
  add(diagnosis->failing);
  add(diagnosis->healthy);
  return frames;
}

std::vector<const model::Frame*> FramesWithSource(const model::Findings& findings) {
  std::vector<const model::Frame*> frames;
  for (const model::Confirmation& outage : findings.confirmations)
    frames.append_range(FramesWithSource(outage.diagnosis.get()));
  for (const model::Damage& damage : findings.damage) frames.append_range(FramesWithSource(damage.diagnosis.get()));
  return frames;
}

model::Site SiteAt(const model::Frame& frame) {
  model::Site site;
  site.file = frame.file;
  site.line = frame.line;
  return site;
}

std::string TerminalText(const Diagnosed& diagnosed, bool whole, const std::string& indent) {
  constexpr size_t kLabelColumns = 22;  // The longest label and two blanks, below which Fold() continues a line.
  std::string text;
  for (const auto& [label, sentence] : diagnosed.brief.Labelled())
    text += fmt::format("{}{:<{}}{}\n", indent, std::string(label) + ":", kLabelColumns, sentence);
  for (const Diagnosed::Round& round : diagnosed.Rounds(whole)) text += RoundForTerminal(round, indent);
  for (const Diagnosed::List& list : diagnosed.Lists()) {
    text += fmt::format("\n{}  {}:\n", indent, list.title);
    for (const std::string& item : list.items) text += fmt::format("{}    {}\n", indent, item);
  }
  return text;
}

}  // namespace csnake::report
