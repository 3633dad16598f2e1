/* runner/intercept/go/injection.h — gives the vDSO to a program that loads no library. */
#ifndef CSNAKE_RUNNER_INTERCEPT_GO_INJECTION_H_
#define CSNAKE_RUNNER_INTERCEPT_GO_INJECTION_H_

/* A process of its own traces the calling thread until its next exec, and starts the image in the new program if that is
 * written in Go. `image` must stay open across that exec. Safe between vfork and exec. */
__attribute__((visibility("hidden"))) void InjectAtExec(int image);

#endif
