// The key `scales` of a soak.
#include <algorithm>
#include <charconv>

#include "config/entry.h"
#include "config/input/limits.h"
#include "config/placeholders.h"

namespace csnake::config {

void ReadScales(Entry& entry, Soak& soak) {
  constexpr int64_t kScaleMax = 10'000'000'000;  // A guard can hold a hundred times as much.
  for (const auto& [name, node] : entry.Members("scales", "{rows: 10000}")) {
    if (soak.scales.size() == input::kVaryNamesMax)
      return entry.Complain("scales", "too many names; the limit is " + std::to_string(input::kVaryNamesMax));
    const std::string what = "scales: " + input::Excerpt(name), &text = node.Scalar();
    if (!IsName(name)) entry.Complain(node, what + " is no name: a letter, then letters, digits, _ and -");
    if (name == "rate" || name == "dir")
      entry.Complain(node, what + " is a placeholder of CSnake's own; take another name");
    if (std::ranges::any_of(soak.vary, [&](const auto& setting) { return setting.first == name; }))
      entry.Complain(node, what + " is a setting of vary already; keep one of the two");
    int64_t& today = soak.scales[name];
    const char* const end = text.data() + text.size();
    if (std::from_chars(text.data(), end, today).ptr != end || today < 1 || today > kScaleMax)
      entry.Complain(node, what + ": expected today's value, a whole number from 1 to " + std::to_string(kScaleMax) +
                               (node.IsScalar() ? ", not \"" + input::Excerpt(text) + "\"" : ""));
  }
  if (!soak.scales.empty() && !entry.Has("conditions")) soak.conditions.emplace_back("scales");
}

}  // namespace csnake::config
