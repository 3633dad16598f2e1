// settings.h: what can be chosen for a stress test, and the command line that it comes from.
#pragma once

#include <string>

#include "expected.h"
#include "options.h"

namespace containerstore::soak {

struct Settings {
  int rate = 40;  // Objects that are stored in a second.
  double ordinary = 0;  // Above 0: requests of all kinds in a second, in place of `rate`.
  Options options = Defaults();

  static Options Defaults();
};

// Errors: kMalformed  an option that there is not, or a number that cannot be.
Expected<Settings> Parse(int argc, char** argv);

std::string Help();

}  // namespace containerstore::soak
