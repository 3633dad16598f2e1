#include "instrument/hooks/csnake.h"
#include "store/disk.h"
