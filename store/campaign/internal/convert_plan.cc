#include "store/campaign/internal/convert_plan.h"

#include <algorithm>
#include <ranges>

namespace csnake::store {

void Copy(Copying& io, model::Fault& value, schema::Fault& stored) {
  CSNAKE_FIELD(site);
  CSNAKE_FIELD(kind);
  CSNAKE_FIELD(value);
  io.Require(model::ToName(value.kind) != "unknown");
}

static void Copy(Copying& io, model::LoweredLimit& value, schema::HeldTest::Limit& stored) {
  CSNAKE_FIELD(check);
  CSNAKE_FIELD(comparison);
  CSNAKE_FIELD(usual_headroom);
  CSNAKE_FIELD(headroom);
  io.Require(value.headroom > 0);
}

static void Copy(Copying& io, model::HeldTest& value, schema::HeldTest& stored) {
  CSNAKE_FIELD(test);
  CSNAKE_FIELD(loop);
  CSNAKE_FIELD(iterations);
  CSNAKE_FIELD(has_own_network);
  CSNAKE_FIELD(limit);
  io.Require(value.iterations > 0);
}

static void Copy(Copying& io, model::Condition& value, schema::Condition& stored) {
  CSNAKE_FIELD(rate);
  CSNAKE_FIELD(slowed);
  CSNAKE_FIELD(slowed_in);
  CSNAKE_FIELD(cost_ns);
  CSNAKE_FIELD(recovery_ns);
  CSNAKE_FIELD(scales);
  io.Require(value.rate >= 0 && value.cost_ns >= 0);
  for (const int64_t level : value.scales | std::views::values) io.Require(level >= 1);
}

void Copy(Copying& io, model::SoakSetup& value, schema::SoakSetup& stored) {
  CSNAKE_FIELD(name);
  CSNAKE_FIELD(settings);
  CSNAKE_FIELD(condition);
  CSNAKE_FIELD(held);
}

void Copy(Copying& io, model::Trigger& value, schema::Trigger& stored) {
  CSNAKE_FIELD(fault);
  CSNAKE_FIELD(event);
  CSNAKE_FIELD(program);
  CSNAKE_FIELD(instance);
  CSNAKE_FIELD(length_ns);
}

void Copy(Copying& io, model::LogLine& value, schema::LogLine& stored) {
  CSNAKE_FIELD(text);
  CSNAKE_FIELD(per_second);
}

void Copy(Copying& io, model::Window& value, schema::Window& stored) {
  CSNAKE_FIELD(calm_ns);
  CSNAKE_FIELD(patience_ns);
  CSNAKE_FIELD(horizon_ns);
  CSNAKE_FIELD(is_brief);
  io.Require(std::min({value.calm_ns, value.patience_ns, value.horizon_ns}) >= 0);
}

void Copy(Copying& io, model::OwnClocks& value, schema::OwnClocks& stored) {
  CSNAKE_FIELD(suspects);
  CSNAKE_FIELD(is_unchecked);
  CSNAKE_FIELD(difference);
}

static void Copy(Copying& io, model::Dips::Losses& losses, google::protobuf::RepeatedField<double>& stored) {
  if (io.writes) return stored.Assign(losses.begin(), losses.end());
  io.Require(stored.size() == model::kDipScales);
  if (io.is_sound) std::ranges::copy(stored, losses.begin());
}

void Copy(Copying& io, model::Dips& value, schema::Dips& stored) {
  CSNAKE_FIELD(health);
  CSNAKE_FIELD(signals);
}

}  // namespace csnake::store
