#include "model/figures.h"

#include <cmath>
#include <format>

namespace csnake::model {

std::string Counted(size_t count, std::string_view noun) {
  return std::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

std::string FormatRate(double per_second) {
  if (per_second >= 1000) {
    const auto rounded = static_cast<int64_t>(std::llround(per_second));
    return rounded >= 1'000'000 ? std::format("{:.1f}M", per_second / 1e6)
                                : std::format("{},{:03}", rounded / 1000, rounded % 1000);
  }
  if (per_second > 0 && per_second < 0.1) return std::format("{:.1g}", per_second);
  return per_second >= 10 || per_second == 0 ? std::format("{:.0f}", per_second) : std::format("{:.1f}", per_second);
}

std::string Figure(double value) {
  std::string text = FormatRate(value);
  if (text.ends_with(".0")) text.resize(text.size() - 2);
  return text;
}

std::string FormatShare(double share) { return Figure(100 * share) + " %"; }

std::string FormatSpan(int64_t duration_ns) {
  const double ms = static_cast<double>(duration_ns) / 1e6;
  if (ms < 999.5) return std::format("{:.0f} ms", ms);
  if (ms < 10'000) return std::format("{:.1f} s", ms / 1000);
  return ms < 120'000 ? std::format("{:.0f} s", ms / 1000) : std::format("{:.0f} min", ms / 60'000);
}

std::string FormatCost(double cost_ns) { return Scaled(cost_ns, {"ns", "µs", "ms", "s"}, Figure); }

std::string FormatBytes(double bytes) { return Scaled(bytes, {"B", "kB", "MB", "GB"}, Figure); }

std::string BytesASecond(double bytes) { return Scaled(bytes, {"B/s", "kB/s", "MB/s", "GB/s"}, FormatRate); }

std::string FormatBandwidth(double cost_ns) { return BytesASecond(1e9 * kActivityBytes / cost_ns); }

std::string FormatStress(const disturb::Stress& stress, double cost_ns) {
  if (stress.unit == disturb::Stress::Unit::kSize) return FormatBytes(1e9 * kActivityBytes / cost_ns);
  if (stress.unit == disturb::Stress::Unit::kFactor) return std::format("{:.3g} times", 1 + cost_ns / kProcessorTickNs);
  return stress.unit == disturb::Stress::Unit::kSpeed ? FormatBandwidth(cost_ns) : FormatCost(cost_ns);
}

std::string FormatAdded(const disturb::Stress& stress, double cost_ns) {
  using enum disturb::Stress::Unit;
  return FormatStress(stress, cost_ns) + (stress.unit == kTime ? " more" : stress.unit == kFactor ? " slower" : "");
}

std::string ScalesText(const std::map<std::string, int64_t>& scales) {
  std::string text;
  for (const auto& [name, value] : scales) text += std::format("{}{} = {}", text.empty() ? "" : " and ", name, value);
  return text;
}

std::string Scaled(double value, std::initializer_list<const char*> units, std::string (*figure)(double)) {
  constexpr double kNextUnit = 999.5;  // It would be rounded to 1,000.
  const auto* unit = units.begin();
  for (; value >= kNextUnit && unit + 1 != units.end(); ++unit) value /= 1000;
  return figure(value) + " " + *unit;
}

}  // namespace csnake::model
