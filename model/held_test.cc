#include "model/held_test.h"

#include <charconv>

namespace csnake::model {
namespace {

// A placeholder has no space, so no `vary` of csnake.yml has these settings.
constexpr const char* kTest = "the test";
constexpr const char* kLoop = "the loop";
constexpr const char* kIterations = "the iterations";

}  // namespace

SoakSetup SetupOf(const HeldTest& held) {
  return {std::string(kHeldTest),
          {{kTest, held.test}, {kLoop, ToHex(held.loop.value)}, {kIterations, std::to_string(held.iterations)}}};
}

std::optional<HeldTest> HeldTestOf(const SoakSetup& setup) {
  const auto& settings = setup.settings;
  if (setup.name != kHeldTest || !settings.contains(kTest) || !settings.contains(kLoop) ||
      !settings.contains(kIterations))
    return std::nullopt;
  HeldTest held{.test = settings.at(kTest), .loop = {FromHex(settings.at(kLoop)).value_or(0)}};
  const std::string& number = settings.at(kIterations);
  std::from_chars(number.data(), number.data() + number.size(), held.iterations);
  return held.iterations > 0 ? std::optional(held) : std::nullopt;
}

}  // namespace csnake::model
