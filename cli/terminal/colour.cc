#include "cli/terminal/colour.h"

#include <unistd.h>

#include <cstdlib>

namespace csnake::cli {
namespace {

bool& Choice() {
  static bool has_colours = false;
  return has_colours;
}

std::string_view FromEnvironment(const char* name) {
  const char* const value = std::getenv(name);
  return value == nullptr ? "" : value;
}

}  // namespace

void ChooseColours(std::string_view choice) {
  Choice() = choice == "always" || (choice == "auto" && isatty(STDOUT_FILENO) != 0 &&
                                    FromEnvironment("NO_COLOR").empty() && FromEnvironment("TERM") != "dumb");
}

bool HasColours() { return Choice(); }

}  // namespace csnake::cli
