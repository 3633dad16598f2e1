// model/status.h — how every module reports failure.
//
// A function that can fail returns Result<T>. The message says what was tried, on which object, and what to do
// next; the code is for programs. The set of codes is closed: a new way to fail picks the nearest one.
#pragma once

#include <expected>
#include <string>
#include <utility>

namespace csnake::model {

enum class Code {
  kInvalidArgument,  // The caller or user asked for something that makes no sense: usage, configuration.
  kNotFound,         // A named thing does not exist.
  kCorrupt,          // Stored or received bytes are not what they claim to be.
  kMismatch,         // Two things that must belong together do not, such as a campaign and a rebuilt binary.
  kUnavailable,      // The environment refused: disk full, no permission, process could not start.
  kRedTests,         // Workloads fail without any fault.
  kNothingToTest,    // No instrumented site, no test, or an empty selection.
  kInterrupted,      // The user stopped the work.
  kInternal,         // A defect of CSnake.
};

// The causes of kUnavailable that a caller reacts to. No caller reads a message.
enum class Cause {
  kOther,
  kKeepsRealTime,  // A process cannot follow simulated time.
  kNoSuchProcess,  // A soak lacks the process that a stress names.
};

struct Error {
  Code code = Code::kInternal;
  std::string message;
  Cause cause = Cause::kOther;
};

template <typename T>
using Result = std::expected<T, Error>;

inline std::unexpected<Error> Fail(Code code, std::string message) {
  return std::unexpected(Error{code, std::move(message)});
}

inline std::unexpected<Error> Fail(Cause cause, std::string message) {
  return std::unexpected(Error{Code::kUnavailable, std::move(message), cause});
}

}  // namespace csnake::model
