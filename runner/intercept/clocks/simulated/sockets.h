/* runner/intercept/clocks/simulated/sockets.h — between sockets.c, streams.c and transfers.c. */
#ifndef CSNAKE_RUNTIME_CLOCKS_SIMULATED_SOCKETS_H_
#define CSNAKE_RUNTIME_CLOCKS_SIMULATED_SOCKETS_H_

#include "wait.h"

#pragma GCC visibility push(hidden)

/* These keep errno. */
int IsSocket(int file);
int IsTcp(int file);
void NoteReceived(int file); /* Data was read from any kind of descriptor. */
Wait WaitToWrite(int file, int flags);

#pragma GCC visibility pop

#endif
