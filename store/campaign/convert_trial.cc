// Soak trials to and from the schema.
#include "store/campaign/convert.h"
#include "store/campaign/internal/convert_plan.h"
#include "store/upgrade/trials.h"

namespace csnake::store {

static void Copy(Copying& io, model::RateLine& value, schema::RateLine& stored) {
  CSNAKE_FIELD(fault);
  CSNAKE_FIELD(per_second);
  CSNAKE_FIELD(usual_low);
  CSNAKE_FIELD(usual_high);
}

static void Copy(Copying& io, model::Course& value, schema::Course& stored) {
  CSNAKE_FIELD(window_ns);
  CSNAKE_FIELD(trigger_begin);
  CSNAKE_FIELD(trigger_end);
  CSNAKE_FIELD(rates);
}

static void Copy(Copying& io, model::Rate& value, schema::Rate& stored) {
  CSNAKE_FIELD(fault);
  CSNAKE_FIELD(per_second);
  CSNAKE_FIELD(usual);
  CSNAKE_FIELD(more_time);
  CSNAKE_FIELD(callers);
  CSNAKE_FIELD(reversed);
}

static void Copy(Copying& io, model::HealthChange& value, schema::HealthChange& stored) {
  CSNAKE_FIELD(before);
  CSNAKE_FIELD(after);
  CSNAKE_FIELD(back);
}

static void Copy(Copying& io, model::Margin& value, schema::Margin& stored) {
  CSNAKE_FIELD(fault);
  CSNAKE_FIELD(at_rest);
  CSNAKE_FIELD(under_trigger);
  CSNAKE_FIELD(fires_after_ns);
  CSNAKE_FIELD(wait_ns);
}

static void Copy(Copying& io, model::ExtraWork& value, schema::ExtraWork& stored) {
  CSNAKE_FIELD(fault);
  CSNAKE_FIELD(iterations);
  CSNAKE_FIELD(usual);
  CSNAKE_FIELD(each_ns);
}

static void Copy(Copying& io, model::Borne& value, schema::Borne& stored) {
  CSNAKE_FIELD(load);
  CSNAKE_FIELD(cost_ns);
  CSNAKE_FIELD(today_ns);
  CSNAKE_FIELD(bound);
  CSNAKE_FIELD(processors);
  CSNAKE_FIELD(rate_today);
  CSNAKE_FIELD(reports);
  io.Require(value.bound <= model::Bound::kNone);
}

static void Copy(Copying& io, model::Trial& value, schema::Trial& stored) {
  CSNAKE_FIELD(setup);
  CSNAKE_FIELD(trigger);
  CSNAKE_FIELD(repeat);
  CSNAKE_FIELD(fresh);
  CSNAKE_FIELD(outcome);
  CSNAKE_FIELD(recovery_ns);
  CSNAKE_FIELD(watched_ns);
  CSNAKE_FIELD(persists);
  CSNAKE_FIELD(rose);
  CSNAKE_FIELD(course);
  CSNAKE_FIELD(note);
  CSNAKE_FIELD(stopped);
  CSNAKE_FIELD(log);
  CSNAKE_FIELD(role);
  CSNAKE_FIELD(knocked_out);
  CSNAKE_FIELD(failures);
  CSNAKE_FIELD(rates);
  CSNAKE_FIELD(health);
  CSNAKE_FIELD(settled);
  CSNAKE_FIELD(is_void);
  CSNAKE_FIELD(made_ns);
  CSNAKE_FIELD(output);
  CSNAKE_FIELD(margins);
  CSNAKE_FIELD(extra);
  CSNAKE_FIELD(borne);
  CSNAKE_FIELD(remarks);
  CSNAKE_FIELD(clock);
  CSNAKE_FIELD(simulated_ns);
  CSNAKE_FIELD(real_ns);
  CSNAKE_FIELD(unavailable_ns);
  CSNAKE_FIELD(back_ns);
  CSNAKE_FIELD(hides_work);
  CSNAKE_FIELD(struck);
  CSNAKE_FIELD(effect);
  CSNAKE_FIELD(fixed_length);
  CSNAKE_FIELD(window);
  CSNAKE_FIELD(is_slow);
  CSNAKE_FIELD(dips);
  CSNAKE_FIELD(caveat);
  CSNAKE_FIELD(stress);
  CSNAKE_FIELD(grows);
  CSNAKE_FIELD(unready);
  CSNAKE_FIELD(has_page_cache);
  CSNAKE_FIELD(own_clocks);
  CSNAKE_FIELD_AS(verify_failed, value.verified.failed);
  CSNAKE_FIELD_AS(verify_note, value.verified.note);
  io.Require(ToName(value.outcome) != "unknown" && IsKnown(value.role, value.clock) &&
             value.caveat <= model::Caveat::kNoSuchProcess);
}

std::string EncodeTrial(const model::Trial& trial) { return ToMessage<schema::Trial>(trial).SerializeAsString(); }

model::Result<model::Trial> DecodeTrial(std::string_view bytes, std::string_view what) {
  schema::Trial stored;
  if (!stored.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) return Corrupt(what);
  Upgrade(stored);
  auto trial = FromMessage<model::Trial>(stored);
  if (!trial) return Corrupt(what);
  return *std::move(trial);
}

}  // namespace csnake::store
