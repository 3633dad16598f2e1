// campaign/strikes/strike_ledger.h — what follows from the result of each strike: a confirmation, a repeat, or nothing. Pure.
//
// A strike stays in Strikes::again while its question is open. It has made a finding in an earlier build, or its failure is
// being confirmed.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "fca/strikes/healthy.h"
#include "store/campaign/strikes.h"

namespace csnake::campaign {

// After so many runs without its failure, an open strike is settled. The gate asks as many for a failure that is a race.
inline constexpr int kRunsToSettle = 10;

class StrikeLedger {
 public:
  // A strike that has opened others is forgotten, since only its run tells which.
  explicit StrikeLedger(store::Strikes stored);

  // An open strike in one of the tests that `is_ready`. It is not offered again before its result has come.
  std::optional<model::Strike> NextOpen(const std::function<bool(const std::string&)>& is_ready);

  enum class Need : uint8_t {
    kNothing,
    kConfirmation,  // Conclude() follows, unless the time ends.
    kPatience,      // The same failure is being confirmed. Give the result again after that.
  };
  Need Take(const model::StrikeResult& result, const fca::Outcomes& signs);
  // Returns the finding if it is new.
  const model::StrikeFinding* Conclude(const model::Strike& strike, const fca::Outcomes& signs,
                                       std::optional<model::StrikeFinding> finding);
  void NoteComplete();  // All strikes that others have opened were made.

  const store::Strikes& stored() const { return stored_; }

 private:
  void Dismiss(const fca::Outcomes& signs);

  store::Strikes stored_;
  std::set<model::Strike> owed_;  // Open when this call began.
  std::set<model::Strike> busy_;
  std::map<model::Strike, int> runs_;
  std::vector<fca::Outcomes> confirming_, dismissed_, doubts_;
};

}  // namespace csnake::campaign
