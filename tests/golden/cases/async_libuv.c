// links -luv
#include <stdio.h>
#include <uv.h>

static uv_timer_t deadline;
static int late;

static void on_late(uv_timer_t *timer) {  // [detector=1] too late // occurs 0 // [!delay]
  late = timer == &deadline;
}

static void work(uv_work_t *request) { (void)request; }

static void on_done(uv_work_t *request, int result) {  // [detector=1] ECONNRESET // role result gives_up handler // [delay]
  (void)request;
  if (result < 0) puts(uv_err_name(result));
  uv_timer_stop(&deadline);
}

int main(void) {
  uv_work_t request;
  uv_timer_init(uv_default_loop(), &deadline);
  uv_timer_start(&deadline, on_late, 1000 + 1000, 0);  // [!library_error] was closed
  uv_queue_work(uv_default_loop(), &request, work, on_done);  // [library_error] too late
  uv_run(uv_default_loop(), UV_RUN_DEFAULT);
  puts(late ? "too late" : "in time");
  return 0;
}
