// servers.h: a fleet whose servers are programs of their own.
//
//   soak -- exec --> frontcache_db, frontcache_cache and its followers, frontcache_front_end -- lines --> soak
#ifndef FRONTCACHE_SOAK_SERVERS_H_
#define FRONTCACHE_SOAK_SERVERS_H_

#include <string>
#include <vector>

#include "child_process.h"
#include "settings.h"
#include "socket.h"

namespace frontcache::soak {

class Servers {
 public:
  // Starts all, or only the front-ends if the settings have the ports of servers. The programs stand beside this one and
  // get its arguments. Throws SystemError.
  Servers(const Settings& settings, std::vector<std::string> arguments);
  // Ends all.
  ~Servers();
  Servers(const Servers&) = delete;
  Servers& operator=(const Servers&) = delete;

  // What the front-ends print.
  const Fd& lines() const { return lines_; }

 private:
  void Start(const std::string& program, const std::vector<std::string>& own);
  // Returns its port when it answers.
  uint16_t StartDatabase();
  uint16_t StartCache(uint16_t followed);
  void StartFrontEnd(int number, uint16_t cache, uint16_t database);
  void WarmUp(uint16_t cache, uint16_t database);

  const Settings settings_;
  const std::vector<std::string> arguments_;
  std::string directory_;
  Fd lines_;
  Fd front_end_output_;
  std::vector<ChildProcess> processes_;
};

}  // namespace frontcache::soak

#endif  // FRONTCACHE_SOAK_SERVERS_H_
