#include "curves.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <iterator>

#include "explore.h"
#include "soak/evidence/confirm.h"
#include "soak/findings/conclusions.h"
#include "soak/search/required.h"
#include "soak/tuning.h"

namespace csnake::search_bench {
namespace {

using model::Activity;
using model::Result;
using soak::kSecond;

constexpr int kRate = 20;
constexpr int64_t kRows = 100;
constexpr double kLagBound = 10;
constexpr double kBacklogAtS = 4;  // Within the rest before the trigger.
constexpr double kSpeed = 100;     // Of simulated time.
constexpr int64_t kBudgetNs = 900 * kSecond;

// The server and its load, as the recorder sees them.
class Desk final : public runner::Soak {
 public:
  Desk(const Shape& shape, const Launch& launch, int64_t& spent_ns)
      : shape_(shape),
        dice_(launch.number),
        speed_(launch.clock == model::Clock::kReal ? 1 : kSpeed),
        spent_ns_(spent_ns) {
    if (launch.condition.scales.contains("rows"))
      scale_ = static_cast<double>(launch.condition.scales.at("rows")) / kRows;
    if (shape.mean_life_s > 0) life_s_ = 10 - (shape.mean_life_s * std::log(1 - Uniform()));
    is_struck_ = (shape.one_in == 1 || dice_.OneIn(shape.one_in)) && scale_ >= shape.struck_from_scale;
    if (shape.backlog_s > 0 && dice_.OneIn(3)) backlog_ = shape.backlog_s * kRate;
    for (const Activity one : {Activity::kConnect, Activity::kMessage, Activity::kWrite, Activity::kLogLine})
      Count(one, 0);
  }

  Result<runner::SoakState> NowWithoutCounts() override {
    runner::SoakState state{.at_ns = at_ns_, .health = health_, .health_at_ns = health_at_ns_, .real_ns = spent_ns_};
    state.cpu_ns = state.pressure.busy_ns = at_ns_ / 100;
    state.headroom = {kLagBound - Lag()};
    if (HasEnded()) state.ended_servers = {"desk"};
    if (shape_.restarts_itself && restarted_s_)
      state.server_restarts = static_cast<uint32_t>(SinceS() / shape_.ends_after_s);
    return state;
  }
  Result<runner::SoakState> Now() override {
    runner::SoakState state = *NowWithoutCounts();
    state.counts.assign(counts_.begin(), counts_.end());
    return state;
  }
  void RestUntil(int64_t end_ns) override {
    while (at_ns_ < end_ns) Step();
  }
  Result<void> Begin(const config::SoakEvent&) override { return {}; }
  Result<void> Finish(const config::SoakEvent&) override {
    if (is_struck_) restarted_s_ = AgeS();
    return {};
  }
  runner::Effect EffectOf(const config::SoakEvent& /*event*/) override { return {.struck = {"desk"}, .count = 1}; }
  runner::LogTally& ReadLogs() override { return log_; }

  // It has no hooks.
  Result<int> Arm(const runner::Armed&) override { return 0; }
  runner::Made MadeOf(int) const override { return {}; }
  void Disarm(int) override {}
  Result<void> Hold(std::span<const model::Fault>, int64_t) override { return {}; }
  uint64_t Held() const override { return 0; }
  void Release() override {}
  void SetCost(model::SiteId, int64_t, uint32_t) override {}
  uint64_t Paid() const override { return 0; }
  std::vector<store::LiveSlot> Slots() const override { return {}; }
  std::vector<std::string> Modules() const override { return {}; }
  std::string Output() const override { return ""; }

