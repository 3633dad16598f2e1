/* runner/intercept/go/starts.h — makes a preloaded library serve Go programs. One library of a process may do so. */
#ifndef CSNAKE_RUNNER_INTERCEPT_GO_STARTS_H_
#define CSNAKE_RUNNER_INTERCEPT_GO_STARTS_H_

/* For a constructor, with the arguments that it gets. */
#ifdef __x86_64__
__attribute__((visibility("hidden"))) void ServeGo(char** arguments);
#else
static inline void ServeGo(char** arguments) { (void)arguments; }
#endif

#endif
