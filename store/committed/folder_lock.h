// store/committed/folder_lock.h — lets one process or thread at a time change the committed files of a project.
#pragma once

#include <memory>
#include <string>

#include "model/status.h"

namespace csnake::store {

// It waits for its turn, and holds until the result is destroyed. Take it before reading what is to be changed.
// The files are replaced and may not exist, so the lock is on their project's folder. Errors: kUnavailable.
model::Result<std::shared_ptr<void>> LockFolder(const std::string& folder);

}  // namespace csnake::store
