#include "runner/system/wall_clocks.h"

#include <atomic>
#include <filesystem>
#include <system_error>
#include <utility>

#include "runner/intercept/skew/page.h"
#include "runner/process/shared_page.h"

namespace csnake::runner {

model::Result<WallClocks> WallClocks::Make(const config::Soak& soak, const std::string& directory) {
  WallClocks made;
  std::error_code error;  // Other users cannot follow the link to the folder.
  made.directory_ = std::filesystem::weakly_canonical(directory, error);
  auto library = ClockLibrary::Find(CSNAKE_SKEW_LIBRARY, "a jump of the clock needs", directory);
  if (!library) return std::unexpected(library.error());
  made.library_ = *std::move(library);
  for (const config::Server& server : soak.servers) {
    auto page = MakeSharedPage<csnake_skew>(made.FileOf(server.name));
    if (!page) return std::unexpected(page.error());
    made.pages_[server.name] = *std::move(page);
  }
  return made;
}

void WallClocks::GiveTo(const std::string& server, Command& command) const {
  if (!pages_.contains(server)) return;
  library_.GiveTo(command);
  SetVariable(command.environment, CSNAKE_ENV_SKEW "=" + FileOf(server));
}

void WallClocks::Shift(const std::string& server, int64_t by_ns) const {
  if (pages_.contains(server)) std::atomic_ref(pages_.at(server)->ahead_ns) += by_ns;
}

uint64_t WallClocks::WrongReadings(const std::string& server) const {
  return pages_.contains(server) ? std::atomic_ref(pages_.at(server)->wrong_readings).load() : 0;
}

}  // namespace csnake::runner
