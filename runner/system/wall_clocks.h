// runner/system/wall_clocks.h — the wall clocks of the servers of one system, each of which can jump (runner/intercept/skew/).
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "config/config.h"
#include "runner/intercept/keeper/preload.h"

struct csnake_skew;

namespace csnake::runner {

// One that Make() has not made gives no server the library, so nothing reads a wrong time.
class WallClocks {
 public:
  // `directory`: one in which the servers may write. Errors: kUnavailable  the library is missing, or a page cannot be made.
  static model::Result<WallClocks> Make(const config::Soak& soak, const std::string& directory);

  void GiveTo(const std::string& server, Command& command) const;
  void Shift(const std::string& server, int64_t by_ns) const;
  uint64_t WrongReadings(const std::string& server) const;

 private:
  std::string FileOf(const std::string& server) const { return directory_ + "/skew." + server; }

  std::string directory_;
  ClockLibrary library_;
  std::map<std::string, std::shared_ptr<csnake_skew>> pages_;
};

}  // namespace csnake::runner
