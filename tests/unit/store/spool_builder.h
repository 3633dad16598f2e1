// unit/store/spool_builder.h — one spool: events in the domain's words, bytes as instrument/hooks/spool.h says.
#pragma once

#include <cstdint>
#include <cstring>
#include <string>
#include <vector>

#include "instrument/hooks/spool.h"

namespace csnake::store {

class SpoolBuilder {
 public:
  explicit SpoolBuilder(int64_t start_ns) {
    header_.magic = CSNAKE_SPOOL_MAGIC;
    header_.version = CSNAKE_SPOOL_VERSION;
    header_.header_bytes = CSNAKE_SPOOL_HEADER_BYTES;
    header_.start_ns = start_ns;
    header_.order = 1;
  }

  csnake_spool_header& header() { return header_; }

  csnake_spool_slot& Slot(uint64_t site, uint64_t count, int64_t first_ns, int64_t last_ns) {
    csnake_spool_slot slot{};
    slot.site = site;
    slot.count = slot.checked = count;
    slot.first_ns = first_ns;
    slot.last_ns = last_ns;
    slot.window_ms = 1;
    slot.ready = 1;
    return slots_.emplace_back(slot);
  }

  void State(size_t slot, uint64_t function, uint64_t seen) {
    csnake_spool_state state{};
    state.function[0] = function;
    state.seen[0] = state.taken[0] = seen;
    state.next = slots_[slot].state;
    states_.push_back(state);
    slots_[slot].state = static_cast<uint32_t>(states_.size());
    ++slots_[slot].states;
  }

  std::string Bytes() {
    csnake_spool_chunk chunk{};
    chunk.magic = CSNAKE_CHUNK_MAGIC;
    chunk.slots = 16;
    chunk.states = 16;
    chunk.bytes = 8192;
    chunk.slots_used = static_cast<uint32_t>(slots_.size());
    header_.used_bytes = 4096 + chunk.bytes;
    std::string bytes(header_.used_bytes, '\0');
    std::memcpy(bytes.data(), &header_, sizeof header_);
    std::memcpy(bytes.data() + 4096, &chunk, sizeof chunk);
    const auto put = [&](size_t at, const auto& items) {
      if (!items.empty()) std::memcpy(bytes.data() + at, items.data(), items.size() * sizeof(items[0]));
    };
    put(4096 + sizeof chunk, slots_);
    put(4096 + sizeof chunk + 16 * sizeof(csnake_spool_slot), states_);
    return bytes;
  }

 private:
  csnake_spool_header header_{};
  std::vector<csnake_spool_slot> slots_;
  std::vector<csnake_spool_state> states_;
};

}  // namespace csnake::store
