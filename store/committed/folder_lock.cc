#include "store/committed/folder_lock.h"

#include <dirent.h>
#include <sys/file.h>
#include <unistd.h>

#include "store/replace_file.h"

namespace csnake::store {

model::Result<std::shared_ptr<void>> LockFolder(const std::string& folder) {
  if (DIR* const opened = opendir(folder.c_str())) {
    std::shared_ptr<DIR> held(opened, closedir);
    if (TEMP_FAILURE_RETRY(flock(dirfd(opened), LOCK_EX)) == 0) return held;
  }
  return model::Fail(model::Code::kUnavailable, "cannot lock " + folder + ": " + LastError().message());
}

}  // namespace csnake::store
