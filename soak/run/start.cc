#include "soak/run/start.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <limits>
#include <span>
#include <utility>
#include <vector>

#include "config/soaks/timeouts.h"
#include "model/code/ordinary.h"
#include "model/disturb/production.h"
#include "model/runs/activity.h"
#include "model/runs/process_name.h"
#include "model/trials/held_test.h"
#include "runner/system/links.h"
#include "soak/judge/judge.h"
#include "soak/judge/signs.h"
#include "soak/obstacles.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Code;
using model::Fail;
using model::Fault;
using model::Result;

// After so long without a value of health, a wrong pattern is as likely as a load that still fills its database.
constexpr int64_t kSilentStartNs = 15 * kSecond;

std::unexpected<model::Error> Unusable(const Started& started, const std::string& why) {
  return Fail(Code::kUnavailable,
              NameOf(started.setup) + " " + why + "; it printed last:\n" + started.system->soak().Output());
}

std::string LoadLimit(const Started& started) { return LimitText(started.soak->timeouts, &config::Timeouts::load_ns); }

Result<Sample> Look(Started& started) {
  auto sample = started.system->Look();
  if (const std::string& slow = started.system->state().keeps_real_time; !slow.empty())
    return Fail(model::Cause::kKeepsRealTime, slow);
  if (const std::string& why = started.system->state().spoiled; !why.empty()) return Fail(Code::kUnavailable, why);
  if (sample && !started.system->state().event_failure.empty())
    return Fail(Code::kUnavailable, started.system->state().event_failure);
  if (sample && !started.system->state().running)
    return Fail(Code::kUnavailable, NameOf(started.setup) + " " + HowItEnded(*started.system));
  if (sample && !started.system->state().ended_servers.empty())
    return Fail(Code::kUnavailable, NameOf(started.setup) + " lost a server without any trigger: " +
                                        started.system->state().server_failure);
  return sample;
}

// Filling a database takes its time. The load has begun when the soak reports its health or, without health, when a
// site is reached.
Result<void> AwaitLoad(Started& started, std::function<void(const std::string&)> note) {
  const bool reports = started.soak->ReportsHealth();
  const runner::SoakState& state = started.system->state();
  do {
    if (auto good = Look(started); !good) return std::unexpected(good.error());
    if (started.begun_ns == 0) started.begun_ns = state.at_ns;
    if (note && reports && !state.health && state.at_ns - started.begun_ns > kSilentStartNs)
      std::exchange(note, {})(NameOf(started.setup) + " has not reported its health yet, and CSnake waits up to " +
                              LoadLimit(started) + ". " + started.system->soak().WhyNoHealth());
    if (state.at_ns - started.begun_ns > started.soak->timeouts.load_ns &&
        (reports ? !state.health : state.counts.empty()))
      return Unusable(started, reports ? "has not reported its health within " + LoadLimit(started) + ": " +
                                             started.system->soak().WhyNoHealth()
                                       : "reached no loop of an instrumented program within " + LoadLimit(started) +
                                             ": build what it starts with csnake-c++");
  } while (reports ? !state.health : state.counts.empty());
  started.loaded = true;
  for (const int64_t warm_ns = state.at_ns + started.soak->warmup_ns; state.at_ns < warm_ns;)
    if (auto good = Look(started); !good) return std::unexpected(good.error());
  return {};
}

Result<void> LookAtRest(Started& started) {
  auto sample = Look(started);
  if (!sample) return std::unexpected(sample.error());
  started.at_rest.push_back(*std::move(sample));
  started.system->NoteProcesses();
  return {};
}

// Guards count only their errors. To see which of them the load reaches, each is armed for a hit that never comes.
Result<std::vector<Fault>> GuardsReached(Started& started) {
  runner::Soak& soak = started.system->soak();
  std::vector<Fault> guards, reached;
  std::ranges::copy_if(started.system->faults(), std::back_inserter(guards), [](const Fault& fault) {
    return !IsWork(fault) && !model::HasOutcomes(fault.kind) && !model::IsActivity(fault);
  });
  for (size_t first = 0; first < guards.size(); first += runner::kArmedMax) {
    std::vector<std::pair<Fault, int>> armed;
    for (const Fault& fault : std::span(guards).subspan(first, std::min(runner::kArmedMax, guards.size() - first))) {
      const auto number = soak.Arm({.fault = fault, .dose = {.first_hit = std::numeric_limits<int64_t>::max()}});
      if (!number) return std::unexpected(number.error());
      armed.emplace_back(fault, *number);
    }
    if (auto good = LookAtRest(started); !good) return std::unexpected(good.error());
    for (const auto& [fault, number] : armed) {
      if (soak.MadeOf(number).reached > 0) reached.push_back(fault);
      soak.Disarm(number);
    }
  }
  return reached;
}

