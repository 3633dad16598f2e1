// Each compiler has its own <stdatomic.h>. The functions that use it are hooked alike.
#include <stdatomic.h>
#include <stdio.h>

static atomic_int pending;
static _Atomic(long) version;
static atomic_flag busy = ATOMIC_FLAG_INIT;

static int submit(void) {
  long seen = atomic_exchange(&version, 1);
  if (atomic_load(&pending) > 100) return -1;  // [error_return] submit -1
  atomic_fetch_add(&pending, 2);
  atomic_fetch_sub_explicit(&pending, 1, memory_order_relaxed);
  atomic_compare_exchange_strong(&version, &seen, atomic_load_explicit(&version, memory_order_acquire) + 1);
  atomic_store(&version, 5);
  atomic_flag_test_and_set(&busy);
  atomic_flag_clear(&busy);
  return 0;
}

int main(void) {
  const int submitted = submit();
  printf("submit %d, %d %ld\n", submitted, pending, version);
  return 0;
}
