// model/code/asynchronous.h — the detectors that stand for what an event loop tells a handler.
#pragma once

#include "model/code/site.h"

namespace csnake::model {

inline constexpr Role kTimerRole{Checks::kTime, Reaction::kGivesUp, Work::kHandler};
inline constexpr Role kGivenErrorRole{Checks::kResult, Reaction::kGivesUp, Work::kHandler};

inline bool IsTimer(const Site& site) { return site.role == kTimerRole; }
inline bool IsGivenError(const Site& site) { return site.role == kGivenErrorRole; }

}  // namespace csnake::model
