// runner/health/numbers.h — numbers as programs print them for people: 1,234.5 and 1.234,5, 1'234, 1.5e3, 10.4k.
//
//   text => DigitsLength() => ParseDigits() => Digits        what follows them => PrefixOf() => a factor
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

namespace csnake::runner {

inline bool IsDigit(char c) { return c >= '0' && c <= '9'; }
inline bool IsLetter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

// Which signs may stand within a number. Elsewhere they stand between two.
struct Joins {
  bool commas = true;
  bool blanks = false;
};

// The length of the digits that `text` begins with, with the signs between them and an exponent.
size_t DigitsLength(std::string_view text, Joins joins);

struct Digits {
  double value = 0;   // With `doubtful` taken for a decimal mark; as a separator it makes 1000 times as much.
  char decimal = 0;   // The decimal mark that this spelling proves: ',' for 12,5 and for 1.234.567.
  char doubtful = 0;  // The mark of 1,234 or 1.234, which is either.
  bool bare = false;  // It has digits alone.
};

// Nothing for what is no finite number in any notation: 1.2.3, 12'34, 1e999.
std::optional<Digits> ParseDigits(std::string_view text);

struct Prefix {
  size_t length = 0;
  double factor = 1;
};

// The k, K, M or G, or the binary Ki, Mi or Gi, that `text` begins with, whatever follows: also of "keys".
Prefix PrefixOf(std::string_view text);
// The same where it stands alone or before a unit: of "k/s", "Kops" and "MiB", but not of "keys".
Prefix UnitPrefixOf(std::string_view text);

}  // namespace csnake::runner
