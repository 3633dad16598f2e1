#include "instance.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "config/soaks/victims.h"
#include "model/disturb/stress.h"
#include "soak/tuning.h"

namespace csnake::search_bench {
namespace {

using model::Activity;
using model::Result;
using soak::kSecond;

constexpr auto kStepNs = static_cast<int64_t>(kStepS * kSecond);

}  // namespace

Instance::Instance(const Blueprint& blueprint, const config::Soak& soak, const Launch& launch, int64_t& spent_ns)
    : blueprint_(blueprint),
      soak_(soak),
      clock_(launch.clock),
      spent_ns_(spent_ns),
      service_(blueprint, launch.condition.rate > 0 ? static_cast<double>(launch.condition.rate) : blueprint.rate,
               launch.number),
      counted_(blueprint.members) {
  spent_ns_ += std::llround(blueprint.start_s * kSecond);
  for (size_t member = 0; member < blueprint.members; ++member) Show(member, launch.relaying);
  for (const config::Signal& signal : soak.signals)
    shown_.push_back({{0, FaultOf(Activity::kSignal, signal.name).site}, &all_[Activity::kSignal], 0, 0, true});
  std::ranges::stable_sort(shown_, {}, &Shown::monitor);
}

void Instance::Show(size_t member, const runner::Relaying& relaying) {
  Machine& own = service_.machines[member];
  const std::string& name = soak_.servers[member].name;
  const bool is_opaque = blueprint_.sight == kOpaque;
  for (const disturb::Stress* stress : disturb::AllStresses()) {
    using enum disturb::Stress::Way;
    const bool is_relayed = stress->way == kRelay ? relaying.links : relaying.disks.contains(name);
    if (is_opaque && stress->way != kSignals && (stress->way == kLibrary || !is_relayed)) continue;
    shown_.push_back({{0, FaultOf(stress->activity, name).site}, &own[stress->activity]});
    if (member == 1)
      shown_.push_back({{0, FaultOf(stress->activity, model::kAllServers).site}, &all_[stress->activity]});
  }
  if (blueprint_.sight != kHooks) {
    for (const Activity sign : {Activity::kConnect, Activity::kAccept, Activity::kLogLine}) {
      const bool stays_zero = is_opaque && sign != Activity::kLogLine;
      shown_.push_back({{0, FaultOf(sign, name).site}, &own[stays_zero ? Activity::kProcess : sign], 0, 0, true});
    }
    return;
  }
  for (size_t part = 0; part <= kChores; ++part)
    for (size_t point = 0; point < kPoints && (part == kChores || blueprint_.parts[part].exists); ++point)
      for (const uint8_t value : std::array<uint8_t, 2>{0, 1})
        shown_.push_back(
            {{static_cast<uint32_t>(member + 1), SiteOf(part, point), value}, &own.code[part][point], part, point});
}

void Instance::CountAllServers() {
  using enum Activity;
  for (Machine& own : service_.machines)
    own[kTransfer].counts[0] = own[kRead].counts[0] + own[kWrite].counts[0] + own[kBandwidth].counts[0];
  for (size_t device = 0; device < kActivities; ++device) {
    double most = 0;
    for (size_t member = 0; member < counted_.size(); ++member) {
      const double count = service_.machines[member].devices[device].counts[0];
      most = std::max(most, count - std::exchange(counted_[member][device], count));
    }
    all_.devices[device].counts[0] += most;
  }
}

void Instance::RestUntil(int64_t end_ns) {
  while (at_ns_ < end_ns) {
    service_.Step();
    at_ns_ += kStepNs;
    spent_ns_ += clock_ == model::Clock::kReal ? kStepNs : static_cast<int64_t>(kStepNs / blueprint_.speed);
    for (const config::Signal& signal : soak_.signals)
      if (service_.LagS() > signal.at_most)
        all_[Activity::kSignal].counts[0] += kStepS * kSecond / model::kSignalTickNs;
    if (at_ns_ % kSecond != 0) continue;
    health_ = std::exchange(service_.served, 0);
    health_at_ns_ = at_ns_;
  }
}

Result<runner::SoakState> Instance::NowWithoutCounts() {
  runner::SoakState state{.at_ns = at_ns_, .health = health_, .health_at_ns = health_at_ns_, .real_ns = spent_ns_};
  state.cpu_ns = state.pressure.busy_ns = static_cast<int64_t>(service_.age_s * kSecond * 1.5 / blueprint_.speed);
  for (const config::Signal& signal : soak_.signals) state.headroom.emplace_back(*signal.at_most - service_.LagS());
  for (size_t member = 0; member < blueprint_.members; ++member) {
    const Machine& own = service_.machines[member];
    if (own.is_killed) state.ended_servers.push_back(soak_.servers[member].name);
    if (own.starting_s > service_.age_s) state.starting_servers.push_back(soak_.servers[member].name);
  }
  if (blueprint_.sight == kOpaque && clock_ == model::Clock::kSimulated)
    state.keeps_real_time = "server keeps real time, because it is written in Go";
  return state;
}

Result<runner::SoakState> Instance::Now() {
  runner::SoakState state = *NowWithoutCounts();
  CountAllServers();
  std::map<model::SiteId, uint64_t> times;
  std::map<model::SiteId, float> margins;
  state.counts.reserve(shown_.size());
  for (const auto& [monitor, meter, part, point, is_sign] : shown_) {
    if (meter->counts[monitor.value] < 1 && !is_sign) continue;
    state.counts.emplace_back(monitor, static_cast<uint64_t>(meter->counts[monitor.value]));
    if (monitor.process > 0 && point <= kHelper) times[monitor.site] += static_cast<uint64_t>(meter->time_s * kSecond);
    if (!meter->left_s) continue;
    float& least = margins.try_emplace(monitor.site, INFINITY).first->second;
    least = std::min(least, static_cast<float>(std::max(0.0, *std::exchange(meter->left_s, {})) * kSecond));
  }
  state.times.assign(times.begin(), times.end());
  for (const auto& [site, left] : margins)
    state.margins.push_back({.site = site, .comparison = site.value, .speaking_for = {store::Distances{left, left}}});
  for (int order = 1; blueprint_.sight == kHooks && std::cmp_less_equal(order, blueprint_.members); ++order)
    state.processes.push_back({order, static_cast<uint32_t>(order), kProgram, order,
                               !service_.machines[static_cast<size_t>(order) - 1].is_killed});
  return state;
}

Result<int> Instance::Arm(const runner::Armed& armed) {
  made_ = {.process = armed.process, .first_ns = at_ns_};
  for (const auto& [monitor, meter, part, point, is_sign] : shown_) {
    if (monitor.site != armed.fault.site || monitor.process == 0 || meter->counts[0] == 0 ||
        (made_.process != 0 && made_.process != monitor.process))
      continue;
    made_.process = monitor.process;
    made_.fired = 1;
    meter->is_forced = armed.fault.value == 1;
    if (point <= kHelper)
      service_.machines[monitor.process - 1].stalled_s[part] =
          service_.age_s + kStepS / 2 + static_cast<double>(armed.dose.total_ns) / kSecond;
  }
  return 0;
}

void Instance::Disarm(int) {
  for (const Shown& one : shown_) one.meter->is_forced = false;
}

Result<void> Instance::Hold(std::span<const model::Fault> faults, int64_t) {
  for (const Shown& one : shown_)
    one.meter->is_held = std::ranges::count(faults, one.monitor.site, &model::Fault::site) > 0;
  return {};
}

void Instance::Release() {
  for (const Shown& one : shown_) one.meter->is_held = false;
}

void Instance::SetCost(model::SiteId site, int64_t each_ns, uint32_t process) {
  const double cost_s = static_cast<double>(each_ns) / kSecond;
  for (const Shown& one : shown_)
    one.meter->cost_s = one.monitor.site == site && (process == 0 || process == one.monitor.process) ? cost_s : 0;
  for (size_t member = 0; member < blueprint_.members; ++member)
    for (const disturb::Stress* stress : disturb::Stresses())
      service_.machines[member][stress->activity].cost_s =
          disturb::Applies(site, *stress) && disturb::Covers(site, soak_.servers[member].name) ? cost_s : 0;
}

std::vector<store::LiveSlot> Instance::Slots() const {
  std::vector<store::LiveSlot> slots;
  for (const auto& [monitor, meter, part, point, is_sign] : shown_)
    if (const auto count = static_cast<uint64_t>(meter->counts[monitor.value]); monitor.process > 0 && count > 0)
      slots.push_back({monitor, static_cast<uint32_t>(part), CallersOf(part, point), count});
  return slots;
}

// A victim that is cut off, or whose disk stands still, is as silent as a paused one.
Result<void> Instance::Begin(const config::SoakEvent& event) {
  const disturb::Trigger& kind = config::KindOf(event);
  struck_ = kind.HasVictims() ? config::NodesOf(soak_, event.victims) : std::vector<std::string>();
  if (kind.takes == disturb::Takes::kLevel) service_.spike = event.level;
  for (size_t member = 0; member < blueprint_.members; ++member) {
    if (std::ranges::count(struck_, soak_.servers[member].name) == 0) continue;
    Machine& own = service_.machines[member];
    (kind.Restarts() ? own.starting_s : own.away_s) = INFINITY;
    own.is_killed = kind.fate == disturb::Fate::kStaysAway;
  }
  return {};
}

Result<void> Instance::Finish(const config::SoakEvent&) {
  service_.spike = 1;
  for (size_t member = 0; member < blueprint_.members; ++member) {
    Machine& own = service_.machines[member];
    if (!own.is_killed) own.away_s = 0;
    if (std::isinf(own.starting_s)) service_.Restart(member);
  }
  return {};
}

runner::LogTally& Instance::ReadLogs() {
  constexpr std::array kLines = {"request # timed out", "full copy for #", "election #", "query # timed out",
                                 "checkpoint #"};
  for (size_t part = 0; part <= kChores; ++part) log_.Add(kLines[part], std::exchange(service_.logged[part], 0));
  return log_;
}

Target TargetOf(const Blueprint& blueprint) {
  Target target{
      .config = ConfigOf(blueprint),
      .start = [&](const config::Soak& soak, const Launch& launch,
                   int64_t& spent_ns) { return std::make_unique<Instance>(blueprint, soak, launch, spent_ns); },
      .seed = blueprint.seed};
  target.catalogue = CatalogueOf(blueprint, target.config.soaks.front());
  return target;
}

}  // namespace csnake::search_bench
