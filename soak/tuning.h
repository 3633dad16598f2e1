// soak/tuning.h — the numbers that several steps of soak trials share, each with its unit and its reason.
// docs/results.md#real-outages has what they achieve.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
namespace csnake::soak {

inline constexpr int64_t kMillisecond = 1'000'000;
inline constexpr int64_t kSecond = 1'000 * kMillisecond;

// --- recording ---
inline constexpr int64_t kLookNs = 200 * kMillisecond;  // Between two looks at a system.
// The counts are read at each look, and later in a watch only so many times in as long as it has lasted.
inline constexpr size_t kCountsEachAge = 32;
// A fresh system is watched at rest for so long, and for so many values of its health, before its trigger. The first
// system of a soak is watched twice as long.
inline constexpr int64_t kBaselineNs = 3 * kSecond;
inline constexpr size_t kBaselineValues = 3;
inline constexpr int64_t kNoisyBaselineNs =
    20 * kSecond;  // That system rests for up to so long while its health is noisy.
// An ablation that acts so often a second, while the system takes half a core more than twice its usual share, spins.
inline constexpr double kSpinning = 50'000;
// A start that goes wrong, or a void trial, is tried so often in a row.
inline constexpr int kAttempts = 3;

// --- is the service as it was? ---
inline constexpr double kHealthBack = 0.8;  // Of the usual health. A load at a fixed rate varies by less.
// A smaller loss than that counts from this share on, where so many values show it beyond their noise.
inline constexpr double kLeastLoss = 0.05;
inline constexpr double kClearGain = 0.025;  // Of what is lacking, from one part of a window to the next.
inline constexpr double kRounding = 1e-9;
inline constexpr int64_t kTellingValues = 5;
inline constexpr double kHealthLost = 0.5;  // Of the usual health. Less is never taken for noise.
inline constexpr double kWastes =
    1.5;  // Of the usual health. Only repeated requests make a steady load answer so much.
inline constexpr double kSilentGaps = 3;  // Health is 0 after so many of its usual intervals without a value.
// A healthy system lacks what it has so many times less often. Timers and ordinary answers never grow as much.
inline constexpr double kLacks = 10;
inline constexpr double kDeviations = 4;         // A count is significant so many standard deviations from its mean.
inline constexpr double kMoreWork = 1.2;         // A server at 80 % utilisation cannot show much more.
inline constexpr double kCatchesUp = 1.05;       // One at 95 % shows so much while it works off a backlog.
inline constexpr double kMoved = 2;              // A rate has moved when it is so many times higher or lower.
inline constexpr double kWaitingSeconds = 0.01;  // An iteration that takes longer in an outage mostly waits.
inline constexpr double kLeastTime = 0.01;       // Less extra time in a loop, in seconds a second, is noise.
// Starved: a thread waited for a processor for this share of the time, while the machine was busy for that share.
inline constexpr double kStarvedWait = 0.25;
inline constexpr double kStarvedBusy = 0.8;

// --- several sources of health (sources.h) ---
inline constexpr double kRoundMinNs = 3.5 * kLookNs;     // Looks are too far apart to time a shorter round.
inline constexpr double kLateReportNs = 1.25 * kLookNs;  // A report may fall into the next look.
inline constexpr double kSteadyRound = 1.25;             // The longest round at rest, as a multiple of the shortest.
inline constexpr double kLateRound = 1.2;  // Of the usual one. A smaller loss would leave health above kHealthBack.
inline constexpr uint32_t kReportsEachLookMax = 256;  // It bounds the work for a load that reports each request.

// --- the observation window (judge/window.h) ---
// Few systems ship a longer time-out. It stands in for a soak's `longest_timeout`.
inline constexpr int64_t kUsualTimeoutNs = 60 * kSecond;
inline constexpr int64_t kHorizonNs = 600 * kSecond;  // An operator who has waited so long steps in.
inline constexpr int64_t kRounds = 3;                 // Of a time-out or a loop, to tell that it repeats.
inline constexpr int64_t kQuietNs = 2 * kSecond;      // The least calm time. Many time-outs last a second.
// A brief window lasts so long, and so many lengths of its trigger.
inline constexpr int64_t kSweepWindowNs = 6 * kSecond;
inline constexpr int64_t kSweepWindowTriggers = 2;
// The same for a backlog: at 90 % utilisation it takes ten lengths of the trigger to drain.
inline constexpr int64_t kLeastDrainNs = 10 * kSecond;
inline constexpr int64_t kDrainTriggers = 12;
// A search under a cost or another rate: at the 80 % of kStrain a mere backlog takes four lengths.
inline constexpr int64_t kStrainedWindowTriggers = 6;
// A control counts when it falls short of a trial by no more than the looks' delays, and is planned with room for the
// next trial, whose event may take a little longer.
inline constexpr int64_t kControlSlackNs = 1 * kSecond;
inline constexpr double kControlRoom = 1.03;
inline constexpr int64_t kPatience = 4;  // A brief window grows to so many times its length while the system improves.

// --- which trials are made ---
// The first stall of each role has the first length, and shows its time-outs. The others stand in where it shows none.
inline constexpr std::array<int64_t, 3> kStallNs = {6 * kSecond, 2 * kSecond, 600 * kMillisecond};
inline constexpr double kOutlasts = 1.3;  // At least, so that a backlog is behind the time-out. Lengths are rounded up.
// A longer stall comes late in real time, because its confirmation would take more than a quarter of an hour.
inline constexpr int64_t kPatientNs = 16 * kSecond;
inline constexpr int64_t kSimulatedPatientNs = 160 * kSecond;  // It outlasts a time-out of two minutes.
inline constexpr int64_t kLongestStallNs = 600 * kSecond;
// In simulated time an absence is lengthened up to this while something grows, or where that takes only so much real time.
inline constexpr int64_t kLongestAbsenceNs = 3600 * kSecond;
inline constexpr int64_t kCheapAbsenceNs = 180 * kSecond;
inline constexpr int64_t kQuickTrialNs = 30 * kSecond;  // Of real time.
// Nothing tells the time-outs of a server without hooks. Pauses and recoveries of these lengths outlast the usual ones.
inline constexpr std::array<int64_t, 2> kBlindNs = {16 * kSecond, 96 * kSecond};
inline constexpr double kSameRole = 0.75;  // Two threads have one role when they share this part of their loops.
inline constexpr size_t kTurn = 4;         // A soak has so many trials of its sweep before another has its turn.
inline constexpr int kFresh = 3;           // Fresh systems for a confirmation, its controls and each ablation.
inline constexpr int kFewFresh = 2;        // The same for a first verdict under a condition.
// After a collapse so many systems have to recover. An outage of every second one gets through once in a thousand times.
inline constexpr int kRecoveries = 10;
inline constexpr int kRepeatsMax = 30;  // Enough to confirm most outages of every fourth instance.
// A trigger without any effect gets a suspected outage confirmed at most so often (evidence/chance.h).
inline constexpr double kErrorRate = 0.05;
// So many suspects of each rank are knocked out alone, and the others in groups of at most kGroup. One harmful
// ablation spoils its group, so groups are small.
inline constexpr size_t kAlone = 4;
inline constexpr size_t kGroup = 8;
inline constexpr size_t kJointMax = 3 * kGroup;  // But all time-outs and limits are knocked out together once.
inline constexpr int kAblationsMax = 30;         // Trials for one explanation.
inline constexpr double kByChance =
    0.02;  // A suspect without effect may pass for a line so often. About eight are tried.

// A cost is likely to find something (search/wanted.h) for so many steps from its first case.
inline constexpr int kLikelyRounds = 3;

// --- margins (margins.h) ---
inline constexpr double kFarOff = 1000;  // A distance of so many times the usual one stands for "never".
// A trigger has brought a distance clearly nearer by so many times its range at rest, by this share of it, and by so
// many steps of a whole number. The share bounds an extrapolation at 50 lengths of the trigger.
inline constexpr double kClearlyNearer = 2;
inline constexpr double kLeastApproach = 0.02;
inline constexpr double kFewSteps = 3;
inline constexpr double kComesBack = 0.25;  // Afterwards the distance regains this share of that approach,
inline constexpr size_t kTellingLooks = 3;  // or it was asked in so many looks and is asked no more.
// A steady approach has made between these shares of its way in half of the trigger.
inline constexpr std::array<double, 2> kMadeInHalf = {0.25, 0.8};
// A sudden one counts within so many looks of the trigger's end, and of a time-out between these shares of its length.
inline constexpr size_t kLooksAtEnd = 5;
inline constexpr std::array<double, 2> kShareOfTrigger = {0.5, 1.25};
inline constexpr size_t kHeadroomsKept = 25;  // Of a trial's sizes, and its checks that fire in health.
inline constexpr size_t kUnmeasuredKept = 10;

// --- bisections (axes/bisection.h) ---
inline constexpr double kLeap = 4;            // From a level to the next, until one is on the other side.
inline constexpr double kTippingRatio = 1.5;  // Between the highest that was survived and the lowest that was not.
inline constexpr double kCapacityRatio = 1.2;
inline constexpr int64_t kShortestNs = 20 * kMillisecond;  // Of a trigger.
inline constexpr int64_t kDeepest = 64;     // A cost or a rate goes down to this fraction of the confirmed one,
inline constexpr int64_t kMostRate = 5000;  // and a rate up to so many times the configured one.

// --- costs (search/costs.h, judge/borne.h) ---
inline constexpr double kStrain = 0.8;  // A trigger comes at this share of the capacity. Rungs are as far apart.
inline constexpr int kRungs = 5;
inline constexpr std::array<double, 2> kLighter = {6, 30};  // Light loads are so many times below the configured rate,
inline constexpr double kLeastRate = 3;                     // and at least this high: fewer requests tell no health.
inline constexpr double kKeepsUp = 0.9;                     // Of the health or the rate that is expected.
inline constexpr double kTellingIterations = 20;            // Fewer do not tell a loop's rate.
inline constexpr double kCostStep = 1.6;
inline constexpr int64_t kMostCostNs = 2 * kSecond;  // A step could not tell more from a stall.
inline constexpr double kSaturated = 0.7;    // Of its rate: a loop that has lost so much at once has no time left.
inline constexpr double kMostlyWaits = 0.5;  // Seconds a second in a loop of a system at rest.

// --- logs ---
inline constexpr double kRepeatedLine = 3;  // A line repeats when a system writes it so often in a watch.
inline constexpr size_t kLogLines = 100;    // Patterns that are kept of a trial.

// --- a load that waits for answers (load_check.h) ---
// Of the health expected during a trigger: less is the noise of a healthy second.
inline constexpr double kMissing = 0.3;
// A load by the clock makes up for nearly all of it, one that waits for nothing.
inline constexpr double kMadeUp = 0.3;
inline constexpr size_t kTellingTrials = 3;  // In which health fell.

// --- simulated time ---
// Of a core, at rest. A busier system would gain little, and have no room to catch up after a trigger.
inline constexpr double kSimulatedWorkMax = 0.6;
inline constexpr double kSpeedInTrials = 0.5;  // Of the speed at rest: a system that recovers has more to do.

// --- several systems at once in real time ---
inline constexpr double kProcessorShare = 0.6;   // Of all cores, that running systems may ask for together.
inline constexpr double kLeastProcessors = 0.1;  // A system counts for so many cores at least: it may tip over.
// Threads that wake on an idle processor take more of it: two to five times what the targets take in simulated time.
inline constexpr double kDearerInRealTime = 4;
inline constexpr int64_t kUsageNs = 60 * kSecond;  // The systems' use of processors is averaged over this time.

}  // namespace csnake::soak
