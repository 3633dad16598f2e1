// report/explorer/server/page.h — the page that npm built (web/), or a sentence that says that this csnake has none.
#pragma once

#include <string_view>

namespace csnake::explorer {

std::string_view Page();

}  // namespace csnake::explorer
