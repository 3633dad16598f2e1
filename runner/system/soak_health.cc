#include "runner/system/soak_health.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <chrono>
#include <filesystem>
#include <system_error>
#include <utility>
#include <vector>

#include "config/soaks/load_tools.h"
#include "config/soaks/timeouts.h"
#include "runner/health/health_pattern.h"
#include "runner/health/signal_reader.h"
#include "runner/process/output.h"
#include "runner/process/terminal.h"
#include "runner/system/soak_commands.h"

namespace csnake::runner {
namespace {

constexpr int64_t kAskEvery = 2'000'000'000;  // A health command is a process, and takes time from the system.
constexpr size_t kQuotedMax = 1 << 20;        // Of the output in which a message looks for the nearest line.
constexpr std::string_view kLineEnds = "\r\n\b";

const std::string& PatternIn(const config::Soak& soak) {
  return soak.health_counter.empty() ? soak.health : soak.health_counter;
}

// How long ago a file was last written.
int64_t AgeNs(const std::string& file) {
  std::error_code error;
  const auto written = std::filesystem::last_write_time(file, error);
  return error ? 0 : std::chrono::nanoseconds(std::chrono::file_clock::now() - written).count();
}

std::string Lower(std::string text) {
  for (char& c : text) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return text;
}

// The line that shares the most pairs of characters with `wanted`; of equals the last, and one with a digit.
std::string NearestLine(const std::vector<std::string>& lines, std::string wanted) {
  for (const std::string_view name : {"{number}", "{any}"})
    for (size_t at = wanted.find(name); at != std::string::npos; at = wanted.find(name))
      wanted.replace(at, name.size(), "\n");
  wanted = Lower(wanted);
  std::pair<int, std::string> best;
  for (const std::string& line : lines) {
    const std::string lower = Lower(line);
    int score = std::ranges::any_of(line, IsDigit) ? 1 : 0;
    for (size_t at = 0; at + 1 < wanted.size(); ++at) score += lower.contains(wanted.substr(at, 2)) ? 2 : 0;
    if (score >= best.first) best = {score, line};
  }
  return best.second;
}

std::string WhyNoProgress(const config::LoadTool& tool, const std::vector<std::string>& lines) {
  return fmt::format("The load has printed no progress line of {}, such as {}. {} If {} runs without printing it, {}.",
                     tool.name, QuotedLine(tool.line),
                     lines.empty() ? "Its output is empty." : "Its last line is " + QuotedLine(lines.back()) + ".",
                     tool.name, tool.advice);
}

std::string WhyNoMatch(const std::string& pattern, const std::vector<std::string>& lines, const std::string& output) {
  const std::string buffers = fmt::format(
      "If the load prints its health into a pipe or a file, or buffers it, make it flush each line{}.",
      Terminal::Open(output) ? ", or start it with stdbuf -oL" : ": this machine has no terminal (/dev/pts) for it");
  if (lines.empty()) return "The load has printed nothing, so no line matches " + QuotedLine(pattern) + ". " + buffers;
  if (HealthPattern(pattern).Read(lines.back()).value)
    return "The line " + QuotedLine(lines.back()) + " matches, but has no end yet. End each line with \\n or \\r.";
  return fmt::format(
      "No line of the load matches {}; the nearest is {}. Copy the text beside the number into that pattern. {}",
      QuotedLine(pattern), QuotedLine(NearestLine(lines, pattern)), buffers);
}

// A signal has its worst value, and a rate its mean.
Health Combined(const Health& a, const Health& b, const config::Signal* signal) {
  if (signal != nullptr) return HeadroomOf(*signal, a.value) < HeadroomOf(*signal, b.value) ? a : b;
  return {((a.value * a.reports) + (b.value * b.reports)) / (a.reports + b.reports), b.at_ns, a.reports + b.reports};
}

// A page of metrics has its rows anywhere.
std::string AllOf(const std::string& file) { return TailOf(file, kOutputMax); }

bool HasPrintedTooMuch(const Command& command, const Exit& exit) {
  std::error_code missing;
  return exit.lost_output || std::ranges::any_of(std::array{command.printed, command.output}, [&](const auto& file) {
           return std::cmp_greater(std::filesystem::file_size(file, missing), kOutputMax) && !missing;
         });
}

}  // namespace

void UnbufferLoad(const config::Soak& soak, Command& load) {
  load.terminal = (!PatternIn(soak).empty() && soak.health_run.empty()) ||
                  std::ranges::any_of(soak.signals, [](const config::Signal& signal) {
                    return signal.run.empty() && signal.scrape.urls.empty();
                  });
  if (!load.terminal) return;
  // Programs should draw and page no more than they do in a file.
  if (!soak.env.contains("TERM")) SetVariable(load.environment, "TERM=dumb");
  if (!soak.env.contains("PAGER")) SetVariable(load.environment, "PAGER=cat");
}

std::vector<std::string> HealthCommandOf(const config::Soak& soak) {
  if (soak.health_scrape.urls.empty()) return soak.health_run;
  std::vector<std::string> words = {std::filesystem::path(SupervisorPath()).replace_filename("csnake-scrape"),
                                    soak.health_scrape.metric.name};
  words.insert(words.end(), soak.health_scrape.urls.begin(), soak.health_scrape.urls.end());
  return words;
}

SoakHealth::SoakHealth(const config::Soak& soak, std::string output, Command command, const config::Signal* signal)
    : soak_(soak),
      of_signal_(signal != nullptr),
      signal_(signal),
      reader_(signal != nullptr ? MakeSignalReader(*signal) : MakeHealthReader(soak)),
      output_(std::move(output)),
      command_(std::move(command)) {
  command_.printed = command_.output + ".stdout";
  if (!soak.health_scrape.urls.empty()) metric_.emplace(soak.health_scrape, signal);
  if (!command_.clock || !command_.arguments.empty() || soak.health_counter.empty()) return;
  observer_ = std::make_shared<SimulatedClock::Observer>([this, known = uintmax_t{0}](int64_t now_ns) mutable {
    std::error_code error;
    const uintmax_t size = std::filesystem::file_size(output_, error);
    if (std::exchange(known, size) != size) grown_ns_ = now_ns;
    return false;
  });
  command_.clock->Observe(observer_);
}

// Looks are a fifth of a second apart, too far to time a total that is printed each second; its file knows better.
model::Result<void> SoakHealth::Take(std::string_view text, const std::string& file, int64_t now_ns) {
  if (text.empty()) return {};
  const int64_t printed_ns = std::min(now_ns, std::max(command_.clock ? grown_ns_ : now_ns - AgeNs(file), looked_ns_));
  const auto rate = reader_->Take(PlainLines(text), printed_ns);
  if (!rate && of_signal_) return std::unexpected(rate.error());
  if (!rate)
    return model::Fail(rate.error().code,
                       "the health of the soak \"" + soak_.name + "\" cannot be read. " + rate.error().message);
  if (const std::optional<double>& value = *rate)
    newest_ = Health{*value, now_ns, std::max(1U, reader_->TakeReports())};
  return {};
}

// Much output comes in several pieces. Their values are combined as those of one piece are.
model::Result<void> SoakHealth::ReadOutput(int64_t now_ns) {
  const bool has_health = soak_.ReportsHealth() && command_.arguments.empty();
  const std::optional<Health> before = std::exchange(newest_, {});
  model::Result<void> good;
  has_read_all_ &= ReadNewLines(output_, read_to_, kLineEnds, [&](const NewLines& lines) {
    if (!of_signal_) warnings_.Read(lines.text);
    if (!has_health || !good) return;
    const std::optional<Health> earlier = std::exchange(newest_, {});
    good = Take(lines.text, output_, now_ns);
    if (earlier) newest_ = newest_ ? Combined(*earlier, *newest_, signal_) : earlier;
  });
  if (!newest_) newest_ = before;
  return good;
}

// A warning on stderr may hold a number too, so that is read only of a command that has never answered on stdout.
model::Result<void> SoakHealth::ReadAnswer(const Exit& exit, int64_t now_ns) {
  const std::string wanted = PatternIn(soak_).empty() ? "{number}" : PatternIn(soak_);
  HealthPattern pattern = of_signal_ ? HealthPattern::OfLevel(wanted) : HealthPattern(wanted);
  const auto matches = [&](const std::string& text) {
    return std::ranges::count_if(PlainLines(text),
                                 [&](const auto& line) { return pattern.Read(line).value.has_value(); });
  };
  const std::string printed = AllOf(command_.printed), errors = AllOf(command_.output);
  const std::vector<std::string> lines = PlainLines(printed + "\n" + errors);
  const std::string ending = EndingOf(exit, soak_.timeouts, &config::Timeouts::health_command_ns);
  answer_ = fmt::format("ended with {} and printed {}", ending,
                        lines.empty() ? "nothing" : QuotedLine(NearestLine(lines, PatternIn(soak_))));
  if (exit.ending == model::Ending::kTimedOut) remark_ = "the health command ended with " + ending;
  grown_ns_ = asked_ns_ + exit.wall_ns;
  if (exit.ending != model::Ending::kPassed) return {};  // No answer is no number: the last one grows old.
  answers_on_stdout_ = answers_on_stdout_ || matches(printed) > 0;
  const bool of_stdout = answers_on_stdout_ || (!printed.empty() && matches(errors) == 0);
  if (matches(of_stdout ? printed : errors) > 1)
    remark_ = "the health command prints several lines that match, and only the last counts: let it print one sum";
  return of_stdout ? Take(printed, command_.printed, now_ns) : Take(errors, command_.output, now_ns);
}

// A member may open its port for metrics a little after it is ready.
model::Result<void> SoakHealth::ReadMetric(MetricReader& metric, const Exit& exit, int64_t now_ns) {
  constexpr auto kLimit = &config::Timeouts::health_command_ns;
  if (exit.ending != model::Ending::kPassed)
    remark_ = "csnake-scrape ended with " + EndingOf(exit, soak_.timeouts, kLimit);
  else if (const auto value = metric.Take(PlainLines(AllOf(command_.printed)), killed_))
    newest_ = Health{*value, now_ns};
  if (!of_signal_ && !metric.is_counter() && newest_ && newest_->at_ns == now_ns &&
      gauge_watch_.IsTotal(newest_->value, now_ns))
    return model::Fail(model::Code::kInvalidArgument,
                       fmt::format("{}: prometheus: {} has only ever risen, as a running total does. For a total, add "
                                   "type: counter. For a load that still grows, raise warmup.",
                                   soak_.health_scrape.place, soak_.health_scrape.selector));
  if (first_scraped_ns_ == 0) first_scraped_ns_ = now_ns;
  if (metric.obstacle().empty() || now_ns - first_scraped_ns_ < soak_.timeouts.*kLimit) return {};
  return model::Fail(model::Code::kUnavailable,
                     WhyNone() + " CSnake tried for " + LimitText(soak_.timeouts, kLimit) + ".");
}

model::Result<void> SoakHealth::AskCommand(int64_t now_ns) {
  if (asked_ && asked_->Running()) return {};
  if (asked_) {
    const auto exit = asked_->End();
    asked_.reset();
    if (!exit) return std::unexpected(exit.error());
    if (HasPrintedTooMuch(command_, *exit))
      return model::Fail(
          model::Code::kInvalidArgument,
          fmt::format("{} printed more than {} MiB, so CSnake cannot read its whole answer; ask for less",
                      QuotedLine(command_.arguments[0]), kOutputMax >> 20));
    if (auto read = metric_ ? ReadMetric(*metric_, *exit, now_ns) : ReadAnswer(*exit, now_ns); !read) return read;
  }
  if (asked_ns_ != 0 && now_ns - asked_ns_ < kAskEvery) return {};
  asked_ns_ = now_ns;
  auto process = Process::Start(command_);
  if (!process) return std::unexpected(process.error());
  asked_.emplace(*std::move(process));
  return {};
}

model::Result<void> SoakHealth::Look(int64_t now_ns) {
  const bool asks = soak_.ReportsHealth() && !command_.arguments.empty();
  auto looked = asks && of_signal_ ? model::Result<void>() : ReadOutput(now_ns);
  if (looked && asks) looked = AskCommand(now_ns);
  looked_ns_ = now_ns;
  return looked;
}

void SoakHealth::NoteKilled(size_t servers) {
  killed_ += servers;
  reader_->NoteKilled(killed_);
}

void SoakHealth::NoteRestarts(int64_t restarts) {
  if (std::exchange(restarts_, restarts) == restarts || !command_.arguments.empty()) return;
  reader_->Restart();
}

std::string SoakHealth::WhyNone() const {
  if (newest_ || !soak_.ReportsHealth()) return "";
  if (metric_)
    return fmt::format("{}: prometheus: {}.", soak_.health_scrape.place,
                       metric_->obstacle().empty() ? "the metric has had no finite value yet" : metric_->obstacle());
  if (std::string doubt = reader_->Doubt(); !doubt.empty()) return doubt;
  if (!command_.arguments.empty())
    return fmt::format("The {} command {} {}. It must print {} and end with 0.", of_signal_ ? "signal's" : "health",
                       QuotedLine(command_.arguments[0]), answer_.empty() ? "has not ended yet" : answer_,
                       PatternIn(soak_).empty() ? "a number" : "a line like " + QuotedLine(PatternIn(soak_)));
  const std::vector<std::string> lines = PlainLines(TailOf(output_, kQuotedMax));
  if (const config::LoadTool* tool = config::FindLoadTool(soak_.health_tool)) return WhyNoProgress(*tool, lines);
  return WhyNoMatch(PatternIn(soak_), lines, output_);
}

}  // namespace csnake::runner
