#include "campaign/setup/doctor/checkup_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <functional>
#include <iterator>
#include <map>
#include <memory>
#include <set>
#include <stop_token>
#include <thread>
#include <tuple>
#include <utility>
#include <vector>

#include "campaign/setup/doctor/tuning.h"
#include "config/soaks/schedule.h"
#include "config/soaks/timeouts.h"
#include "config/soaks/victims.h"
#include "config/units.h"
#include "model/runs/activity.h"
#include "runner/process/process.h"
#include "runner/system/links.h"
#include "runner/system/soak.h"
#include "soak/judge/levels.h"
#include "soak/judge/signs.h"
#include "soak/run/real_world.h"
#include "soak/untried.h"

namespace csnake::doctor {
namespace {

using Clock = std::chrono::steady_clock;
using disturb::Fate;
using model::Code;
using model::Fail;
using model::Result;
using runner::SoakState;
using soak::FirstClock;
using soak::IsExplicit;
using soak::kLacks;
using soak::kLookNs;
using soak::kSecond;
using soak::kStarvedWait;
using soak::Speed;
using soak::SpeedBetween;
using soak::WhyNoGain;
using soak::WhyRealTime;
using std::chrono::nanoseconds;

// The watch after a stall lasts so many of its lengths, and that after an event so many of the event's.
constexpr int64_t kWindowLengths = 2;

double Seconds(int64_t ns) { return static_cast<double>(ns) / kSecond; }

// Such as a full folder. `csnake soak` stops there, and does not try the other clock.
bool EndsCampaign(const model::Error& error) { return error.code == Code::kInvalidArgument; }

// How often each site occurred between two looks, by its outcome and over all processes.
using Growth = std::map<std::pair<model::SiteId, uint8_t>, double>;

Growth GrowthOf(const SoakState& from, const SoakState& to) {
  Growth growth;
  for (const auto& [monitor, count] : to.counts) growth[{monitor.site, monitor.value}] += static_cast<double>(count);
  for (const auto& [monitor, count] : from.counts) growth[{monitor.site, monitor.value}] -= static_cast<double>(count);
  return growth;
}

Growth::key_type MessagesOf(const config::Server& server) {
  return {model::FaultOf(model::Activity::kMessage, server.name).site, 0};
}

// One instance gets them all, so a fault must not need another build, or leave the system to an operator unasked.
std::vector<config::SoakEvent> FaultsToTry(const config::Soak& soak) {
  std::vector<config::SoakEvent> faults = config::FaultsIn(soak);
  std::erase_if(faults, [](const config::SoakEvent& one) {
    return config::KindOf(one).SwitchesBuild() || (one.by_default && config::KindOf(one).is_rare);
  });
  return faults;
}

// A running system, with all that it has reported and reached so far.
class Watch {
 public:
  Watch(runner::Soak& system, const std::atomic<int>& stop) : system_(system), stop_(stop) {}

  // Looks for `length_ns`, or until `done`. Errors: kInterrupted; kUnavailable  the soak's command has ended.
  Result<void> For(
      int64_t length_ns, const std::function<bool()>& done = [] { return false; }, int64_t look_ns = kTryLookNs) {
    for (const int64_t begin_ns = state_.at_ns;;) {
      if (auto good = Look(look_ns); !good) return good;
      if (done() || state_.at_ns - begin_ns >= length_ns) return {};
    }
  }

  // Sites that were reached for the first time since the last call.
  std::set<model::SiteId> TakeReached() {
    std::set<model::SiteId> first;
    for (const auto& [monitor, count] : state_.counts)
      if (reached_.insert(monitor.site).second) first.insert(monitor.site);
    return first;
  }
  std::vector<HealthValue> TakeHealth() { return std::exchange(health_, {}); }
  std::string TakeEventFailure() { return std::exchange(event_failure_, {}); }

  const std::set<std::string>& remarks() const { return remarks_; }
  size_t reports() const { return health_.size(); }
  const SoakState& state() const { return state_; }
  runner::Soak& system() const { return system_; }

