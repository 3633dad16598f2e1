// The words and names in this file are stored data. Never reword them.
#include "store/upgrade/setup.h"

#include <map>
#include <sstream>
#include <string>

#include "model/ids.h"

namespace csnake::store {
namespace {

void ReadLimit(const std::string& setting, schema::HeldTest::Limit& limit) {
  uint64_t site = 0, comparison = 0;
  uint32_t kind = 0, value = 0;
  int64_t usual_headroom = 0, headroom = 0;
  std::istringstream(setting) >> std::hex >> site >> comparison >> std::dec >> kind >> value >> usual_headroom >>
      headroom;
  limit.mutable_check()->set_site(site);
  limit.mutable_check()->set_kind(kind);
  limit.mutable_check()->set_value(value);
  limit.set_comparison(comparison);
  limit.set_usual_headroom(usual_headroom);
  limit.set_headroom(headroom);
}

// A placeholder has no space, so no `vary` of csnake.yml has these settings.
void UpgradeHeldTest(schema::SoakSetup& setup) {
  std::map<std::string, std::string> settings;
  for (const schema::Setting& setting : setup.settings()) settings[setting.name()] = setting.value();
  if (!settings.contains("the test")) return;
  schema::HeldTest& held = *setup.mutable_held();
  held.set_test(settings["the test"]);
  held.set_loop(model::FromHex(settings["the loop"]).value_or(0));
  int64_t iterations = 0;
  std::istringstream(settings["the iterations"]) >> iterations;
  held.set_iterations(iterations);
  held.set_has_own_network(settings.contains("the network"));
  if (settings.contains("the limit")) ReadLimit(settings["the limit"], *held.mutable_limit());
  setup.clear_settings();
}

}  // namespace

int64_t UpgradeSetup(schema::SoakSetup& setup) {
  if (setup.name() == "held test") UpgradeHeldTest(setup);
  const int64_t factor = setup.condition().clock_factor();
  if (factor <= 1) return 1;
  schema::Condition& condition = *setup.mutable_condition();
  condition.clear_clock_factor();
  condition.set_recovery_ns(TimesFactor(condition.recovery_ns(), factor));
  schema::Scale& scale = *condition.add_scales();
  scale.set_name("clock_factor");
  scale.set_value(factor);
  return factor;
}

int64_t TimesFactor(int64_t length_ns, int64_t factor) {
  int64_t product = 0;
  return __builtin_mul_overflow(length_ns, factor, &product) ? INT64_MAX : product;
}

}  // namespace csnake::store
