// campaign/slurm/tuning.h — the times and counts of work on a cluster, each with its reason. They were chosen, not fitted.
#pragma once

#include <algorithm>
#include <chrono>

namespace csnake::slurm {

using Clock = std::chrono::steady_clock;

// --- letters ---
// A file is read so often after it had news. The pause then grows, which spares the file server.
inline constexpr std::chrono::milliseconds kShortestPause{20};
inline constexpr std::chrono::milliseconds kLongestPause{500};
inline Clock::duration NextPause(Clock::duration pause, bool news) {
  return news ? kShortestPause : std::min<Clock::duration>(kLongestPause, pause + pause / 4);
}
// Slurm signals all processes of a job. An answer waits so long, so that none tells of a test that Slurm has ended.
inline constexpr std::chrono::milliseconds kAnswerWaits{100};
inline constexpr std::chrono::seconds kBeatEvery{3};  // Each side writes at least so often.
inline constexpr std::chrono::seconds kSilence{90};   // Then the other is gone. NFS caches a folder for up to 60 s.

// --- tasks ---
inline constexpr std::chrono::minutes kLease{10};  // Then a task gets no more work, and others get a turn in the queue.
inline constexpr std::chrono::seconds kIdle{60};   // A task without work outlasts most analyses between two rounds.
// Slurm's time limit, which most partitions allow. Backfilling may shorten it to the least, in which a lease fits.
inline constexpr std::chrono::minutes kTimeLimit{60};
inline constexpr std::chrono::minutes kLeastTimeLimit{20};
inline constexpr std::chrono::minutes kNodePatience{15};  // Work waits so long for the node of its group.
inline constexpr std::chrono::minutes kPatience{20};      // Work that no budget covers waits so long for any task.
inline constexpr int kLossesMax = 5;                      // Work that is lost so often may be the cause.

// --- Slurm's commands ---
inline constexpr std::chrono::seconds kAskEvery{5};     // At least between two listings, and between two submissions.
inline constexpr std::chrono::minutes kListAtLeast{2};  // Listings grow so far apart while nothing is amiss: squeue(1).
inline constexpr int kCancelsMax = 2;                   // Of one task. scancel fails for one that is ending already.
inline constexpr int kPlainJobsMax = 16;                // In one submission without job arrays; each is one sbatch.
inline constexpr std::chrono::minutes kLongestWait{5};  // Between two submissions that are refused or do not start.
inline constexpr std::chrono::seconds kCommandTime{20};  // sbatch itself would try a full queue for two minutes.
inline constexpr std::chrono::seconds kTellWait{20};     // A longer wait in the queue is told, with Slurm's reason.
inline constexpr int kArrayMax = 1000;                   // Slurm's default MaxArraySize allows no more.
inline constexpr int kFailedStartsMax = 2;               // Submissions in a row of which no task begins.

}  // namespace csnake::slurm
