// tests/unit/gate/names.h — the gate's files and its wording, under the names that its tests use.
#pragma once

#include "report/formats/verdict_json.h"
#include "report/text/judgement.h"
#include "store/committed/guard.h"

namespace csnake::gate {

using report::JudgedOf, report::Sentence, report::ToJson, report::ToText, report::VerdictOf;
using store::BaselineFromText, store::Change, store::DecisionsFromText, store::GuardFromText, store::PlaceFromText;
using store::ChangeDecisions, store::RemoveDecision, store::RenameDecisions, store::SetDecision;

inline std::vector<Story> StoriesOf(const model::Catalogue& catalogue, const model::Findings& findings) {
  return StoriesOf(catalogue, findings, report::kWording);
}

}  // namespace csnake::gate