 private:
  double Uniform() { return static_cast<double>(dice_.Below(1 << 20)) / (1 << 20); }
  double AgeS() const { return static_cast<double>(at_ns_ - kSecond) / kSecond; }
  double SinceS() const { return AgeS() - restarted_s_.value_or(0); }
  double Lag() const { return restarted_s_ ? shape_.lag(SinceS()) : 0; }
  bool HasEnded() const {
    return restarted_s_ && shape_.ends_after_s > 0 && !shape_.restarts_itself && SinceS() > shape_.ends_after_s;
  }
  void Count(Activity activity, uint64_t times) { counts_[{0, FaultOf(activity, "desk").site}] += times; }

  double Share() const {
    if (AgeS() > life_s_ || HasEnded()) return 0;
    if (!restarted_s_) return shape_.usual(AgeS());
    const bool is_too_large = shape_.fails_from_scale > 0 && scale_ >= shape_.fails_from_scale;
    return is_too_large ? 0 : shape_.usual(AgeS()) * shape_.after(SinceS() / scale_);
  }

  void Step() {
    at_ns_ += soak::kLookNs;
    spent_ns_ += std::llround(soak::kLookNs / speed_);
    const double share = Share();
    for (int64_t request = 0; request < kRate * soak::kLookNs / kSecond; ++request) {
      const bool is_answered = Uniform() < share;
      answered_ += is_answered ? 1 : 0;
      Count(Activity::kMessage, HasEnded() || (shape_.falls_silent && restarted_s_) ? 0 : is_answered ? 2 : 1);
    }
    counts_[{0, FaultOf(Activity::kSignal, "lag").site}] +=
        Lag() > kLagBound ? soak::kLookNs / model::kSignalTickNs : 0;
    if (shape_.logs_work && restarted_s_)
      Count(Activity::kWrite, 50), Count(Activity::kLogLine, 1), log_.Add("info: wrote #");
    if (at_ns_ % kSecond != 0) return;
    if (AgeS() >= kBacklogAtS) answered_ += std::exchange(backlog_, 0);
    health_ = std::exchange(answered_, 0);
    health_at_ns_ = at_ns_;
  }

