#include "runner/recording.h"

#include <fmt/format.h>
#include <sys/statvfs.h>

#include <string_view>

#include "store/spool/losses.h"

namespace csnake::runner {
namespace {

// Runs beside this one may have freed their spools since it lost data, so "nearly full" is generous.
constexpr uint64_t kRoomToRecord = uint64_t{64} << 20;
constexpr uint64_t kRoomToPass = uint64_t{1} << 20;
constexpr uint64_t kFilesToRecord = 64;

bool Lost(const model::Run& run, std::string_view loss) { return run.losses.contains(std::string(loss)); }

bool LostEvents(const model::Run& run) {
  return Lost(run, store::kSpoolFull) || Lost(run, store::kSpoolUnreadable) || Lost(run, store::kSpoolMissing);
}

}  // namespace

bool RecordedNothing(const model::Run& run) { return run.observations.empty() && LostEvents(run); }

model::Error NothingRecorded(const model::Run& run) {
  std::string message = "the runs of " + run.workload + " record nothing, so they are not stored.";
  for (const auto& [name, count] : run.losses)
    if (const store::Loss* loss = store::FindLoss(name)) message += fmt::format(" {} ({})", loss->sentence, name);
  return {model::Code::kUnavailable, message};
}

Room RoomIn(const std::string& folder) {
  struct statvfs space{};
  Room room;
  if (statvfs(folder.c_str(), &space) != 0) return room;
  if (space.f_blocks > 0) room.bytes = uint64_t{space.f_bavail} * space.f_frsize;
  if (space.f_files > 0) room.files = space.f_favail;
  return room;
}

model::Result<void> CheckRoom(const model::Run& run, const std::string& folder, Room room) {
  const bool red = !run.fault && run.ending != model::Ending::kPassed;
  const bool no_bytes = (LostEvents(run) && room.bytes < kRoomToRecord) || (red && room.bytes < kRoomToPass);
  const bool no_files = (LostEvents(run) || red || run.processes == 0) && room.files < kFilesToRecord;
  if (!no_bytes && !no_files) return {};
  return model::Fail(
      model::Code::kUnavailable,
      fmt::format("a run of {} {} and is not stored: the file system of {} has only {} free; free space there, or set "
                  "TMPDIR to a folder with more, and the same command continues",
                  run.workload, red ? "failed" : "could not be recorded", folder,
                  no_bytes ? fmt::format("{} kB", room.bytes >> 10) : fmt::format("{} inodes", room.files)));
}

}  // namespace csnake::runner
