#include "store/campaign/convert.h"

#include <google/protobuf/arena.h>

#include <algorithm>
#include <utility>

#include "schema.pb.h"
#include "store/campaign/internal/convert_fault.h"
#include "store/campaign/internal/fields.h"
#include "store/upgrade/campaign.h"

namespace csnake::store {
namespace {

using store::Put;
using store::Take;

constexpr uint32_t kVersion = 2;

void Put(const model::ObservationKey& key, const model::Observation& seen, schema::Observation& out) {
  out.set_site(key.site.value);
  out.set_value(key.value);
  out.set_parent_loop(key.parent_loop.value);
  out.set_caller0(key.callers[0].value);
  out.set_caller1(key.callers[1].value);
  out.set_count(seen.count);
  out.set_entries(seen.entries);
  out.set_timed(seen.timed);
  out.set_timed_ns(seen.timed_ns);
  out.set_least_ns(seen.least_ns);
  out.set_first_ns(seen.first_ns);
  out.set_last_ns(seen.last_ns);
  out.set_window_ns(seen.timeline.window_ns);
  const auto used = std::ranges::find_if(seen.timeline.counts.rbegin(), seen.timeline.counts.rend(),
                                         [](uint32_t count) { return count != 0; });
  for (auto at = seen.timeline.counts.begin(); at != used.base(); ++at) out.add_windows(*at);
  Put(seen.states, *out.mutable_states());
  out.set_states_dropped(seen.states_dropped);
  if (seen.after != model::SiteSet{})
    for (const uint64_t word : seen.after.bits) out.add_after(word);
}

model::ObservationKey KeyOf(const schema::Observation& stored) {
  return {model::SiteId{stored.site()},
          static_cast<uint8_t>(stored.value()),
          model::SiteId{stored.parent_loop()},
          {model::FunctionId{stored.caller0()}, model::FunctionId{stored.caller1()}}};
}

bool Take(const schema::Observation& stored, model::Observation& seen) {
  seen.states.clear();
  seen.after = {};
  seen.timeline = {};
  seen.count = stored.count();
  seen.entries = stored.entries();
  seen.timed = stored.timed();
  seen.timed_ns = stored.timed_ns();
  seen.least_ns = stored.least_ns();
  seen.first_ns = stored.first_ns();
  seen.last_ns = stored.last_ns();
  seen.timeline.window_ns = stored.window_ns();
  seen.states_dropped = stored.states_dropped();
  if (stored.windows_size() > model::Timeline::kWindows) return false;
  if (stored.after_size() != 0 && stored.after_size() != static_cast<int>(seen.after.bits.size())) return false;
  std::ranges::copy(stored.after(), seen.after.bits.begin());
  std::ranges::copy(stored.windows(), seen.timeline.counts.begin());
  return Take(stored.states(), seen.states);
}

void Put(const model::Injection& injection, schema::Injection& out) {
  out.set_hits(injection.hits);
  out.set_fired(injection.fired);
  out.set_first_ns(injection.first_ns);
  out.set_last_ns(injection.last_ns);
  out.set_slept_ns(injection.slept_ns);
  Put(injection.states, *out.mutable_states());
}

bool Take(const schema::Injection& stored, model::Injection& out) {
  out.hits = stored.hits();
  out.fired = stored.fired();
  out.first_ns = stored.first_ns();
  out.last_ns = stored.last_ns();
  out.slept_ns = stored.slept_ns();
  return Take(stored.states(), out.states);
}

void Put(const model::Headroom& headroom, schema::Headroom& out) {
  out.set_site(headroom.site.value);
  out.set_comparison(headroom.comparison);
  out.set_outcome(headroom.outcome);
  out.set_least(headroom.least);
}

void Put(const model::ServerTrace& trace, schema::ServerTrace& out) {
  store::Put(trace.id, *out.mutable_id());
  for (const model::SiteId site : trace.sites) out.add_sites(site.value);
  for (const model::SiteId site : trace.reached_first) out.add_reached_first(site.value);
}

model::ServerTrace Take(const schema::ServerTrace& stored) {
  model::ServerTrace trace{.id = store::Take(stored.id())};
  for (const uint64_t site : stored.sites()) trace.sites.push_back({site});
  for (const uint64_t site : stored.reached_first()) trace.reached_first.push_back({site});
  return trace;
}

// It replaces all of `run`. Observations whose key is there already keep their memory.
bool Take(const schema::Run& stored, model::Run& run) {
  auto earlier = std::exchange(run, {}).observations;
  run.observations = std::move(earlier);
  run.workload = stored.workload();
  if (stored.has_fault() && !Take(stored.fault(), run.fault.emplace())) return false;
  run.dose = Take(stored.dose());
  run.repeat = stored.repeat();
  run.ending = static_cast<model::Ending>(stored.ending());
  if (model::ToName(run.ending) == "unknown") return false;
  run.status = stored.status();
  run.body_ns = stored.body_ns();
  run.start_ns = stored.start_ns();
  run.processes = stored.processes();
  run.work_ns = stored.work_ns();
  if (!Take(stored.clock(), run.clock)) return false;
  auto at = run.observations.begin();
  for (const schema::Observation& observation : stored.observations()) {
    const model::ObservationKey key = KeyOf(observation);
    while (at != run.observations.end() && at->first < key) at = run.observations.erase(at);
    const bool is_next = at != run.observations.end() && at->first == key;
    if (!Take(observation, (is_next ? at++ : run.observations.try_emplace(at, key))->second)) return false;
  }
  run.observations.erase(at, run.observations.end());
  for (const auto& [name, count] : stored.losses()) run.losses.emplace(name, count);
  for (const schema::Headroom& one : stored.headroom())
    run.headroom.push_back({model::SiteId{one.site()}, one.comparison(), one.outcome(), one.least()});
  for (const schema::ServerTrace& one : stored.servers()) run.servers.push_back(Take(one));
  return Take(stored.injection(), run.injection);
}

bool Parse(google::protobuf::MessageLite& message, std::string_view bytes) {
  return message.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
}

}  // namespace

std::unexpected<model::Error> Corrupt(std::string_view what) {
  return model::Fail(model::Code::kCorrupt, "the campaign's record of " + std::string(what) +
                                                " cannot be read; start anew with `csnake run --fresh`");
}

std::string EncodeRun(const model::Run& run) {
  schema::Run out;
  out.set_workload(run.workload);
  if (run.fault) Put(*run.fault, *out.mutable_fault());
  Put(run.dose, *out.mutable_dose());
  out.set_repeat(run.repeat);
  out.set_ending(static_cast<uint32_t>(run.ending));
  out.set_status(run.status);
  out.set_body_ns(run.body_ns);
  out.set_start_ns(run.start_ns);
  out.set_processes(run.processes);
  out.set_work_ns(run.work_ns);
  out.set_clock(static_cast<uint32_t>(run.clock));
  for (const auto& [key, seen] : run.observations) Put(key, seen, *out.add_observations());
  Put(run.injection, *out.mutable_injection());
  for (const model::Headroom& one : run.headroom) Put(one, *out.add_headroom());
  for (const model::ServerTrace& one : run.servers) Put(one, *out.add_servers());
  for (const auto& [name, count] : run.losses) (*out.mutable_losses())[name] = count;
  return out.SerializeAsString();
}

model::Result<model::Run> DecodeRun(std::string_view bytes, std::string_view what) {
  google::protobuf::Arena arena;  // Thousands of small messages, freed at once.
  auto& stored = *google::protobuf::Arena::CreateMessage<schema::Run>(&arena);
  model::Run run;
  if (!Parse(stored, bytes) || !Take(stored, run)) return Corrupt(what);
  return run;
}

struct RunDecoder::Parts {
  google::protobuf::Arena arena;
  schema::Run* stored = google::protobuf::Arena::CreateMessage<schema::Run>(&arena);
  model::Run run;
};

RunDecoder::RunDecoder() : parts_(std::make_unique<Parts>()) {}
RunDecoder::~RunDecoder() = default;

const model::Run* RunDecoder::Decode(std::string_view bytes) {
  return Parse(*parts_->stored, bytes) && Take(*parts_->stored, parts_->run) ? &parts_->run : nullptr;
}

std::optional<RunHead> DecodeHead(std::string_view bytes) {
  schema::RunHead stored;
  if (!Parse(stored, bytes)) return std::nullopt;
  RunHead head{.dose = Take(stored.dose()),
               .repeat = stored.repeat(),
               .ending = static_cast<model::Ending>(stored.ending()),
               .status = stored.status(),
               .body_ns = stored.body_ns(),
               .fired = stored.injection().fired() > 0,
               .observed = !stored.last_observation().empty()};
  if (stored.has_fault() && !Take(stored.fault(), head.fault.emplace())) return std::nullopt;
  for (const auto& [name, count] : stored.losses()) head.losses.emplace(name, count);
  return model::ToName(head.ending) == "unknown" ? std::nullopt : std::optional(std::move(head));
}

static void Copy(Copying& io, Workload& value, schema::Workload& stored) {
  CSNAKE_FIELD(name);
  CSNAKE_FIELD(adapter);
  CSNAKE_FIELD(binary);
  CSNAKE_FIELD(excluded);
  CSNAKE_FIELD(arguments);
  CSNAKE_FIELD(environment);
  CSNAKE_FIELD(directory);
  CSNAKE_FIELD(cpus);
  CSNAKE_FIELD(exclusion);
  io.Require(value.exclusion <= Exclusion::kMisbehaves);
  if (!io.writes) value.cpus = std::max(1, value.cpus);
}

std::string EncodeWorkloads(const std::vector<Workload>& workloads) {
  schema::Workloads out;
  for (const Workload& workload : workloads) *out.add_workloads() = ToMessage<schema::Workload>(workload);
  return out.SerializeAsString();
}

model::Result<std::vector<Workload>> DecodeWorkloads(std::string_view bytes) {
  schema::Workloads stored;
  if (!Parse(stored, bytes)) return Corrupt("the workloads");
  for (schema::Workload& one : *stored.mutable_workloads()) Upgrade(one);
  auto workloads = FromMessage<std::vector<Workload>>(*stored.mutable_workloads());
  if (!workloads) return Corrupt("the workloads");
  return *std::move(workloads);
}

static void Copy(Copying& io, Binary& value, schema::Binary& stored) {
  CSNAKE_FIELD(path);
  CSNAKE_FIELD(build_id);
  CSNAKE_FIELD(catalogue_fingerprint);
  CSNAKE_FIELD(soaks_only);
}

static void Copy(Copying& io, Meta& value, schema::Meta& stored) {
  CSNAKE_FIELD(project);
  CSNAKE_FIELD(seed);
  CSNAKE_FIELD(created_s);
  CSNAKE_FIELD(config_hash);
  CSNAKE_FIELD(binaries);
  CSNAKE_FIELD(wall_ms);
  CSNAKE_FIELD(revision);
  stored.set_version(kVersion);
}

std::string EncodeMeta(const Meta& meta) { return ToMessage<schema::Meta>(meta).SerializeAsString(); }

model::Result<Meta> DecodeMeta(std::string_view bytes) {
  schema::Meta stored;
  if (!Parse(stored, bytes)) return Corrupt("its own origin");
  if (stored.version() != kVersion)
    return model::Fail(model::Code::kMismatch, "the campaign was written by another version of csnake (format " +
                                                   std::to_string(stored.version()) + ", this one reads " +
                                                   std::to_string(kVersion) +
                                                   "); start anew with `csnake run --fresh`");
  auto meta = FromMessage<Meta>(stored);
  if (!meta) return Corrupt("its own origin");
  return *std::move(meta);
}

}  // namespace csnake::store
