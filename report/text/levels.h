// report/text/levels.h — the picture of a vulnerability: the rate or the cost against the length of the trigger.
//
//   Cost of Broker::Append against the length of the trigger
//       2 ms |- - - - - - - - - - - - - -  capacity
//     1.6 ms |  o       o      X       X
//     340 µs |                         X
//       4 µs |- - - - - - - - - - - - -o-  today
//            +---------------------------
//             1.0 s   2.0 s  4.0 s   8.0 s
//
// drawing.h has the same as an image. Pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <set>
#include <string>

#include "model/code/site.h"
#include "model/trials/soak.h"

namespace csnake::report {

// Null when no level was tried, so that there is no picture.
const model::Vulnerability* PicturedOf(const model::Confirmation& outage);

std::set<int64_t, std::greater<>> TriedLengths(const model::Vulnerability& found);

// "Duration of Broker::Append against the length of the trigger".
std::string TitleOfLevels(const model::Catalogue& catalogue, const model::Confirmation& outage);
// All that the picture shows, in sentences.
std::string DescribeLevels(const model::Vulnerability& found);

// For a terminal of `width` characters, at least 40: a row for each level, and the lengths on a logarithmic scale.
// Empty when there is no picture.
std::string DrawLevels(const model::Catalogue& catalogue, const model::Confirmation& outage, size_t width);

}  // namespace csnake::report
