// instrument/rewrite/open_mp.h — the reason by which the wrapper knows the loops that an OpenMP directive keeps from their hooks.
#pragma once

namespace csnake::instrument {

inline constexpr const char* kUnderOpenMp =
    "its OpenMP directive allows no hook there; the functions that it calls keep their sites";

}  // namespace csnake::instrument
