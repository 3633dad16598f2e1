// settings.h: what can be chosen for a stress test, and the command line that it comes from.
#pragma once

#include <string>

#include "options.h"

namespace streamjob::soak {

struct Settings {
  int jobs = 14;
  double rate = 50;       // Records a second that each job has to process.
  bool ordinary = false;  // Jobs have two heads, and readers come as often as the rate says.
  Options options = Defaults();

  static Options Defaults();
};

enum class Parsed { kRun, kHelp, kWrong };

// Fills `settings`. `message` receives what there is to say: the help, or what is wrong.
Parsed Parse(int argc, char** argv, Settings& settings, std::string& message);

}  // namespace streamjob::soak
