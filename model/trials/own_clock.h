// model/trials/own_clock.h — how a trial's remark says that a program may have a clock of its own.
#pragma once

#include <string_view>

namespace csnake::model {

// Such a remark ends with these words. They stand in stores.
inline constexpr std::string_view kOwnClockCheck = ", which stays real; so CSnake makes one trial in both clocks";

}  // namespace csnake::model
