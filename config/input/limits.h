// config/input/limits.h — how large the input of a user may be.
//
// Each limit is far above real use. Input past a limit is refused with a message that names the limit, before it costs
// time or memory. Below the limits, the time to read a file grows linearly with its size.
#pragma once

#include <cstddef>

namespace csnake::input {

inline constexpr size_t kMebibyte = size_t{1} << 20;

// csnake.yml, a triage file, a guard, a library table, truth.yml. It holds about 20,000 tests or decisions.
inline constexpr size_t kYamlBytesMax = 2 * kMebibyte;
// A baseline. It holds about 20,000 confirmed findings.
inline constexpr size_t kJsonBytesMax = 32 * kMebibyte;

// Lists and maps within each other. The deepest key of any format stands at level 6.
inline constexpr size_t kDepthMax = 64;
// Keys and values in one file, and their text. An alias counts as all that it stands for.
inline constexpr size_t kValuesMax = 2'000'000;
inline constexpr size_t kTextBytesMax = 32 * kMebibyte;

// A regular expression. std::regex takes stack in proportion to the length.
inline constexpr size_t kPatternBytesMax = 10'000;

// Names under the `vary` of one soak.
inline constexpr size_t kVaryNamesMax = 64;
// Servers of one soak. All of them run on one machine.
inline constexpr size_t kServersMax = 256;
// Combinations of `vary` in all soaks together. Each one takes minutes to try.
inline constexpr size_t kSoakSetupsMax = 10'000;

// Tests of one project, configured or listed by its programs, after `match` has chosen among them.
inline constexpr size_t kTestsMax = 100'000;

}  // namespace csnake::input
