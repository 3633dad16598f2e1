#include "runner/examine/go_names.h"

#include <algorithm>
#include <cstring>
#include <ranges>

namespace csnake::runner {
namespace {

// It is 0 beyond the end.
template <typename Number>
Number NumberIn(std::string_view bytes, uint64_t at) {
  Number number = 0;
  if (at <= bytes.size() && bytes.size() - at >= sizeof number) std::memcpy(&number, bytes.data() + at, sizeof number);
  return number;
}

std::string_view From(std::string_view bytes, uint64_t at) { return bytes.substr(std::min(at, bytes.size())); }

}  // namespace

// The header has the number of functions, and where their names and their index begin. The index has a pair for each
// function, with the offsets of its code and of its record, and then the end of all code.
std::string_view GoFunctionAt(std::string_view table, uint64_t offset) {
  constexpr uint32_t kGo118 = 0xfffffff0, kGo120 = 0xfffffff1;
  constexpr uint64_t kCountAt = 8, kNamesAt = 32, kIndexAt = 64, kPair = 8, kSecondField = 4;
  if (const auto magic = NumberIn<uint32_t>(table, 0); magic != kGo118 && magic != kGo120) return {};
  const std::string_view index = From(table, NumberIn<uint64_t>(table, kIndexAt));
  const auto count = NumberIn<uint64_t>(table, kCountAt);
  if (count >= index.size() / kPair) return {};
  const auto numbers = std::views::iota(uint32_t{0}, static_cast<uint32_t>(count) + 1);
  const auto after = std::ranges::upper_bound(
      numbers, offset, {}, [&](uint64_t number) -> uint64_t { return NumberIn<uint32_t>(index, number * kPair); });
  if (after == numbers.begin() || after == numbers.end()) return {};
  const uint64_t record = NumberIn<uint32_t>(index, ((*after - 1) * kPair) + kSecondField);
  const std::string_view name =
      From(From(table, NumberIn<uint64_t>(table, kNamesAt)), NumberIn<uint32_t>(index, record + kSecondField));
  return name.substr(0, name.find('\0'));
}

}  // namespace csnake::runner
