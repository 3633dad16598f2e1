// runner/run_page.h — csnake's side of the page that all processes of a run share (instrument/hooks/page.h).
//
//   Make() => start the processes => Arm() => they make the fault => Look(), Disarm() => Arm() the next one
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>

#include "model/runs/run.h"
#include "model/status.h"
#include "model/trials/held_test.h"

struct csnake_page;

namespace csnake::runner {

// A fault and when it may be made. All times on CLOCK_MONOTONIC.
struct Armed {
  model::Fault fault;
  model::Dose dose;
  uint32_t process = 0;  // Order of start of the only process that may make it; 0: the first that reaches it.
  int64_t begin_ns = 0;  // 0: at once.
  int64_t end_ns = 0;    // 0: no end.
};

// What became of an armed fault.
struct Made {
  uint32_t process = 0;      // That claimed it, by order of start; 0: none reached it.
  std::string program = {};  // Its path, or the end of it; empty for an instant after the claim.
  uint64_t reached = 0;
  uint64_t fired = 0;
  int64_t first_ns = 0;
  int64_t last_ns = 0;
  int64_t slept_ns = 0;  // For so long some thread slept: what sleeps at once counts once.
};

inline constexpr size_t kArmedMax = 8;  // Faults at once: CSNAKE_PAGE_FAULTS.

inline constexpr size_t kHeldMax = 32;  // Faults of one knock-out: CSNAKE_PAGE_HOLDS.

// Threads: one at a time. The file lives as long as the folder of the run.
class RunPage {
 public:
  // `body_hooks`: faults may only be made while a test's body runs (csnake_body_begin).
  // `directory`: that of the spools.
  // Errors: kUnavailable  the file cannot be made or mapped.
  static model::Result<RunPage> Make(const std::string& directory, bool body_hooks);

  // Returns the number to ask for it. Errors: kInvalidArgument  CSNAKE_PAGE_FAULTS are armed already.
  model::Result<int> Arm(const Armed& armed);
  Made Look(int number) const;
  void Disarm(int number);  // Frees the number: Look() first.

  // Knocks `faults` out in all processes until Release(), which comes at `end_ns` at the latest. Each has another site.
  // Errors: kInvalidArgument  they are more than kHeldMax.
  model::Result<void> Hold(std::span<const model::Fault> faults, int64_t end_ns);
  uint64_t Held() const;  // How often the last knock-out has changed what a process did.
  void Release();

  // Makes each iteration of `loop` so much slower, in place of any earlier cost; 0 ends it.
  // `process`: the order of start of the only one that pays; 0: all do.
  void SetCost(model::SiteId loop, int64_t each_ns, uint32_t process = 0);
  uint64_t Paid() const;  // Iterations that any cost has slowed so far.
  // From now on, a cost slows only so many iterations of each execution of its loop.
  void BoundCost(int64_t iterations);

  // Makes the limit fire earlier in all processes, for the rest of the run.
  void Lower(const model::LoweredLimit& limit);

 private:
  struct Unmap {
    void operator()(csnake_page* page) const;
  };
  explicit RunPage(csnake_page* page) : page_(page) {}
  std::unique_ptr<csnake_page, Unmap> page_;
  int next_ = 0;  // Place to arm next, if it is free: one that was just freed is taken last (instrument/hooks/page.h).
};

}  // namespace csnake::runner
