// `false` and numbers are no errors when the callers go on after them and fail after other values.
#include <cstdio>

struct Disk {
  int used = 0;
};

static bool Write(Disk& disk) {
  if (disk.used == 7) return true;  // [error_return] save -1
  ++disk.used;
  return false;  // [!error_return] success
}

static int Append(Disk& disk) {
  if (disk.used == 8) return -1;  // [error_return] save -2
  if (disk.used == 1) return 2;  // [!error_return] success
  ++disk.used;
  return 0;
}

// The caller fails after one code only, which does not make the other one a success.
static int Sync(Disk& disk) {
  if (disk.used == 9) return -5;  // [error_return] save -3
  if (disk.used == 10) return -6;  // [error_return]
  ++disk.used;
  return 0;
}

static int Save(Disk& disk) {
  if (Write(disk)) return -1;  // [error_return] save -1 // [!negation] acts
  const int appended = Append(disk);
  if (appended < 0) return -2;  // [error_return] save -2
  if (Sync(disk) == -5) return -3;  // [error_return] save -3
  return 0;
}

int main() {
  Disk disk;
  std::printf("save %d\n", Save(disk));
}
