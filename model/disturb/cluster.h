// model/disturb/cluster.h — the actions of which triggers are made.
//
// A node is a server or the load (model/trials/node.h). For a kind that takes programs it may be the event's program.
#pragma once

#include <cstdint>
#include <string>

#include "model/status.h"

namespace csnake::disturb {

using Member = std::string;

enum class Signal : uint8_t { kStop, kContinue, kKill };
enum class Ending : uint8_t { kGentle, kSudden };  // By SIGTERM or by SIGKILL.
enum class Folder : uint8_t { kKept, kEmpty };

// One object serves one event. Errors: kNotFound  the node does not run; kUnavailable  something cannot be started.
class Cluster {
 public:
  Cluster() = default;
  Cluster(const Cluster&) = delete;
  Cluster& operator=(const Cluster&) = delete;
  virtual ~Cluster() = default;

  virtual model::Result<void> RunCommand() = 0;  // That of the event.
  virtual model::Result<void> Send(const Member& member, Signal signal) = 0;
  virtual model::Result<void> TakeDown(const Member& member, Ending ending) = 0;  // It stays away until Start().
  virtual model::Result<void> Start(const Member& member, Folder folder) = 0;     // One that runs is ended first.
  virtual uint64_t Reached() const = 0;  // The commands and nodes that these four have acted on.

  virtual void Cut(const Member& from, const Member& to, bool is_cut) = 0;
  virtual uint64_t Held(const Member& member) const = 0;  // Its pieces of data and connections that met a cut.
  virtual void Reset(const Member& one, const Member& other, bool is_on) = 0;
  virtual uint64_t Resets(const Member& member) const = 0;

  virtual void StallDisk(const Member& server, bool is_stalled) = 0;
  virtual uint64_t Stalled(const Member& server) const = 0;  // Its calls that met a stalled disk.

  virtual void Slow(const Member& server, bool is_slow) = 0;  // By the stress of the event.
  virtual uint64_t Slowed(const Member& server) const = 0;    // It grows while the server uses that device.

  virtual model::Result<void> SetAddedLoads(int copies) = 0;
  virtual uint64_t WorkingLoads() const = 0;  // Of the added ones: those that were seen at work.
};

}  // namespace csnake::disturb
