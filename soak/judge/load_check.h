// soak/judge/load_check.h — does the load of a soak wait for answers?
//
//   trials of one setup => FollowsAnswers() => a note for the user
//
// Requests that come by the clock are made up for after a slow moment, or fail. A client that waits for each answer
// asks less while the system is slow and never makes up for it: its load falls just when it should press on, which
// hides tipping points. Pure. Needs a soak that tells its health.
#pragma once

#include <span>
#include <string_view>

#include "model/trials/soak.h"
#include "soak/judge/measures.h"

namespace csnake::soak {

// Whether these are the messages of a server, and many had waited for the end of the trigger. A long watch hides them.
bool ReadsBacklog(const Measures& measures, const model::Series& series);

// Whether the sign of health fell in kTellingTrials trials or more, and in most of them nothing failed and little was
// made up for.
bool FollowsAnswers(std::span<const model::Trial> trials, const model::SoakSetup& setup);
inline constexpr std::string_view kFollowsAnswers =
    "its load waits for answers (closed-loop), so it falls when the system is slow and hides tipping points; use "
    "open-loop load: send requests at a fixed rate (if it does so already, requests are lost where CSnake cannot see "
    "it)";

}  // namespace csnake::soak