Result<void> Rest(Started& started, int64_t times) {
  for (;;) {
    int64_t length_ns = 0;
    size_t values = 0;
    for (const Sample& sample : started.at_rest)
      length_ns += sample.look.length_ns, values += sample.look.health ? 1 : 0;
    if (length_ns >= times * kBaselineNs && (values >= kBaselineValues || !started.soak->ReportsHealth())) return {};
    if (length_ns > times * kBaselineNs + started.soak->timeouts.load_ns)
      return Unusable(started, "has stopped reporting its health without any trigger, for " + LoadLimit(started));
    if (auto good = LookAtRest(started); !good) return good;
  }
}

// An instance that began late first works off its backlog. That health must not become the usual one, or every healthy
// instance would seem to be down. So its rest begins anew, until it has proved to be that much healthier for good.
Result<void> RestAfterBacklog(Started& started, const Healthy& healthy) {
  const runner::SoakState& state = started.system->state();
  for (const int64_t end_ns = state.at_ns + kNoisyBaselineNs; state.at_ns < end_ns;) {
    const model::TrialRecord record = BeginRecord(started, {started.setup}, healthy);
    const Measures measures(record);
    if (!record.healthy_health || kHealthLost * measures.Health(measures.before()) <= *record.healthy_health) break;
    started.at_rest.clear();
    if (auto good = Rest(started, 1); !good) return good;
  }
  return {};
}

// The usual health has to be known to within the loss that counts.
Result<void> RestWhileNoisy(Started& started, const Healthy& healthy) {
  for (;;) {
    const model::TrialRecord record = BeginRecord(started, {started.setup}, healthy);
    const Measures measures(record);
    if (measures.Length(measures.before()) >= kNoisyBaselineNs ||
        measures.NoiseShare(kUsualTimeoutNs) <= kMoved * kLeastLoss)
      return {};
    for (int64_t look = 0; look < kSecond / kLookNs; ++look)
      if (auto good = LookAtRest(started); !good) return good;
  }
}

// Forcing what a healthy system answers often would change nothing.
void AddErrors(const Started& started, const Measures& measures, const std::vector<Fault>& guards,
               std::span<const store::LiveProcess> processes, Survey& survey) {
  const runner::SoakState& state = started.system->state();
  std::map<Fault, double> rates;
  for (const model::Series& series : measures.record().series)
    if (!IsWork(series.fault)) rates[series.fault] = measures.Rate(series, measures.before());
  std::vector<Fault> errors = guards;
  for (const auto& [fault, rate] : rates)
    if (model::HasOutcomes(fault.kind) && rate > 0) errors.push_back({fault.site, fault.kind, fault.value == 0});
  for (const Fault& fault : errors) {
    const double rate = rates[fault], other = rates[{fault.site, fault.kind, fault.value == 0}];
    if (!model::IsOrdinary(fault.kind, rate, rate + other))
      std::ranges::move(ErrorReached(fault, state.counts, processes), std::back_inserter(survey.reached));
  }
}

// Several main processes of one server and program keep their numbers, which alone tell them apart.
std::vector<store::LiveProcess> NamedProcesses(const System& system) {
  std::vector<store::LiveProcess> processes = system.state().processes;
  std::vector<model::ProcessName> names;
  std::map<std::string, int> mains;
  for (const store::LiveProcess& process : processes) {
    const auto& name = names.emplace_back(process.alive ? system.soak().NameOf(process) : model::ProcessName());
    if (name.kind == model::kMainProcess) ++mains[ToText(name)];
  }
  for (size_t i = 0; i < processes.size(); ++i)
    if (!names[i].server.empty() && mains[ToText(names[i])] <= 1)
      std::tie(processes[i].program, processes[i].instance) = std::pair(ToText(names[i]), 0);
  return processes;
}

// Only a system with the relay shows what an unseen server does, so a ramp has to find out.
void AddRelayed(const config::Soak& soak, Survey& survey) {
  std::vector<std::string_view> servers(soak.servers.size() > 1 ? 1 : 0, model::kAllServers);
  for (const config::Server& server : soak.servers) servers.emplace_back(server.name);
  bool needs_relay = false;
  for (const disturb::Stress* stress : disturb::AllStresses())
    for (const std::string_view server : servers) {
      const bool is_unseen = !survey.obstacles.WhyUnseen(server).empty();
      if (!stress->NeedsRelay(is_unseen) || !WhyNoStress(*stress, server, soak.conditions, survey.obstacles).empty())
        continue;
      needs_relay = true;
      if (is_unseen)
        survey.reached.push_back({.trigger = {.fault = model::FaultOf(stress->activity, server)}, .count = 1});
    }
  if (!needs_relay || runner::WhyNoRelay().empty()) return;
  survey.obstacles.no_relay = runner::WhyNoRelay();
  survey.notes.push_back(NoRelayNote(runner::WhyNoRelay()));
}

