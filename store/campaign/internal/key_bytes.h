// store/campaign/internal/key_bytes.h — numbers as bytes whose lexicographic order is theirs. Private to store/.
#pragma once

#include <cstdint>
#include <string>

#include "model/runs/run.h"

namespace csnake::store {

inline void PutBig(std::string& out, uint64_t value, int bytes) {
  for (int shift = 8 * (bytes - 1); shift >= 0; shift -= 8) out += static_cast<char>(value >> shift & 255);
}

// Moves negative numbers below positive ones.
inline void PutSigned(std::string& out, int64_t value) {
  PutBig(out, static_cast<uint64_t>(value) ^ (uint64_t{1} << 63), 8);
}

inline void PutFault(std::string& out, const model::Fault& fault) {
  PutBig(out, fault.site.value, 8);
  PutBig(out, static_cast<uint64_t>(fault.kind), 1);
  PutBig(out, fault.value, 1);
}

}  // namespace csnake::store
