#include "simulated_system.h"

#include <algorithm>
#include <cmath>
#include <deque>
#include <utility>

namespace csnake::soak {

using model::Kind;
using model::Result;

constexpr int64_t kStepNs = 10'000'000;
constexpr double kStepS = 0.01;

class SimulatedSoak final : public runner::Soak {
 public:
  explicit SimulatedSoak(SimulatedWorld& world) : world_(world), options_(world.options_), at_ns_(world.now_ns_) {
    for (const model::SiteId site :
         {kServeLoop, kAskLoop, kTimeoutError, kStrayError, kJobLoop, kSyncLoop, kTickLoop, kFailError})
      Count(site, 0);
    if (world.started_ == options_.bad_start)
      for (int i = 0; i < options_.served; ++i) Ask(1);
  }

  Result<runner::SoakState> Now() override {
    while (at_ns_ + kStepNs <= world_.now_ns_) Step();
    runner::SoakState state{.at_ns = world_.now_ns_,
                            .counts = counts_,
                            .processes = {{.pid = 1, .order = 1, .program = "server", .alive = !dead_}}};
    state.health = good_ / std::max(0.01, static_cast<double>(at_ns_ - health_since_ns_) / 1e9);
    // The server works for its time; clients are in their loop all the time, mostly waiting.
    state.times = {
        {kServeLoop, counts_[{.process = 1, .site = kServeLoop}] * static_cast<uint64_t>(1e9 / options_.served)},
        {kAskLoop, 8 * static_cast<uint64_t>(at_ns_)}};
    state.running = world_.started_ != options_.failed_start;
    state.cpu_ns = at_ns_ / 10;
    if (at_ns_ - health_since_ns_ > 1'000'000'000) good_ = 0, health_since_ns_ = at_ns_;
    return state;
  }
  Result<int> Arm(const runner::Armed& armed) override {
    if (armed.fault.kind != Kind::kDelay) return armed.fault.site == kTimeoutError ? 2 : 1;  // Only counted: its calls.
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
  Result<void> Begin(const config::SoakEvent&) override {
    paused_ = true;
    return {};
  }
  Result<void> Finish(const config::SoakEvent&) override {
    paused_ = false;
    return {};
  }
  Result<void> Hold(std::span<const model::Fault>, int64_t) override { return {}; }
  uint64_t Held() const override { return 0; }
  void Release() override {}
  std::vector<store::LiveSlot> Slots() const override { return {}; }
  std::vector<std::string> Modules() const override { return {}; }
  runner::LogCounts TakeLogs() override { return std::exchange(log_, {}); }
  std::string Output() const override { return "simulated"; }

 private:
  void Count(model::SiteId site, double events) {
    uint64_t& count = counts_[{.process = 1, .site = site, .value = 0}];
    if (events > 0) count += std::poisson_distribution<uint64_t>(events)(world_.random_);
  }

  // How much of this step an armed delay takes, and whether an armed error is made.
  double Slowed() {
    if (!armed_ || armed_->fault.site != kServeLoop || made_.slept_ns >= armed_->dose.total_ns) return paused_ ? 1 : 0;
    if (made_.fired++ == 0) made_.first_ns = at_ns_;
    made_.slept_ns += kStepNs;
    slept_ns_ += kStepNs;
    return 1;
  }

  void Step() {
    at_ns_ += kStepNs;
    if (options_.freezes && world_.started_ == 1 && armed_) return;
    const double seconds = static_cast<double>(at_ns_ - 1'000'000'000) / 1e9;
    const double slowed = Slowed();
    if (slowed > 0 && options_.breaks) broken_ = true;
    if (slowed > 0 && options_.dies) dead_ = true;
    if (slowed > 0 && options_.locks_out) locked_out_ = true;
    if (options_.trims && slept_ns_ > 0) Add(kAttemptsLimit, 1);
    Count(kTickLoop, 10 * kStepS);
    log_["tick #"].times += 10 * kStepS;
    Count(kStrayError, options_.stray_errors * kStepS);
    if (options_.bursts > 0 && std::bernoulli_distribution(options_.bursts * kStepS)(world_.random_))
      Count(kJobLoop, 200);
    if (options_.storm_period_s > 0 && slept_ns_ >= 2'000'000'000 &&
        std::fmod(seconds, options_.storm_period_s) < options_.storm_period_s / 2) {
      Count(kSyncLoop, 300 * kStepS);
      Count(kFailError, 0.5 * kStepS);
    }
    const double requests = options_.requests * (1 + options_.drift * seconds) * kStepS;
    for (int left = std::poisson_distribution<int>(requests)(world_.random_); left > 0; --left) {
      if (locked_out_ && left % 2 == 0)
        Add(kFailError);
      else
        Ask(1);
    }
    Serve(slowed > 0 || broken_ || dead_ ? 0 : options_.served * kStepS);
    for (; !waiting_.empty() && waiting_.front()->until_ns <= at_ns_; waiting_.pop_front()) {
      const Request late = *waiting_.front();
      if (late.answered) continue;
      Add(kTimeoutError);
      ++log_["request # timed out"].times;
      Add(kRetryBranch, 1);
      if (late.attempt < options_.attempts)
        Ask(late.attempt + 1);
      else
        Add(kAttemptsLimit, 1);
    }
  }

  struct Request {
    int64_t until_ns;
    int attempt;
    bool answered = false;
  };

  void Add(model::SiteId site, uint8_t value = 0) { ++counts_[{.process = 1, .site = site, .value = value}]; }

  void Ask(int attempt) {
    Add(kAskLoop);
    waiting_.push_back(
        std::make_shared<Request>(Request{at_ns_ + static_cast<int64_t>(options_.timeout_s * 1e9), attempt}));
    queue_.push_back(waiting_.back());
  }

  // In order, also what was given up.
  void Serve(double capacity) {
    capacity_ = std::min(capacity_, 1.0) + capacity;
    for (; capacity_ >= 1 && !queue_.empty(); capacity_ -= 1) {
      Add(kServeLoop);
      good_ += at_ns_ < queue_.front()->until_ns ? 1 : 0;
      queue_.front()->answered = true;
      queue_.pop_front();
    }
  }

  SimulatedWorld& world_;
  SimulatedOptions options_;
  int64_t at_ns_;
  int64_t health_since_ns_ = at_ns_;
  store::Counts counts_;
  runner::LogCounts log_;
  std::optional<runner::Armed> armed_;
  runner::Made made_;
  std::deque<std::shared_ptr<Request>> waiting_;  // By those who asked, in order of when they give up.
  std::deque<std::shared_ptr<Request>> queue_;
  double capacity_ = 0, good_ = 0;
  int64_t slept_ns_ = 0;
  bool paused_ = false, broken_ = false, dead_ = false;
  bool locked_out_ = false;
};

SoakWorld SimulatedWorld::World() {
  return {.start = [this](const config::Soak&, const model::SoakSetup&) -> Result<std::unique_ptr<runner::Soak>> {
            ++started_;
            return std::make_unique<SimulatedSoak>(*this);
          },
          .rest_until = [this](int64_t until_ns) { now_ns_ = std::max(now_ns_, until_ns); }};
}

model::Catalogue SimulatedCatalogue() {
  model::Catalogue catalogue;
  for (const auto& [site, kind] : {std::pair(kServeLoop, Kind::kDelay),
                                   {kAskLoop, Kind::kDelay},
                                   {kTimeoutError, Kind::kErrorReturn},
                                   {kStrayError, Kind::kErrorReturn},
                                   {kJobLoop, Kind::kDelay},
                                   {kSyncLoop, Kind::kDelay},
                                   {kTickLoop, Kind::kDelay},
                                   {kFailError, Kind::kErrorReturn},
                                   {kAttemptsLimit, Kind::kDetector},
                                   {kRetryBranch, Kind::kDetector}})
    catalogue.sites[site].id = site, catalogue.sites[site].kind = kind;
  catalogue.sites[kAttemptsLimit].role = {model::Checks::kCount, model::Reaction::kHandles};
  catalogue.sites[kRetryBranch].role = {model::Checks::kCount, model::Reaction::kOnlyLeaves};
  return catalogue;
}

}  // namespace csnake::soak
