// The stress of a `slow` event, such as `delay: 200ms`.
#include <algorithm>
#include <charconv>
#include <cmath>

#include "config/soaks/events.h"
#include "config/soaks/victims.h"
#include "model/disturb/stress.h"

namespace csnake::config {
namespace {

using StressUnit = disturb::Stress::Unit;

constexpr double kByteNs = 1e9 * model::kActivityBytes;  // The cost at one byte a second.

// The cost of an iteration; 0 if the text has another form.
double CostNs(StressUnit unit, std::string_view text) {
  if (unit == StressUnit::kTime) return static_cast<double>(ParseDuration(text).value_or(0));
  if (unit == StressUnit::kSpeed || unit == StressUnit::kSize) {
    if (text.ends_with("/s") != (unit == StressUnit::kSpeed)) return 0;
    std::string size(text.substr(0, text.find("/s")));
    std::ranges::replace(size, 'k', 'K');  // Reports write kB/s.
    const int64_t bytes = ParseSize(size).value_or(0);
    return bytes > 0 ? kByteNs / static_cast<double>(bytes) : 0;
  }
  double factor = 0;
  const auto [end, error] = std::from_chars(text.begin(), text.end(), factor);
  return error == std::errc() && end == text.end() ? (factor - 1) * model::kProcessorTickNs : 0;
}

std::string ExpectedLevel(StressUnit unit, int64_t most_ns) {
  if (unit == StressUnit::kTime) return "a duration of up to " + FormatDuration(most_ns) + ", such as 200ms";
  if (unit == StressUnit::kSize) return "a size of at least 103KB, such as 300MB";
  if (unit == StressUnit::kFactor)
    return "how many times slower it is, above 1 and up to " + std::to_string(1 + (most_ns / model::kProcessorTickNs));
  return "a speed of at least " + std::to_string(std::llround(std::ceil(kByteNs / static_cast<double>(most_ns)))) +
         "B/s, such as 2MB/s";
}

}  // namespace

void ReadStress(Entry& entry, SoakEvent& fault) {
  std::string known;
  for (const disturb::Stress* stress : disturb::AllStresses()) {
    const std::string name(model::ToName(stress->activity));
    const char* const key = name.c_str();
    known += (known.empty() ? "" : ", ") + name;
    if (!entry.Has(key)) continue;
    if (!KindOf(fault).takes_stress) return entry.Complain(key, "only `slow` takes a stress; add that with `then`");
    if (!fault.stress.empty()) return entry.Complain(key, "`slow` takes one stress; add another with `then`");
    std::string text;
    entry.Text(key, text);
    const int64_t most_ns = std::min(stress->most_ns, kLongestEventNs);
    const double cost_ns = CostNs(stress->unit, text);
    if (std::isnan(cost_ns) || cost_ns < 1 || cost_ns > static_cast<double>(most_ns))
      return entry.Complain(
          key, "expected " + ExpectedLevel(stress->unit, most_ns) + ", not \"" + input::Excerpt(text) + "\"");
    fault.stress = name;
    fault.cost_ns = std::llround(cost_ns);
  }
  if (KindOf(fault).takes_stress && fault.stress.empty())
    entry.Complain("`slow` needs one of " + known + ", such as delay: 200ms");
}

}  // namespace csnake::config
