#include "runner/process/shared_memory.h"

#include <sys/ipc.h>
#include <sys/sem.h>
#include <sys/shm.h>
#include <sys/stat.h>
#include <unistd.h>

#include <charconv>
#include <filesystem>
#include <system_error>

#include "runner/intercept/activity/page.h"

namespace csnake::runner {
namespace {

// The kernel gives an id again only after thousands of others, and then that piece is younger than the note.
void Remove(char letter, const std::string& name, const struct stat& note) {
  int id = -1;
  std::from_chars(name.data(), name.data() + name.size(), id);
  const auto is_noted = [&](const ipc_perm& made, time_t at) {
    return made.cuid == note.st_uid && at <= note.st_mtime + 1;
  };
  if (shmid_ds segment{}; letter == CSNAKE_NOTE_SEGMENT && shmctl(id, IPC_STAT, &segment) == 0 &&
                          is_noted(segment.shm_perm, segment.shm_ctime))
    shmctl(id, IPC_RMID, nullptr);
  // Setting a value changes the time of a set.
  if (semid_ds set{};
      letter == CSNAKE_NOTE_SEMAPHORES && semctl(id, 0, IPC_STAT, &set) == 0 && is_noted(set.sem_perm, 0))
    semctl(id, 0, IPC_RMID);
  const std::string path = "/dev/shm/" + name;
  if (struct stat file{}; letter == CSNAKE_NOTE_NAMED && lstat(path.c_str(), &file) == 0 && S_ISREG(file.st_mode) &&
                          file.st_uid == note.st_uid)
    unlink(path.c_str());
}

}  // namespace

void RemoveSharedMemory(const std::string& run) {
  std::error_code error;
  for (std::filesystem::directory_iterator it(run + "/spool/activity/" CSNAKE_SHARED_FOLDER, error), end;
       !error && it != end; it.increment(error)) {
    const std::string name = it->path().filename();
    if (struct stat note{}; lstat(it->path().c_str(), &note) == 0 && note.st_nlink == 1)
      Remove(name.front(), name.substr(1), note);
  }
}

}  // namespace csnake::runner
