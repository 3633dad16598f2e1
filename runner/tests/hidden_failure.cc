#include "runner/tests/hidden_failure.h"

#include <regex>

#include "runner/health/health_pattern.h"

namespace csnake::runner {

std::string HiddenFailure(const std::string& test, std::string_view output) {
  constexpr size_t kLineMax = 300;  // std::regex needs stack for each character.
  static const std::regex kFailure(
      R"(^\s*(\[ *FAIL(ED)? *\]|(--- )?FAIL(ED)?(?!: +0$)[: ]|not ok\b(?!.*# *TODO))|\b[1-9]\d* (test|case|assertion)s? failed|[Aa]ssertion (.* )?failed)");
  for (const std::string& line : PlainLines(output))
    if ((line.contains("FAIL") || line.contains("failed") || line.contains("not ok")) &&
        std::regex_search(line.substr(0, kLineMax), kFailure))
      return test + " exits with 0, but prints " + QuotedLine(line) +
             ". CSnake judges a run by its exit code, so give the test's runner its option to fail";
  return "";
}

}  // namespace csnake::runner
