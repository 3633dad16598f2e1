// runner/tests/hidden_failure.h — a test that prints a failure and exits with 0 all the same. Pure.
//
// A log may hold such words too, so the run stays passed, and the user gets a warning.
#pragma once

#include <string>
#include <string_view>

namespace csnake::runner {

// The warning for a test that exited with 0 after this output; empty when no line of it reports a failure.
std::string HiddenFailure(const std::string& test, std::string_view output);

}  // namespace csnake::runner
