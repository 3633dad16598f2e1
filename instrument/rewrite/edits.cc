#include "instrument/rewrite/edits.h"

#include <algorithm>
#include <tuple>

namespace csnake::instrument {

std::vector<Edits::Insertion> Edits::Sorted() const {
  std::vector<Insertion> insertions;
  const size_t count = wraps_.size();
  for (size_t i = 0; i < count; ++i) {
    const Pair& w = wraps_[i];
    if (!w.before.empty()) insertions.push_back({w.begin, true, ~w.end, i, &w.before});
    if (!w.after.empty()) insertions.push_back({w.end, false, ~w.begin, count - i, &w.after});
  }
  std::ranges::sort(insertions, {},
                    [](const Insertion& i) { return std::tuple(i.offset, i.opens, i.other_end, i.sequence); });
  return insertions;
}

std::string Edits::Apply(std::string_view text) const {
  const std::vector<Insertion> insertions = Sorted();
  std::string out;
  out.reserve(text.size() + insertions.size() * 64);
  size_t at = 0;
  for (const Insertion& insertion : insertions) {
    out.append(text, at, insertion.offset - at);
    out += *insertion.text;
    at = insertion.offset;
  }
  out.append(text, at);
  return out;
}

}  // namespace csnake::instrument
