#include "campaign/slurm/work.h"

#include <nlohmann/json.hpp>
#include <stdexcept>
#include <utility>

#include "store/campaign/convert.h"

// What the store has bytes for travels in these.
namespace csnake::model {

using nlohmann::json;

template <typename T>
static T Decoded(Result<T> value) {
  if (!value) throw std::runtime_error(value.error().message);
  return *std::move(value);
}

static void to_json(json& out, const Run& run) { out = store::EncodeRun(run); }
static void from_json(const json& in, Run& run) { run = Decoded(store::DecodeRun(in.get<std::string>(), "its run")); }
static void to_json(json& out, const TrialRecord& record) { out = store::EncodeTrialRecord(record); }
static void from_json(const json& in, TrialRecord& record) {
  record = Decoded(store::DecodeTrialRecord(in.get<std::string>(), "its trial"));
}
static void to_json(json& out, const TrialPlan& plan) { out = TrialRecord{.plan = plan}; }
static void from_json(const json& in, TrialPlan& plan) { plan = in.get<TrialRecord>().plan; }
static void to_json(json& out, const SoakSetup& setup) { out = TrialPlan{.setup = setup}; }
static void from_json(const json& in, SoakSetup& setup) { setup = in.get<TrialPlan>().setup; }
static void to_json(json& out, const Trigger& trigger) { out = TrialPlan{.setup = {}, .trigger = trigger}; }
static void from_json(const json& in, Trigger& trigger) { trigger = in.get<TrialPlan>().trigger; }

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(SiteId, value)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Fault, site, kind, value)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ServerId, main_loop, number)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Dose, first_hit, hits, delay_ns, total_ns, server)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Error, code, message)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Dips, health, signals)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Obstacles, unseen, no_relay)

}  // namespace csnake::model

namespace csnake::store {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Workload, name, adapter, binary, excluded, arguments, environment, directory, cpus)

}  // namespace csnake::store

namespace csnake::runner {

// A field that is added to a request does not compile until it is sent too.
static void to_json(nlohmann::json& out, const RunRequest& request) {
  const auto& [target, fault, dose, repeat, body, timeout_ns, old_wrappers, records, clock, tries_both,
               real_timeout_ns] = request;
  out = std::tuple(fault.has_value(), fault.value_or(model::Fault()), dose, repeat, body, timeout_ns, old_wrappers,
                   records, clock, tries_both, real_timeout_ns);
}

static void from_json(const nlohmann::json& in, RunRequest& request) {
  auto& [target, fault, dose, repeat, body, timeout_ns, old_wrappers, records, clock, tries_both, real_timeout_ns] =
      request;
  const auto fields = in.get<
      std::tuple<bool, model::Fault, model::Dose, int, Body, int64_t, bool, bool, model::Clock, bool, int64_t>>();
  std::tie(std::ignore, std::ignore, dose, repeat, body, timeout_ns, old_wrappers, records, clock, tries_both,
           real_timeout_ns) = fields;
  if (std::get<0>(fields)) fault = std::get<1>(fields);
}

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Target, workload, arguments, cpus, entry)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RunOutcome, run, modules, output, wall_ns, lost_program, misbehaviour, left_out,
                                   needs_real_time)

}  // namespace csnake::runner

namespace csnake::soak {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Healthy::Totals, length_ns, health, health_values, counts, health_squares)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Background, rates, health, dips, failures)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Healthy::Known, totals, ordinary, backgrounds)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Healthy::Rest, setup, totals, is_first, clock)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Reached, trigger, count, roles, process, of_load)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Survey, reached, notes, clock, speed, needs_real_time, obstacles)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Usage, cpu_ns, wall_ns)

}  // namespace csnake::soak

namespace csnake::slurm {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RunWork, target, request)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(TrialWork, plan, is_survey, modules, known, has_neighbours)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(TrialAnswer, survey, record, usage, rests, modules)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(LookWork, programs)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(LookAnswer, node, processors, missing)

namespace {

using nlohmann::json;

// MessagePack, because its texts may have any bytes.
template <typename Variant>
std::string BytesOf(const Variant& value) {
  std::string bytes;
  json::to_msgpack(json::array({value.index(), std::visit([](const auto& one) { return json(one); }, value)}), bytes);
  return bytes;
}

template <typename... Kinds>
model::Result<void> Read(std::string_view bytes, std::variant<Kinds...>& value) {
  try {
    const json both = json::from_msgpack(bytes);
    const auto wanted = both.at(0).get<size_t>();
    if (wanted >= sizeof...(Kinds)) throw std::runtime_error("its kind is unknown");
    size_t index = 0;
    ((index++ == wanted ? void(value = both.at(1).get<Kinds>()) : void()), ...);
    return {};
  } catch (const std::exception& error) {
    return model::Fail(model::Code::kCorrupt, std::string("a letter in the shared folder is damaged: ") + error.what());
  }
}

}  // namespace

std::string Encode(const Work& work) { return BytesOf(work); }

std::string Encode(const Answer& answer) { return BytesOf(answer); }

model::Result<Work> DecodeWork(std::string_view bytes) {
  Work work;
  if (auto good = Read(bytes, work); !good) return std::unexpected(good.error());
  return work;
}

Answer DecodeAnswer(std::string_view bytes) {
  Answer answer;
  if (auto good = Read(bytes, answer); !good) return good.error();
  return answer;
}

}  // namespace csnake::slurm
