#include "runner/examine/go_names.h"

#include <string>

#include "require.h"
#include "targets.h"

namespace csnake::fuzz {

void GoNames(std::string_view bytes) {
  const std::string table = "\xf1\xff\xff\xff" + std::string(bytes);
  for (const uint64_t offset : {uint64_t{0}, bytes.size(), UINT64_MAX})
    Require(table.contains(runner::GoFunctionAt(table, offset)), "a name lies in the table");
}

}  // namespace csnake::fuzz
