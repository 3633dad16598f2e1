// Soak trials to and from the schema.
#include "store/campaign/convert.h"
#include "store/campaign/internal/convert_plan.h"
#include "store/campaign/internal/convert_window.h"
#include "store/upgrade/trials.h"

namespace csnake::store {
namespace {

using store::Put;
using store::Take;

void Put(const model::Course& course, schema::Course& out) {
  out.set_window_ns(course.window_ns);
  out.set_trigger_begin(course.trigger_begin);
  out.set_trigger_end(course.trigger_end);
  for (const model::RateLine& line : course.rates) {
    schema::RateLine& rate = *out.add_rates();
    if (line.fault) Put(*line.fault, *rate.mutable_fault());
    rate.mutable_per_second()->Add(line.per_second.begin(), line.per_second.end());
    rate.set_usual_low(line.usual_low);
    rate.set_usual_high(line.usual_high);
  }
}

bool Take(const schema::Course& stored, model::Course& out) {
  out.window_ns = stored.window_ns();
  out.trigger_begin = stored.trigger_begin();
  out.trigger_end = stored.trigger_end();
  for (const schema::RateLine& rate : stored.rates()) {
    model::RateLine& line = out.rates.emplace_back();
    if (rate.has_fault() && !Take(rate.fault(), line.fault.emplace())) return false;
    line.per_second.assign(rate.per_second().begin(), rate.per_second().end());
    line.usual_low = rate.usual_low();
    line.usual_high = rate.usual_high();
  }
  return true;
}

void Put(const model::Rate& rate, schema::Rate& out) {
  Put(rate.fault, *out.mutable_fault());
  out.set_per_second(rate.per_second);
  out.set_usual(rate.usual);
  out.set_more_time(rate.more_time);
  out.set_reversed(rate.reversed);
  for (const model::FunctionId caller : rate.callers) out.add_callers(caller.value);
}

bool Take(const schema::Rate& stored, model::Rate& out) {
  out.per_second = stored.per_second();
  out.usual = stored.usual();
  out.more_time = stored.more_time();
  out.reversed = stored.reversed();
  for (const uint64_t caller : stored.callers()) out.callers.push_back({caller});
  return Take(stored.fault(), out.fault);
}

void PutHeadroom(const model::Trial& trial, schema::Trial& out) {
  for (const model::Margin& margin : trial.margins) {
    schema::Margin& stored = *out.add_margins();
    Put(margin.fault, *stored.mutable_fault());
    stored.set_at_rest(margin.at_rest);
    stored.set_under_trigger(margin.under_trigger);
    stored.set_fires_after_ns(margin.fires_after_ns);
    stored.set_wait_ns(margin.wait_ns);
  }
  for (const model::ExtraWork& work : trial.extra) {
    schema::ExtraWork& stored = *out.add_extra();
    Put(work.fault, *stored.mutable_fault());
    stored.set_iterations(work.iterations);
    stored.set_usual(work.usual);
    stored.set_each_ns(work.each_ns);
  }
  if (!trial.borne) return;
  schema::Borne& borne = *out.mutable_borne();
  borne.set_load(trial.borne->load);
  borne.set_cost_ns(trial.borne->cost_ns);
  borne.set_today_ns(trial.borne->today_ns);
  borne.set_bound(static_cast<uint32_t>(trial.borne->bound));
  borne.set_processors(trial.borne->processors);
  borne.set_rate_today(trial.borne->rate_today);
  borne.set_reports(trial.borne->reports);
}

bool TakeHeadroom(const schema::Trial& stored, model::Trial& out) {
  for (const schema::Margin& margin : stored.margins()) {
    out.margins.push_back({{}, margin.at_rest(), margin.under_trigger(), margin.fires_after_ns(), margin.wait_ns()});
    if (!Take(margin.fault(), out.margins.back().fault)) return false;
  }
  for (const schema::ExtraWork& work : stored.extra()) {
    out.extra.push_back({{}, work.iterations(), work.usual(), work.each_ns()});
    if (!Take(work.fault(), out.extra.back().fault)) return false;
  }
  if (!stored.has_borne()) return true;
  const schema::Borne& borne = stored.borne();
  if (borne.bound() > static_cast<uint32_t>(model::Bound::kNone)) return false;
  out.borne = {borne.load(),       borne.cost_ns(),    borne.today_ns(), static_cast<model::Bound>(borne.bound()),
               borne.processors(), borne.rate_today(), borne.reports()};
  return true;
}

void PutJudgement(const model::Trial& trial, schema::Trial& out) {
  out.set_role(static_cast<uint32_t>(trial.role));
  Put(trial.knocked_out, *out.mutable_knocked_out());
  Put(trial.failures, *out.mutable_failures());
  for (const model::Rate& rate : trial.rates) Put(rate, *out.add_rates());
  if (trial.health) {
    out.mutable_health()->set_before(trial.health->before);
    out.mutable_health()->set_after(trial.health->after);
    out.mutable_health()->set_back(trial.health->back);
  }
  out.set_settled(trial.settled);
  out.set_is_void(trial.is_void);
  out.set_made_ns(trial.made_ns);
  out.set_output(trial.output);
  for (const std::string& remark : trial.remarks) out.add_remarks(remark);
  out.set_clock(static_cast<uint32_t>(trial.clock));
  out.set_simulated_ns(trial.simulated_ns);
  out.set_real_ns(trial.real_ns);
  if (trial.unavailable_ns) out.set_unavailable_ns(*trial.unavailable_ns);
  if (trial.back_ns) out.set_back_ns(*trial.back_ns);
  out.mutable_struck()->Assign(trial.struck.begin(), trial.struck.end());
  if (trial.effect) out.set_effect(*trial.effect);
  out.set_fixed_length(trial.fixed_length);
  out.set_has_page_cache(trial.has_page_cache);
  out.set_verify_failed(trial.verified.failed);
  out.set_verify_note(trial.verified.note);
  out.set_hides_work(trial.hides_work);
}

void PutWindow(const model::Trial& trial, schema::Trial& out) {
  Put(trial.window, *out.mutable_window());
  if (trial.dips) Put(*trial.dips, *out.mutable_dips());
  out.set_is_slow(trial.is_slow);
  out.set_caveat(static_cast<uint32_t>(trial.caveat));
  out.set_stress(trial.stress);
  out.set_grows(trial.grows);
  out.set_unready(trial.unready);
}

bool TakeWindow(const schema::Trial& stored, model::Trial& out) {
  if (stored.caveat() > static_cast<uint32_t>(model::Caveat::kNoSuchProcess)) return false;
  out.is_slow = stored.is_slow();
  out.caveat = static_cast<model::Caveat>(stored.caveat());
  out.stress = stored.stress();
  out.grows = stored.grows();
  out.unready = stored.unready();
  return Take(stored.window(), out.window) && (!stored.has_dips() || Take(stored.dips(), out.dips.emplace()));
}

bool TakeJudgement(const schema::Trial& stored, model::Trial& out) {
  for (const schema::Rate& rate : stored.rates())
    if (!Take(rate, out.rates.emplace_back())) return false;
  if (stored.has_health()) out.health = {stored.health().before(), stored.health().after(), stored.health().back()};
  out.settled = stored.settled();
  out.is_void = stored.is_void();
  out.made_ns = stored.made_ns();
  out.output = stored.output();
  out.remarks.assign(stored.remarks().begin(), stored.remarks().end());
  out.simulated_ns = stored.simulated_ns();
  out.real_ns = stored.real_ns();
  if (stored.has_unavailable_ns()) out.unavailable_ns = stored.unavailable_ns();
  if (stored.has_back_ns()) out.back_ns = stored.back_ns();
  out.struck.assign(stored.struck().begin(), stored.struck().end());
  if (stored.has_effect()) out.effect = stored.effect();
  out.fixed_length = stored.fixed_length();
  out.has_page_cache = stored.has_page_cache();
  out.verified = {stored.verify_failed(), stored.verify_note()};
  out.hides_work = stored.hides_work();
  return Take(stored.role(), out.role) && Take(stored.clock(), out.clock) &&
         Take(stored.knocked_out(), out.knocked_out) && Take(stored.failures(), out.failures);
}

bool Take(const schema::Trial& stored, model::Trial& out) {
  out.repeat = stored.repeat();
  out.fresh = stored.fresh();
  out.outcome = static_cast<model::Outcome>(stored.outcome());
  out.recovery_ns = stored.recovery_ns();
  out.watched_ns = stored.watched_ns();
  out.note = stored.note();
  Take(stored.log(), out.log);
  return stored.outcome() < 256 && ToName(out.outcome) != "unknown" && Take(stored.setup(), out.setup) &&
         Take(stored.trigger(), out.trigger) && Take(stored.persists(), out.persists) &&
         Take(stored.rose(), out.rose) && Take(stored.stopped(), out.stopped) && Take(stored.course(), out.course) &&
         TakeJudgement(stored, out) && TakeHeadroom(stored, out) && TakeWindow(stored, out);
}

}  // namespace

std::string EncodeTrial(const model::Trial& trial) {
  schema::Trial out;
  Put(trial.setup, *out.mutable_setup());
  Put(trial.trigger, *out.mutable_trigger());
  out.set_repeat(trial.repeat);
  out.set_fresh(trial.fresh);
  out.set_outcome(static_cast<uint32_t>(trial.outcome));
  out.set_recovery_ns(trial.recovery_ns);
  out.set_watched_ns(trial.watched_ns);
  Put(trial.persists, *out.mutable_persists());
  Put(trial.rose, *out.mutable_rose());
  Put(trial.stopped, *out.mutable_stopped());
  Put(trial.course, *out.mutable_course());
  out.set_note(trial.note);
  Put(trial.log, *out.mutable_log());
  PutJudgement(trial, out);
  PutHeadroom(trial, out);
  PutWindow(trial, out);
  return out.SerializeAsString();
}

model::Result<model::Trial> DecodeTrial(std::string_view bytes, std::string_view what) {
  schema::Trial stored;
  model::Trial trial;
  if (!stored.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) return Corrupt(what);
  Upgrade(stored);
  if (!Take(stored, trial)) return Corrupt(what);
  return trial;
}

}  // namespace csnake::store
