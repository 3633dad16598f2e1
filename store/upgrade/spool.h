// store/upgrade/spool.h — spool 3, and the programs that write it.
//
// It has the layout of spool 4 without `order` and `program`. Its runtime knows no shared page: it reads the fault from
// CSNAKE_FAULT when the process starts.
#pragma once

#include "instrument/hooks/spool.h"

namespace csnake::store {

inline bool IsFromOldWrappers(const csnake_spool_header& header) { return header.version == 3; }

}  // namespace csnake::store
