// store/upgrade/spool.h — spool 3, and the programs that write it.
//
// It has the layout of spool 4 without `order` and `program`. Its runtime knows no shared page: it reads the fault from
// CSNAKE_FAULT when the process starts.
#pragma once

#include <string_view>

#include "instrument/hooks/spool.h"

namespace csnake::store {

inline bool IsFromOldWrappers(const csnake_spool_header& header) { return header.version == 3; }

// `names` is the table of a program's dynamic symbols. Only the runtime that writes spool 3 has this one.
inline bool NamesOldRuntime(std::string_view names) { return names.contains("csnake_unregister"); }

}  // namespace csnake::store
