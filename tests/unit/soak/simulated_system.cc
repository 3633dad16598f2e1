#include "simulated_system.h"

#include <algorithm>
#include <cmath>
#include <deque>
#include <stdexcept>
#include <utility>

#include "soak/judge/judge.h"
#include "soak/search/agenda.h"

namespace csnake::soak {

using model::Kind;
using model::Result;

constexpr int64_t kStepNs = 10'000'000;
constexpr double kStepS = 0.01;

class SimulatedSoak final : public runner::Soak {
 public:
  SimulatedSoak(Simulation& world, const model::Condition& condition)
      : world_(world), options_(world.options_), begun_ns_(world.now_ns_), at_ns_(world.now_ns_) {
    if (condition.rate > 0) options_.requests = std::min(options_.tool_most, static_cast<double>(condition.rate));
    if (condition.scales.contains("rows")) options_.copy_keys = static_cast<double>(condition.scales.at("rows"));
    if (condition.scales.contains("clients")) options_.requests = static_cast<double>(condition.scales.at("clients"));
    for (const model::SiteId site : {kServeLoop, kAskLoop, kStrayError, kJobLoop, kTickLoop, kRefused, kUnreached})
      Count(site, 0);
    if (world.started_ == options_.bad_start)
      for (int i = 0; i < options_.served; ++i) Ask(1);
  }

  Result<runner::SoakState> Now() override {
    while (at_ns_ + kStepNs <= world_.now_ns_) Step();
    const int64_t age_ns = at_ns_ - begun_ns_;
    runner::SoakState state{
        .at_ns = world_.now_ns_,
        .counts = {counts_.begin(), counts_.end()},
        .processes = {{.pid = 1, .order = 1, .program = "/bin/server", .instance = 1, .alive = !dead_}},
        .health = options_.health ? health_ : std::nullopt,
        .health_at_ns = options_.health ? health_ns_ : 0};
    if (dead_ && options_.restarts)
      state.processes.push_back({.pid = 2, .order = 2, .program = "/bin/server", .instance = 2});
    // The server works for its time; clients are in their loop all the time, mostly waiting.
    state.times = {
        {kServeLoop, counts_[{.process = 1, .site = kServeLoop}] * static_cast<uint64_t>(1e9 / options_.served)},
        {kAskLoop, 8 * static_cast<uint64_t>(age_ns)}};
    std::ranges::sort(state.times);
    state.ended_well = options_.ends_s > 0 && Age() > options_.ends_s;
    state.running = world_.started_ != options_.failed_start && !state.ended_well;
    state.ending = state.running ? "" : state.ended_well ? "exit 0" : "exit 1";
    state.event_runs = Age() < command_end_s_;
    if (!state.event_runs && std::exchange(command_end_s_, 0) > 0 && options_.command_fails)
      state.event_failure = "exit 7";
    state.health_reports = options_.counts_reports ? 1 : 0;
    if (const auto left = static_cast<float>(free_s_ - Age()); left > 0)
      state.margins = {{.site = kLeaseEnded, .speaking_for = {std::nullopt, store::Distances{left, left}}}};
    state.cpu_ns = age_ns / 10;
    state.pressure = {static_cast<int64_t>(options_.starved * static_cast<double>(age_ns)),
                      options_.starved > 0 ? age_ns : age_ns / 10};
    return state;
  }
  Result<runner::SoakState> NowWithoutCounts() override { return Now(); }
  void RestUntil(int64_t end_ns) override { world_.now_ns_ = std::max(world_.now_ns_, end_ns); }
  Result<int> Arm(const runner::Armed& armed) override {
    const bool is_made = armed.fault.kind == Kind::kDelay || (options_.can_be_forced && armed.fault.site == kTimeout);
    if (!is_made) return armed.fault.site == kRefused ? 2 : 1;  // Only counted: its calls.
    armed_ = armed;
    made_ = {};
    return 0;
  }
  runner::Made MadeOf(int number) const override {
    return number == 0 ? made_ : runner::Made{.reached = number == 2 ? 7ULL : 0};
  }
  void Disarm(int number) override {
    if (number == 0) armed_.reset();
  }
  Result<void> Hold(std::span<const model::Fault> faults, int64_t) override {
    if (options_.can_be_held) holds_.assign(faults.begin(), faults.end());
    return {};
  }
  uint64_t Held() const override { return held_; }
  void Release() override { holds_.clear(); }
  void SetCost(model::SiteId loop, int64_t each_ns, uint32_t) override {
    if (options_.can_be_held) costly_ = loop, cost_ns_ = each_ns;
  }
  uint64_t Paid() const override { return paid_; }
  // The server has one thread, and the clients another. The time-out is handled in function 1, which calls 2 to ask.
  std::vector<store::LiveSlot> Slots() const override {
    std::vector<store::LiveSlot> slots;
    for (const auto& [monitor, count] : counts_) {
      const bool client = monitor.site == kAskLoop;
      slots.push_back({monitor, client ? 2U : 1U, {model::FunctionId{client ? 1U : 0U}}, count});
    }
    return slots;
  }
  std::vector<std::string> Modules() const override { return {}; }
  Result<void> Begin(const config::SoakEvent& event) override {
    paused_ = event.run.empty();
    if (!paused_) command_end_s_ = Age() + options_.command_s;
    return {};
  }
  Result<void> Finish(const config::SoakEvent&) override {
    paused_ = false;
    return {};
  }
  runner::Effect EffectOf(const config::SoakEvent& /*event*/) override { return {.struck = {"server"}, .count = 1}; }
  runner::LogTally& ReadLogs() override { return log_; }
  std::string Output() const override { return "simulated"; }

