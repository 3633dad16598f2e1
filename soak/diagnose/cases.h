// soak/diagnose/cases.h — which outages get a diagnosis, and which finding a stored diagnosis belongs to. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "model/trials/diagnosis.h"
#include "soak/findings/conclusions.h"
#include "soak/findings/grouping.h"

namespace csnake::soak {

// An outage to be made again. It has copies of its trials, because the search goes on meanwhile.
struct Case {
  model::Trial shown = {};               // A fresh instance that had the outage.
  std::vector<model::Trial> alike = {};  // All with its setup and trigger, and without an ablation.
  std::vector<model::Trial> controls = {};
  int64_t survived_ns =
      0;  // The longest shorter trigger from which the instance recovered each time; 0: none is known.
  bool is_variant = false;  // The search takes it for the same as another outage.
};

// Whether an instance with this verdict is free of the outage.
bool IsBack(const Case& outage, const model::Trial& verdict);

// Whether a trial that was down at `first_ns` after its trigger was still down at `last_ns`.
// Absent: it had recovered before, was not observed for so long, or has no verdict.
std::optional<bool> WasDownAt(const Case& outage, const model::Trial& trial, int64_t first_ns, int64_t last_ns);

// The confirmed outages and permanent failures whose ablations are made, and that have no complete one of `diagnoses`.
// Those that lead a finding come first.
std::vector<Case> UndiagnosedIn(const Table& table, std::span<const Distinct> outages,
                                std::span<const model::Diagnosis> diagnoses);

void AttachDiagnoses(std::span<const model::Diagnosis> diagnoses, Conclusions& conclusions);

}  // namespace csnake::soak
