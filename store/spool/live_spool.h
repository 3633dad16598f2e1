// store/spool/live_spool.h — the counters of one process, read while it writes them. Private to store/.
//
//   <pid>-<n>.spool, mapped => Read(): new slots are found, known ones added up => one number per site and value
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "instrument/hooks/spool.h"
#include "store/spool/live_counts.h"

namespace csnake::store {

class LiveSpool {
 public:
  // Null while the file holds no sound header: its process may be about to write it.
  static std::unique_ptr<LiveSpool> Open(const std::string& path);
  ~LiveSpool();
  LiveSpool(const LiveSpool&) = delete;
  LiveSpool& operator=(const LiveSpool&) = delete;

  const csnake_spool_header& header() const { return header_; }
  // False for good once it has ended. The same process may run another program by then.
  bool ProcessRuns() const;

  // Sets `counts`, which are those of `process`, and adds to `times` what is new. Both must be the same each time.
  // `last`: nobody writes any more.
  void Read(uint32_t process, LiveSums<Monitor>& counts, LiveSums<model::SiteId>& times, bool last);
  void AddSlots(uint32_t process, std::vector<LiveSlot>& slots) const;

 private:
  struct Chunk {
    uint64_t slots_at;
    uint32_t slots;
    uint32_t found;           // How many of them are in counters_.
    std::vector<bool> known;  // Which ones.
    uint32_t thread;
  };
  struct Timing {  // Fields of csnake_spool_slot.
    uint64_t checked = 0, last_ns = 0, timed = 0, timed_ns = 0;
  };
  struct Counter {
    uint64_t at;  // In the file.
    model::SiteId site;
    uint32_t thread;
    uint32_t sum;           // Its number in the counts,
    uint32_t time_sum = 0;  // and in the times once `timed_ns` is above 0.
    Timing timing = {};     // What the times have of it.
  };

  LiveSpool(int file, const csnake_spool_header& header);
  bool Grow();
  void FindChunks();
  void FindSlots(Chunk& chunk, uint32_t process, LiveSums<Monitor>& counts);
  uint64_t GainTime(Counter& counter) const;
  template <typename T>
  T Load(uint64_t at) const;

  int file_;
  int process_;  // A pidfd; -1: it had ended when the spool was found.
  csnake_spool_header header_;
  const char* memory_ = nullptr;
  uint64_t size_ = 0;                              // Mapped.
  uint64_t searched_ = CSNAKE_SPOOL_HEADER_BYTES;  // Chunks before it are known.
  std::vector<Chunk> chunks_;
  std::vector<Counter> counters_;
};

}  // namespace csnake::store