 private:
  Result<void> Look(int64_t after_ns) {
    system_.RestUntil(state_.at_ns + after_ns);
    if (stop_.load() >= runner::kStopStarting) return Fail(Code::kInterrupted, "interrupted");
    auto state = system_.Now();
    if (!state) return std::unexpected(state.error());
    if (state->health && state->health_at_ns != state_.health_at_ns)
      health_.push_back({state->health_at_ns, *state->health});
    state_ = *std::move(state);
    remarks_.insert(state_.remarks.begin(), state_.remarks.end());
    if (!state_.event_failure.empty()) event_failure_ = state_.event_failure;
    if (!state_.keeps_real_time.empty()) return Fail(model::Cause::kKeepsRealTime, state_.keeps_real_time);
    if (!state_.running) return Fail(Code::kUnavailable, "its command ended by itself (" + state_.ending + ")");
    return {};
  }

  runner::Soak& system_;
  const std::atomic<int>& stop_;
  SoakState state_;
  std::vector<HealthValue> health_;
  std::set<model::SiteId> reached_;
  std::set<std::string> remarks_;
  std::string event_failure_;
};

// One way to make the system stand still: a pause of its servers, or else a delay in one loop, in every process that runs it.
struct Way {
  std::string what;
  std::optional<config::SoakEvent> pause = {};
  std::vector<runner::Armed> delays = {};
};

class Try {
 public:
  Try(const config::Config& config, const config::Soak& soak, runner::Project& project, Watch& watch, Tried& tried)
      : config_(config), soak_(soak), project_(project), watch_(watch), tried_(tried), checkup_(tried.checkup) {}

  Result<void> Run(int64_t wait_ns) {
    if (auto good = AwaitLoad(wait_ns); !good) return good;
    if (auto good = Rest(); !good) return good;
    if (auto good = tried_.speed ? MeasureSpeed(*tried_.speed) : Result<void>(); !good) return good;
    // What goes wrong from here on is the doing of a stall or an event, and no defect of the soak.
    auto disturbed = MakeStalls();
    for (const auto& [key, count] : GrowthOf(rest_begin_, state()))
      if (count > 0 || !model::CanCost(model::ActivityOf(key.first).value_or(model::Activity::kConnect)))
        checkup_.seen.insert(key.first);
    if (disturbed) disturbed = MakeEvents();
    if (!disturbed && (disturbed.error().code == Code::kInterrupted || EndsCampaign(disturbed.error()) ||
                       !state().keeps_real_time.empty()))
      return disturbed;
    if (!disturbed) {
      checkup_.why_left = "the try ended early";
      Warn(checkup_.why_left + ", after " + last_ + ": " + disturbed.error().message);
    }
    for (const std::string& remark : watch_.remarks()) Warn(remark);
    WarnOfRefusedRelay();
    const std::vector<config::SoakEvent> planned = FaultsToTry(soak_);
    for (const config::SoakEvent& event : soak_.events) {
      if (std::ranges::contains(checkup_.events, event.name, &EventReach::name)) continue;
      const bool is_planned = std::ranges::contains(planned, event.name, &config::SoakEvent::name);
      checkup_.events.push_back({.name = event.name, .tried = false, .is_for_soak = !is_planned});
    }
    return AddModules();
  }

 private:
  const SoakState& state() const { return watch_.state(); }
  bool Loaded() const { return soak_.ReportsHealth() ? state().health.has_value() : !state().counts.empty(); }

  void Warn(std::string note) {
    checkup_.notes.push_back(std::move(note));
    checkup_.warns = true;
  }

  // A soak that loses nothing by it gets no warning.
  void WarnOfRefusedRelay() {
    if (soak_.servers.empty() || runner::WhyNoRelay().empty()) return;
    checkup_.obstacles.no_relay = runner::WhyNoRelay();
    const auto untried = soak::NeverTried(soak_, {checkup_.seen, checkup_.obstacles});
    if (std::ranges::count(untried, runner::WhyNoRelay(), &model::Untried::why) > 0)
      Warn(soak::NoRelayNote(runner::WhyNoRelay()));
  }

