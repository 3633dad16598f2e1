#include "store/campaign/diagnoses.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "schema.pb.h"
#include "store/campaign/internal/convert_plan.h"

namespace csnake::store {

constexpr std::string_view kDiagnosesName = "diagnoses";

static void Copy(Copying& io, model::Frame& value, schema::Diagnosis::Frame& stored) {
  CSNAKE_FIELD(function);
  CSNAKE_FIELD(file);
  CSNAKE_FIELD(line);
  CSNAKE_FIELD(module);
  CSNAKE_FIELD(offset);
}

static void Copy(Copying& io, model::Step& value, schema::Diagnosis::Step& stored) {
  CSNAKE_FIELD(kind);
  CSNAKE_FIELD(node);
  CSNAKE_FIELD(peer);
  CSNAKE_FIELD(text);
  CSNAKE_FIELD(at_ns);
  CSNAKE_FIELD(age_ns);
  CSNAKE_FIELD(sent);
  CSNAKE_FIELD(received);
  CSNAKE_FIELD(times);
  CSNAKE_FIELD(lines);
  CSNAKE_FIELD(stack);
  CSNAKE_FIELD(is_shared);
  io.Require(!ToName(value.kind).empty());
}

static void Copy(Copying& io, model::MissingActivity& value, schema::Diagnosis::MissingActivity& stored) {
  CSNAKE_FIELD(step);
  CSNAKE_FIELD(usual);
  CSNAKE_FIELD(last_ns);
}

static void Copy(Copying& io, model::Queue& value, schema::Diagnosis::Queue& stored) {
  CSNAKE_FIELD(kind);
  CSNAKE_FIELD(node);
  CSNAKE_FIELD(name);
  CSNAKE_FIELD(first);
  CSNAKE_FIELD(last);
  CSNAKE_FIELD(usual);
  io.Require(!ToName(value.kind).empty());
}

static void Copy(Copying& io, model::NamedFunction& value, schema::Diagnosis::NamedFunction& stored) {
  CSNAKE_FIELD(why);
  CSNAKE_FIELD(node);
  CSNAKE_FIELD(stack);
  CSNAKE_FIELD(samples);
  CSNAKE_FIELD(twin_samples);
  CSNAKE_FIELD(samples_of);
  CSNAKE_FIELD(call);
  io.Require(!ToName(value.why).empty() && !value.stack.empty());
}

static void Copy(Copying& io, model::Remedy& value, schema::Diagnosis::Remedy& stored) {
  CSNAKE_FIELD(kind);
  CSNAKE_FIELD(node);
  CSNAKE_FIELD(peer);
  CSNAKE_FIELD(length_ns);
  CSNAKE_FIELD(recovered);
  CSNAKE_FIELD(of);
  CSNAKE_FIELD(watched_ns);
  CSNAKE_FIELD(back_ns);
  CSNAKE_FIELD(not_tried);
  io.Require(!ToName(value.kind).empty());
}

static void Copy(Copying& io, model::StayedDown& value, schema::Diagnosis::StayedDown& stored) {
  CSNAKE_FIELD(down);
  CSNAKE_FIELD(of);
  CSNAKE_FIELD(watched_ns);
}

void Copy(Copying& io, model::Diagnosis& value, schema::Diagnosis& stored) {
  CSNAKE_FIELD(setup);
  CSNAKE_FIELD(trigger);
  CSNAKE_FIELD(trial_made_ns);
  CSNAKE_FIELD(shape);
  CSNAKE_FIELD(node);
  CSNAKE_FIELD(failing);
  CSNAKE_FIELD(departs);
  CSNAKE_FIELD(fails);
  CSNAKE_FIELD(rounds);
  CSNAKE_FIELD(period_ns);
  CSNAKE_FIELD(overlaps);
  CSNAKE_FIELD(healthy);
  CSNAKE_FIELD(twin);
  CSNAKE_FIELD(missing);
  CSNAKE_FIELD(waits_for);
  CSNAKE_FIELD(is_half_open);
  CSNAKE_FIELD(queue);
  CSNAKE_FIELD(wasted);
  CSNAKE_FIELD(wasted_of);
  CSNAKE_FIELD(functions);
  CSNAKE_FIELD(first_check);
  CSNAKE_FIELD(debug_packages);
  CSNAKE_FIELD(remedies);
  CSNAKE_FIELD(cure);
  CSNAKE_FIELD(untreated);
  CSNAKE_FIELD(lifted);
  CSNAKE_FIELD(limits);
  CSNAKE_FIELD(is_complete);
  CSNAKE_FIELD(real_ns);
  const auto lies_in = [](const std::optional<size_t>& place, const auto& list) {
    return !place || *place < list.size();
  };
  io.Require(!ToName(value.shape).empty() && !ToName(value.twin).empty() && lies_in(value.departs, value.failing) &&
             lies_in(value.fails, value.failing) && lies_in(value.cure, value.remedies));
}

model::Result<std::vector<model::Diagnosis>> ReadDiagnoses(const Campaign& campaign,
                                                           std::span<const model::Trial> trials) {
  const auto bytes = campaign.ReadRecord(kDiagnosesName);
  if (!bytes) return std::unexpected(bytes.error());
  schema::Diagnoses stored;
  const auto damaged = model::Fail(
      model::Code::kCorrupt, "the campaign's record of its diagnoses is damaged; start anew with `csnake run --fresh`");
  if (!stored.ParseFromString(bytes->value_or(""))) return damaged;
  std::vector<model::Diagnosis> diagnoses;
  for (schema::Diagnosis& one : *stored.mutable_diagnoses()) {
    std::optional<model::Diagnosis> diagnosis = FromMessage<model::Diagnosis>(one);
    if (!diagnosis) return damaged;
    const auto is_its_trial = [&](const model::Trial& trial) {
      return trial.made_ns == diagnosis->trial_made_ns && trial.setup == diagnosis->setup &&
             trial.trigger == diagnosis->trigger;
    };
    if (std::ranges::any_of(trials, is_its_trial)) diagnoses.push_back(*std::move(diagnosis));
  }
  return diagnoses;
}

model::Result<void> WriteDiagnoses(std::span<const model::Diagnosis> diagnoses, Campaign& campaign) {
  schema::Diagnoses stored;
  for (const model::Diagnosis& diagnosis : diagnoses) *stored.add_diagnoses() = ToMessage<schema::Diagnosis>(diagnosis);
  return campaign.WriteRecord(kDiagnosesName, stored.SerializeAsString());
}

}  // namespace csnake::store