void AddActivities(const Started& started, const Measures& measures, Survey& survey) {
  for (const model::Series& series : measures.record().series)
    if (const auto count = static_cast<uint64_t>(Measures::Count(series, measures.before()));
        model::IsActivity(series.fault) && IsWork(series.fault) && count > 0)
      survey.reached.push_back({.trigger = {.fault = series.fault}, .count = count});
  const auto is_counted = [&](model::Activity activity, const config::Server& server) {
    return CountOf(started.system->state().counts, {0, model::FaultOf(activity, server.name).site, 0}).has_value();
  };
  for (const config::Server& server : started.soak->servers) {
    if (is_counted(model::Activity::kConnect, server))
      survey.reached.push_back({.trigger = {.fault = model::FaultOf(model::Activity::kConnect, server.name)}});
    if (const std::string why = WhyUnseen(started, server.name); !why.empty())
      survey.obstacles.unseen[server.name] = why;
  }
  for (std::string& note : UnseenNotes(survey.obstacles)) survey.notes.push_back(std::move(note));
}

Result<void> TakeSurvey(Started& started, const Healthy& healthy, Survey& survey) {
  // Its trigger is known, and its servers may be idle.
  if (model::IsHeldTest(started.setup)) return Rest(started, 2);
  const System& system = *started.system;
  const std::vector<store::LiveSlot> before = system.soak().Slots();
  const auto guards = GuardsReached(started);
  if (!guards) return std::unexpected(guards.error());
  if (auto good = Rest(started, 2); !good) return good;
  if (started.soak->servers.empty() && std::ranges::none_of(system.faults(), IsWork))
    return Unusable(started,
                    "reached no loop of an instrumented program. Build what it starts with csnake-c++, or name its "
                    "`servers`, which need no hooks");
  const std::vector<store::LiveProcess> processes = NamedProcesses(system);
  survey = {.reached = LoopsReached(before, system.soak().Slots(), processes,
                                    [&](const store::Monitor& monitor) { return system.FaultOf(monitor); })};
  for (const store::LiveProcess& process : system.state().processes)
    if (std::ranges::count(system.state().of_load, process.pid) > 0)
      for (Reached& loop : survey.reached) loop.of_load = loop.of_load || loop.process == process.order;
  const model::TrialRecord record = BeginRecord(started, {started.setup}, healthy);
  const Measures measures(record);
  AddErrors(started, measures, *guards, processes, survey);
  const size_t of_code = survey.reached.size();
  AddActivities(started, measures, survey);
  AddRelayed(*started.soak, survey);
  const bool lacks_hooks = std::ranges::any_of(std::span(survey.reached).subspan(of_code),
                                               [](const Reached& one) { return one.count == 0; });
  if (of_code == 0 && !lacks_hooks)
    return Unusable(started,
                    "stands still without any trigger: it runs, but reaches no site any more. Does it hang, or "
                    "has its load ended?");
  if (const std::string& lost = system.state().lost_program; !lost.empty())
    survey.notes.push_back(lost +
                           " has sites, but does not follow csnake: it runs for another user, in a container, "
                           "or with an emptied environment");
  return {};
}

Result<void> StartOnce(const World& world, const Healthy& healthy, const std::atomic<int>& stop, Started& started,
                       Survey* survey, int attempt) {
  started = {.setup = started.setup, .soak = started.soak, .clock = started.clock, .relaying = started.relaying};
  // A busy machine may delay a server, so each further attempt waits twice as long. At a raised scale the data is the likelier
  // cause, and the server may never get ready.
  config::Soak patient = *started.soak;
  if (started.setup.condition.scales.empty()) patient.timeouts.ready_ns <<= attempt - 1;
  auto soak = world.start(patient, started.setup, started.clock, started.relaying);
  if (!soak) return std::unexpected(soak.error());
  started.system = std::make_unique<System>(*std::move(soak), world, stop);
  if (auto good = AwaitLoad(started, survey != nullptr ? world.note : nullptr); !good) return good;
  started.system->soak().ReadLogs() = {};
  const int64_t rate = started.setup.condition.rate;
  const bool is_light = rate > 0 && static_cast<double>(rate) < started.soak->rate;  // Few requests tell little.
  const runner::SoakState warm = started.system->state();
  if (auto good = survey != nullptr ? TakeSurvey(started, healthy, *survey) : Rest(started, is_light ? 2 : 1); !good)
    return good;
  if (auto good = survey != nullptr ? RestWhileNoisy(started, healthy) : RestAfterBacklog(started, healthy); !good)
    return good;
  started.speed = SpeedBetween(warm, started.system->state());
  started.system->FixSeats();
  const model::TrialRecord record = BeginRecord(started, {started.setup}, healthy);
  if (const Measures measures(record); started.soak->ReportsHealth() && measures.usual_health() <= 0)
    return Unusable(started, "reports a health of 0 without any trigger, so no trial could show an outage");
  const bool is_unproven = survey != nullptr || !started.setup.condition.scales.empty();
  if (const std::string& failure = started.system->state().signal_failure; is_unproven && !failure.empty())
    return Unusable(started, "is not healthy without any trigger: " + failure);
  return {};
}

}  // namespace

