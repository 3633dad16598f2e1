#include "cli/terminal/progress.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>

#include "cli/command.h"
#include "cli/terminal/log.h"
#include "report/text/fold.h"
#include "report/text/log_text.h"
#include "store/campaign/activity.h"

namespace csnake::cli {
namespace {

const char* ToWord(runner::Phase phase) {
  switch (phase) {
    case runner::Phase::kListing:
      return "listing tests";
    case runner::Phase::kProfile:
      return "baseline runs";
    case runner::Phase::kPlan:
      return "planning";
    case runner::Phase::kInjection:
      return "runs with one fault each";
    case runner::Phase::kRepeats:
      return "repeated runs";
    case runner::Phase::kSoak:
      return "soak trials";
    case runner::Phase::kStrikes:
      return "strikes";
  }
  return "";
}

// Each baseline run and each recovery adds to the plan, so it has no total.
std::string StrikesLine(const runner::Progress& p) {
  return fmt::format("strikes: {} made, {} elapsed{}; {}", p.done, FormatTime(p.elapsed_ns),
                     p.has_budget ? ", " + FormatTime(p.remaining_ns) + " left for them" : "",
                     report::OneLine(p.doing));
}

// The number of planned trials grows with what the others show, so a budget tells the progress better.
std::string SoakLine(const runner::Progress& p) {
  constexpr size_t kBarColumns = 10;
  const double share = p.has_budget ? static_cast<double>(p.elapsed_ns) /
                                          static_cast<double>(std::max<int64_t>(1, p.elapsed_ns + p.remaining_ns))
                                    : static_cast<double>(p.done) / static_cast<double>(p.total);
  const std::string filled(std::min(kBarColumns, static_cast<size_t>(share * kBarColumns)), '#');
  const std::string left =
      p.remaining_ns == 0 ? "" : ", " + FormatTime(p.remaining_ns) + (p.has_budget ? " left" : " or more left");
  return fmt::format("[{:.<{}}] {} of {} trials{}; {}", filled, kBarColumns, p.done, p.total, left,
                     report::OneLine(p.doing));
}

}  // namespace

std::string FormatTime(int64_t duration_ns) {
  const int64_t s = duration_ns / 1'000'000'000;
  if (s >= 3600) return fmt::format("{}h {:02}m", s / 3600, s / 60 % 60);
  if (s >= 60) return fmt::format("{}m {:02}s", s / 60, s % 60);
  return fmt::format("{} s", s);
}

ProgressLine::ProgressLine(int verbosity, std::string project_root)
    : verbosity_(verbosity), project_root_(std::move(project_root)), terminal_(isatty(2) != 0) {}
ProgressLine::~ProgressLine() { Erase(); }

void ProgressLine::Erase() {
  if (drawn_) std::fputs("\r\033[K", stderr);
  drawn_ = false;
}

void ProgressLine::TellOthers(const runner::Progress& p) {
  const auto now = std::chrono::steady_clock::now();
  if (project_root_.empty() || now - told_ < std::chrono::seconds(1)) return;
  told_ = now;
  // Nobody's run ends because others cannot look on.
  (void)store::Tell(project_root_, {.phase = ToWord(p.phase),
                                    .done = p.done,
                                    .total = p.total,
                                    .elapsed_ms = p.elapsed_ns / 1'000'000,
                                    .remaining_ms = p.remaining_ns / 1'000'000,
                                    .place = p.latest.place,
                                    .fault = p.latest.fault,
                                    .event = p.latest.event});
}

void ProgressLine::SetBudget(int64_t budget_ns) {
  const std::scoped_lock lock(mutex_);
  budget_ns_ = budget_ns;
  begin_ = std::chrono::steady_clock::now();
}

// A time budget is spent in rounds, each with a plan of its own, so there is no total to tell.
std::string ProgressLine::RunsLine(const runner::Progress& p) const {
  const std::string runs = budget_ns_ > 0
                               ? fmt::format("{} runs in all", runs_)
                               : fmt::format("{} of {} ({:.0f} %)", p.done, p.total,
                                             100.0 * static_cast<double>(p.done) / static_cast<double>(p.total));
  return fmt::format("{}: {}, {:.1f}/s, {}{} elapsed{}", ToWord(p.phase), runs, p.runs_per_second,
                     findings_ > 0 ? fmt::format("{} new finding{}, ", findings_, findings_ == 1 ? "" : "s") : "",
                     FormatTime(p.elapsed_ns), p.remaining_ns > 0 ? ", " + FormatTime(p.remaining_ns) + " left" : "");
}

void ProgressLine::OnRun(const model::Run& /*run*/) {
  const std::scoped_lock lock(mutex_);
  ++runs_;
}

void ProgressLine::OnProgress(const runner::Progress& progress) {
  const std::scoped_lock lock(mutex_);
  const auto now = std::chrono::steady_clock::now();
  runner::Progress p = progress;
  if (budget_ns_ > 0 && p.phase != runner::Phase::kStrikes) {
    p.has_budget = true;
    p.elapsed_ns = std::chrono::nanoseconds(now - begin_).count();
    p.remaining_ns = std::max<int64_t>(0, budget_ns_ - p.elapsed_ns);
  }
  TellOthers(p);
  if (verbosity_ < 0 || p.total == 0) return;
  const bool changed = p.phase != phase_ || p.done == p.total;
  const auto pause = terminal_ ? std::chrono::milliseconds(200) : std::chrono::milliseconds(30'000);
  if (now - last_ < pause && !(changed && terminal_) && p.phase == phase_) return;
  phase_ = p.phase;
  last_ = now;
  std::string line = p.phase == runner::Phase::kSoak      ? SoakLine(p)
                     : p.phase == runner::Phase::kStrikes ? StrikesLine(p)
                                                          : RunsLine(p);
  if (terminal_) {
    line = report::Fold(line, TerminalWidth() - 1);  // A line that wraps cannot be erased.
    line.erase(std::min(line.size(), line.find('\n')));
    std::fprintf(stderr, "\r\033[K%s", line.c_str());
    std::fflush(stderr);
    drawn_ = true;
  } else {
    PrintToLog(line + "\n");
  }
}

void ProgressLine::OnTrial(const std::string& words) {
  const std::scoped_lock lock(mutex_);
  if (verbosity_ < 0) return;
  Erase();
  PrintToLog(fmt::format("trial {}: {}\n", ++trials_, report::OneLine(words)));
}

void ProgressLine::OnFinding(const std::string& story, const std::string& command) {
  const std::scoped_lock lock(mutex_);
  const bool is_known = found_.contains(story) || found_.contains(command);
  found_.insert({story, command});
  if (is_known) return;
  ++findings_;
  if (verbosity_ < 0) return;
  Erase();
  PrintToLog(fmt::format("found: {}\n       {}\n", story, command));
}

void ProgressLine::OnMessage(runner::Severity severity, const std::string& text) {
  const std::scoped_lock lock(mutex_);
  if (verbosity_ < 0 && severity == runner::Severity::kNote) return;
  Erase();
  PrintToLog(fmt::format("csnake: {}{}\n", severity == runner::Severity::kWarning ? "warning: " : "", text));
}

}  // namespace csnake::cli
