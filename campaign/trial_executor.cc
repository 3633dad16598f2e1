#include "campaign/trial_executor.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <iterator>
#include <limits>

#include "campaign/judge.h"
#include "campaign/log_lines.h"
#include "campaign/tuning.h"
#include "model/ordinary.h"
#include "model/timeouts.h"
#include "runner/process.h"

namespace csnake::campaign {

using model::Code;
using model::Fail;
using model::Outcome;
using model::Result;

namespace {

constexpr size_t kShownBefore = 20;  // Windows of a course before its trigger.
constexpr size_t kShownFaults = 4;

const config::Soak* FindSoak(const config::Config& config, const std::string& name) {
  const auto found = std::ranges::find(config.soaks, name, &config::Soak::name);
  return found == config.soaks.end() ? nullptr : &*found;
}

std::string Named(const model::SoakSetup& setup) {
  std::string text = "soak " + setup.name;
  for (const auto& [name, value] : setup.settings) text += " " + name + "=" + value;
  return text;
}

// An error comes at every hit. A delay is one stall: spread over many iterations it would let heartbeats and answers
// through in between, and trip no time-out that is longer than one of its parts.
runner::Armed ToArm(const model::Trigger& trigger, uint32_t process) {
  runner::Armed armed{.fault = *trigger.fault, .dose = {}, .process = process};
  if (trigger.fault->kind == model::Kind::kDelay)
    armed.dose.delay_ns = armed.dose.total_ns = trigger.length_ns;
  else
    armed.dose.hits = std::numeric_limits<int64_t>::max();
  return armed;
}

// What is learnt counts as healthy, so a system that is down from the start comes back from every trigger. Whether its
// most frequent error is a failure or an ordinary answer, only the user knows.
std::optional<std::string> ErrorsFromTheStart(const model::Catalogue& catalogue, const RateLog& log,
                                              const Bands& bands) {
  const model::Site* site = nullptr;
  double most = model::kOrdinaryCount;
  for (size_t i = 0; i < log.faults().size(); ++i) {
    const model::Fault& fault = log.faults()[i];
    const double per_second = bands.Mean(i) * kSecond / (static_cast<double>(bands.width()) * kLookNs);
    if (!model::IsError(fault.kind) || model::HasOutcomes(fault.kind) || per_second < most) continue;
    site = catalogue.Find(fault.site);
    most = per_second;
  }
  if (site == nullptr) return std::nullopt;
  return fmt::format(
      "the error at {}:{} occurs {:.0f} times a second without any trigger. Unless it is an ordinary answer, the "
      "system is unhealthy from the start and its trials say nothing: lower its load",
      site->file, site->line, most);
}

}  // namespace

Result<void> SoakExecutor::Look() {
  if (stop_.load() >= runner::kStopStarting)
    return Fail(Code::kInterrupted, "interrupted; the same command continues where it was");
  Running& running = *running_;
  world_.rest_until(running.log.end() == running.log.first() ? 0 : running.log.TimeAt(running.log.end() - 1) + kLookNs);
  auto state = running.system->Now();
  if (!state) return std::unexpected(state.error());
  if (running.state.at_ns > 0) {
    usage_.cpu_ns += state->cpu_ns - running.state.cpu_ns;
    usage_.wall_ns += state->at_ns - running.state.at_ns;
  }
  running.log.Add(*state);
  running.state = *std::move(state);
  return {};
}

Result<void> SoakExecutor::LookUntil(int64_t until_ns) {
  do {
    if (auto good = Look(); !good) return good;
  } while (running_->state.running && running_->state.at_ns < until_ns);
  return {};
}

std::string SoakExecutor::HowItEnded() const {
  const std::string output = running_->system->Output();
  return "ended by itself (" + running_->state.ending + ")" +
         (output.empty() ? ", without a word" : "\nit printed last:\n" + output);
}

std::string SoakExecutor::Doing() const {
  if (!running_) return "the start of a soak";
  const std::string name = Named(running_->setup);
  if (running_->loaded) return (running_->tried ? "a trial of " : "the warm-up of ") + name;
  const config::Soak& soak = *running_->soak;
  if (!soak.health.empty()) return name + ", which had printed nothing that matches `" + soak.health + "`";
  return name + (soak.health_run.empty() ? ", which had reached no fault point" : ", which had not told its health");
}

Result<void> SoakExecutor::Launch(const model::SoakSetup& setup) {
  running_.reset();
  const config::Soak* soak = FindSoak(config_, setup.name);
  if (soak == nullptr) return Fail(Code::kNotFound, "csnake.yml has no soak named " + setup.name);
  auto system = world_.start(*soak, setup);
  if (!system) return std::unexpected(system.error());
  running_ = std::make_unique<Running>(
      Running{.setup = setup, .soak = soak, .system = *std::move(system), .log = RateLog(catalogue_)});
  running_->before = rates_.Of(setup);
  if (running_->before) running_->log.Expect(running_->before->faults);
  if (auto good = AwaitLoad(); !good) return good;
  running_->loaded = true;
  if (auto good = LookUntil(running_->state.at_ns + soak->warmup_ns); !good) return good;
  CountLogsFromNow();
  return {};
}

// A vulnerable system may tip over while it starts. Its outage must not be learnt as its health: every trigger would
// seem to be survived.
Result<void> SoakExecutor::Start(const model::SoakSetup& setup) {
  for (int starts = 1;; ++starts) {
    if (auto good = Launch(setup); !good) {
      // It has run before, so its port was taken or the machine busy: hours of trials should not end for that.
      if (running_ && running_->before && !running_->state.running && starts < kStarts) continue;
      return good;
    }
    const auto known = IsAsBefore();
    if (!known) return std::unexpected(known.error());
    if (*known) return {};
    if (!running_->before || starts == kStarts || !HasNewErrors()) break;
  }
  running_->before.reset();
  return FindPace();
}

bool SoakExecutor::HasNewErrors() const {
  const RateLog& log = running_->log;
  const Bands bands = BandsNow();
  const size_t now = log.end() - 1;
  const size_t begin = now - std::min(now - log.first(), kLearnWindows * bands.width());
  return std::ranges::any_of(Above(log, bands, begin, now), [&](size_t fault) {
    return model::IsError(log.faults()[fault].kind) && bands.Mean(fault) == 0;
  });
}

Bands SoakExecutor::BandsNow() const {
  return {running_->log, running_->quiet, running_->width, running_->before.get()};
}

Result<bool> SoakExecutor::IsAsBefore() {
  Running& running = *running_;
  if (!running.before) return false;
  running.width = running.before->width;
  const Bands bands = BandsNow();
  const size_t begin = running.log.end() - 1;
  for (size_t windows = 0; windows < 2 * kLearnWindows; ++windows) {
    if (auto good = LookUntil(running.state.at_ns + static_cast<int64_t>(running.width) * kLookNs); !good)
      return std::unexpected(good.error());
    if (!running.state.running) return Fail(Code::kUnavailable, Named(running.setup) + " " + HowItEnded());
    const size_t now = running.log.end() - 1;
    const Judged judged = Judge(running.log, bands, {begin, begin, now});
    if (judged.outcome == Outcome::kRecovered) {
      running.quiet = {{judged.recovered_at, now}};
      return true;
    }
  }
  return false;
}

// Filling a database takes its time: the load has begun when the soak tells its health, or, when it
// never does, when a loop turns.
Result<void> SoakExecutor::AwaitLoad() {
  const Running& running = *running_;
  const bool tells = !running.soak->health.empty() || !running.soak->health_run.empty();
  if (auto good = Look(); !good) return good;
  const int64_t most_ns = running.state.at_ns + kStartNs;
  while (running.state.running && !(tells ? running.state.health.has_value() : !running.state.counts.empty())) {
    if (running.state.at_ns > most_ns)
      return Fail(Code::kUnavailable,
                  Named(running.setup) +
                      (tells ? " has not reported its health within 10 minutes: nothing that it printed matches `" +
                                   running.soak->health + "`"
                             : " reached no loop of an instrumented program within 10 minutes: build what it starts "
                               "with csnake-c++") +
                      "; it printed last:\n" + running.system->Output());
    if (auto good = Look(); !good) return good;
  }
  return running.state.running ? Result<void>() : Fail(Code::kUnavailable, Named(running.setup) + " " + HowItEnded());
}

// Looks until the rates are steady in windows in which they are regular.
Result<void> SoakExecutor::FindPace() {
  Running& running = *running_;
  const size_t begin = running.log.end() - 1;
  for (const size_t width : kWidths) {
    running.width = width;
    const size_t most = begin + kLearnWindowsMax * width;
    for (bool steady = false; !steady && running.log.end() <= most;) {
      const size_t windows = (running.log.end() - 1 - begin) / width;
      const auto more = static_cast<int64_t>(std::max(2 * kLearnWindows, windows + 2) * width) * kLookNs;
      if (auto good = LookUntil(running.log.TimeAt(begin) + more); !good) return good;
      if (!running.state.running) return Fail(Code::kUnavailable, Named(running.setup) + " " + HowItEnded());
      const size_t now = running.log.end() - 1;
      const Span first{begin, begin + (now - begin) / 2};
      const Bands bands(running.log, std::span(&first, 1), width);
      steady = Judge(running.log, bands, {first.end, first.end, now}).outcome == Outcome::kRecovered;
    }
    // The first half may still belong to the start.
    running.quiet = {{begin + (running.log.end() - 1 - begin) / 2, running.log.end() - 1}};
    if (Bands(running.log, running.quiet, width).Regular(running.log)) break;
  }
  const auto& faults = running.log.faults();
  if (std::ranges::none_of(faults, [](const model::Fault& fault) { return fault.kind == model::Kind::kDelay; }))
    return Fail(Code::kUnavailable, Named(running.setup) +
                                        " reached no loop of an instrumented program. Build what it starts with "
                                        "csnake-c++, and name it in `programs` of csnake.yml");
  if (!running.state.lost_program.empty())
    running.notes.push_back(running.state.lost_program +
                            " has fault points, but does not follow csnake: it runs for another user, in a container, "
                            "or with an emptied environment");
  return {};
}

void SoakExecutor::CountLogsFromNow() {
  running_->system->TakeLogs();
  running_->logs_ns = running_->state.at_ns;
}

std::vector<model::LogLine> SoakExecutor::RepeatedLogLines() const {
  const double seconds = static_cast<double>(running_->state.at_ns - running_->logs_ns) / kSecond;
  std::vector<model::LogLine> lines;
  const runner::LogCounts counts = running_->system->TakeLogs();
  for (const auto& [text, count] : counts)
    if (count.times >= kRepeatedLine && seconds > 0)
      lines.push_back({.text = text, .per_second = count.times / seconds});
  std::ranges::stable_sort(lines, {}, [&](const model::LogLine& line) { return counts.at(line.text).order; });
  KeepCommonest(lines, kLogLines);
  return lines;
}

// Which living process reaches a fault how often; the busiest first.
std::vector<Reached> SoakExecutor::ReachedBy(const model::Fault& fault, double per_second) const {
  std::vector<std::pair<uint64_t, const store::LiveProcess*>> processes;
  uint64_t sum = 0;
  for (const store::LiveProcess& process : running_->state.processes) {
    const auto found = running_->state.counts.find({process.order, fault.site, fault.value});
    if (!process.alive || found == running_->state.counts.end()) continue;
    processes.emplace_back(found->second, &process);
    sum += found->second;
  }
  std::ranges::stable_sort(processes, std::greater(), [](const auto& one) { return one.first; });
  if (processes.size() <= 1) return {{.fault = fault, .per_second = per_second}};
  std::vector<Reached> reached;
  for (const auto& [count, process] : processes) {
    const double share = sum > 0 ? static_cast<double>(count) / static_cast<double>(sum) : 0;
    reached.push_back({.fault = fault,
                       .program = process->program,
                       .instance = process->instance,
                       .per_second = per_second * share,
                       .rank = reached.size()});
  }
  return reached;
}

// How often a second each error could be made: some are only reached while the system starts. Each is armed for a
// moment, to be made at a hit that never comes.
Result<std::map<model::Fault, double>> SoakExecutor::CountCalls() {
  Running& running = *running_;
  const Bands bands = BandsNow();
  std::vector<model::Fault> errors;  // And answers that conditions seldom give: forcing the usual one changes nothing.
  for (size_t i = 0; i < running.log.faults().size(); ++i)
    if (running.log.faults()[i].kind != model::Kind::kDelay && IsUnusual(running.log, bands, i))
      errors.push_back(running.log.faults()[i]);
  std::map<model::Fault, double> calls;
  const size_t begin = running.log.end() - 1;
  for (size_t first = 0; first < errors.size() && running.state.running; first += runner::kArmedMax) {
    const auto some = std::span(errors).subspan(first, std::min(runner::kArmedMax, errors.size() - first));
    std::vector<int> numbers;
    for (const model::Fault& fault : some) {
      const auto number =
          running.system->Arm({.fault = fault, .dose = {.first_hit = std::numeric_limits<int64_t>::max()}});
      if (!number) return std::unexpected(number.error());
      numbers.push_back(*number);
    }
    const auto looked = LookUntil(running.state.at_ns + kCallsNs);
    for (size_t i = 0; i < numbers.size(); ++i) {
      if (const uint64_t reached = running.system->MadeOf(numbers[i]).reached)
        calls[some[i]] = static_cast<double>(reached) * kSecond / static_cast<double>(kCallsNs);
      running.system->Disarm(numbers[i]);
    }
    if (!looked) return std::unexpected(looked.error());
  }
  running.quiet.push_back({begin, running.log.end() - 1});
  return calls;
}

Result<Survey> SoakExecutor::Learn(const model::SoakSetup& setup) {
  if (!running_ || running_->setup != setup)
    if (auto good = Start(setup); !good) return std::unexpected(good.error());
  Running& running = *running_;
  const auto calls = CountCalls();
  if (!calls) return std::unexpected(calls.error());
  const Bands bands = BandsNow();
  Survey survey{.window_ns = static_cast<int64_t>(running.width) * kLookNs, .notes = running.notes};
  for (size_t i = 0; i < running.log.faults().size(); ++i) {
    const model::Fault& fault = running.log.faults()[i];
    const auto found = calls->find(fault);
    const double per_second = fault.kind == model::Kind::kDelay
                                  ? bands.Mean(i) * kSecond / static_cast<double>(survey.window_ns)
                              : found == calls->end() ? 0
                                                      : found->second;
    if (per_second > 0) std::ranges::move(ReachedBy(fault, per_second), std::back_inserter(survey.reached));
  }
  if (survey.reached.empty())
    return Fail(Code::kUnavailable, Named(setup) +
                                        " stands still without any trigger: it runs, but reaches no fault point any "
                                        "more. Does it hang, or has its load ended? It printed last:\n" +
                                        running.system->Output());
  if (auto note = ErrorsFromTheStart(catalogue_, running.log, bands)) survey.notes.push_back(*std::move(note));
  return survey;
}

std::optional<uint32_t> SoakExecutor::ProcessOf(const model::Trigger& trigger) const {
  if (trigger.program.empty()) return 0;
  for (const store::LiveProcess& process : running_->state.processes)
    if (process.program == trigger.program && process.instance == trigger.instance) return process.order;
  return std::nullopt;
}

Result<bool> SoakExecutor::MakeFault(const model::Trigger& trigger, size_t& begin) {
  Running& running = *running_;
  const auto process = ProcessOf(trigger);
  if (!process) return false;
  const auto number = running.system->Arm(ToArm(trigger, *process));
  if (!number) return std::unexpected(number.error());
  const int64_t armed_ns = running.state.at_ns;
  runner::Made made;
  Result<void> good;
  while (good && running.state.running) {
    good = Look();
    made = running.system->MadeOf(*number);
    const int64_t waited = running.state.at_ns - armed_ns;
    if (made.fired == 0) {
      begin = running.log.end() - 1;
      if (waited >= kReachNs + 2 * trigger.length_ns) break;
    } else if (running.state.at_ns - made.first_ns >= trigger.length_ns) {
      break;
    }
  }
  running.system->Disarm(*number);
  if (!good) return std::unexpected(good.error());
  return made.fired > 0;
}

Result<void> SoakExecutor::MakeEvent(const model::Trigger& trigger) {
  Running& running = *running_;
  const auto event = std::ranges::find(running.soak->events, trigger.event, &config::SoakEvent::name);
  if (event == running.soak->events.end())
    return Fail(Code::kNotFound, Named(running.setup) + " has no event named " + trigger.event);
  if (auto good = running.system->Begin(*event); !good) return good;
  auto looked = LookUntil(running.state.at_ns + trigger.length_ns);
  auto finished = running.system->Finish(*event);
  return looked ? finished : looked;
}

std::optional<std::string> SoakExecutor::Lost(const std::vector<store::LiveProcess>& before) const {
  const auto count = [](const std::vector<store::LiveProcess>& processes, const std::string& program) {
    return std::ranges::count_if(processes,
                                 [&](const store::LiveProcess& one) { return one.alive && one.program == program; });
  };
  for (const store::LiveProcess& process : before)
    if (process.alive && count(running_->state.processes, process.program) < count(before, process.program))
      return process.program;
  return std::nullopt;
}

Result<void> SoakExecutor::Watch(const Bands& bands, Watched watched, const std::vector<store::LiveProcess>& before,
                                 model::Trial& trial) {
  Running& running = *running_;
  const auto& faults = running.log.faults();
  const size_t begin = watched.trigger_begin, end = watched.trigger_end;
  if (trial.trigger.fault && trial.trigger.fault->kind == model::Kind::kDelay)
    watched.slowed = static_cast<size_t>(std::ranges::find(faults, *trial.trigger.fault) - faults.begin());
  Judged judged;
  while (!judged.outcome) {
    if (auto good = LookUntil(running.state.at_ns + static_cast<int64_t>(bands.width()) * kLookNs); !good) return good;
    if (!running.state.running) {
      judged = {.outcome = Outcome::kDown, .persists = {}, .recovered_at = 0, .note = "the soak " + HowItEnded()};
      break;
    }
    watched.now = running.log.end() - 1;
    judged = Judge(running.log, bands, watched);
  }
  // The time-out that trips in each round tells an outage best.
  std::ranges::stable_sort(judged.persists, {}, [&](size_t fault) {
    const model::Site* site = catalogue_.Find(faults[fault].site);
    return site == nullptr ? 2 : model::TellingRank(*site);
  });
  const size_t now = running.log.end() - 1;
  if (const auto lost = Lost(before); lost && judged.outcome != Outcome::kRecovered) {
    judged.outcome = Outcome::kDown;
    judged.note = lost->substr(lost->rfind('/') + 1) + " ended and was not started again";
  }
  trial.outcome = *judged.outcome;
  trial.note = judged.note;
  trial.watched_ns = running.log.TimeAt(now) - running.log.TimeAt(end);
  // Up to the recovery: a time-out may trip only while the backlog goes.
  const size_t wake = std::max(judged.recovered_at, end + kQuietAfter * bands.width());
  const std::vector<size_t> rose = Above(running.log, bands, begin, std::min(now, wake));
  for (const size_t fault : rose) trial.rose.push_back(faults[fault]);
  for (const size_t fault : judged.persists) trial.persists.push_back(faults[fault]);
  for (const size_t fault : judged.stopped) trial.stopped.push_back(faults[fault]);
  if (trial.outcome == Outcome::kRecovered)
    trial.recovery_ns = running.log.TimeAt(judged.recovered_at) - running.log.TimeAt(end);
  if (trial.fresh) trial.log = RepeatedLogLines();
  const size_t shown = std::max(running.log.first(), begin - std::min(begin, kShownBefore * bands.width()));
  trial.course =
      DrawCourse(running.log, bands, {shown, now}, {begin, end}, judged.persists.empty() ? rose : judged.persists);
  if (trial.outcome == Outcome::kRecovered)
    running.quiet.push_back({judged.recovered_at, now});
  else
    running_.reset();
  return {};
}

model::Trial SoakExecutor::NotMade(model::Trial trial, size_t armed) {
  const RateLog& log = running_->log;
  const size_t now = log.end() - 1;
  bool moved = now == armed;  // Without a wait nothing is known.
  for (size_t i = 0; i < log.faults().size() && !moved; ++i) moved = log.Count(i, armed + (now - armed) / 2, now) > 0;
  trial.outcome = Outcome::kNotMade;
  if (!moved) {
    trial.note = "the soak stood still: it ran, but reached no fault point any more";
    notes_.push_back(Named(trial.setup) +
                     " stood still without a trigger and was started anew: it ran, but reached no fault point any "
                     "more. Does it hang, or has its load ended?");
    running_.reset();
  } else if (ProcessOf(trial.trigger)) {
    trial.note = "the load of this soak did not reach the fault point in time";
  } else {
    trial.note =
        "the soak started no process " + std::to_string(trial.trigger.instance) + " of " + trial.trigger.program;
  }
  return trial;
}

Result<model::Trial> SoakExecutor::Execute(const TrialRequest& request) {
  auto trial = TryOnce(request);
  const bool stood_still = trial && trial->outcome == Outcome::kNotMade && !running_;
  if (stood_still) return TryOnce(request);
  return trial;
}

Result<model::Trial> SoakExecutor::TryOnce(const TrialRequest& request) {
  model::Trial trial{
      .setup = request.setup, .trigger = request.trigger, .repeat = request.repeat, .fresh = request.fresh};
  if (!running_ || request.fresh || running_->setup != request.setup)
    if (auto good = Start(request.setup); !good) return std::unexpected(good.error());
  Running& running = *running_;
  running.tried = true;
  const Bands bands = BandsNow();
  rates_.Keep(running.setup, bands.ToKeep(running.log));
  const std::vector<store::LiveProcess> before = running.state.processes;
  size_t begin = running.log.end() - 1;
  if (request.trigger.fault) {
    const size_t armed = begin;
    const auto made = MakeFault(request.trigger, begin);
    if (!made) return std::unexpected(made.error());
    if (!*made && running.state.running) return NotMade(std::move(trial), armed);
  } else if (!request.trigger.event.empty()) {
    if (auto good = MakeEvent(request.trigger); !good) return std::unexpected(good.error());
  } else if (auto good = LookUntil(running.state.at_ns + request.trigger.length_ns); !good) {
    return std::unexpected(good.error());
  }
  // Without a trigger, all that a healthy system writes counts.
  if (request.fresh && !request.trigger.IsNothing()) CountLogsFromNow();
  // The tipping point is watched like a confirmation, or a backlog that takes its time would count as the outage.
  const Watched watched{.trigger_begin = begin,
                        .trigger_end = running.log.end() - 1,
                        .fresh = request.fresh || request.outage >= 0,
                        .control = request.fresh && request.trigger.IsNothing()};
  if (auto good = Watch(bands, watched, before, trial); !good) return std::unexpected(good.error());
  return trial;
}

model::Course DrawCourse(const RateLog& log, const Bands& bands, Span shown, Span trigger,
                         const std::vector<size_t>& faults) {
  const size_t width = bands.width();
  const size_t windows = shown.length() / width;
  const double per_second = static_cast<double>(kSecond) / static_cast<double>(static_cast<int64_t>(width) * kLookNs);
  model::Course course{.window_ns = static_cast<int64_t>(width) * kLookNs,
                       .trigger_begin = static_cast<int>((trigger.begin - shown.begin) / width),
                       .trigger_end = static_cast<int>((trigger.end - shown.begin + width - 1) / width),
                       .rates = {}};
  model::RateLine health;
  for (size_t i = 1; i <= windows; ++i) health.per_second.push_back(log.HealthAt(shown.begin + i * width).value_or(0));
  if (windows > 0 && log.HealthAt(shown.end)) {
    const auto before = std::span(health.per_second)
                            .first(std::min<size_t>(windows, static_cast<size_t>(std::max(1, course.trigger_begin))));
    health.usual_low = *std::ranges::min_element(before);
    health.usual_high = *std::ranges::max_element(before);
    course.rates.push_back(std::move(health));
  }
  for (const size_t fault : std::span(faults).first(std::min(faults.size(), kShownFaults))) {
    model::RateLine line{.fault = log.faults()[fault],
                         .per_second = {},
                         .usual_low = bands.Least(fault, 1) * per_second,
                         .usual_high = bands.Most(fault, 1) * per_second};
    for (size_t i = 0; i < windows; ++i)
      line.per_second.push_back(log.Count(fault, shown.begin + i * width, shown.begin + (i + 1) * width) * per_second);
    course.rates.push_back(std::move(line));
  }
  return course;
}

}  // namespace csnake::campaign