std::string NameOf(const model::SoakSetup& setup) {
  if (const auto& held = setup.held) return setup.name + " " + held->test;
  std::string text = "soak " + setup.name;
  for (const auto& [name, value] : setup.settings) text.append(" ").append(name).append("=").append(value);
  return text;
}

std::string HowItEnded(const System& system) {
  const std::string output = system.soak().Output();
  return "ended by itself (" + system.state().ending + ")" +
         (output.empty() ? ", without a word" : "\nit printed last:\n" + output);
}

std::string WhyUnseen(const Started& started, const std::string& server) {
  const auto& faults = started.system->faults();
  const auto messages = static_cast<size_t>(
      std::ranges::find(faults, model::FaultOf(model::Activity::kMessage, server)) - faults.begin());
  const auto talks = [&](const Sample& one) { return messages < one.counts.size() && one.counts[messages] > 0; };
  return std::ranges::any_of(started.at_rest, talks) ? "" : started.system->soak().WhyUnseen(server);
}

model::TrialRecord BeginRecord(const Started& started, model::TrialPlan plan, const Healthy& healthy) {
  plan.clock = started.clock;
  model::TrialRecord record{.plan = std::move(plan), .fresh = !started.used};
  std::vector<const Sample*> at_rest;
  at_rest.reserve(started.at_rest.size());
  for (const Sample& sample : started.at_rest) at_rest.push_back(&sample);
  started.system->Append(at_rest, record);
  record.trigger_begin = record.trigger_end = record.looks.size();
  record.has_page_cache = disturb::PageCacheOf(record.plan.setup.condition).has_value();
  record.rate_today = started.soak->rate;
  record.health_is_whole = started.system->state().health_is_whole;
  record.before_ns = started.system->state().at_ns - started.begun_ns;
  healthy.Fill(record);
  return record;
}

Result<void> Start(const World& world, Healthy& healthy, const std::atomic<int>& stop, Started& started,
                   Survey* survey) {
  model::TrialRecord known{.plan = {.setup = AsConfigured(started.setup), .clock = started.clock}};
  healthy.Fill(known);
  for (int attempt = 1;; ++attempt) {
    auto good = StartOnce(world, healthy, stop, started, survey, attempt);
    // A soak that has run before may have met a taken port or a busy machine: hours of trials should not end for that.
    if (!good && good.error().code == Code::kUnavailable && known.healthy_ns > 0 && attempt < kAttempts) continue;
    if (!good) return good;
    const model::TrialRecord record = BeginRecord(started, {started.setup}, healthy);
    const bool as_before = StartsHealthy(record);
    if (as_before) healthy.Add(record, {0, record.looks.size()});
    if (as_before || attempt == kAttempts) return {};
  }
}

Result<void> Age(Started& started, int64_t times) {
  const runner::SoakState& state = started.system->state();
  const int64_t usual_ns = started.soak->warmup_ns + kBaselineNs + kSecond + (2 * kBaselineNs);  // With ChangeCost().
  while (state.at_ns - started.begun_ns < times * usual_ns)
    if (auto good = Look(started); !good) return std::unexpected(good.error());
  return {};
}

Result<void> ChangeCost(Started& started, const model::Condition& condition) {
  const auto process = started.system->ProcessOf(condition);
  if (!process) return Fail(model::Cause::kNoSuchProcess, "the soak has no process " + condition.slowed_in);
  started.setup.condition = condition;
  started.system->soak().SetCost(condition.slowed ? condition.slowed->site : model::SiteId{}, condition.cost_ns,
                                 *process);
  // The next value of health still tells of the time before.
  for (const int64_t end_ns = started.system->state().at_ns + kSecond; started.system->state().at_ns < end_ns;)
    if (auto good = Look(started); !good) return std::unexpected(good.error());
  started.at_rest.clear();
  return Rest(started, 2);
}

}  // namespace csnake::soak