  Result<void> CheckServers() const {
    if (!state().ended_servers.empty()) return Fail(Code::kUnavailable, state().server_failure);
    return {};
  }

  Result<void> AddModules() {
    for (const std::string& path : watch_.system().Modules())
      if (auto added = runner::AddModule(path, config_.root, true, project_); !added)
        return std::unexpected(added.error());
    return {};
  }

  Result<void> AwaitLoad(int64_t wait_ns) {
    if (auto good = watch_.For(0); !good) return good;
    const SoakState first = state();
    if (auto good = watch_.For(wait_ns, [&] { return Loaded() || !CheckServers(); }); !good) return good;
    if (auto good = CheckServers(); !good || Loaded()) return good;
    // With `servers` the data is filled by `setup`, which has ended.
    const auto busy_ns = state().cpu_ns - first.cpu_ns + state().pressure.longest_ns;
    if (soak_.servers.empty() && Seconds(busy_ns) >= kFilling * Seconds(state().at_ns - first.at_ns))
      tried_.end = Tried::End::kStillStarting;
    tried_.load_was_late = true;
    return Fail(Code::kUnavailable, soak_.ReportsHealth()
                                        ? "it reported no health in time (--wait). " + watch_.system().WhyNoHealth()
                                        : "it reached no site in time (--wait)");
  }

  Result<void> Rest() {
    const int64_t loaded_ns = state().at_ns;
    if (soak_.warmup_ns > kTryWarmupNs)
      checkup_.notes.push_back("its warm-up was cut to " + config::FormatDuration(kTryWarmupNs) + " for this try");
    if (auto good = watch_.For(std::min(soak_.warmup_ns, kTryWarmupNs)); !good) return good;
    watch_.TakeHealth();
    rest_begin_ = state();
    const auto enough = [&] {
      return state().at_ns - rest_begin_.at_ns >= kTryRestNs &&
             (!soak_.ReportsHealth() || watch_.reports() >= kTryValues);
    };
    if (auto good = watch_.For(kTryRestMaxNs, enough); !good) return good;
    if (auto good = CheckServers(); !good) return good;
    rest_end_ = state();
    checkup_.health = watch_.TakeHealth();
    for (size_t i = 0; i < rest_end_.signals.size(); ++i)
      if (const auto value = rest_end_.signals[i]) checkup_.signals[soak_.signals[i].name] = *value;
    checkup_.reached = watch_.TakeReached();
    checkup_.rested_ns = state().at_ns - loaded_ns;
    checkup_.processors = Seconds(state().cpu_ns - rest_begin_.cpu_ns) / RestSeconds();
    NoteOddities();
    if (!checkup_.health.empty() && MeanOf(checkup_.health) <= 0)
      return Fail(Code::kUnavailable, "it reports a health of 0 without any trigger, so no trial could show an outage");
    if (!state().signal_failure.empty())
      return Fail(Code::kUnavailable, "it is not healthy without any trigger: " + state().signal_failure);
    if (checkup_.reached.empty()) return Fail(Code::kUnavailable, "it reached no site");
    return AddModules();
  }

  // With the looks of a trial.
  Result<void> MeasureSpeed(Speed& speed) {
    const SoakState begin = state();
    const auto is_long = [&] { return state().real_ns - begin.real_ns >= kTryRestNs; };
    if (auto good = watch_.For(kTryRestMaxNs, is_long, kLookNs); !good) return good;
    speed = SpeedBetween(begin, state());
    if (config_.clock == "simulated") return {};
    tried_.needs_real_time = WhyNoGain(speed);
    return tried_.needs_real_time.empty() ? Result<void>() : Fail(Code::kUnavailable, tried_.needs_real_time);
  }

  double RestSeconds() const { return Seconds(rest_end_.at_ns - rest_begin_.at_ns); }

