#include "store/campaign/internal/convert_plan.h"

#include "store/campaign/internal/convert_fault.h"

namespace csnake::store {
namespace {

void PutHeld(const model::HeldTest& held, schema::HeldTest& out) {
  out.set_test(held.test);
  out.set_loop(held.loop.value);
  out.set_iterations(held.iterations);
  out.set_has_own_network(held.has_own_network);
  if (!held.limit) return;
  schema::HeldTest::Limit& limit = *out.mutable_limit();
  Put(held.limit->check, *limit.mutable_check());
  limit.set_comparison(held.limit->comparison);
  limit.set_usual_headroom(held.limit->usual_headroom);
  limit.set_headroom(held.limit->headroom);
}

bool TakeHeld(const schema::HeldTest& stored, model::HeldTest& out) {
  out = {stored.test(), {stored.loop()}, stored.iterations(), stored.has_own_network()};
  if (out.iterations <= 0) return false;
  if (!stored.has_limit()) return true;
  const schema::HeldTest::Limit& limit = stored.limit();
  out.limit = {{}, limit.comparison(), limit.usual_headroom(), limit.headroom()};
  return limit.headroom() > 0 && Take(limit.check(), out.limit->check);
}

}  // namespace

void Put(const std::vector<model::Fault>& faults, Faults& out) {
  for (const model::Fault& fault : faults) Put(fault, *out.Add());
}

bool Take(const Faults& stored, std::vector<model::Fault>& out) {
  for (const schema::Fault& fault : stored)
    if (!Take(fault, out.emplace_back())) return false;
  return true;
}

void Put(const model::SoakSetup& setup, schema::SoakSetup& out) {
  out.set_name(setup.name);
  for (const auto& [name, value] : setup.settings) {
    schema::Setting& setting = *out.add_settings();
    setting.set_name(name);
    setting.set_value(value);
  }
  if (setup.held) PutHeld(*setup.held, *out.mutable_held());
  if (setup.condition.IsNone()) return;
  schema::Condition& condition = *out.mutable_condition();
  condition.set_rate(setup.condition.rate);
  if (setup.condition.slowed) Put(*setup.condition.slowed, *condition.mutable_slowed());
  condition.set_slowed_in(setup.condition.slowed_in);
  condition.set_cost_ns(setup.condition.cost_ns);
  condition.set_recovery_ns(setup.condition.recovery_ns);
  for (const auto& [name, value] : setup.condition.scales) {
    schema::Scale& scale = *condition.add_scales();
    scale.set_name(name);
    scale.set_value(value);
  }
}

bool Take(const schema::SoakSetup& stored, model::SoakSetup& out) {
  out.name = stored.name();
  for (const schema::Setting& setting : stored.settings())
    if (!out.settings.emplace(setting.name(), setting.value()).second) return false;
  if (stored.has_held() && !TakeHeld(stored.held(), out.held.emplace())) return false;
  if (!stored.has_condition()) return true;
  const schema::Condition& condition = stored.condition();
  out.condition = {.rate = condition.rate(),
                   .slowed_in = condition.slowed_in(),
                   .cost_ns = condition.cost_ns(),
                   .recovery_ns = condition.recovery_ns()};
  for (const schema::Scale& scale : condition.scales())
    if (scale.value() < 1 || !out.condition.scales.emplace(scale.name(), scale.value()).second) return false;
  return condition.rate() >= 0 && condition.cost_ns() >= 0 &&
         (!condition.has_slowed() || Take(condition.slowed(), out.condition.slowed.emplace()));
}

void Put(const model::Trigger& trigger, schema::Trigger& out) {
  if (trigger.fault) Put(*trigger.fault, *out.mutable_fault());
  out.set_event(trigger.event);
  out.set_program(trigger.program);
  out.set_instance(trigger.instance);
  out.set_length_ns(trigger.length_ns);
}

bool Take(const schema::Trigger& stored, model::Trigger& out) {
  out.event = stored.event();
  out.program = stored.program();
  out.instance = stored.instance();
  out.length_ns = stored.length_ns();
  return !stored.has_fault() || Take(stored.fault(), out.fault.emplace());
}

bool Take(uint32_t stored, model::TrialRole& out) {
  if (stored < 1 || stored > static_cast<uint32_t>(model::TrialRole::kLogWatch)) return false;
  out = static_cast<model::TrialRole>(stored);
  return true;
}

void Put(const std::vector<model::LogLine>& log, LogLines& out) {
  for (const model::LogLine& line : log) {
    schema::LogLine& stored = *out.Add();
    stored.set_text(line.text);
    stored.set_per_second(line.per_second);
  }
}

void Take(const LogLines& stored, std::vector<model::LogLine>& out) {
  for (const schema::LogLine& line : stored) out.push_back({.text = line.text(), .per_second = line.per_second()});
}

}  // namespace csnake::store
