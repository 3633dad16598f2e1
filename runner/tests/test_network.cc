#include "runner/tests/test_network.h"

#include <algorithm>

namespace csnake::runner {
namespace {

constexpr std::string_view kRule = "csnake:own_network=1";

}  // namespace

bool HasOwnNetwork(const store::Workload& test) { return std::ranges::count(test.environment, kRule) > 0; }

void SetOwnNetwork(store::Workload& test, bool own) {
  std::erase(test.environment, kRule);
  if (own) test.environment.emplace_back(kRule);
}

bool TellsOfCollision(std::string_view output) {
  return output.contains("ddress already in use") || output.contains("ddress in use") || output.contains("EADDRINUSE");
}

}  // namespace csnake::runner
