// model/code/role.h — what a site does in its program, where its kind alone does not say that.
//
// The instrumenter sets these values, the catalogue carries them, and the analysis decides by them. Site::basis says
// the same in a sentence for people; no code reads that sentence, so it may be reworded freely.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace csnake::model {

// What a detector's condition checks. The instrumenter relies on the order: of two in one condition the later counts.
enum class Checks : uint8_t { kNone, kState, kCount, kLimit, kSize, kTime, kWait, kResult };

// What the code that a detector guards does.
enum class Reaction : uint8_t {
  kNone,        // The site is no detector.
  kOnlyLeaves,  // It leaves early and does nothing else: "not due yet".
  kGivesUp,     // It handles the case and leaves, or it leaves because a result is a failure.
  kWaits,       // The condition is that of a loop, which waits for it to change.
  kHandles,     // It changes a state or calls a function, and goes on.
};

// What a delay slows down.
enum class Work : uint8_t {
  kLoop,               // Iterations of a loop. Sites that are no delays have this value, too.
  kSlowCall,           // Calls of a function outside the target that may block.
  kHandler,            // Calls of a function by a table, a dispatcher or an event loop.
  kStallingCoroutine,  // Iterations in a coroutine; the delay stalls the whole thread.
  kAwaitingCoroutine,  // Iterations in a coroutine; the delay suspends only that coroutine.
};

struct Role {
  Checks checks = Checks::kNone;
  Reaction reaction = Reaction::kNone;
  Work work = Work::kLoop;

  bool operator==(const Role&) const = default;
};

// The field of a catalogue: "time gives_up loop"; empty for the default role.
std::string EncodeRole(const Role& role);
std::optional<Role> DecodeRole(std::string_view field);

}  // namespace csnake::model
