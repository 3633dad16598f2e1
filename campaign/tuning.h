// campaign/tuning.h — numbers that somebody chose for soak trials and budgets, with unit, reason and what they
// were measured on. Doses: doses.h.
#pragma once

#include <cstddef>
#include <cstdint>

namespace csnake::campaign {

inline constexpr int64_t kMillisecond = 1'000'000;
inline constexpr int64_t kSecond = 1'000 * kMillisecond;

// --- looking ---
inline constexpr int64_t kStartNs = 600 * kSecond;  // A soak that has not begun by then never will.
// Between two looks; the narrowest window. Systems answer in less.
inline constexpr int64_t kLookNs = 100 * kMillisecond;
inline constexpr size_t kLooksKept = 3'000;  // Five minutes; at 2,000 rates some 100 MB.
// Windows, in looks. The first in which most work is regular is taken.
inline constexpr size_t kWidths[] = {1, 2, 5, 10, 20};
inline constexpr double kRegular = 0.5;  // Regular: a standard deviation of at most half the mean.
// So many times the longest gap between two signs of health without one: the soak has fallen silent.
inline constexpr int64_t kSilentGaps = 3;

// --- the band of a rate ---
inline constexpr size_t kLearnWindows = 12;     // Before the first trigger: enough for a variance.
inline constexpr size_t kLearnWindowsMax = 60;  // A system that is not steady by then is not steady.
inline constexpr size_t kQuietWindows = 60;     // The newest quiet windows that a band is made of.
// A loop that turned in each of so many windows does so all the time; fewer may be its start.
inline constexpr size_t kSteadyWindows = 30;
// Half the width of the band. Rates have heavier tails than a normal distribution, so every verdict also asks for the
// same rate outside in several parts of a watch.
inline constexpr double kDeviations = 4;
inline constexpr double kClearlyMore = 1.5;   // Above the band and below this factor is a shift, not an outage.
inline constexpr double kClearlyLess = 0.25;  // Work that fell below this share has stopped.
// Events expected in a part of a watch, before fewer of them mean anything.
inline constexpr double kBusy = 20;

// --- watching ---
inline constexpr size_t kQuietAfter = 5;               // Windows inside all bands: recovered, if it also was quiet for
inline constexpr int64_t kQuietAfterNs = 1 * kSecond;  // so long (many time-outs last a second), and
inline constexpr double kQuietTriggers = 1;            // for as long as the trigger lasted, and
// for this share of the time that it was disturbed: some outages pause.
inline constexpr double kQuietShare = 0.5;
inline constexpr size_t kStayWindows = 10;       // Outside after so many windows: stayed, if this was also
inline constexpr int64_t kStayNs = 6 * kSecond;  // so long and
// so many times as long as the trigger: a backlog takes time to go.
inline constexpr double kStayTriggers = 2;
// Fresh soaks, which confirm, are watched longer: at 90 % load a backlog takes ten times its trigger to go.
inline constexpr int64_t kFreshStayNs = 10 * kSecond;
inline constexpr double kFreshStayTriggers = 12;
// The last part of a watch has less than this share of an earlier one: it ends.
inline constexpr double kFading = 0.5;
inline constexpr double kPatience = 4;  // So many times the shortest watch for "stayed", then undecided.
// Seconds a second in a loop. With less it keeps nobody waiting, and its time does not rank it. Chosen, not fitted.
inline constexpr double kLeastOccupancy = 0.01;

// --- logs ---
// A line, or an error new to it, that a system has so often in a watch repeats.
inline constexpr double kRepeatedLine = 3;
inline constexpr size_t kLogLines = 100;      // Patterns that are kept of a trial.
inline constexpr size_t kLogLinesShown = 30;  // Of an outage.

// --- triggers ---
// Of a sweep's rounds: time-outs are of this size.
inline constexpr int64_t kTriggerNs[] = {600 * kMillisecond, 2 * kSecond, 6 * kSecond};
// So many triggers led to one outage: what else is tried in this soak tells little that is new, and each try takes a
// fresh system. Other soaks come first.
inline constexpr size_t kFragile = 5;
// Faults of a setup before another has its turn: a minute, some times what a start takes.
inline constexpr size_t kTurn = 32;
inline constexpr int64_t kCallsNs = 3 * kLookNs;  // An error that nobody could make for so long is not tried.
// A fault that nobody reaches within this and twice its length is not made.
inline constexpr int64_t kReachNs = 5 * kSecond;
// Starts in a row with errors that earlier systems had not, before these errors are taken for its health.
inline constexpr int kStarts = 3;
// Systems that fail without a trigger, before their soak is given up.
inline constexpr int kDegraded = 2;
// Fresh soaks with the trigger and without, for a confirmation.
inline constexpr int kFresh = 3;
// Confirmations begin with so many times the length that stayed once: near the tipping point chance decides, and
// bisection finds the shortest afterwards.
inline constexpr int64_t kSurely = 2;
inline constexpr double kSameCascade = 0.5;  // Two outages share this part of what persists: one cascade.

// --- a load that waits for answers (load_check.h) ---
// Of the health expected during a trigger: less is the noise of a healthy second.
inline constexpr double kMissing = 0.3;
// A load by the clock makes up for nearly all of it, one that waits for nothing.
inline constexpr double kMadeUp = 0.3;
inline constexpr size_t kTellingTrials = 3;  // In which health fell.

// --- the tipping point ---
inline constexpr double kTippingRatio = 1.5;  // Between the longest survived and the shortest that was not.
inline constexpr int kTippingTrials = 18;     // At most.
inline constexpr int64_t kShortestNs = 20 * kMillisecond;

// --- phases of a campaign ---
inline constexpr int64_t kSoaksNs = 600 * kSecond;         // Of soak trials, when the budget is one of runs alone.
inline constexpr int64_t kWorthBeginningNs = 5 * kSecond;  // With less time left, nothing is begun.
inline constexpr int64_t kWorthKeepingNs = 60 * kSecond;   // Less is not kept for later.
// One of so many parts of a budget is kept until after the soaks, for experiments that explain their outages,
inline constexpr int64_t kExplaining = 6;
// with so many of the errors and of the loops that keep occurring in each. Chosen so that a few minutes do; not fitted.
inline constexpr size_t kSuspectErrors = 3, kSuspectLoops = 9;

// --- several systems at once ---
inline constexpr double kProcessorShare = 0.6;  // Of all cores, that running systems may use together.
inline constexpr double kLeastProcessors =
    0.16;  // Cores that a system counts for at least: it may tip over any moment.
inline constexpr int64_t kUsageNs = 60 * kSecond;  // Of systems' time, over which their use of processors is averaged.

// --- experiments with tests: measured by replays of whole campaigns, on how many planted
// cycles a quarter of the runs finds ---
inline constexpr double kUnseen = 10;  // Effects that a test may have and that no experiment has shown there.
// Worth of a fault that nothing has caused so far, beside one that may come back.
inline constexpr double kUncaused = 0.1;
// Pseudo-count: a fault begins as if it had had so many effects, and as many had been expected.
inline constexpr double kPrior = 5;
// Exponent of effects had by effects expected: it dampens the correction for a fault that has few.
inline constexpr double kPersistent = 0.7;
// A fault has as many tests in a round as lets it have all of them in so many rounds.
inline constexpr size_t kTurns = 16;
// Experiments between two analyses: tests that run at once should end together.
inline constexpr int64_t kLeastRound = 16;
// The first rounds have one of so many parts of all, so that findings come early;
inline constexpr int64_t kFirstRounds = 32;
// later ones one of so many parts of what is known: less would teach little.
inline constexpr int64_t kGrowth = 4;
inline constexpr int64_t kSettling = 20;  // One of so many parts of a budget is for repeats of what findings rest on,
// beside one of so many parts of the runs so far, for findings that are new.
inline constexpr int64_t kConfirming = 10;
// Rounds of repeats at most, until further experiments are made: each costs an analysis.
inline constexpr int kSettlings = 10;
inline constexpr int64_t kNotWorth = 50;    // One of so many parts of a budget is not worth another analysis.
inline constexpr int64_t kProfilePart = 3;  // Runs without a fault take at most one of so many parts of a time.
// At first a run without a fault may take one of so many parts of a time, and at least so long; then it is cut off. Half
// of the profile's part, so that the tests behind one that hangs still start, also with one job. Chosen, not fitted.
inline constexpr int64_t kPatiencePart = 2 * kProfilePart;
inline constexpr int64_t kLeastPatienceNs = 1 * kSecond;
inline constexpr double kRunsEach = 2.7;  // Runs of an experiment in a whole campaign: 2.6 to 3.0 on six systems.

}  // namespace csnake::campaign
