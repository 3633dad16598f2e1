#include "runner/system/soak_signals.h"

#include <fmt/format.h>

#include <utility>

#include "model/runs/activity.h"
#include "runner/health/signal_reader.h"

namespace csnake::runner {
namespace {

config::Soak AsHealth(const config::Signal& signal, config::Soak soak) {
  soak.health = signal.line;
  soak.health_run = signal.run;
  soak.health_scrape = signal.scrape;
  soak.health_tool = soak.health_counter = "";
  return soak;
}

}  // namespace

std::string OutOfBoundsText(const config::Signal& signal) {
  const std::string below = signal.at_least ? fmt::format("below {}", *signal.at_least) : "",
                    above = signal.at_most ? fmt::format("above {}", *signal.at_most) : "";
  return "is " + below + (signal.at_least && signal.at_most ? " or " : "") + above;
}

SoakSignals::Watched::Watched(const config::Signal& of, const SoakCommands& commands, const std::string& output)
    : signal(of),
      health(AsHealth(of, commands.soak()), output,
             commands.OfHelper(HealthCommandOf(AsHealth(of, {})), nullptr, "signal." + of.name,
                               commands.soak().timeouts.health_command_ns),
             &of) {}

SoakSignals::SoakSignals(const SoakCommands& commands, const std::string& output) : commands_(commands) {
  for (const config::Signal& signal : commands.soak().signals) all_.emplace_back(signal, commands, output);
}

void SoakSignals::NoteKilled(size_t servers) {
  for (Watched& one : all_) one.health.NoteKilled(servers);
}

bool SoakSignals::IsRecent(const Health& value) const {
  return looked_ns_ - value.at_ns <= commands_.soak().timeouts.health_command_ns;
}

std::string SoakSignals::FailureOf(const Watched& one) const {
  const std::optional<Health>& newest = one.health.newest();
  const config::Signal& signal = one.signal;
  if (!newest) return "has no value. " + one.health.WhyNone();
  if (!IsRecent(*newest)) return "has had no value for " + commands_.Limit(&config::Timeouts::health_command_ns);
  if (HeadroomOf(signal, newest->value) >= 0) return "";
  return fmt::format("{}, at {}", OutOfBoundsText(signal), newest->value);
}

model::Result<std::string> SoakSignals::Look(int64_t now_ns) {
  const int64_t since_ns = std::exchange(looked_ns_, now_ns);
  std::string first;
  for (Watched& one : all_) {
    if (const auto looked = one.health.Look(now_ns); !looked)
      return model::Fail(looked.error().code, "the signal " + one.signal.name + ": " + looked.error().message);
    const std::string failure = FailureOf(one);
    if (!failure.empty() && since_ns != 0) one.out_ns += now_ns - since_ns;
    if (!failure.empty() && first.empty()) first = "the signal " + one.signal.name + " " + failure;
  }
  return first;
}

std::vector<std::optional<double>> SoakSignals::Values() const {
  std::vector<std::optional<double>> all;
  for (const Watched& one : all_) {
    const std::optional<Health>& newest = one.health.newest();
    all.push_back(newest && IsRecent(*newest) ? std::optional(newest->value) : std::nullopt);
  }
  return all;
}

std::vector<std::optional<double>> SoakSignals::Headroom() const {
  std::vector<std::optional<double>> all = Values();
  for (size_t i = 0; i < all.size(); ++i)
    all[i] = all[i].transform([&](double value) { return HeadroomOf(all_[i].signal, value); });
  return all;
}

void SoakSignals::AddTo(store::Counts& counts) const {
  for (const Watched& one : all_)
    counts.push_back(
        {{.process = 0, .site = model::FaultOf(model::Activity::kSignal, one.signal.name).site, .value = 0},
         static_cast<uint64_t>(one.out_ns / model::kSignalTickNs)});
}

}  // namespace csnake::runner
