/* runner/intercept/go/image.h — the vDSO that a Go program gets in place of the kernel's, and how it is started. */
#ifndef CSNAKE_RUNNER_INTERCEPT_GO_IMAGE_H_
#define CSNAKE_RUNNER_INTERCEPT_GO_IMAGE_H_

#include <stdint.h>

#define CSNAKE_VDSO_LIBRARY "libcsnake_vdso.so"
#define CSNAKE_ENV_VDSO "CSNAKE_VDSO" /* The path of that file. */
#define CSNAKE_VDSO_BYTES 32768       /* So much of it is mapped, as it is. */

/* A static program is started through a shell with this script, because the shell loads the library that serves it. */
#define CSNAKE_EXEC_SCRIPT "exec \"$0\" \"$@\""

/* It is returned in the two registers that a program expects to be 0 at its start. */
typedef struct csnake_zeros {
  int64_t first, second;
} csnake_zeros;

/* The image's entry point. `stack` is that of the process at its start. It closes `image`, the image's own file. */
typedef csnake_zeros (*csnake_vdso_start)(uint64_t* stack, int image);

#endif
