#include "model/trials/held_test.h"

#include <sstream>

namespace csnake::model {
namespace {

// A placeholder has no space, so no `vary` of csnake.yml has these settings.
constexpr const char* kTest = "the test";
constexpr const char* kLoop = "the loop";
constexpr const char* kIterations = "the iterations";
constexpr const char* kNetwork = "the network";
constexpr const char* kLimit = "the limit";

std::string TextOf(const LoweredLimit& limit) {
  std::ostringstream text;
  text << std::hex << limit.check.site.value << ' ' << limit.comparison << std::dec << ' '
       << static_cast<int>(limit.check.kind) << ' ' << static_cast<int>(limit.check.value) << ' '
       << limit.usual_headroom << ' ' << limit.headroom;
  return text.str();
}

std::optional<LoweredLimit> LimitFrom(const std::string& setting) {
  LoweredLimit limit;
  int kind = 0, value = 0;
  std::istringstream text(setting);
  text >> std::hex >> limit.check.site.value >> limit.comparison >> std::dec >> kind >> value >> limit.usual_headroom >>
      limit.headroom;
  limit.check.kind = static_cast<Kind>(kind);
  limit.check.value = static_cast<uint8_t>(value);
  return text && limit.headroom > 0 ? std::optional(limit) : std::nullopt;
}

}  // namespace

SoakSetup SetupOf(const HeldTest& held) {
  SoakSetup setup{
      std::string(kHeldTest),
      {{kTest, held.test}, {kLoop, ToHex(held.loop.value)}, {kIterations, std::to_string(held.iterations)}}};
  if (held.has_own_network) setup.settings[kNetwork] = "own";
  if (held.limit) setup.settings[kLimit] = TextOf(*held.limit);
  return setup;
}

std::optional<HeldTest> HeldTestOf(const SoakSetup& setup) {
  const auto& settings = setup.settings;
  if (setup.name != kHeldTest || !settings.contains(kTest) || !settings.contains(kLoop) ||
      !settings.contains(kIterations))
    return std::nullopt;
  HeldTest held{.test = settings.at(kTest),
                .loop = {FromHex(settings.at(kLoop)).value_or(0)},
                .has_own_network = settings.contains(kNetwork)};
  std::istringstream(settings.at(kIterations)) >> held.iterations;
  if (settings.contains(kLimit)) held.limit = LimitFrom(settings.at(kLimit));
  return held.iterations > 0 && held.limit.has_value() == settings.contains(kLimit) ? std::optional(held)
                                                                                    : std::nullopt;
}

}  // namespace csnake::model
