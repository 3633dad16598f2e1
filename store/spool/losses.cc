#include "store/spool/losses.h"

#include <algorithm>
#include <array>

namespace csnake::store {
namespace {

constexpr std::array kLosses = {
    Loss{kSpoolFull, Severity::kWarning,
         "Events were not recorded because the spool was full or the disk was: free space for the run directories."},
    Loss{kStatesPoolFull, Severity::kNote,
         "A site was reached on more paths than a run can record. All counts are exact, but links between tests are "
         "checked against fewer paths: if a true link is refused, `csnake analyze --compat none` shows it."},
    Loss{kFramesTooDeep, Severity::kNote,
         "Frames lay deeper than the shadow stack follows: callers and states of events there are incomplete."},
    Loss{kSpoolUnreadable, Severity::kError,
         "A process's spool could not be read at all: the target was built with another version of csnake, or the file "
         "was overwritten."},
    Loss{kSpoolDamaged, Severity::kWarning,
         "Parts of a spool did not make sense and were skipped: the target may have written over its own memory."},
    Loss{kSpoolMissing, Severity::kError,
         "A run left no spool although other runs of the workload did: the program ended before it could begin to "
         "record."},
    Loss{kFaultUnknown, Severity::kError,
         "No process of the run contains the armed site: the binary was rebuilt, or the site is in a library that was "
         "not loaded."},
    Loss{kNotFollowed, Severity::kWarning,
         "Processes with sites did not follow their run, so nothing was injected in them, and perhaps nothing "
         "recorded: they run as another user, in a container or in a sandbox, and cannot reach the folder in "
         "CSNAKE_SPOOL."},
    Loss{kRestricted, Severity::kWarning,
         "Events were not recorded because their process had given up the right to extend its spool: for all data, "
         "switch its sandbox off in the tests."},
    Loss{
        kNotRecorded, Severity::kWarning,
        "Processes recorded nothing, because a seccomp filter, another root directory or a limit kept them from making "
        "a spool: for all data, switch the sandbox off in the tests, or set CSNAKE_SANDBOX=trust for a harmless "
        "filter."},
    Loss{kOldWrappers, Severity::kNote,
         "An older csnake-cc built a program of the run, so each of its processes makes the fault, not only the first: "
         "rebuild it from scratch."},
    Loss{kKeptRealTime, Severity::kWarning,
         "A fault made a test in simulated time do something that keeps real time, so its timeouts may have fired "
         "without a reason: `--clock real` forgets the runs in simulated time, and makes them in real time."},
};

}  // namespace

std::span<const Loss> Losses() { return kLosses; }

const Loss* FindLoss(std::string_view name) {
  const auto found = std::ranges::find(kLosses, name, &Loss::name);
  return found == kLosses.end() ? nullptr : &*found;
}

}  // namespace csnake::store
