#include "model/cycle.h"
#include "instrument/hooks/spool.h"
#include "store/internal/keys.h"
#include <rocksdb/db.h>
