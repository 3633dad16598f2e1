// campaign/tuning.h — numbers that somebody chose for budgets, with unit, reason and what they
// were measured on. Doses: doses.h. Soak trials: soak/tuning.h.
#pragma once

#include <cstddef>
#include <cstdint>

namespace csnake::campaign {

inline constexpr int64_t kMillisecond = 1'000'000;
inline constexpr int64_t kSecond = 1'000 * kMillisecond;

// --- phases of a campaign ---
inline constexpr int64_t kSoaksNs = 600 * kSecond;         // Of soak trials, when the budget is one of runs alone.
inline constexpr int64_t kWorthBeginningNs = 5 * kSecond;  // With less time left, nothing is begun.
inline constexpr int64_t kWorthKeepingNs = 60 * kSecond;   // Less is not kept for later.
// One of so many parts of a budget is kept until after the soaks, for experiments that explain their outages,
inline constexpr int64_t kExplaining = 6;
// with so many of the errors and of the loops that keep occurring in each. Chosen so that a few minutes do; not fitted.
inline constexpr size_t kSuspectErrors = 3, kSuspectLoops = 9;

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
inline constexpr int64_t kSurveyPart =
    2;  // The same for the first runs of the tests that the first round has not reached.
// The first of them start for so long, so that the first fault comes within a minute.
inline constexpr int64_t kFirstProfileNs = 35 * kSecond;
// At first a run without a fault may take one of so many parts of a time, and at least so long; then it is cut off. Half
// of the profile's part, so that the tests behind one that hangs still start, also with one job. Chosen, not fitted.
inline constexpr int64_t kPatiencePart = 2 * kProfilePart;
inline constexpr int64_t kLeastPatienceNs = 1 * kSecond;
inline constexpr double kRunsEach = 2.7;  // Runs of an experiment in a whole campaign: 2.6 to 3.0 on six systems.

}  // namespace csnake::campaign
