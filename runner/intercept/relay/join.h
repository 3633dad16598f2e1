// runner/intercept/relay/join.h — makes a supervisor's target a node. Part of csnake-supervisor.
//
// Only the target gets the filter, so that its supervisor can end it when the disk is stalled or the relay is gone.
// Both functions return 0 or an errno, and do nothing without kNodeVariable.
#pragma once

namespace csnake::relay {

int PrepareToJoin();  // In the target's parent, which gets a second thread.
int Join();           // In its child, between vfork and exec.

}  // namespace csnake::relay