  void NoteOddities() {
    Growth rest = GrowthOf(rest_begin_, rest_end_);
    for (const config::Server& server : soak_.servers)
      if (rest[MessagesOf(server)] == 0)
        if (const std::string why = watch_.system().WhyUnseen(server.name); !why.empty())
          checkup_.obstacles.unseen[server.name] = why;
    for (std::string& note : soak::UnseenNotes(checkup_.obstacles)) Warn(std::move(note));
    if (!state().lost_program.empty())
      Warn(state().lost_program +
           " has sites, but nothing is seen of it: it runs for "
           "another user, in a container, or with an emptied environment");
    if (state().load_restarts > 0)
      Warn(fmt::format("its load ended and was started again ({} times); let it run longer", state().load_restarts));
  }

  // Servers start before their load, and a loop that turns about once for each request lies on the way of all of them.
  std::vector<Way> LoopsToStall() const {
    std::vector<std::tuple<uint32_t, bool, double, const model::Site*>> loops;
    for (const auto& [monitor, count] : rest_end_.counts) {
      const model::Site* site = project_.catalogue.Find(monitor.site);
      const auto before = CountOf(rest_begin_.counts, monitor);
      const auto process = std::ranges::find(rest_end_.processes, monitor.process, &store::LiveProcess::order);
      if (site == nullptr || site->kind != model::Kind::kDelay || !before || count <= *before + kTryValues ||
          process == rest_end_.processes.end() || !process->alive)
        continue;
      const double rate = static_cast<double>(count - *before) / RestSeconds();
      loops.emplace_back(monitor.process, site->paced(), std::abs(std::log(rate / MeanOf(checkup_.health))), site);
    }
    std::ranges::sort(loops);
    std::vector<Way> ways;
    std::set<model::FunctionId> functions;
    for (const auto& loop : loops) {
      const model::Site* site = std::get<const model::Site*>(loop);
      if (ways.size() == kTryStalls || !functions.insert(site->function).second) continue;
      Way& way = ways.emplace_back(Way{fmt::format("a stall at {}:{}", site->file, site->line)});
      for (const auto& [process, paced, distance, other] : loops)
        if (other == site && way.delays.size() < runner::kArmedMax)
          way.delays.push_back({.fault = {site->id, site->kind}, .dose = {}, .process = process});
    }
    return ways;
  }

  std::vector<Way> WaysToStall() const {
    if (soak_.servers.empty()) return LoopsToStall();
    Way way{soak_.servers.size() == 1 ? "a pause of the server" : "a pause of all servers"};
    way.pause = {.name = "", .kind = "pause", .victims = config::NodesOf(soak_, {}), .of_server = true};
    return {way};
  }

  std::string WhyNoStall() const {
    if (!soak_.ReportsHealth()) return "the soak has no `health`";
    if (!soak_.health_scrape.urls.empty()) return "a stalled server tells no metrics";
    if (!soak_.health_run.empty()) return "the number that a health command prints need not be a rate";
    if (checkup_.health.size() < 3) return "the health is reported too seldom; once a second is best";
    return "";
  }

  Result<void> MakeStalls() {
    checkup_.no_stall = WhyNoStall();
    if (!checkup_.no_stall.empty()) return {};
    const std::vector<Way> ways = WaysToStall();
    checkup_.no_stall =
        ways.empty() ? "no loop of a lasting process turns often enough to be stalled" : "the stall failed";
    int closed = 0;  // A stall may have held up the load itself, so it takes two to show closed-loop load.
    for (const int64_t end_ns = state().at_ns + kTryStallsNs; const Way& way : ways) {
      last_ = way.what;
      auto stall = MakeStall(way);
      if (!stall) return std::unexpected(stall.error());
      const Pacing pacing = JudgeStall(checkup_.health, checkup_.stalls.emplace_back(*std::move(stall))).pacing;
      closed += pacing == Pacing::kClosedLoop ? 1 : 0;
      if (pacing == Pacing::kOpenLoop || closed == 2 || state().at_ns > end_ns) break;
    }
    if (!ways.empty())
      checkup_.events.push_back({.name = project_.binaries.empty() ? last_ : "stall", .first = watch_.TakeReached()});
    return {};
  }

