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

// What can be wrong with a node for a while. Each says what Met() counts.
enum class Defect : uint8_t {
  kCut,          // Of the link to another node, in that direction. Its pieces of data and connections that met a cut.
  kReset,        // Of the link to another node. Its connections that were reset.
  kStalledDisk,  // Its calls that met the stall.
  kFullDisk,     // Its calls that found no room.
  kNoPower,      // Its links are dead, and afterwards its files lack what was not synced. Nothing is counted.
  kFailingName,  // The look-ups of its name that failed.
  kWrongClock,   // By the jump of the event. Its readings of the wrong time.
  kSlow,         // By the stress of the event. The count grows while the server uses that device.
};

// Which connections of a node are meant: those that it has accepted from another, or also those that it has opened.
enum class Connections : uint8_t { kAccepted, kAll };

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
  virtual model::Result<void> StartLater(const Member& server, int64_t delay_ns) = 0;
  // The servers that it takes down start only when all of them have ended. Their starts keep their distances.
  virtual model::Result<void> StopTogether(const Member& server) = 0;
  virtual uint64_t Reached() const = 0;  // The commands and nodes that these six have acted on.

  // From now on it is restarted when it exits, as by a service manager.
  virtual void Supervise(const Member& server) = 0;
  virtual void SwitchBuild(const Member& server) = 0;  // Its next start is one of the other build.
  virtual void HideName(const Member& server) = 0;     // Until its next start, as for a container that is gone.
  virtual void ChangeAddress(const Member& server) = 0;

  // `other` is empty for a defect that is none of a link.
  virtual void Set(Defect defect, const Member& member, const Member& other, bool is_on) = 0;
  virtual uint64_t Met(Defect defect, const Member& member) const = 0;
  virtual void Forget(const Member& member, const Member& other, Connections which) = 0;  // `other` is never told.
  virtual uint64_t Forgotten(const Member& member) const = 0;                             // By either end.

  virtual model::Result<void> SetAddedLoads(int copies) = 0;
  virtual uint64_t WorkingLoads() const = 0;  // Of the added ones: those that were seen at work.
};

}  // namespace csnake::disturb
