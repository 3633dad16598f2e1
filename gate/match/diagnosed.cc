#include "gate/match/diagnosed.h"

#include <fmt/format.h>

#include <algorithm>

#include "gate/match/likeness.h"

namespace csnake::gate {
namespace {

using model::Kinship;

bool AreOfOneSoak(const Story& one, const Story& other) {
  return one.margin && other.margin && one.margin->soak == other.margin->soak;
}

std::string KeyText(const model::DiagnosisKey& key) {
  const auto part = [](const char* lead, const std::string& text) { return text.empty() ? "" : lead + text; };
  const model::StepKey& step = key.fails;
  std::string text = fmt::format("the failing step `{}` in {}{}{}", ToName(step.kind), step.node,
                                 part(" with ", step.peer), step.text.empty() ? "" : " (" + step.text + ")");
  if (!key.cure) return text;
  return fmt::format("{} and the cure `{}`{}{}", text, ToName(key.cure->kind), part(" of ", key.cure->node),
                     part(" with ", key.cure->peer));
}

}  // namespace

Kinship KinshipOf(const Story& before, const Story& now) {
  if (!before.diagnosis || !now.diagnosis || (CauseOf(before) && (CauseOf(now) || now.open))) return Kinship::kUnknown;
  return model::KinshipAcrossBuilds(*before.diagnosis, *now.diagnosis);
}

bool HaveOneDiagnosis(const Story& before, const Story& now) {
  return AreOfOneSoak(before, now) && KinshipOf(before, now) == Kinship::kSame;
}

bool HasOtherFlaw(const Story& before, const Story& finding, std::span<const Story> now) {
  if (const Kinship kinship = KinshipOf(before, finding); kinship != Kinship::kUnknown)
    return kinship == Kinship::kOther;
  if (!before.diagnosis || CauseOf(before)) return false;
  return std::ranges::any_of(now, [&](const Story& other) {
    return finding.diagnosis && other.diagnosis && HaveOneDiagnosis(before, other) &&
           model::KinshipInOneBuild(*other.diagnosis, *finding.diagnosis) == Kinship::kOther;
  });
}

bool IsAbsorbedBy(const Story& before, const Story& now, const Places& code) {
  if (!now.diagnosis || !AreOfOneSoak(before, now) || !before.prevented_by.empty()) return false;
  if (before.diagnosis) return HaveOneDiagnosis(before, now);
  return now.variant_ids.contains(before.id) || (before.id == now.id_by_signs && ShareTrigger(before, now, code));
}

std::string OtherFlawNote(std::span<const Story> before, const Story& finding) {
  for (const Story& entry : before)
    if (entry.diagnosis && finding.diagnosis && IdBySigns(entry) == IdBySigns(finding))
      return fmt::format("it looks like {} of the baseline file, which has {}, but it has {}", entry.id,
                         KeyText(*entry.diagnosis), KeyText(*finding.diagnosis));
  return "";
}

}  // namespace csnake::gate
