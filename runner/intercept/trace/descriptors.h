/* runner/intercept/trace/descriptors.h — follows the life of each connection of this process, and knows its logs.
 * No function changes errno. */
#ifndef CSNAKE_RUNNER_INTERCEPT_TRACE_DESCRIPTORS_H_
#define CSNAKE_RUNNER_INTERCEPT_TRACE_DESCRIPTORS_H_

#include <sys/socket.h>
#include <sys/types.h>

#include "runner/intercept/trace/note.h"

#pragma GCC visibility push(hidden)

/* Both are called after the call, whose `result` they return. */
int Connected(int file, const struct sockaddr* to, socklen_t to_bytes, int64_t begin_ns, int result);
int Accepted(int result);
/* `peer` is the address that the call had, or NULL. A read of 0 bytes must have had room for some. */
ssize_t Sent(int file, const char* call, const struct sockaddr* peer, socklen_t peer_bytes, ssize_t result);
ssize_t Received(int file, const char* call, const struct sockaddr* peer, socklen_t peer_bytes, ssize_t result);
/* The program has learnt that the connection has this error. */
void Failed(int file, const char* call, int error);

/* These are called before the call. */
void Ends(int file); /* The program sends nothing more. */
void Closes(int file);
int IsLog(int file);
void Logs(int file, struct csnake_note* note); /* The note has its text. */

void Started(void);
/* In both processes, after a fork. */
void Forked(int is_child);

#pragma GCC visibility pop

#endif
