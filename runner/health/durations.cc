#include "runner/health/durations.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "runner/health/numbers.h"

namespace csnake::runner {
namespace {

constexpr double kSecond = 1e9, kMinute = 60 * kSecond, kHour = 60 * kMinute;
// The bytes are the micro sign and the Greek mu, in UTF-8.
constexpr std::array<std::pair<std::string_view, double>, 7> kUnits = {
    {{" ns nsec nsecs nanos nanosecond nanoseconds ", 1},
     {" us \xc2\xb5s \xce\xbcs usec usecs micros microsecond microseconds ", 1e3},
     {" ms msec msecs millis millisecond milliseconds ", 1e6},
     {" s sec secs second seconds ", kSecond},
     {" m min mins minute minutes ", kMinute},
     {" h hr hrs hour hours ", kHour},
     {" d day days ", 24 * kHour}}};

double ValueOf(std::string_view digits) { return ParseDigits(digits).value_or(Digits{}).value; }

std::optional<Duration> OnClock(std::string_view text, size_t hours) {
  constexpr std::string_view kForm = ":00:00";
  const auto fits = [](char c, char form) { return form == '0' ? IsDigit(c) : c == form; };
  if (!std::ranges::equal(text.substr(hours, kForm.size()), kForm, fits)) return std::nullopt;
  const size_t seconds = hours + 4, digits = DigitsLength(text.substr(seconds), {.commas = false});
  return Duration{seconds, digits, kSecond,
                  ValueOf(text.substr(0, hours)) * kHour + ValueOf(text.substr(hours + 1, 2)) * kMinute,
                  seconds + digits};
}

}  // namespace

TimeUnit TimeUnitOf(std::string_view text) {
  const size_t begin = text.starts_with(' ') ? 1 : 0;
  size_t end = begin;
  while (end < text.size() && (IsLetter(text[end]) || std::string_view("\xc2\xb5\xce\xbc").contains(text[end]))) ++end;
  if (begin > 0 && end < text.size() && (IsDigit(text[end]) || std::string_view(":=_").contains(text[end]))) return {};
  const std::string word = " " + std::string(text.substr(begin, end - begin)) + " ";
  for (const auto& [names, ns] : kUnits)
    if (names.contains(word)) return {end, ns};
  return {};
}

std::optional<Duration> DurationOf(std::string_view text, bool clock) {
  const size_t digits = DigitsLength(text, {});
  if (digits == 0) return std::nullopt;
  const TimeUnit unit = TimeUnitOf(text.substr(digits));
  if (unit.ns == 0) return clock ? OnClock(text, digits) : std::nullopt;
  const Duration first{0, digits, unit.ns, 0, digits + unit.length};
  // "1m 30s" is one time, but "1.50m 30s" and "2s 30ms" are two columns.
  if (!std::ranges::all_of(text.substr(0, digits), IsDigit)) return first;
  const size_t next = first.length + (unit.ns >= kMinute && text.substr(first.length).starts_with(' ') ? 1 : 0);
  auto rest = DurationOf(text.substr(next), unit.ns > kHour);
  if (!rest || rest->unit_ns >= unit.ns || rest->before_ns >= unit.ns) return first;
  rest->before_ns += ValueOf(text.substr(0, digits)) * unit.ns;
  rest->last_part += next;
  rest->length += next;
  return rest;
}

}  // namespace csnake::runner
