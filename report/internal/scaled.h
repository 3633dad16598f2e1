// report/internal/scaled.h — a figure in the smallest of several units that keeps it below 1,000. Pure.
#pragma once

#include <initializer_list>
#include <string>

namespace csnake::report {

// `value` is in the first of `units`, and each is 1,000 times the one before. `figure` writes the number.
inline std::string Scaled(double value, std::initializer_list<const char*> units, std::string (*figure)(double)) {
  constexpr double kNextUnit = 999.5;  // It would be rounded to 1,000.
  const auto* unit = units.begin();
  for (; value >= kNextUnit && unit + 1 != units.end(); ++unit) value /= 1000;
  return figure(value) + " " + *unit;
}

}  // namespace csnake::report
