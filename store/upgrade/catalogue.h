// store/upgrade/catalogue.h — catalogue 4 and open sites 1, which have a sentence in place of a role.
#pragma once

#include <string>
#include <string_view>

#include "model/code/role.h"

namespace csnake::store {

// Returns the text as catalogue 5 or open sites 2. Any other text stays as it is, so that the decoder names its flaw.
std::string UpgradeCatalogue(std::string_view text);

model::Role RoleOfVersion4(std::string_view basis);

}  // namespace csnake::store
