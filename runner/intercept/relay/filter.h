// runner/intercept/relay/filter.h — which calls of a node the kernel hands to the relay.
#pragma once

#include <cstdint>

namespace csnake::relay {

void WriteFilter(int file, bool has_links, bool has_names, bool has_disk);

bool IsOwnArchitecture(uint32_t architecture);
bool IsOfSocket(int number);  // Of these calls. The others are of the disk.

}  // namespace csnake::relay
