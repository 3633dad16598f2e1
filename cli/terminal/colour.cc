#include "cli/terminal/colour.h"

#include <unistd.h>

#include <cstdlib>

namespace csnake::cli {
namespace {

bool g_has_colours = false;

std::string_view FromEnvironment(const char* name) {
  const char* const value = std::getenv(name);
  return value == nullptr ? "" : value;
}

}  // namespace

void ChooseColours(std::string_view choice) {
  g_has_colours = choice == "always" || (choice == "auto" && isatty(STDOUT_FILENO) != 0 &&
                                         FromEnvironment("NO_COLOR").empty() && FromEnvironment("TERM") != "dumb");
}

bool HasColours() { return g_has_colours; }

}  // namespace csnake::cli