  int64_t IntervalNs() const {
    return (checkup_.health.back().at_ns - checkup_.health.front().at_ns) / (std::ssize(checkup_.health) - 1);
  }

  Result<Stall> MakeStall(const Way& way) {
    const int64_t length_ns = std::clamp(IntervalNs() * 3 / 2, kTryStallMinNs, kTryStallMaxNs);
    watch_.TakeHealth();
    if (auto good = watch_.For(length_ns, [&] { return watch_.reports() > 0; }); !good)
      return std::unexpected(good.error());
    watch_.TakeHealth();
    const SoakState begin = state();
    SoakState end;
    if (auto good = StandStill(way, length_ns, end); !good) return std::unexpected(good.error());
    if (auto good = watch_.For(kWindowLengths * length_ns + IntervalNs() / 2); !good)
      return std::unexpected(good.error());
    Stall stall{.what = way.what,
                .length_ns = end.at_ns - begin.at_ns,
                .watched_ns = state().at_ns - begin.at_ns,
                .reported_ns = begin.health_at_ns,
                .health = watch_.TakeHealth()};
    stall.starved =
        Seconds(state().pressure.longest_ns - begin.pressure.longest_ns) > kStarvedWait * Seconds(stall.watched_ns);
    AddCounts(begin, end, stall);
    return stall;
  }

  // `end`: the last look before the system goes on.
  Result<void> StandStill(const Way& way, int64_t length_ns, SoakState& end) {
    runner::Soak& system = watch_.system();
    std::vector<int> numbers;
    for (runner::Armed delay : way.delays) {
      delay.dose.delay_ns = delay.dose.total_ns = 2 * length_ns;  // Disarm() ends it.
      const auto number = system.Arm(delay);
      if (!number) return std::unexpected(number.error());
      numbers.push_back(*number);
    }
    Result<void> good;
    if (way.pause) good = system.Begin(*way.pause);
    if (good) good = watch_.For(length_ns);
    end = state();
    for (const int number : numbers) system.Disarm(number);
    if (way.pause)
      if (auto finished = system.Finish(*way.pause); good) good = finished;
    return good;
  }

  void AddCounts(const SoakState& begin, const SoakState& end, Stall& stall) const {
    Growth rest = GrowthOf(rest_begin_, rest_end_), during = GrowthOf(begin, end), after = GrowthOf(end, state());
    for (const config::Server& server : soak_.servers) {
      const double usual = rest[MessagesOf(server)] / RestSeconds() * Seconds(state().at_ns - end.at_ns);
      stall.messages = std::max(stall.messages, after[MessagesOf(server)] - usual);
    }
    for (const auto& [key, count] : GrowthOf(begin, state())) {
      const model::Site* site = project_.catalogue.Find(key.first);
      if (site == nullptr) continue;
      const double usual = rest[key] / RestSeconds();
      if (site->kind == model::Kind::kDelay && !site->paced()) stall.loops.push_back({usual, during[key], count});
      if (site->kind != model::Kind::kBranch && IsExplicit({site->id, site->kind, key.second != 0}, site->role) &&
          count > kLacks * usual * Seconds(stall.watched_ns))
        stall.failures = std::max(stall.failures, count);
    }
  }

