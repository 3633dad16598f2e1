// soak/search/order.h — in which order the wanted trials of one soak are made.
//
// Trials go by their priority (wanted.h). Within a priority, the kinds of exploration share the time equally, and each
// kind keeps the order in which it has listed its trials. Pure.
#pragma once

#include <string_view>
#include <vector>

#include "soak/search/wanted.h"

namespace csnake::soak {

// The result has each plan once, at its best place.
std::vector<Wanted> InOrder(const Table& table, std::vector<Wanted> wanted);

// The class of a trial in that order, in words.
std::string_view ReasonFor(const Wanted& wanted);

}  // namespace csnake::soak
