// model/figures.h — numbers with their units, for the sentences of gate/ and report/. Pure.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>

#include "model/disturb/stress.h"

namespace csnake::model {

std::string Counted(size_t count, std::string_view noun);  // "1 trial", "2 trials".
std::string FormatRate(double per_second);                 // "0", "0.4", "48", "1,200".
std::string Figure(double value);                          // The same without a ".0".
std::string FormatShare(double share);                     // "17 %" of 0.17.
std::string FormatSpan(int64_t duration_ns);               // "45 ms", "2.5 s", "2 min".
std::string FormatCost(double cost_ns);                    // "400 ns", "4 µs", "1.6 ms".
std::string FormatBytes(double bytes);
std::string BytesASecond(double bytes);       // "4.1 MB/s".
std::string FormatBandwidth(double cost_ns);  // The same, of the time that kActivityBytes take.

// The level of a stress: "4.1 MB/s", "20 ms", "5 times"; and by itself: "4.1 MB/s", "20 ms more", "5 times slower".
std::string FormatStress(const disturb::Stress& stress, double cost_ns);
std::string FormatAdded(const disturb::Stress& stress, double cost_ns);

// "clients = 20 and rows = 80000", with the numbers as csnake.yml takes them.
std::string ScalesText(const std::map<std::string, int64_t>& scales);

// In the smallest of `units` that keeps it below 1,000. `value` is in the first, and each is 1,000 times the one before.
std::string Scaled(double value, std::initializer_list<const char*> units, std::string (*figure)(double));

}  // namespace csnake::model
