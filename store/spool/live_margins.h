// store/spool/live_margins.h — how near time-outs and limits come to firing in a system that is running.
//
//   Make() => start the processes, which fill the table (instrument/hooks/margin_table.h) => Take(), many times a second
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/ids.h"
#include "model/status.h"

struct csnake_margin;

namespace csnake::store {

// Of one comparison in its own unit. Of a timed wait: the least that was left of it and its greatest length, in ns.
struct Distances {
  float least = 0;
  float most = 0;

  bool operator==(const Distances&) const = default;
};

// One comparison or the timed waits of a site, in all processes together.
struct LiveMargin {
  model::SiteId site;
  uint64_t comparison = 0;  // Tells those of one site apart.
  bool is_wait = false;
  // Element v: while it spoke for the site's outcome v, where an error is outcome 1. A wait has only element 0.
  std::array<std::optional<Distances>, 2> speaking_for = {};

  // How far it stayed from leading to `outcome`. The least is 0 when it got there. Absent: it never spoke against it.
  std::optional<Distances> From(bool outcome) const;
};

// Threads: one at a time. The file lives as long as the folder of the run.
class LiveMargins {
 public:
  // `directory`: that of the spools. Errors: kUnavailable  the file cannot be made or mapped.
  static model::Result<LiveMargins> Make(const std::string& directory);

  // What was evaluated since the last call.
  std::vector<LiveMargin> Take();

 private:
  struct Unmap {
    void operator()(csnake_margin* table) const;
  };

  explicit LiveMargins(csnake_margin* table) : table_(table) {}
  std::unique_ptr<csnake_margin, Unmap> table_;
};

}  // namespace csnake::store
