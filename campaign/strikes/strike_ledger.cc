#include "campaign/strikes/strike_ledger.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "fca/strikes/stuck.h"

namespace csnake::campaign {

constexpr size_t kOthersMax = 20;

StrikeLedger::StrikeLedger(store::Strikes stored)
    : stored_(std::move(stored)), owed_(stored_.again.begin(), stored_.again.end()) {
  std::erase_if(stored_.results, [](const model::StrikeResult& one) { return one.opens_others; });
}

std::optional<model::Strike> StrikeLedger::NextOpen(const std::function<bool(const std::string&)>& is_ready) {
  for (const model::Strike& strike : stored_.again)
    if (is_ready(strike.test) && busy_.insert(strike).second) return strike;
  return std::nullopt;
}

// An open strike that fails stays busy, so this call neither repeats it nor settles it without a finding.
StrikeLedger::Need StrikeLedger::Take(const model::StrikeResult& result, const fca::Outcomes& signs) {
  const auto is_same = [&](const fca::Outcomes& others) { return fca::HaveSameSigns(others, signs); };
  const bool is_failure = model::IsFailure(result.outcome);
  if (is_failure && std::ranges::any_of(confirming_, is_same)) return Need::kPatience;
  stored_.results.push_back(result);
  if (!is_failure) {
    if (busy_.erase(result.strike) > 0 && ++runs_[result.strike] >= kRunsToSettle)
      std::erase(stored_.again, result.strike);
    return Need::kNothing;
  }
  const auto known = std::ranges::find_if(stored_.findings, [&](const model::StrikeFinding& finding) {
    return finding.outcome == result.outcome && is_same(finding.signs);
  });
  if (known != stored_.findings.end()) {
    if (known->others.size() < kOthersMax) known->others.push_back(result.strike);
    std::erase(stored_.again, result.strike);
    return Need::kNothing;
  }
  if (const auto doubt = std::ranges::find_if(doubts_, is_same);
      doubt != doubts_.end() && !owed_.contains(result.strike)) {
    doubts_.erase(doubt);
    return Need::kNothing;
  }
  confirming_.push_back(signs);
  if (busy_.insert(result.strike).second) stored_.again.push_back(result.strike);
  return Need::kConfirmation;
}

const model::StrikeFinding* StrikeLedger::Conclude(const model::Strike& strike, const fca::Outcomes& signs,
                                                   std::optional<model::StrikeFinding> finding) {
  std::erase(confirming_, signs);
  if (finding || !owed_.contains(strike)) std::erase(stored_.again, strike);
  if (!finding) return Dismiss(signs), nullptr;
  const auto same = std::ranges::find(stored_.findings, finding->fingerprint, &model::StrikeFinding::fingerprint);
  if (same == stored_.findings.end()) return &stored_.findings.emplace_back(*std::move(finding));
  same->others.push_back(strike);
  Dismiss(signs);
  return nullptr;
}

// Another strike may win the same race more often. But after each confirmation that was in vain, twice as many suspects with
// its signs are passed over.
void StrikeLedger::Dismiss(const fca::Outcomes& signs) {
  const auto before =
      std::ranges::count_if(dismissed_, [&](const auto& one) { return fca::HaveSameSigns(one, signs); });
  doubts_.insert(doubts_.end(), (size_t{1} << before) - 1, signs);
  dismissed_.push_back(signs);
}

void StrikeLedger::NoteComplete() {
  for (model::StrikeResult& result : stored_.results) result.opens_others = false;
}

}  // namespace csnake::campaign
