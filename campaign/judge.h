// campaign/judge.h — did the system recover from what happened to it?
//
//   RateLog since the trigger + Bands from before => Judge(), after each look => recovered, stayed,
//     does not come back, or watch on
//
// A rate is outside its band only when it is so in *every* part of the time looked at: with a thousand rates some
// are always outside for a moment. "Stayed" takes more work than before, and errors or work that a healthy system
// hardly has: only then something feeds itself. Less work than before is damage, and so are errors alone: a client
// that lost its lease fails for ever. Whether the work brings the errors back, one trial cannot tell: feedback.h.
// Pure. Cost: linear in the number of rates.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "campaign/bands.h"
#include "campaign/rate_log.h"
#include "model/soak.h"

namespace csnake::campaign {

// What is watched. Looks of the log.
struct Watched {
  size_t trigger_begin = 0;
  size_t trigger_end = 0;  // The trigger was over.
  size_t now = 0;
  bool fresh = false;    // Watch longer: this trial confirms.
  bool control = false;  // Without a trigger: it is watched as long as one that stays, however quiet it is.
  std::optional<size_t> slowed = {};  // The loop that the trigger slowed, as a fault of the log.
};

struct Judged {
  std::optional<model::Outcome> outcome = {};  // Absent: watch on.
  // Faults of the log that keep occurring above their band, strongest first, errors before work; of work first
  // that which takes the most time more than before.
  std::vector<size_t> persists = {};
  std::vector<size_t> stopped = {};  // kDown: loops that turned all the time and do so no more.
  size_t recovered_at = 0;           // kRecovered: the look since which nothing was outside.
  std::string note = {};             // Why it is undecided or does not come back.
};

Judged Judge(const RateLog& log, const Bands& bands, const Watched& watched);

// Faults above their band from look `begin` to `end`, taken as a whole.
std::vector<size_t> Above(const RateLog& log, const Bands& bands, size_t begin, size_t end);

// False for what the healthy system answers often (model/ordinary.h).
bool IsUnusual(const RateLog& log, const Bands& bands, size_t fault);

// How long a trial may take at most after its trigger, in ns.
int64_t WatchMostNs(int64_t trigger_ns, int64_t window_ns, bool fresh);

}  // namespace csnake::campaign