  // Joining and restarting run most code, and nothing can follow a kill.
  Result<void> MakeEvents() {
    const auto verified = watch_.system().Verify(0, soak::LongestTimeoutNs(soak_.longest_timeout_ns));
    if (!verified) return std::unexpected(verified.error());
    if (const std::string why = verified->failure + verified->unchecked; !why.empty())
      return Fail(Code::kUnavailable, "before any event, " + why);
    std::vector<config::SoakEvent> events = FaultsToTry(soak_);
    const auto keeps_data = [](const config::SoakEvent& event) {
      return config::KindOf(event).fate != Fate::kLosesData;
    };
    std::ranges::stable_sort(events, {}, [&](const config::SoakEvent& event) {
      const disturb::Trigger& kind = config::KindOf(event);
      return std::tuple(kind.fate == Fate::kStaysAway, kind.HasLength(), keeps_data(event));
    });
    // The last server is the likeliest to be a replica, whose return leaves the data of the others as it is.
    std::ranges::reverse(events.begin(), std::ranges::find_if(events, keeps_data));
    checkup_.why_left = "a try begins events for only " + config::FormatDuration(kTryEventsNs);
    // The bound is on real time, because it only keeps the user from waiting.
    const auto end = Clock::now() + std::chrono::nanoseconds(kTryEventsNs);
    for (const config::SoakEvent& event : events) {
      if (Clock::now() > end) break;
      if (auto good = CheckServers(); !good) return good;
      last_ = "the event \"" + event.name + "\"";
      EventReach& reach = checkup_.events.emplace_back(EventReach{event.name});
      if (auto good = MakeEvent(config::TurnsOf(soak_, event).front(), reach); !good) return good;
      if (config::KindOf(event).fate == Fate::kStaysAway || (!reach.problem.empty() && !CheckServers())) {
        checkup_.why_left = "a part of the system is gone after " + last_;
        return {};
      }
    }
    return CheckServers();
  }

  Result<void> MakeEvent(const config::SoakEvent& event, EventReach& reach) {
    const int64_t length_ns =
        checkup_.stalls.empty() ? kTryStallMinNs : std::min(kSecond, checkup_.stalls[0].length_ns);
    const disturb::Trigger& kind = config::KindOf(event);
    if (config::NeedsLinks(event) || config::TouchesDisk(event)) reach.problem = runner::WhyNoRelay();
    if (!reach.problem.empty()) return {};
    if (const auto begun = watch_.system().Begin(event); !begun) {
      reach.problem = begun.error().message;
      return {};
    }
    reach.problem = watch_.system().EffectOf(event).not_made;
    const auto finish = [&] {
      if (const auto finished = watch_.system().Finish(event); !finished) reach.problem = finished.error().message;
    };
    const auto over = [&] { return state().starting_servers.empty() && !state().event_runs; };
    auto good = kind.HasLength() ? watch_.For(length_ns) : Result<void>();
    if (kind.HasLength()) finish();
    if (good) good = watch_.For(soak_.timeouts.event_ns, over);
    if (good && !over()) {
      const std::string late = "not over after " + LimitText(soak_.timeouts, &config::Timeouts::event_ns);
      if (state().event_runs && !state().event_has_hooks)
        reach.problem = "its command was " + late;
      else
        Warn(last_ + " was " + late);
      for (const std::string& server : state().starting_servers)
        Warn("server " + server + " was not ready again by then; does its `ready` also hold after a restart?");
    }
    if (good) good = watch_.For((kind.HasLength() ? 1 : kWindowLengths) * length_ns);
    if (!kind.HasLength()) finish();
    if (std::string failure = watch_.TakeEventFailure(); !failure.empty()) reach.problem = std::move(failure);
    if (kind.Restarts() && !CheckServers()) reach.problem = state().server_failure;
    reach.first = watch_.TakeReached();
    return good;
  }

