// report/explorer/api/saved_page.h — the page as one file that needs neither server nor network: a CI artifact, something to
// send.
//
//   the page + the answers that it would ask for => SavedPage() => HTML
//
// It holds the findings with the trials and sites that they link to, each up to a limit. The page says where something
// is left out.
#pragma once

#include <string>
#include <string_view>

#include "report/explorer/api/answers.h"

namespace csnake::explorer {

// Errors: kUnavailable  this csnake was built without the page.
model::Result<std::string> SavedPage(std::string_view page, const Snapshot& snapshot, const Marks& marks,
                                     const Conclusions& conclusions);

}  // namespace csnake::explorer
