#include "shop/wire.h"

#include <unistd.h>

int SendAll(int file, const char* text) {
  for (; *text != 0; ++text)
    if (write(file, text, 1) < 0) return -1;
  return 0;
}
