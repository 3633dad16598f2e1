// prove: shows that each planted cycle keeps a cluster down after a short trigger, that the repaired design recovers,
// and that the decoys recover in both.
//
//   prove [--tries N] [--trace] [ID]
//
// Exit code 0 if at least 9 of 10 tries ended as they should for this build.

#include <cstdio>
#include <cstdlib>
#include <cstring>

#include "try.h"

namespace containerstore::prove {
namespace {

struct Arguments {
  std::string id;
  int tries = 10;
  bool trace = false;
};

// A try on a machine that was too busy to be healthy says nothing and is repeated, a few times.
Outcome RunHealthyTry(const Scenario& scenario, bool trace) {
  Outcome outcome = Outcome::kUnhealthy;
  for (int i = 0; i < 3 && outcome == Outcome::kUnhealthy; ++i) {
    std::string windows;
    outcome = RunTry(scenario, &windows);
    if (trace) std::printf("  errors per window:%s\n", windows.c_str());
  }
  return outcome;
}

bool Prove(const Scenario& scenario, const Arguments& arguments) {
  int sustained = 0;
  int died_out = 0;
  for (int i = 0; i < arguments.tries; ++i) {
    const Outcome outcome = RunHealthyTry(scenario, arguments.trace);
    sustained += outcome == Outcome::kSustained ? 1 : 0;
    died_out += outcome == Outcome::kDiedOut ? 1 : 0;
  }
  const bool should_sustain = scenario.is_cycle && !(kFixed && scenario.is_repaired);
  const bool ok = (should_sustain ? sustained : died_out) * 10 >= arguments.tries * 9;
  std::printf("%-22s %-6s sustained %d/%d, died out %d/%d: %s\n", scenario.id.c_str(),
              scenario.is_cycle ? "cycle" : "decoy", sustained, arguments.tries, died_out, arguments.tries,
              ok ? "as expected" : "NOT AS EXPECTED");
  std::fflush(stdout);
  return ok;
}

int Run(const Arguments& arguments) {
  bool ok = true;
  bool any = false;
  for (const Scenario& scenario : AllScenarios()) {
    if (!arguments.id.empty() && arguments.id != scenario.id) continue;
    any = true;
    ok = Prove(scenario, arguments) && ok;
  }
  if (!any) std::fprintf(stderr, "prove: no cycle or decoy is called %s\n", arguments.id.c_str());
  return any ? (ok ? 0 : 1) : 2;
}

}  // namespace
}  // namespace containerstore::prove

int main(int argc, char** argv) {
  containerstore::prove::Arguments arguments;
  for (int i = 1; i < argc; ++i) {
    if (std::strcmp(argv[i], "--trace") == 0) {
      arguments.trace = true;
    } else if (std::strcmp(argv[i], "--tries") == 0 && i + 1 < argc) {
      arguments.tries = std::atoi(argv[++i]);
    } else if (argv[i][0] != '-') {
      arguments.id = argv[i];
    } else {
      std::fprintf(stderr, "usage: prove [--tries N] [--trace] [ID]\n");
      return 2;
    }
  }
  return containerstore::prove::Run(arguments);
}
