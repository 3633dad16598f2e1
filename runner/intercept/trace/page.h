/* runner/intercept/trace/page.h — the file in which the processes of one instance note their steps, if they preload
 * libcsnake_trace.so. Only the instances of a diagnosis do. Any process may be killed, so nothing is locked. */
#ifndef CSNAKE_RUNNER_INTERCEPT_TRACE_PAGE_H_
#define CSNAKE_RUNNER_INTERCEPT_TRACE_PAGE_H_

#include <stdint.h>

#define CSNAKE_TRACE_LIBRARY "libcsnake_trace.so"
#define CSNAKE_ENV_TRACE "CSNAKE_TRACE" /* The number of the node, a colon, and the path of the file. */

/* The numbers of model::StepKind. */
enum {
  CSNAKE_STEP_LOG = 1,
  CSNAKE_STEP_ERROR,
  CSNAKE_STEP_CONNECT,
  CSNAKE_STEP_ACCEPT,
  CSNAKE_STEP_CLOSE,
  CSNAKE_STEP_CLOSED,
  CSNAKE_STEP_START,
  CSNAKE_STEP_EXIT,
  CSNAKE_STEP_SEND,
  CSNAKE_STEP_RECEIVE
};

enum {
  CSNAKE_TRACE_NOTES = 32768,
  CSNAKE_TRACE_FRAMES = 28,
  CSNAKE_TRACE_TEXT = 216,
  CSNAKE_TRACE_MODULES = 1024,
  CSNAKE_TRACE_PATH = 512
};

struct csnake_address {
  uint32_t host; /* A hash of the IP address, or of the path of a Unix socket. */
  uint32_t port; /* 0 for a Unix socket. */
};

struct csnake_frame {
  uint32_t module;
  uint32_t offset; /* Of the return address, without the module's load bias. */
};

struct csnake_note {
  uint64_t number; /* Of the note, from 1. It is written last. */
  int64_t at_ns;   /* On the process's CLOCK_MONOTONIC. */
  uint64_t file;   /* The inode of the socket or log. 0 for a log that is no regular file. */
  uint64_t sent, received;
  struct csnake_address server; /* Where the connection was accepted, or where a datagram goes to or comes from. */
  uint32_t client;              /* The port of the connection's other end, or for a Unix socket the process there. */
  int32_t process;              /* Of an exit: the process that has ended. */
  int32_t code;                 /* An errno, the status of an exit, or 1 for a close that still awaited an answer. */
  uint16_t node;
  uint8_t kind;
  uint8_t depth;
  struct csnake_frame frames[CSNAKE_TRACE_FRAMES];
  char text[CSNAKE_TRACE_TEXT]; /* The beginning of what was logged, the failing call, or the program. */
};

struct csnake_trace {
  uint64_t begun; /* The notes that were begun. Each takes the place of an older one. */
  uint32_t modules;
  uint32_t is_of_test; /* 1: notes have no stacks, and each of the first messages of a connection is noted. */
  char paths[CSNAKE_TRACE_MODULES][CSNAKE_TRACE_PATH];
  struct csnake_note notes[CSNAKE_TRACE_NOTES];
};

#endif