  const config::Config& config_;
  const config::Soak& soak_;
  runner::Project& project_;
  Watch& watch_;
  Tried& tried_;
  Checkup& checkup_;
  SoakState rest_begin_, rest_end_;
  std::string last_;  // What was last done to the system.
};

runner::Relaying RelayingOf(const config::Soak& soak) {
  runner::Relaying relaying;
  for (const config::SoakEvent& fault : FaultsToTry(soak)) relaying.AddNeedsOf(soak, fault);
  return !relaying.NeedsRelay() || runner::WhyNoRelay().empty() ? relaying : runner::Relaying();
}

Result<Tried> TryOn(model::Clock clock, const config::Config& config, const config::Soak& soak,
                    const model::SoakSetup& setup, int64_t wait_ns, runner::Project& project,
                    const std::atomic<int>& stop) {
  auto directories = runner::RunDirectories::Make();
  if (!directories) return std::unexpected(directories.error());
  const auto begin = Clock::now(), end = begin + nanoseconds(wait_ns);
  // The system gives up waiting when `stop` rises, or when its start has lasted until `end`.
  std::atomic<int> give_up = 0;
  std::atomic<bool> has_started = false;
  const std::jthread timer([&](const std::stop_token& ended) {
    for (; !ended.stop_requested(); std::this_thread::sleep_for(nanoseconds(kTryLookNs)))
      give_up = stop.load() > 0 || (!has_started && Clock::now() >= end) ? runner::kStopStarting : 0;
  });
  const auto system = runner::StartSoak(config, soak, setup, **directories, give_up, clock, RelayingOf(soak));
  has_started = true;
  if (stop.load() >= runner::kStopStarting) return Fail(Code::kInterrupted, "interrupted");
  std::string longer = fmt::format("its whole start gets {}, so try --wait {}", config::FormatDuration(wait_ns),
                                   config::FormatDuration(kLongerWait * wait_ns));
  if (!soak.servers.empty() && kLongerWait * wait_ns > soak.timeouts.ready_ns)
    longer += fmt::format(", and raise the soak's timeouts.ready if one server needs more than {}",
                          config::FormatDuration(soak.timeouts.ready_ns));
  if (!system) {
    const bool late = system.error().code == Code::kInterrupted;
    Tried failed{Tried::End::kFailed,
                 (late ? "it did not start in time (--wait): " + longer + "\n" : "") + system.error().message};
    failed.ends_campaign = EndsCampaign(system.error());
    if (system.error().cause == model::Cause::kKeepsRealTime) failed.needs_real_time = WhyRealTime(system.error());
    return failed;
  }
  Tried tried{.start_ns = nanoseconds(Clock::now() - begin).count()};
  if (clock == model::Clock::kSimulated) tried.speed.emplace();
  Watch watch(**system, stop);
  const auto good =
      Try(config, soak, project, watch, tried).Run(std::max(kTryRestNs, nanoseconds(end - Clock::now()).count()));
  if (good) return tried;
  if (good.error().code == Code::kInterrupted) return std::unexpected(good.error());
  if (tried.end == Tried::End::kMeasured) tried.end = Tried::End::kFailed;
  tried.problem = good.error().message;
  if (good.error().cause == model::Cause::kKeepsRealTime) tried.needs_real_time = WhyRealTime(good.error());
  tried.ends_campaign = EndsCampaign(good.error());
  if (tried.load_was_late) tried.problem += "\nIf it only needs more time: " + longer;
  if (tried.end == Tried::End::kFailed && soak.servers.empty() && project.binaries.empty() &&
      (*system)->Modules().empty()) {
    tried.end = Tried::End::kNoHooks;
    tried.problem +=
        "\nIt has started no program with hooks. Build its servers with the wrappers (csnake build -- CMD), or name "
        "them under `servers`, which need no hooks";
  }
  tried.output = (*system)->Output();
  return tried;
}

}  // namespace

int64_t LongestTryNs(const config::Soak& soak) {
  const int64_t stall_ns = (3 + kWindowLengths) * kTryStallMaxNs,
                event_ns = soak.timeouts.event_ns + kWindowLengths * kSecond;
  return kTryWarmupNs + kTryRestMaxNs + kTryStallsNs + stall_ns + kTryEventsNs + event_ns;
}

Result<Tried> TrySoak(const config::Config& config, const config::Soak& soak, const model::SoakSetup& setup,
                      int64_t wait_ns, runner::Project& project, const std::atomic<int>& stop) {
  const model::Clock clock = FirstClock(config);
  auto first = TryOn(clock, config, soak, setup, wait_ns, project, stop);
  if (!first || clock == model::Clock::kReal || config.clock == "simulated") return first;
  if (first->end == Tried::End::kMeasured || first->ends_campaign) return first;
  auto real = TryOn(model::Clock::kReal, config, soak, setup, wait_ns, project, stop);
  if (!real || real->end != Tried::End::kMeasured) return real;
  real->needs_real_time =
      first->needs_real_time.empty() ? WhyRealTime({Code::kUnavailable, first->problem}) : first->needs_real_time;
  return real;
}

}  // namespace csnake::doctor
