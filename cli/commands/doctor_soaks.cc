#include "cli/commands/doctor_soaks.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <chrono>
#include <iterator>
#include <ranges>
#include <span>
#include <utility>

#include "campaign/setup/doctor/checkup_run.h"
#include "campaign/setup/doctor/gate_time.h"
#include "cli/terminal/interrupt.h"
#include "cli/terminal/log.h"
#include "config/processors.h"
#include "config/units.h"
#include "report/text/outage.h"
#include "report/text/survival.h"
#include "report/text/verdict.h"
#include "runner/programs.h"
#include "runner/system/soak.h"
#include "soak/tuning.h"
#include "soak/untried.h"

namespace csnake::cli {
namespace {

using Json = nlohmann::ordered_json;
using model::Code;
using model::Fail;

constexpr size_t kPartsShown = 8;
constexpr size_t kFunctionsShown = 3;
constexpr size_t kOutputLines = 15;  // Of each program.

struct Choice {
  const config::Soak* soak;
  model::SoakSetup setup;
};

std::string Line(const std::string& text, size_t indent = 7) {
  std::string lines;
  for (const auto line : std::views::split(text, '\n'))
    if (!line.empty()) lines.append(indent, ' ').append(line.begin(), line.end()).append("\n");
  return lines;
}

std::string Number(double value) { return value >= 100 ? fmt::format("{:.0f}", value) : fmt::format("{:.3g}", value); }

// The output of a soak with servers has a heading for each program. Progress lines may end in a carriage return.
std::string LastLines(std::string output) {
  std::ranges::replace(output, '\r', '\n');
  std::vector<std::vector<std::string>> programs(1);
  for (const auto part : std::views::split(output, '\n')) {
    std::string line(part.begin(), part.end());
    if (line.starts_with("--- "))
      programs.insert(programs.end(), {{std::move(line)}, {}});
    else if (!line.empty())
      programs.back().push_back(std::move(line));
  }
  std::string text;
  for (const auto& lines : programs)
    for (const std::string& line : std::span(lines).last(std::min(kOutputLines, lines.size())))
      text += Line("| " + line);
  return text;
}

void AddHealth(const config::Soak& soak, const doctor::Checkup& checkup, SoakAnswer& answer) {
  const auto& health = checkup.health;
  answer.json["health"] = nullptr;
  if (health.empty()) {
    answer.lines += Line(soak.ReportsHealth() ? "health: it was reported at first, but not in the steady state"
                                              : "health: none; without `health`, trials see only errors and work");
    return;
  }
  const auto [low, high] = std::ranges::minmax(health, {}, &doctor::HealthValue::value);
  answer.json["health"] = {
      {"mean", doctor::MeanOf(health)}, {"low", low.value}, {"high", high.value}, {"values", health.size()}};
  answer.lines += Line(fmt::format("health: {} ({} to {} in {} reports)", Number(doctor::MeanOf(health)),
                                   Number(low.value), Number(high.value), health.size()));
}

void AddLoad(const doctor::Checkup& checkup, SoakAnswer& answer) {
  constexpr std::array kNames = {"not known", "open-loop", "closed-loop"};
  const doctor::LoadVerdict load = doctor::JudgeLoad(checkup);
  const char* const name = kNames.at(std::to_underlying(load.pacing));
  answer.json["load"] = {{"kind", name}, {"evidence", load.evidence}};
  answer.lines += Line(fmt::format("load: {}: {}", name, load.evidence));
  if (load.pacing == doctor::Pacing::kClosedLoop)
    answer.lines += Line(
        "Such load falls when the system is slow, which hides tipping points. Send requests at a fixed\n"
        "rate that is below the system's capacity.",
        9);
}

void AddProcessors(const doctor::Checkup& checkup, SoakAnswer& answer) {
  const double usable = config::UsableProcessors().count;
  answer.json["processors"] = checkup.processors;
  answer.lines += Line(fmt::format("processors: {:.2f} of {:.4g}{}", checkup.processors, usable,
                                   checkup.processors > soak::kStarvedBusy * usable
                                       ? "; this leaves the system no room to work off a backlog"
                                       : ""));
}

void AddClock(const doctor::Tried& tried, SoakAnswer& answer) {
  answer.json["clock"] = model::ToName(tried.speed ? model::Clock::kSimulated : model::Clock::kReal);
  if (tried.speed) {
    answer.json["speed"] = tried.speed->times;
    answer.json["speed_limit"] = soak::LimitOf(*tried.speed);
    answer.lines += Line(fmt::format("clock: simulated, {} times as fast as real time; {}", Number(tried.speed->times),
                                     soak::LimitOf(*tried.speed)));
    return;
  }
  const std::string why = tried.needs_real_time.empty() ? "run.clock says so" : tried.needs_real_time;
  answer.json["speed"] = 1;
  answer.json["speed_limit"] = why;
  answer.lines += Line("clock: real; " + why);
}

std::string PartText(const doctor::UnreachedPart& part) {
  std::string functions, events;
  for (const auto& function : std::span(part.functions).first(std::min(kFunctionsShown, part.functions.size())))
    functions += fmt::format("{}{} {}", functions.empty() ? ": " : ", ", function.name, function.unreached);
  for (const auto& [event, count] : part.by_events)
    events += fmt::format("{}{} by \"{}\"", events.empty() ? "reached later: " : ", ", count, event);
  return Line(fmt::format("{:>4} of {:<4} {}{}", part.unreached, part.points, part.file, functions)) + Line(events, 20);
}

Json PartJson(const doctor::UnreachedPart& part) {
  Json functions = Json::array(), events = Json::array();
  for (const auto& [name, count] : part.functions) functions.push_back({{"name", name}, {"unreached", count}});
  for (const auto& [name, count] : part.by_events) events.push_back({{"name", name}, {"reached", count}});
  return {{"file", part.file},
          {"points", part.points},
          {"unreached", part.unreached},
          {"functions", functions},
          {"events", events}};
}

void AddReach(const model::Catalogue& catalogue, const doctor::Checkup& checkup, SoakAnswer& answer) {
  const doctor::Reach reach = doctor::ReachOf(catalogue, checkup);
  answer.summary = fmt::format("it runs, and reached {} of {} sites in its start and {:.0f} s of load", reach.reached,
                               reach.points, static_cast<double>(checkup.rested_ns) / soak::kSecond);
  if (reach.points == 0) answer.summary = "it runs without hooks, so its findings will name a program and no line";
  if (reach.by_events > 0) answer.summary += fmt::format(", and {} more when disturbed", reach.by_events);
  answer.json["fault_points"] = {{"all", reach.points}, {"reached", reach.reached}, {"by_events", reach.by_events}};
  answer.json["unreached"] = Json::array();
  for (const doctor::UnreachedPart& part : reach.parts) answer.json["unreached"].push_back(PartJson(part));
  if (reach.parts.empty()) return;
  answer.lines += Line("sites that the load did not reach (no trial finds anything in code that never runs):");
  for (const doctor::UnreachedPart& part : std::span(reach.parts).first(std::min(kPartsShown, reach.parts.size())))
    answer.lines += PartText(part);
  if (reach.parts.size() > kPartsShown)
    answer.lines += Line(fmt::format("and in {} more files, which --json lists", reach.parts.size() - kPartsShown), 9);
}

void AddEvents(const config::Soak& soak, const doctor::Checkup& checkup, SoakAnswer& answer) {
  answer.json["events"] = Json::array();
  std::string made, left, for_soak;
  for (const doctor::EventReach& event : checkup.events) {
    answer.json["events"].push_back({{"name", event.name}, {"tried", event.tried}, {"problem", event.problem}});
    std::string& names = event.tried ? made : event.is_for_soak ? for_soak : left;
    if (event.problem.empty())
      names += (names.empty() ? "" : ", ") + event.name;
    else
      answer.lines += Line(fmt::format("the event \"{}\" failed: {}", event.name, event.problem));
  }
  const auto fails = [](const doctor::EventReach& event) { return !event.problem.empty(); };
  if (const auto failed = std::ranges::find_if(checkup.events, fails); failed != checkup.events.end()) {
    answer.exit = kInconclusive;
    answer.summary = fmt::format("the event \"{}\" failed; otherwise {}", failed->name, answer.summary);
  }
  if (!made.empty()) answer.lines += Line("disturbed by: " + made);
  if (!left.empty()) {
    answer.warns = true;
    const auto is_left = [](const doctor::EventReach& event) { return !event.tried && !event.is_for_soak; };
    answer.summary += fmt::format("; this try left out {} of its {} events",
                                  std::ranges::count_if(checkup.events, is_left), soak.events.size());
    answer.lines +=
        Line(fmt::format("events that were not tried: {} ({}; `csnake soak` makes them all)", left, checkup.why_left));
  }
  if (!for_soak.empty())
    answer.lines += Line(fmt::format(
        "left to `csnake soak`: {} (a try makes no event that needs another build or may need an operator)", for_soak));
  if (soak.events.empty())
    answer.lines += Line("it has no events; `servers` or `events` bring pauses and restarts, which run recovery code");
}

void AddGateTime(const config::Config& config, const Choice& choice, const doctor::Tried& tried, bool has_hooks,
                 SoakAnswer& answer) {
  const doctor::GateTime gate = doctor::EstimateGate(config, *choice.soak, choice.setup, tried, has_hooks);
  const int64_t minutes = std::chrono::ceil<std::chrono::minutes>(std::chrono::nanoseconds(gate.length_ns)).count();
  answer.json["gate"] = {{"trials", gate.trials}, {"minutes", minutes}};
  if (gate.trials == 0) return;
  answer.lines +=
      Line(fmt::format("gate: about {} for the {} of its events, if the system always recovers{}",
                       report::Counted(static_cast<size_t>(minutes), "minute"), report::Counted(gate.trials, "trial"),
                       has_hooks ? "; stalls in its code add to that" : ""));
}

SoakAnswer Begin(const model::SoakSetup& setup) {
  return {.name = report::NameOf(setup),
          .json = {{"name", setup.name}, {"settings", setup.settings}, {"tried", false}}};
}

SoakAnswer AnswerOf(const config::Config& config, const Choice& choice, const doctor::Tried& tried,
                    const model::Catalogue& catalogue) {
  SoakAnswer answer = Begin(choice.setup);
  if (tried.end != doctor::Tried::End::kMeasured) {
    const bool failed = tried.end != doctor::Tried::End::kStillStarting;
    const size_t line_end = std::min(tried.problem.find('\n'), tried.problem.size());
    answer.skipped = !failed;
    if (failed) answer.exit = tried.end == doctor::Tried::End::kNoHooks ? kNothing : kInconclusive;
    answer.summary = (failed ? "" : "it is busy and may still be starting: ") + tried.problem.substr(0, line_end);
    answer.lines = Line(tried.problem.substr(line_end));
    if (!tried.output.empty()) answer.lines += Line("it printed last:") + LastLines(tried.output);
    answer.json["problem"] = tried.problem;
    answer.json["output"] = tried.output;
    return answer;
  }
  answer.json["tried"] = true;
  answer.warns = tried.checkup.warns;
  AddHealth(*choice.soak, tried.checkup, answer);
  answer.json["signals"] = tried.checkup.signals;
  for (const auto& [name, value] : tried.checkup.signals)
    answer.lines += Line(fmt::format("signal {}: {}, within its bounds", name, Number(value)));
  AddLoad(tried.checkup, answer);
  AddProcessors(tried.checkup, answer);
  AddClock(tried, answer);
  AddReach(catalogue, tried.checkup, answer);
  AddEvents(*choice.soak, tried.checkup, answer);
  AddGateTime(config, choice, tried, doctor::ReachOf(catalogue, tried.checkup).points > 0, answer);
  const auto untried = soak::NeverTried(*choice.soak, {tried.checkup.seen, tried.checkup.obstacles});
  answer.json["not_tried"] = report::UntriedJson(untried);
  for (const model::Untried& one : untried) answer.lines += Line("not covered: " + report::UntriedText(one));
  answer.json["notes"] = tried.checkup.notes;
  for (const std::string& note : tried.checkup.notes) answer.lines += Line("note: " + note);
  return answer;
}

SoakAnswer NotTried(const model::SoakSetup& setup, const std::string& why) {
  SoakAnswer answer = Begin(setup);
  answer.skipped = true;
  answer.summary = "not tried: " + why;
  answer.json["problem"] = answer.summary;
  return answer;
}

// The programs of `programs` count even if the soak never starts them: their code is then unreached.
model::Result<SoakAnswer> Try(const config::Config& config, const Choice& choice, int64_t wait_ns) {
  runner::Project project;
  project.across.clocks.insert(config.clocks.begin(), config.clocks.end());
  for (const std::string& program : config.programs)
    if (auto added = runner::AddModule(runner::AbsolutePath(config, program), config.root, true, project); !added)
      return std::unexpected(added.error());
  const auto tried = doctor::TrySoak(config, *choice.soak, choice.setup, wait_ns, project, Interrupted());
  if (!tried) return std::unexpected(tried.error());
  return AnswerOf(config, choice, *tried, project.catalogue);
}

bool Matches(const model::SoakSetup& setup, const std::regex& chosen) {
  std::string whole = setup.name;
  for (const auto& [name, value] : setup.settings) whole += fmt::format(" {}={}", name, value);
  return std::regex_search(setup.name, chosen) || std::regex_search(whole, chosen);
}

// Without --soak, `vary` would multiply the time, so only its first choice is taken.
std::vector<Choice> ChoicesOf(const config::Soak& soak, const std::regex* chosen) {
  std::vector<Choice> choices;
  for (const model::SoakSetup& setup : runner::SetupsOf(soak))
    if (chosen != nullptr ? Matches(setup, *chosen) : choices.empty()) choices.push_back({&soak, setup});
  return choices;
}

model::Result<int64_t> TimeOf(const std::string& flag, const std::string& text) {
  const auto time = config::ParseDuration(text);
  if (!time || *time == 0)
    return Fail(Code::kInvalidArgument, "cannot read " + flag + " " + text + ": write a time, such as 2m");
  return std::min(*time, std::chrono::nanoseconds(std::chrono::years(1)).count());  // It is added to the clock.
}

}  // namespace

void SoakTries::AddFlags(CLI::App& app) {
  auto* skip = app.add_flag("--no-try", skip_, "Start no test and no soak; only check that their programs are there");
  app.add_option(
         "--soak", only_,
         "Try the soaks that match this regular expression, as NAME or as \"NAME SETTING=VALUE\" (default: each "
         "soak with its first choice of vary)")
      ->type_name("RE")
      ->excludes(skip);
  app.add_option("--wait", wait_, "Time that a test may take, or a soak until it reports its health (default: 30s)");
  app.add_option("--budget", budget_, "Time after which no further soak is tried (default: 3m)");
}

model::Result<void> SoakTries::ReadFlags() {
  auto chosen = ToRegex("--soak", only_);
  if (!chosen) return std::unexpected(chosen.error());
  const auto wait = TimeOf("--wait", wait_), budget = TimeOf("--budget", budget_);
  if (!wait || !budget) return std::unexpected((wait ? budget : wait).error());
  chosen_ = *std::move(chosen);
  wait_ns_ = *wait;
  budget_ns_ = *budget;
  return {};
}

model::Result<std::vector<SoakAnswer>> SoakTries::Run(const config::Config& config,
                                                      const std::vector<const config::Soak*>& soaks, bool quiet) const {
  const std::regex* const chosen = only_.empty() ? nullptr : &chosen_;
  if (chosen != nullptr &&
      std::ranges::all_of(config.soaks, [&](const auto& soak) { return ChoicesOf(soak, chosen).empty(); }))
    return Fail(Code::kNothingToTest, "no soak of csnake.yml matches --soak " + only_);
  std::vector<Choice> choices;
  for (const config::Soak* soak : soaks) std::ranges::move(ChoicesOf(*soak, chosen), std::back_inserter(choices));
  std::vector<SoakAnswer> answers;
  if (skip_ || choices.empty()) return answers;
  CatchInterrupts();
  int64_t longest_ns = 0;
  for (const Choice& choice : choices) longest_ns = std::max(longest_ns, doctor::LongestTryNs(*choice.soak));
  if (!quiet)
    PrintToLog(fmt::format("trying {} for {} s at most{}{}; --no-try skips this\n",
                           choices.size() == 1 ? "one soak" : fmt::format("{} soaks", choices.size()),
                           (wait_ns_ + longest_ns) / soak::kSecond, choices.size() == 1 ? "" : " each",
                           choices.size() == 1 ? "" : "; none begins after " + budget_));
  const auto end = std::chrono::steady_clock::now() + std::chrono::nanoseconds(budget_ns_);
  for (const Choice& choice : choices) {
    const bool late = !answers.empty() && std::chrono::steady_clock::now() > end;
    if (!late && !quiet && choices.size() > 1) PrintToLog("trying " + report::NameOf(choice.setup) + "\n");
    auto answer = late ? NotTried(choice.setup, "the --budget is spent") : Try(config, choice, wait_ns_);
    if (!answer) return std::unexpected(answer.error());
    if (chosen == nullptr && runner::SetupsOf(*choice.soak).size() > 1)
      answer->lines += Line("its other choices of `vary` were not tried; --soak chooses them");
    answers.push_back(*std::move(answer));
  }
  return answers;
}

}  // namespace csnake::cli
