// The key `signals` of a soak.
#include <array>
#include <charconv>
#include <cmath>
#include <optional>

#include "config/entry.h"
#include "config/placeholders.h"

namespace csnake::config {
namespace {

constexpr std::array<std::string_view, 10> kKeys = {"name",       "run",    "line",    "at_least", "at_most",
                                                    "prometheus", "metric", "combine", "type",     "absent"};

std::optional<double> ReadBound(Entry& entry, const char* key) {
  std::string text;
  entry.Text(key, text);
  if (text.empty()) return std::nullopt;
  double bound = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), bound);
  if (error != std::errc() || end != text.data() + text.size() || !std::isfinite(bound))
    entry.Complain(key, "expected a number without a unit, not \"" + input::Excerpt(text) +
                            "\"; the unit belongs into line, such as \"p99: {number}ms\"");
  return bound;
}

model::Result<Signal> ReadSignal(const Config& config, const input::Node& node) {
  Entry entry(config, node, "signals", kKeys);
  Signal signal;
  entry.Text("name", signal.name);
  entry.Texts("run", signal.run);
  entry.Text("line", signal.line);
  signal.scrape = ReadScrape(config, entry, false);
  signal.at_least = ReadBound(entry, "at_least");
  signal.at_most = ReadBound(entry, "at_most");
  if (!IsName(signal.name)) entry.Complain("needs a name of letters, digits, _ and -, such as name: replica-lag");
  if (signal.run.empty() && signal.line.empty() && signal.scrape.urls.empty())
    entry.Complain("needs run: a command that prints its number, prometheus: a URL, or line: where the load prints it");
  if (!signal.line.empty() && !HasOneNumber(signal.line))
    entry.Complain("line", "expected a line with {number} once, such as \"lag: {number}\"");
  if (!signal.at_least && !signal.at_most) entry.Complain("needs at_most or at_least: what a healthy system keeps to");
  if (signal.at_least && signal.at_most && *signal.at_least > *signal.at_most)
    entry.Complain("at_least", "is above at_most, so no system could be healthy");
  if (!entry.End()) return std::unexpected(entry.End().error());
  return signal;
}

}  // namespace

void ReadSignals(const Config& config, Entry& entry, Soak& soak) {
  if (!entry.Has("signals")) return;
  entry.Take(ReadEntries(config, entry.At("signals"), "signals", ReadSignal, soak.signals));
  if (!soak.ReportsHealth()) entry.Complain("signals", "they add to `health`, which this soak lacks");
}

}  // namespace csnake::config
