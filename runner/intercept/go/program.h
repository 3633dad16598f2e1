/* runner/intercept/go/program.h — whether a file is a Go program. Safe between vfork and exec. */
#ifndef CSNAKE_RUNNER_INTERCEPT_GO_PROGRAM_H_
#define CSNAKE_RUNNER_INTERCEPT_GO_PROGRAM_H_

#ifdef __cplusplus
extern "C" {
#endif
#pragma GCC visibility push(hidden)

enum csnake_go { CSNAKE_NO_GO, CSNAKE_DYNAMIC_GO, CSNAKE_STATIC_GO };

/* Both keep errno. The second finds a name without a slash in PATH, as execvp() does. */
enum csnake_go csnake_go_at(const char* path);
enum csnake_go csnake_go_named(const char* name);

#pragma GCC visibility pop
#ifdef __cplusplus
}
#endif

#endif
