// soak/search_notes.h — what the search for a vulnerable state has shown of one soak, with a finding or without. Pure.
#pragma once

#include <string>
#include <vector>

#include "soak/family.h"

namespace csnake::soak {

// Its capacity, how many loops had a cost, and what could not be tried. Each note is one clause.
std::vector<std::string> SearchNotes(const Family& family);

}  // namespace csnake::soak
