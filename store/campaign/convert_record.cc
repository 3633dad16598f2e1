// Records of soak trials to and from the schema.
#include <algorithm>
#include <cmath>

#include "store/campaign/convert.h"
#include "store/campaign/internal/convert_plan.h"
#include "store/campaign/internal/convert_window.h"
#include "store/upgrade/trials.h"

namespace csnake::store {
namespace {

using store::Put;
using store::Take;

void Put(const model::TrialLook& look, schema::Look& out) {
  out.set_length_ns(look.length_ns);
  if (look.health) out.set_health(*look.health);
  out.set_missing(look.missing);
  out.set_held(look.held);
  out.set_cpu_ns(look.cpu_ns);
  out.set_longest_wait_ns(look.longest_wait_ns);
  out.set_machine_busy_ns(look.machine_busy_ns);
  out.set_unready(look.unready);
  out.set_cost_ns(look.cost_ns);
  out.set_paid(look.paid);
  out.set_reports(look.reports);
  out.set_server_restarts(look.server_restarts);
  out.set_complaints(look.complaints);
  out.set_folder_bytes(look.folder_bytes);
  out.set_load_restarted(look.load_restarted);
  for (const std::optional<double>& one : look.headroom) out.add_headroom(one.value_or(NAN));
}

bool Take(const schema::Look& stored, model::TrialLook& out) {
  out = {.length_ns = stored.length_ns(),
         .health = stored.has_health() ? std::optional(stored.health()) : std::nullopt,
         .missing = stored.missing(),
         .held = stored.held(),
         .cpu_ns = stored.cpu_ns(),
         .longest_wait_ns = stored.longest_wait_ns(),
         .machine_busy_ns = stored.machine_busy_ns(),
         .unready = stored.unready(),
         .cost_ns = stored.cost_ns(),
         .paid = stored.paid(),
         .reports = stored.reports(),
         .load_restarted = stored.load_restarted(),
         .server_restarts = stored.server_restarts(),
         .complaints = stored.complaints(),
         .folder_bytes = stored.folder_bytes()};
  for (const double one : stored.headroom())
    out.headroom.push_back(std::isnan(one) ? std::nullopt : std::optional(one));
  return out.length_ns >= 0;
}

void Put(const model::Series& series, schema::Series& out) {
  Put(series.fault, *out.mutable_fault());
  out.set_role(model::EncodeRole(series.role));
  if (std::ranges::any_of(series.counts, [](uint64_t count) { return count > 0; }))
    out.mutable_counts()->Add(series.counts.begin(), series.counts.end());
  out.mutable_time_us()->Add(series.time_us.begin(), series.time_us.end());
  out.set_in_health(series.in_health);
  out.set_ordinary(series.ordinary);
}

bool Take(const schema::Series& stored, size_t looks, model::Series& out) {
  const auto role = model::DecodeRole(stored.role());
  out.role = role.value_or(model::Role{});
  out.counts.assign(stored.counts().begin(), stored.counts().end());
  if (out.counts.empty()) out.counts.resize(looks);
  out.time_us.assign(stored.time_us().begin(), stored.time_us().end());
  out.in_health = stored.in_health();
  out.ordinary = stored.ordinary();
  return role && Take(stored.fault(), out.fault) && out.counts.size() == looks &&
         (out.time_us.empty() || out.time_us.size() == looks);
}

void Put(const model::MarginSeries& series, schema::MarginSeries& out) {
  Put(series.fault, *out.mutable_fault());
  out.mutable_least()->Add(series.least.begin(), series.least.end());
  out.mutable_most()->Add(series.most.begin(), series.most.end());
  out.set_is_wait(series.is_wait);
}

bool Take(const schema::MarginSeries& stored, size_t looks, model::MarginSeries& out) {
  out.least.assign(stored.least().begin(), stored.least().end());
  out.most.assign(stored.most().begin(), stored.most().end());
  out.is_wait = stored.is_wait();
  return Take(stored.fault(), out.fault) && out.least.size() == looks && out.most.size() == looks;
}

void Put(const model::CallCount& call, schema::CallCount& out) {
  Put(call.fault, *out.mutable_fault());
  out.set_caller(call.callers[0].value);
  out.set_second_caller(call.callers[1].value);
  out.set_before(call.before);
  out.set_after(call.after);
}

bool Take(const schema::CallCount& stored, model::CallCount& out) {
  out.callers = {{{stored.caller()}, {stored.second_caller()}}};
  out.before = stored.before();
  out.after = stored.after();
  return Take(stored.fault(), out.fault);
}

void Put(const model::ServerLog& log, schema::TrialRecord::ServerLog& out) {
  out.set_name(log.name);
  out.set_text(log.text);
  out.mutable_roles()->Assign(log.roles.begin(), log.roles.end());
}

void Put(const model::FaultSpan& span, schema::TrialRecord::FaultSpan& out) {
  out.set_kind(span.kind);
  out.mutable_victims()->Assign(span.victims.begin(), span.victims.end());
  out.set_begin(span.begin);
  out.set_end(span.end);
}

void Put(const model::TrialPlan& plan, schema::TrialRecord& out) {
  Put(plan.setup, *out.mutable_setup());
  Put(plan.trigger, *out.mutable_trigger());
  out.set_role(static_cast<uint32_t>(plan.role));
  Put(plan.knocked_out, *out.mutable_knocked_out());
  out.set_repeat(plan.repeat);
}

bool Take(const schema::TrialRecord& stored, model::TrialPlan& out) {
  out.repeat = stored.repeat();
  return Take(stored.setup(), out.setup) && Take(stored.trigger(), out.trigger) && Take(stored.role(), out.role) &&
         Take(stored.knocked_out(), out.knocked_out);
}

bool TakeCourse(const schema::TrialRecord& stored, model::TrialRecord& out) {
  for (const schema::Look& look : stored.looks())
    if (!Take(look, out.looks.emplace_back())) return false;
  for (const schema::Series& series : stored.series())
    if (!Take(series, out.looks.size(), out.series.emplace_back())) return false;
  for (const schema::MarginSeries& series : stored.margins())
    if (!Take(series, out.looks.size(), out.margins.emplace_back())) return false;
  for (const schema::CallCount& call : stored.calls())
    if (!Take(call, out.calls.emplace_back())) return false;
  out.trigger_begin = stored.trigger_begin();
  out.trigger_end = stored.trigger_end();
  if (stored.has_released()) out.released = stored.released();
  const size_t released = out.released.value_or(out.trigger_end);
  return out.trigger_begin <= out.trigger_end && out.trigger_end <= released && released <= out.looks.size();
}

}  // namespace

std::string EncodeTrialRecord(const model::TrialRecord& record) {
  schema::TrialRecord out;
  Put(record.plan, out);
  out.set_fresh(record.fresh);
  out.set_made_ns(record.made_ns);
  for (const model::TrialLook& look : record.looks) Put(look, *out.add_looks());
  out.set_trigger_begin(record.trigger_begin);
  out.set_trigger_end(record.trigger_end);
  if (record.released) out.set_released(*record.released);
  for (const model::Series& series : record.series) Put(series, *out.add_series());
  for (const model::MarginSeries& series : record.margins) Put(series, *out.add_margins());
  out.set_healthy_ns(record.healthy_ns);
  if (record.healthy_health) out.set_healthy_health(*record.healthy_health);
  out.mutable_struck()->Assign(record.struck.begin(), record.struck.end());
  if (record.effect) out.set_effect(*record.effect);
  out.set_fixed_length(record.fixed_length);
  out.set_has_page_cache(record.has_page_cache);
  out.set_verify_failed(record.verified.failed);
  out.set_verify_note(record.verified.note);
  out.set_spoiled(record.spoiled);
  out.set_control_of(record.plan.control_of);
  out.set_is_required(record.plan.is_required);
  Put(record.window, *out.mutable_window());
  if (record.usual_dips != model::Dips()) Put(record.usual_dips, *out.mutable_usual_dips());
  out.set_health_deviation(record.health_deviation);
  out.set_absent_share(record.absent_share);
  out.set_taken_away(record.taken_away);
  out.set_unready(record.unready);
  out.set_rate_today(record.rate_today);
  out.set_processors(record.processors);
  out.set_not_made(record.not_made);
  out.set_missing(record.missing);
  out.set_ending(record.ending);
  out.set_ended_well(record.ended_well);
  out.set_before_ns(record.before_ns);
  for (const model::CallCount& call : record.calls) Put(call, *out.add_calls());
  Put(record.log, *out.mutable_log());
  out.set_output(record.output);
  for (const model::ServerLog& log : record.logs) Put(log, *out.add_logs());
  for (const model::FaultSpan& span : record.faults) Put(span, *out.add_faults());
  out.set_health_is_whole(record.health_is_whole);
  for (const std::string& remark : record.remarks) out.add_remarks(remark);
  out.set_unfinished(record.unfinished);
  out.set_lacks_process(record.lacks_process);
  out.set_shared(record.shared);
  out.set_clock(static_cast<uint32_t>(record.plan.clock));
  out.set_real_ns(record.real_ns);
  out.set_needs_real_time(record.needs_real_time);
  return out.SerializeAsString();
}

model::Result<model::TrialRecord> DecodeTrialRecord(std::string_view bytes, std::string_view what) {
  schema::TrialRecord stored;
  model::TrialRecord record;
  if (!stored.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) return Corrupt(what);
  Upgrade(stored);
  if (!Take(stored, record.plan) || !Take(stored.clock(), record.plan.clock) || !TakeCourse(stored, record) ||
      !Take(stored.window(), record.window) ||
      (stored.has_usual_dips() && !Take(stored.usual_dips(), record.usual_dips)))
    return Corrupt(what);
  record.fresh = stored.fresh();
  record.made_ns = stored.made_ns();
  record.healthy_ns = stored.healthy_ns();
  if (stored.has_healthy_health()) record.healthy_health = stored.healthy_health();
  record.struck.assign(stored.struck().begin(), stored.struck().end());
  if (stored.has_effect()) record.effect = stored.effect();
  record.fixed_length = stored.fixed_length();
  record.has_page_cache = stored.has_page_cache();
  record.verified = {stored.verify_failed(), stored.verify_note()};
  record.spoiled = stored.spoiled();
  record.plan.control_of = stored.control_of();
  record.plan.is_required = stored.is_required();
  record.health_deviation = stored.health_deviation();
  record.absent_share = stored.absent_share();
  record.taken_away = stored.taken_away();
  record.unready = stored.unready();
  record.rate_today = stored.rate_today();
  record.processors = stored.processors();
  record.not_made = stored.not_made();
  record.missing = stored.missing();
  record.ending = stored.ending();
  record.ended_well = stored.ended_well();
  record.before_ns = stored.before_ns();
  Take(stored.log(), record.log);
  record.output = stored.output();
  for (const auto& log : stored.logs())
    record.logs.push_back({log.name(), log.text(), {log.roles().begin(), log.roles().end()}});
  for (const auto& span : stored.faults())
    record.faults.push_back({span.kind(), {span.victims().begin(), span.victims().end()}, span.begin(), span.end()});
  record.health_is_whole = stored.health_is_whole();
  record.remarks.assign(stored.remarks().begin(), stored.remarks().end());
  record.unfinished = stored.unfinished();
  record.lacks_process = stored.lacks_process();
  record.shared = stored.shared();
  record.real_ns = stored.real_ns();
  record.needs_real_time = stored.needs_real_time();
  return record;
}

}  // namespace csnake::store
