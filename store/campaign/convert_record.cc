// Records of soak trials to and from the schema.
#include <algorithm>
#include <cmath>

#include "store/campaign/convert.h"
#include "store/campaign/internal/convert_plan.h"
#include "store/upgrade/trials.h"

namespace csnake::store {

static void Copy(Copying& io, std::optional<double>& headroom, double& stored) {
  if (io.writes)
    stored = headroom.value_or(NAN);
  else if (!std::isnan(stored))
    headroom = stored;
}

static void Copy(Copying& io, model::Role& role, std::string& stored) {
  if (io.writes) {
    stored = model::EncodeRole(role);
    return;
  }
  const auto decoded = model::DecodeRole(stored);
  io.Require(decoded.has_value());
  role = decoded.value_or(model::Role{});
}

static void Copy(Copying& io, model::TrialLook& value, schema::Look& stored) {
  CSNAKE_FIELD(length_ns);
  CSNAKE_FIELD(health);
  CSNAKE_FIELD(missing);
  CSNAKE_FIELD(held);
  CSNAKE_FIELD(cpu_ns);
  CSNAKE_FIELD(longest_wait_ns);
  CSNAKE_FIELD(machine_busy_ns);
  CSNAKE_FIELD(unready);
  CSNAKE_FIELD(cost_ns);
  CSNAKE_FIELD(paid);
  CSNAKE_FIELD(reports);
  CSNAKE_FIELD(load_restarted);
  CSNAKE_FIELD(headroom);
  CSNAKE_FIELD(server_restarts);
  CSNAKE_FIELD(complaints);
  CSNAKE_FIELD(folder_bytes);
  io.Require(value.length_ns >= 0);
}

static void Copy(Copying& io, model::Series& value, schema::Series& stored) {
  CSNAKE_FIELD(fault);
  CSNAKE_FIELD(role);
  CSNAKE_FIELD(time_us);
  CSNAKE_FIELD(in_health);
  CSNAKE_FIELD(ordinary);
  // Most series count nothing, so their zeros are not stored.
  if (!io.writes || std::ranges::any_of(value.counts, [](uint64_t count) { return count > 0; })) CSNAKE_FIELD(counts);
}

static void Copy(Copying& io, model::HeadroomSeries& value, schema::HeadroomSeries& stored) {
  CSNAKE_FIELD(fault);
  CSNAKE_FIELD(least);
  CSNAKE_FIELD(most);
  CSNAKE_FIELD(is_wait);
}

static void Copy(Copying& io, model::CallCount& value, schema::CallCount& stored) {
  CSNAKE_FIELD(fault);
  CSNAKE_FIELD_AS(caller, value.callers[0]);
  CSNAKE_FIELD_AS(second_caller, value.callers[1]);
  CSNAKE_FIELD(before);
  CSNAKE_FIELD(after);
}

static void Copy(Copying& io, model::ServerLog& value, schema::TrialRecord::ServerLog& stored) {
  CSNAKE_FIELD(name);
  CSNAKE_FIELD(text);
  CSNAKE_FIELD(roles);
}

static void Copy(Copying& io, model::FaultSpan& value, schema::TrialRecord::FaultSpan& stored) {
  CSNAKE_FIELD(kind);
  CSNAKE_FIELD(victims);
  CSNAKE_FIELD(begin);
  CSNAKE_FIELD(end);
}

// Every series has one value for each look.
static void CompleteCourse(Copying& io, model::TrialRecord& record) {
  const size_t looks = record.looks.size(), released = record.released.value_or(record.trigger_end);
  io.Require(record.trigger_begin <= record.trigger_end && record.trigger_end <= released && released <= looks);
  for (model::Series& series : record.series) {
    if (series.counts.empty()) series.counts.resize(looks);
    io.Require(series.counts.size() == looks && (series.time_us.empty() || series.time_us.size() == looks));
  }
  for (const model::HeadroomSeries& series : record.margins)
    io.Require(series.least.size() == looks && series.most.size() == looks);
}

static void Copy(Copying& io, model::TrialRecord& value, schema::TrialRecord& stored) {
  CSNAKE_FIELD_AS(setup, value.plan.setup);
  CSNAKE_FIELD_AS(trigger, value.plan.trigger);
  CSNAKE_FIELD_AS(role, value.plan.role);
  CSNAKE_FIELD_AS(knocked_out, value.plan.knocked_out);
  CSNAKE_FIELD_AS(repeat, value.plan.repeat);
  CSNAKE_FIELD_AS(clock, value.plan.clock);
  CSNAKE_FIELD_AS(control_of, value.plan.control_of);
  CSNAKE_FIELD_AS(is_required, value.plan.is_required);
  CSNAKE_FIELD(fresh);
  CSNAKE_FIELD(made_ns);
  CSNAKE_FIELD(looks);
  CSNAKE_FIELD(trigger_begin);
  CSNAKE_FIELD(trigger_end);
  CSNAKE_FIELD(released);
  CSNAKE_FIELD(series);
  CSNAKE_FIELD(healthy_ns);
  CSNAKE_FIELD(healthy_health);
  CSNAKE_FIELD(processors);
  CSNAKE_FIELD(not_made);
  CSNAKE_FIELD(missing);
  CSNAKE_FIELD(ending);
  CSNAKE_FIELD(ended_well);
  CSNAKE_FIELD(before_ns);
  CSNAKE_FIELD(calls);
  CSNAKE_FIELD(log);
  CSNAKE_FIELD(output);
  CSNAKE_FIELD(logs);
  CSNAKE_FIELD(margins);
  CSNAKE_FIELD(rate_today);
  CSNAKE_FIELD(health_is_whole);
  CSNAKE_FIELD(remarks);
  CSNAKE_FIELD(unfinished);
  CSNAKE_FIELD(shared);
  CSNAKE_FIELD(taken_away);
  CSNAKE_FIELD(real_ns);
  CSNAKE_FIELD(needs_real_time);
  CSNAKE_FIELD(struck);
  CSNAKE_FIELD(effect);
  CSNAKE_FIELD(fixed_length);
  CSNAKE_FIELD(spoiled);
  CSNAKE_FIELD(window);
  CSNAKE_FIELD(health_deviation);
  CSNAKE_FIELD(absent_share);
  CSNAKE_FIELD(faults);
  CSNAKE_FIELD(unready);
  CSNAKE_FIELD(has_page_cache);
  CSNAKE_FIELD(own_clocks);
  CSNAKE_FIELD_AS(verify_failed, value.verified.failed);
  CSNAKE_FIELD_AS(verify_note, value.verified.note);
  CSNAKE_FIELD(lacks_process);
  if (io.writes || stored.has_usual_dips()) CSNAKE_FIELD(usual_dips);
  io.Require(IsKnown(value.plan.role, value.plan.clock));
  if (!io.writes) CompleteCourse(io, value);
}

std::string EncodeTrialRecord(const model::TrialRecord& record) {
  return ToMessage<schema::TrialRecord>(record).SerializeAsString();
}

model::Result<model::TrialRecord> DecodeTrialRecord(std::string_view bytes, std::string_view what) {
  schema::TrialRecord stored;
  if (!stored.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) return Corrupt(what);
  Upgrade(stored);
  auto record = FromMessage<model::TrialRecord>(stored);
  if (!record) return Corrupt(what);
  return *std::move(record);
}

}  // namespace csnake::store