 private:
  struct Request {
    int64_t until_ns;
    int attempt;
    bool answered = false;
    bool given_up = false;
  };

  double Age() const { return static_cast<double>(at_ns_ - begun_ns_) / 1e9; }

  void Count(model::SiteId site, double events) {
    uint64_t& count = counts_[{.process = 1, .site = site, .value = 0}];
    if (events > 0) count += std::poisson_distribution<uint64_t>(events)(world_.random_);
  }

  // A condition has arisen. False when it is knocked out.
  bool Fires(model::SiteId site, uint8_t value = 1) {
    if (std::ranges::count(holds_, site, &model::Fault::site) > 0) return ++held_, false;
    ++counts_[{.process = 1, .site = site, .value = value}];
    return true;
  }

  // Whether an armed delay or a pause takes this step of the server. A stall of another loop harms nobody.
  bool IsSlowed() {
    if (!armed_ || armed_->fault.site == kUnreached || made_.slept_ns >= armed_->dose.total_ns) return paused_;
    if (made_.fired++ == 0) made_.first_ns = at_ns_;
    made_.slept_ns += kStepNs;
    return armed_->fault.site == kServeLoop;
  }

  void Housekeeping(bool slowed) {
    for (const model::SiteId asked : {kTimeout, kSlowReport, kLeaseEnded}) ++counts_[{.process = 1, .site = asked}];
    if (options_.hedges > 0) ++counts_[{.process = 1, .site = kSyncTimeout}];
    if (slowed) Fires(kSlowReport);
    if (slowed && options_.loses_lease && !lease_lost_) lease_lost_ = Fires(kLeaseEnded);
    if (options_.trims_s > 0 && Age() > options_.trims_s) Fires(kTrimLimit);
    if (options_.moves && slept_ns_ > 0)
      Count(kJobLoop, 100 * kStepS), Count(kStrayError, 100 * kStepS), Fires(kLateState);
    Count(kTickLoop, 10 * kStepS);
    log_.Add("tick #", 10 * kStepS);
    Count(kStrayError, options_.stray_errors * kStepS);
    if (options_.bursts > 0 && std::bernoulli_distribution(options_.bursts * kStepS)(world_.random_))
      Count(kJobLoop, 200), Turns(kJobLoop, 1);
    if (options_.storm_period_s == 0 || slept_ns_ < 2'000'000'000) return;
    const double phase = std::fmod(Age(), options_.storm_period_s);
    if (phase < options_.storm_period_s / 2) Count(kSyncLoop, 300 * kStepS);
    if (phase < kStepS && !Fires(kSyncTimeout)) options_.storm_period_s = 0;
  }

  // Iterations of one step of a loop that could turn so often a second without a cost.
  double Turns(model::SiteId loop, double per_second) {
    paid_ += loop == costly_ && cost_ns_ > 0 ? 1 : 0;
    return kStepS / (1 / per_second + (loop == costly_ ? static_cast<double>(cost_ns_) / 1e9 : 0));
  }

  void Copy(bool slowed) {
    ++counts_[{.process = 1, .site = kSyncTimeout}];
    silent_s_ = slowed || keys_left_ > 0 ? silent_s_ + kStepS : 0;
    if (silent_s_ >= 3 && Fires(kSyncTimeout)) keys_left_ = options_.copy_keys, silent_s_ = 0;
    if (slowed) silent_s_ = keys_left_ > 0 ? 0 : silent_s_;
    if (slowed || keys_left_ <= 0) return;
    const double left = std::max(0.0, keys_left_ - Turns(kSyncLoop, 1e5));
    counts_[{.process = 1, .site = kSyncLoop}] += static_cast<uint64_t>(std::ceil(keys_left_) - std::ceil(left));
    keys_left_ = left;
  }

  void Answer(bool slowed) {
    if (slowed) free_s_ = options_.backs_off_s > 0 ? Age() + options_.backs_off_s : 0;
    if (Age() < free_s_ && Fires(kLeaseEnded)) return Count(kJobLoop, 300 * kStepS);
    for (due_ += options_.requests * (1 + options_.drift * Age()) * kStepS; due_ >= 1; due_ -= 1) {
      if (lease_lost_ && ++asked_ % 2 == 0 && Fires(kRefused, 0))
        Count(kAskLoop, 5);
      else
        Ask(1);
      if (!armed_ || armed_->fault.site != kTimeout) continue;
      if (made_.fired++ == 0) made_.first_ns = at_ns_;
      for (int attempt = 1; attempt < options_.attempts; ++attempt) Ask(options_.attempts);
    }
    Serve(slowed || (slept_ns_ > 0 && (options_.breaks || options_.dies)) ? 0 : Turns(kServeLoop, options_.served));
    GiveUp();
  }

  void Consume(bool slowed) {
    ++counts_[{.process = 1, .site = kSyncTimeout}];
    due_ += options_.requests * kStepS;
    silent_s_ += kStepS;
    if (slowed) return;
    for (capacity_ = std::min(capacity_, 1.0) + Turns(kServeLoop, options_.served); capacity_ >= 1; capacity_ -= 1) {
      if (keys_left_ == 0 && due_ < 1) return void(silent_s_ = 0);
      if (keys_left_ == 0) keys_left_ = batch_ = std::min(std::floor(due_), options_.batch);
      ++counts_[{.process = 1, .site = kServeLoop}];
      if (--keys_left_ > 0) continue;
      if (std::exchange(silent_s_, 0) < 3 || !Fires(kSyncTimeout)) due_ -= batch_, good_ += batch_;
    }
  }

  void Step() {
    at_ns_ += kStepNs;
    const bool slowed = IsSlowed();
    slept_ns_ += slowed ? kStepNs : 0;
    if (options_.freezes && slept_ns_ > 0) return;
    dead_ = (options_.dies || options_.restarts) && slept_ns_ > 0;
    if (options_.tips_s > 0 && Age() > options_.tips_s) {
      options_.tips_s = 0;
      for (int i = 0; i < options_.served; ++i) Ask(1);
    }
    Housekeeping(slowed);
    if (options_.copy_keys > 0) Copy(slowed);
    Turns(kAskLoop, 1), Turns(kTickLoop, 1);  // These bear any cost.
    options_.batch > 0 ? Consume(slowed) : Answer(slowed);
    if (at_ns_ - health_ns_ < 1'000'000'000) return;
    if (health_ns_ > 0) health_ = good_;
    good_ = 0;
    health_ns_ = at_ns_;
  }

  void GiveUp() {
    for (; !waiting_.empty() && waiting_.front()->until_ns <= at_ns_; waiting_.pop_front()) {
      Request& late = *waiting_.front();
      if (late.answered) continue;
      if (options_.hedges > 0 && (late.attempt > 1 || Fires(kSyncTimeout))) {
        late.given_up = true;
        for (int hedge = 0; late.attempt == 1 && hedge < options_.hedges; ++hedge) Ask(options_.attempts);
      }
      if (!(options_.counts_waste ? Fires(kRefused, 0) : Fires(kTimeout))) {
        if (options_.hedges > 0) continue;
        return;
      }
      late.given_up = true;
      log_.Add("request # timed out");
      Fires(kLateState);
      if (late.attempt < options_.attempts) Ask(late.attempt + 1);
    }
  }

  void Ask(int attempt) {
    ++counts_[{.process = 1, .site = kAskLoop}];
    waiting_.push_back(
        std::make_shared<Request>(Request{at_ns_ + static_cast<int64_t>(options_.timeout_s * 1e9), attempt}));
    queue_.push_back(waiting_.back());
  }

  // In order, also what was given up.
  void Serve(double capacity) {
    capacity_ = std::min(capacity_, 1.0) + capacity;
    for (; capacity_ >= 1 && !queue_.empty(); capacity_ -= 1) {
      ++counts_[{.process = 1, .site = kServeLoop}];
      good_ += queue_.front()->given_up && !options_.counts_waste ? 0 : 1;
      queue_.front()->answered = true;
      queue_.pop_front();
    }
  }

  Simulation& world_;
  SimulatedOptions options_;
  int64_t begun_ns_;
  int64_t at_ns_;
  int64_t health_ns_ = 0;
  std::optional<double> health_;
  std::map<store::Monitor, uint64_t> counts_;
  runner::LogTally log_;
  std::optional<runner::Armed> armed_;
  runner::Made made_;
  std::vector<model::Fault> holds_;
  uint64_t held_ = 0;
  model::SiteId costly_;
  int64_t cost_ns_ = 0;
  uint64_t paid_ = 0;
  std::deque<std::shared_ptr<Request>> waiting_;  // By those who asked, in order of when they give up.
  std::deque<std::shared_ptr<Request>> queue_;
  double capacity_ = 0, good_ = 0, due_ = 0, silent_s_ = 0, keys_left_ = 0, batch_ = 0, command_end_s_ = 0, free_s_ = 0;
  int64_t slept_ns_ = 0, asked_ = 0;
  bool paused_ = false, dead_ = false, lease_lost_ = false;
};

Simulation::Simulation(SimulatedOptions options, uint64_t seed) : options_(options), random_(seed) {
  config_.soaks.push_back(
      {.name = Setup().name, .run = {}, .warmup_ns = 0, .health = options.health ? "{number}" : ""});
  config_.soaks.back().rate = options.requests;
  config_.soaks.back().events.push_back({.name = "pause", .kind = "pause", .victims = {"server"}});
  if (options.dies) config_.soaks.back().events.push_back({.name = "kill", .kind = "kill", .victims = {"server"}});
  if (options.command_s > 0) config_.soaks.back().events.push_back({.name = "command", .run = {"nothing"}});
  world_ = {.start = [this](const config::Soak&, const model::SoakSetup& setup, model::Clock,
                            const runner::Relaying&) -> Result<std::unique_ptr<runner::Soak>> {
              ++started_;
              if (const auto& scales = setup.condition.scales; scales.contains("rows") && scales.at("rows") > kRowsMax)
                return model::Fail(model::Code::kInvalidArgument, "its folder is full");
              return std::make_unique<SimulatedSoak>(*this, setup.condition);
            },
            .sites = [](const auto&) { return std::make_shared<const model::Catalogue>(SimulatedCatalogue()); }};
  if (options.suspended_s > 0)
    world_.suspended_ns = [this, at_ns = now_ns_ + std::llround(options.suspended_s * 1e9)] {
      return now_ns_ > at_ns ? kSecond : 0;
    };
}

model::Trigger Simulation::Stall(double seconds, model::SiteId loop) {
  return {.fault = model::Fault{loop, Kind::kDelay}, .length_ns = std::llround(seconds * 1e9)};
}

model::TrialRecord Simulation::Record(const model::Trigger& trigger, model::TrialRole role,
                                      std::vector<model::Fault> knocked_out) {
  auto record = recorder_.Record({Setup(), trigger, role, std::move(knocked_out)});
  if (!record) throw std::runtime_error(record.error().message);
  return *std::move(record);
}

std::vector<model::Trial> Simulation::Search(Asking asking) {
  const model::Catalogue catalogue = SimulatedCatalogue();
  const int64_t end_ns = now_ns_ + asking.budget_s * kSecond;
  std::vector<model::Trial> trials = std::move(asking.stored);
  Subject subject{Setup(), config_.soaks.front().events, {}, asking.conditions, options_.requests};
  subject.scales = asking.scales;
  subject.longest_timeout_ns = config_.soaks.front().longest_timeout_ns = asking.longest_timeout_s * kSecond;
  Agenda agenda({subject}, trials, asking.options);
  while (const auto task = now_ns_ < end_ns ? agenda.Take(recorder_.running(), end_ns - now_ns_) : std::nullopt) {
    const model::SoakSetup& setup = task->plan.setup;
    if (task->is_survey) {
      Survey survey = recorder_.TakeSurvey(setup, task->plan.clock).value();
      survey.speed = 1;
      agenda.Surveyed(setup, std::move(survey), catalogue);
      continue;
    }
    if (trials.size() > 500) throw std::runtime_error("the search asks for trials without end");
    model::TrialRecord record = recorder_.Record(task->plan).value();
    record.made_ns = std::ssize(trials) + 1;
    agenda.Made(trials.emplace_back(Judge(record)), catalogue);
    healthy_.Learn(setup, agenda.SearchIn(setup).table().Controls(setup.condition));
  }
  return trials;
}

model::Catalogue SimulatedCatalogue() {
  using model::Checks;
  model::Catalogue catalogue;
  const auto add = [&](model::SiteId id, Kind kind, Checks checks = Checks::kNone) {
    model::Site& site = catalogue.sites[id];
    site.id = id;
    site.kind = kind;
    site.guard = 0;
    site.function = {id == kTimeout ? 1U : id == kAskLoop ? 2U : 3U};
    site.role = {checks, kind == Kind::kDetector ? model::Reaction::kHandles : model::Reaction::kNone};
  };
  for (const model::SiteId loop : {kServeLoop, kAskLoop, kJobLoop, kSyncLoop, kTickLoop, kUnreached})
    add(loop, Kind::kDelay);
  for (const model::SiteId error : {kStrayError, kRefused}) add(error, Kind::kErrorReturn);
  for (const model::SiteId time : {kTimeout, kLeaseEnded, kSlowReport, kSyncTimeout})
    add(time, Kind::kDetector, Checks::kTime);
  add(kTrimLimit, Kind::kDetector, Checks::kLimit);
  add(kLateState, Kind::kDetector, Checks::kState);
  for (const model::SiteId apart : {kJobLoop, kSyncLoop}) catalogue.sites.at(apart).function = {apart.value};
  return catalogue;
}

}  // namespace csnake::soak
