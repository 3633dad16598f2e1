// model/trials/diagnosis_key.h — the part of a diagnosis that tells one flaw from another: its failing step and its cure.
//
//   Diagnosis => KeyOf() => the id of a finding, soak/findings/by_diagnosis.h, the baseline file, gate/match/
//
// A diagnosis is a noisy measurement, so a comparison has three answers. Where it cannot tell, the trials and their
// signs decide, as they do without a diagnosis. Pure.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "model/code/site.h"
#include "model/trials/diagnosis.h"

namespace csnake::model {

// In both, the first of equal nodes stands for all (equal_nodes.h), and so for whichever of them holds a role.
struct StepKey {
  StepKind kind = StepKind::kLog;
  std::string node = {};
  std::string peer = {};
  std::string text = {};
  auto operator<=>(const StepKey&) const = default;
};
struct RemedyKey {
  RemedyKind kind = RemedyKind::kPauseLoad;
  std::string node = {};
  std::string peer = {};
  auto operator<=>(const RemedyKey&) const = default;
};

struct DiagnosisKey {
  StepKey fails = {};
  std::string last_line = {};  // Of an exit: what the node logged last. All crashes have much the same status.
  std::optional<RemedyKey> cure = {};
  std::set<RemedyKey> in_vain = {};  // They were tried, and ended no outage. Empty without a cure.
  std::set<StepKey> round = {};      // The steps of the failing round. The baseline file does not hold them.
  bool operator==(const DiagnosisKey&) const = default;
};

// Absent: there is no diagnosis, it was cut short, or it has no failing step.
std::optional<DiagnosisKey> KeyOf(const Catalogue& catalogue, const std::shared_ptr<const Diagnosis>& diagnosis);

enum class Kinship : uint8_t { kUnknown, kSame, kOther };

// Of two outages of one build. The order does not matter.
Kinship KinshipInOneBuild(const DiagnosisKey& one, const DiagnosisKey& other);
// Of an entry of the baseline file and an outage of a later build, which may have reworded a log line.
Kinship KinshipAcrossBuilds(const DiagnosisKey& before, const DiagnosisKey& now);

// Frozen: committed files hold the result. It has 16 hexadecimal digits, and does not depend on the trigger.
// `otherwise` is what names the outage without a diagnosis. It counts only where the key alone is too little.
std::string FingerprintOfKey(const DiagnosisKey& key, const std::string& soak, const std::string& otherwise);

// Empty: the outage keeps the name that it has without a diagnosis, because it has no key, or a line or an amplifier.
std::string FingerprintOfDiagnosis(const Catalogue& catalogue, const Confirmation& outage);

}  // namespace csnake::model
