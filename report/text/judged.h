// report/text/judged.h — what a gate says of a finding, for reports to show.
#pragma once

#include <string>
#include <string_view>

namespace csnake::report {

enum class Status {
  kNew,         // No earlier build had it.
  kKnown,       // It stands in the baseline.
  kFixed,       // It stands in the baseline, was looked for, and is gone.
  kNotChecked,  // It stands in the baseline, and was not looked for.
  kSuppressed,  // Someone decided to live with it.
};
std::string_view ToName(Status status);  // "new", "known", "fixed", "not-checked", "suppressed".

struct Judged {
  Status status = Status::kNew;
  bool fails = false;        // It fails the build.
  std::string reason = {};   // Why it is suppressed, or what else a reader should know.
  std::string owner = {};    // Who decided; may be empty.
  std::string expires = {};  // "2027-01-31", the last day of the decision; empty: it holds for good.
  std::string story = {};    // Of a finding that is gone: what it was, in one line.
};

}  // namespace csnake::report
