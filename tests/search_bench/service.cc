#include "service.h"

#include <algorithm>
#include <cmath>

namespace csnake::search_bench {
namespace {

using enum model::Activity;

constexpr double kRequestKb = 0.5;
constexpr double kCachedS = 30;  // How long an entry lives.
constexpr double kHitsEachMiss = 9;
constexpr double kRecoveryItems = 5000;
constexpr double kCheckpointS = 15;
constexpr double kGossipS = 3;

}  // namespace

Service::Service(const Blueprint& blueprint, double rate, uint64_t instance)
    : machines(blueprint.members),
      blueprint_(blueprint),
      rate_(rate),
      dice_(blueprint.seed << 20 | instance),
      cached_(1 / (1 + blueprint.rate / rate / kHitsEachMiss)),
      followers_(blueprint.members) {
  miss_ = JobOf(kCache, machines.size() - 1, 1 / (blueprint.rate * blueprint.parts[kCache].room), 1, 16);
  for (Machine& own : machines) {
    applies_.push_back(
        {1e-5, {{&own[kWrite], kRequestKb, 0, true}, {&own[kBandwidth], kRequestKb}, {&own[kMessage], 1}}});
    ticks_.push_back({1e-5, {{&own[kProcessor], 0.2}, {&own[kMessage], 1}}});
  }
  Lead(blueprint.parts[kElection].exists ? instance % machines.size() : 0);
}

bool Service::Runs(size_t member, Part part) const {
  const Machine& own = machines[member];
  return age_s > std::max({own.away_s, own.starting_s, own.stalled_s[part]});
}

Service::Job Service::JobOf(Part part, size_t member, double own_s, double items, double kb) {
  Machine& own = machines[member];
  const model::Activity through = blueprint_.parts[part].through;
  const bool is_cached = part == kRetry && (through == kRead || through == kWrite);
  return {own_s,
          {{&own.code[part][kDispatch], std::sqrt(items), own_s},
           {&own.code[part][kWork], items, own_s * 0.9},
           {&own.code[part][kHelper], 4 * items, own_s / 50},
           {&own[kMessage], 2 * std::sqrt(items)},
           {&own[through], through == kProcessor ? 1000 * own_s : kb, 0, is_cached}}};
}

void Service::Lead(size_t member) {
  leader_ = member;
  Machine& own = machines[member];
  const auto& [retry, resync, election, cache] = blueprint_.parts;
  request_ = JobOf(kRetry, member, 1 / (blueprint_.rate * blueprint_.attempts * retry.room), 1, kRequestKb);
  request_.uses.insert(
      request_.uses.end(),
      {{&own[kWrite], kRequestKb, 0, true}, {&own[kBandwidth], kRequestKb}, {&own[kSync], 0.1}, {&own[kDelay], 0.1}});
  takeover_ = JobOf(kElection, member, election.timeout_s / election.room, kRecoveryItems, blueprint_.data_kb / 4);
  copies_.clear();
  for (size_t other = 0; other < machines.size(); ++other) {
    const double kb = blueprint_.data_kb;
    Job& copy = copies_.emplace_back(
        JobOf(kResync, resync.through == kRead ? member : other, resync.timeout_s / resync.room, kRecoveryItems, kb));
    if (resync.through == kBandwidth)
      copy.uses.insert(copy.uses.end(), {{&own[kRead], kb}, {&own[kBandwidth], kb}, {&machines[other][kWrite], kb}});
    for (Meter& device : machines[other].devices) device.steady = 0;
    for (const Use& use : (other == member ? request_ : applies_[other]).uses)
      if (use.own_s == 0 && !use.is_cached) use.meter->steady += rate_ * use.times;
  }
}

// Returns how much of the job one step does. One that `yields` gets what the load leaves of each device.
double Service::Do(const Job& job, double most, bool yields) {
  double each_s = job.own_s;
  for (const auto& [meter, times, own_s, is_cached] : job.uses)
    if (meter->cost_s > 0 && !is_cached)
      each_s += times * meter->cost_s / (yields ? std::max(0.1, 1 - meter->steady * meter->cost_s) : 1);
  const double done = std::min(most, kStepS / each_s);
  if (done > 0 && std::ranges::any_of(job.uses, [](const Use& use) { return use.meter->cost_s > 0; })) ++paid;
  for (const auto& [meter, times, own_s, is_cached] : job.uses) {
    meter->counts[0] += done * times;
    meter->time_s += done * (own_s + (is_cached ? 0 : times * meter->cost_s));
  }
  return done;
}

bool Service::Check(Meter& check, bool is_due, double times) {
  held += is_due && check.is_held ? 1 : 0;
  const bool fires = (is_due || check.is_forced) && !check.is_held;
  check.counts[fires ? 1 : 0] += times;
  return fires;
}

bool Service::Expires(Meter& check, double left_s, double times) {
  check.left_s = std::min(check.left_s.value_or(left_s), left_s);
  return Check(check, left_s < 0, times);
}

void Service::Log(Part part, size_t member, double times) {
  logged[part] += times;
  machines[member][kLogLine].counts[0] += times;
}

bool Service::GivesUp(Part part, size_t member, double waited_s, double times) {
  const Design& design = blueprint_.parts[part];
  auto& code = machines[member].code[part];
  const double left_s = design.timeout_s - waited_s * (design.has_buffer ? spike * rate_ / blueprint_.rate : 1);
  bool gives_up = Check(code[kPassesOn], Expires(code[kLine], left_s, times), times);
  if (design.has_second_line) gives_up |= Expires(code[kSecondLine], left_s, times);
  // Some warn before the line fires, and the others follow it.
  for (size_t i = 0; i < design.bystanders; ++i)
    Check(code[kBystander + i], i % 2 == 0 ? left_s < design.timeout_s / 4 : gives_up, times);
  if (!gives_up) return false;
  turned_s_[part] = age_s;
  Log(part, member, times);
  machines[leader_][kAccept].counts[0] += times;
  if (part != kRetry) machines[member][kConnect].counts[0] += times;
  return true;
}

// Returns the answers that came in time.
double Service::Serve(Part part, size_t member, Queue& queue, const Job& job, double arrived) {
  auto& waiting = queue.waiting;
  arrived += std::exchange(queue.again, 0);
  if (arrived > 0) waiting.emplace_back(age_s, arrived);
  for (; !waiting.empty() && GivesUp(part, member, age_s - waiting[0].first, waiting[0].second); waiting.pop_front()) {
    if (blueprint_.loops[part] || (part == kRetry && blueprint_.keeps_backlog)) queue.given_up += waiting[0].second;
    if (part == kRetry && blueprint_.loops[part]) queue.again += waiting[0].second * (1 - 1 / blueprint_.attempts);
  }
  const bool is_outgrown = blueprint_.outgrows_s > 0 && age_s > blueprint_.outgrows_s && rate_ > 2 * blueprint_.rate;
  if (!Runs(member, part) || election_.left > 0 || is_outgrown) return 0;
  double all = queue.given_up;
  for (const auto& [since_s, number] : waiting) all += number;
  const double done = Do(job, all), good = std::max(0.0, done - queue.given_up);
  queue.given_up -= done - good;
  double left = good;
  for (; !waiting.empty() && waiting[0].second <= left + 1e-6; waiting.pop_front()) left -= waiting[0].second;
  if (!waiting.empty()) waiting[0].second -= left;
  return good;
}

// A repaired recovery gives signs of life, so it may take any time.
void Service::Follow(size_t member, double written) {
  Recovery& own = followers_[member];
  const bool hears = Runs(member, kResync) && Runs(leader_, kResync);
  own.lag_s += own.left > 0 ? kStepS : written / rate_;
  own.silent_s = hears ? 0 : own.silent_s + kStepS;
  if (own.left == 0 &&
      Expires(machines[member].code[kResync][kSilence], blueprint_.parts[kResync].timeout_s - own.silent_s))
    own.left = 1, own.lasted_s = -blueprint_.onset_s;
  if (!hears) return;
  if (own.left > 0) own.lasted_s += kStepS;
  if (GivesUp(kResync, member, blueprint_.loops[kResync] ? std::max(0.0, own.lasted_s) : 0))
    own.left = 1, own.lasted_s = 0;
  if (own.left == 0 || own.lasted_s < 0) {
    own.lag_s -= Do(applies_[member], std::max(0.0, own.lag_s) * rate_) / rate_;
    return;
  }
  own.left -= Do(copies_[member], own.left, true);
  if (own.left == 0) own = {};
}

void Service::Elect() {
  Recovery& own = election_;
  size_t next = (leader_ + 1) % machines.size();
  while (next != leader_ && !Runs(next, kElection)) next = (next + 1) % machines.size();
  own.silent_s = Runs(leader_, kElection) ? 0 : own.silent_s + kStepS;
  if (own.left > 0) own.lasted_s += kStepS;
  if (Expires(machines[next].code[kElection][kSilence], blueprint_.parts[kElection].timeout_s - own.silent_s) ||
      GivesUp(kElection, next, blueprint_.loops[kElection] ? own.lasted_s : 0)) {
    own = {.left = 1};
    Lead(next);
  }
  if (own.left > 0 && Runs(leader_, kElection)) own.left -= Do(takeover_, own.left);
  if (own.left == 0) own.lasted_s = 0;
}

void Service::DoChores(size_t member) {
  Machine& own = machines[member];
  for (const Part part : {kResync, kElection, kChores}) {
    if (!Runs(member, part) || (part != kChores && !blueprint_.parts[part].exists)) continue;
    Meter& idle = own.code[part][kDispatch];
    idle.counts[0] += kStepS / (0.1 + idle.cost_s);
    paid += idle.cost_s > 0 ? 1 : 0;
  }
  if (!Runs(member, kChores)) return;
  Do(ticks_[member], 1);
  if (is_gossiping_ && std::fmod(age_s + kStepS / 2, kGossipS) < kStepS) {
    is_gossiping_ = Check(own.code[kChores][kVersion], true);  // Nobody answers a dropped message.
    own.code[kChores][kWork].counts[0] += 200;
  }
  const bool is_old = blueprint_.ages_s > 0 && age_s > blueprint_.ages_s;
  if (!Check(own.code[kChores][kLine], is_old && std::fmod(age_s + kStepS / 2, kCheckpointS) < kStepS)) return;
  Log(kChores, member, 1);
  own.code[kChores][kWork].counts[0] += 200;
  own[kWrite].counts[0] += 500;
}

void Service::Step() {
  age_s += kStepS;
  if (blueprint_.parts[kElection].exists) Elect();
  const double good = Serve(kRetry, leader_, requests_, request_, spike * rate_ * kStepS * dice_.Between(0.9, 1.1));
  if (blueprint_.parts[kCache].exists) {
    const double filled = Serve(kCache, machines.size() - 1, misses_, miss_, good * (1 - cached_));
    served += good * cached_ + filled;
    cached_ = std::min(1.0, cached_ + (filled * kHitsEachMiss / blueprint_.rate - cached_ * kStepS) / kCachedS);
  } else {
    served += good;
  }
  for (size_t member = 0; member < machines.size(); ++member) {
    if (member == leader_ || machines[member].is_killed)
      followers_[member] = {};
    else
      Follow(member, good);
    DoChores(member);
  }
}

void Service::Restart(size_t member) {
  machines[member].starting_s = age_s + blueprint_.start_s;
  machines[member][kLogLine].counts[0] += 10;
  if (member == leader_) cached_ = requests_.given_up = 0;
  is_gossiping_ = blueprint_.gossips;
  followers_[member].left = 1;
  followers_[member].lasted_s = -blueprint_.onset_s;
}

double Service::LagS() const { return std::ranges::max(followers_, {}, &Recovery::lag_s).lag_s; }

Loops Service::TurnedSince(double since_s) const {
  Loops turned;
  for (const Part part : kLoops) turned[part] = turned_s_[part] > since_s;
  // Without a leader all requests are late, with retries or without.
  if (turned[kElection]) turned.reset(kRetry).reset(kCache);
  return turned & blueprint_.loops;
}

}  // namespace csnake::search_bench
