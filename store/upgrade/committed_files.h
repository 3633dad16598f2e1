// store/upgrade/committed_files.h — turns the parsed baseline file or guard of an earlier release into today's.
//
// Values keep their positions, and what makes no sense is passed on, so that today's reader tells where it is. Pure.
#pragma once

#include "config/input/node.h"

namespace csnake::store {

// A document of today comes back as it is.
input::Node UpgradeBaseline(const input::Node& root);
input::Node UpgradeGuard(const input::Node& root);

}  // namespace csnake::store