  const Shape& shape_;
  Dice dice_;
  double speed_;
  int64_t& spent_ns_;
  double scale_ = 1;
  bool is_struck_ = true;
  double life_s_ = INFINITY;
  int64_t at_ns_ = kSecond;
  int64_t health_at_ns_ = 0;
  std::optional<double> health_;
  std::optional<double> restarted_s_;
  double answered_ = 0;
  double backlog_ = 0;
  runner::LogTally log_;
  std::map<store::Monitor, uint64_t> counts_;
};

Target TargetOf(const Shape& shape, uint64_t seed) {
  const bool has_scale = shape.HasScale();
  Target target{.config = LoadConfig(fmt::format(
                    "version: 1\nsoaks:\n- name: curve\n  run: [load{}]\n  health: 'served: {{number}}'\n  warmup: 1s\n"
                    "  servers: [{{name: desk, run: [server, '{{dir}}'], auto_events: [{}]}}]\n"
                    "  signals: [{{name: lag, line: 'lag: {{number}}', at_most: {}}}]\n  conditions: [{}]\n{}",
                    has_scale ? ", '{rows}'" : "",
                    // Only a later instance can suffer from what an earlier one has taught.
                    shape.backlog_s > 0 ? "restart, crash, stop, pause" : "restart", kLagBound,
                    has_scale ? "scales" : "", has_scale ? fmt::format("  scales: {{rows: {}}}\n", kRows) : "")),
                .start = [&shape](const config::Soak&, const Launch& launch,
                                  int64_t& spent_ns) { return std::make_unique<Desk>(shape, launch, spent_ns); },
                .seed = seed};
  model::AddServer("desk", "server", target.catalogue);
  model::AddSignal("lag", "is above 10", target.catalogue);
  return target;
}

std::string StoryOf(const Explored& explored) {
  std::string story;
  for (size_t i = 0; const model::Trial& trial : explored.trials) {
    const auto& scales = trial.setup.condition.scales;
    story += fmt::format("{:4.0f} s {}{} in {} time, {} s: {} {}\n", explored.ended_s[i++], ToName(trial.role),
                         scales.empty() ? "" : fmt::format(" with {} rows", scales.at("rows")), ToName(trial.clock),
                         trial.watched_ns / kSecond, ToName(trial.outcome), trial.note);
  }
  return story;
}

}  // namespace

Answer GateOn(const Shape& shape, uint64_t seed, model::Clock clock, std::string* story) {
  const Target target = TargetOf(shape, seed);
  const config::Soak& entry = target.config.soaks.front();
  const Explored explored = Explore(
      target, {.budget_ns = kBudgetNs,
               .options = {.as_configured = true, .required_first = true, .required_only = true, .clock = clock}});
  if (story != nullptr) *story += StoryOf(explored);
  const soak::Table table({entry.name, {}}, explored.trials);
  const soak::Conclusions found = soak::Conclude(target.catalogue, explored.trials);
  if (!found.confirmed.empty() || !found.damage.empty()) return Answer::kFail;
  const std::vector<soak::Required> required = soak::RequiredOf({.events = entry.events}, table);
  const bool is_open = std::ranges::count(required, soak::Required::State::kOpen, &soak::Required::state) > 0;
  return is_open || !found.unconfirmed.empty() || soak::FailsByItself(table.Controls({})) ? Answer::kNone
                                                                                          : Answer::kPass;
}

bool IsEverConfirmed(const Shape& shape, uint64_t seed, model::Clock clock, int calls) {
  Call call{.budget_ns = kBudgetNs, .options = {.clock = clock}};
  for (int number = 0; number < calls; ++number) {
    const Target target = TargetOf(shape, model::HashMix(seed, static_cast<uint64_t>(number)));
    Explored explored = Explore(target, call);
    if (!explored.milestones.empty()) return true;
    std::ranges::move(explored.trials, std::back_inserter(call.stored));
    if (const soak::Conclusions found = soak::Conclude(target.catalogue, call.stored);
        !found.confirmed.empty() || !found.damage.empty())
      return true;
  }
  return false;
}

Reports ReportsOn(const Family& family, uint64_t first, uint64_t count, model::Clock clock, std::string* story) {
  constexpr uint64_t kCalls = 5;
  Reports reports;
  for (uint64_t seed = first; seed - first < count; ++seed) {
    const Shape shape = DrawShape(family, seed);
    Call call{.budget_ns = kBudgetNs, .options = {.clock = clock}};
    std::string told;
    soak::Conclusions found;
    const auto search = [&](uint64_t number) {
      const Target target = TargetOf(shape, number == 0 ? seed : model::HashMix(seed, number));
      Explored explored = Explore(target, call);
      told += StoryOf(explored);
      std::ranges::move(explored.trials, std::back_inserter(call.stored));
      found = soak::Conclude(target.catalogue, call.stored);
      return !found.confirmed.empty() || !found.damage.empty();
    };
    bool is_reported = search(0);
    if (std::ranges::none_of(call.stored, [](const model::Trial& one) {
          return one.outcome == model::Outcome::kStayed || one.outcome == model::Outcome::kDown;
        }))
      continue;
    ++reports.seen;
    reports.at_once += is_reported ? 1 : 0;
    for (uint64_t number = 1; number < kCalls && !is_reported && !found.unconfirmed.empty(); ++number)
      is_reported = search(number);
    reports.reported += is_reported ? 1 : 0;
    reports.open += !is_reported && !found.unconfirmed.empty() ? 1 : 0;
    if (story != nullptr && !is_reported) *story += fmt::format("seed {}:\n{}", seed, told);
  }
  return reports;
}

size_t FindingsUnderScales(const Shape& shape, uint64_t seed) {
  const Target target = TargetOf(shape, seed);
  return soak::Conclude(target.catalogue, Explore(target, {.budget_ns = kBudgetNs}).trials).confirmed.size();
}

}  // namespace csnake::search_bench
