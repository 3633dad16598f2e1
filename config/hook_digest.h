// config/hook_digest.h — one number for the settings that decide what the compiler wrappers hook, and how.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "config/config.h"
#include "model/ids.h"

namespace csnake::config {

// An object that was compiled under another digest is out of date.
inline uint64_t HookDigest(const Config& config) {
  uint64_t hash = model::Hash(config.sleep);
  const auto add = [&](const std::vector<std::string>& words) {
    for (const std::string& word : words) hash = model::Hash(word + '\0', hash);
    hash = model::HashMix(hash, words.size());
  };
  add(config.include), add(config.exclude), add(config.error_types);
  for (const LibraryCall& call : config.library) {
    add(call.calls), add(call.from), add(call.usual);
    add({call.returns, call.throws, call.error_code, call.status, call.error, call.fails_when, call.off});
  }
  return hash;
}

}  // namespace csnake::config
