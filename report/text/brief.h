// report/text/brief.h — the three sentences that a finding begins with, for a reader who goes no further. Pure.
//
//   model::Confirmation or Damage, with its diagnosis => Brief => diagnosis.h, account.h, the explorer
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/code/site.h"
#include "model/trials/soak.h"

namespace csnake::report {

// Each is a phrase, in which `backquotes` mark code. Without a diagnosis they say that none was made.
struct Brief {
  std::string happened = {};  // The trigger, the stress and their effect.
  std::string sustains = {};
  std::string ends = {};
  std::string fix = {};  // The line to fix, and its retry. Empty unless ablations or an amplifier name one.

  // Those that are not empty, each behind its label: "What happened".
  std::vector<std::pair<std::string_view, std::string>> Labelled() const;
  std::string Paragraph() const;
};

Brief BriefOf(const model::Catalogue& catalogue, const model::Confirmation& outage);
Brief BriefOf(const model::Catalogue& catalogue, const model::Damage& damage);

// The two halves of Brief::happened, each as a sentence of its own.
std::string EffectSentence(const model::Catalogue& catalogue, const model::Confirmation& outage);
std::string TriggerSentence(const model::Catalogue& catalogue, const model::Confirmation& outage);

// Whether a diagnosis says what keeps the outage going. Older evidence that only hints at that is then left out.
bool HasShape(const model::Diagnosis* diagnosis);
// Whether its failing round has log lines. The list of lines that repeat is then left out.
bool TellsLog(const model::Diagnosis* diagnosis);

}  // namespace csnake::report
