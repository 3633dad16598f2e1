// links -luv
// The loop is libuv's and has no hooks: what it calls counts in its place.
#include <stdio.h>
#include <uv.h>

static int turns;

static void on_idle(uv_idle_t *idle) {  // [delay] // iterations 3
  printf("turn %d\n", ++turns);
  if (turns == 3) uv_idle_stop(idle);
}

int main(void) {
  uv_idle_t idle;
  uv_idle_init(uv_default_loop(), &idle);
  uv_idle_start(&idle, on_idle);
  return uv_run(uv_default_loop(), UV_RUN_DEFAULT);
}
