// report/internal/outage_phrase.h — the parts of which sentences about an outage are made. All are phrases (phrase.h).
#pragma once

#include <string>
#include <string_view>

#include "model/code/site.h"
#include "model/trials/soak.h"

namespace csnake::report {

// A fault that is no delay, named by what its line checks.
struct Condition {
  std::string_view noun;      // "time-out", "limit", "error", "condition"
  std::string_view occurs;    // "fires", "is reached"
  std::string_view cannot;    // "cannot fire"
  std::string place = {};     // "src/producer.cc:112"; empty when the catalogue has no such site.
  std::string function = {};  // "`Producer::Expire`"
  std::string source = {};    // "`now > deadline` is true", "`return kBusy`"

  std::string Name() const;   // "time-out at src/producer.cc:112"
  std::string Whole() const;  // "the time-out at src/producer.cc:112: `now > deadline` is true in `Producer::Expire`"
};
Condition ConditionOf(const model::Catalogue& catalogue, const model::Fault& fault);

// "`Producer::Expire`".
std::string FunctionPhrase(const model::Catalogue& catalogue, model::FunctionId function);

// "a stall of 2.0 s in `Broker::Append`", "the event `restart`".
std::string TriggerPhrase(const model::Catalogue& catalogue, const model::Trigger& trigger, bool with_length);
// " (src/broker.cc:40, process 2 of server)"; empty when there is neither.
std::string TriggerPlace(const model::Catalogue& catalogue, const model::Trigger& trigger);

// Whether the health is not back although its mean is, so that the mean alone would read like a recovery.
bool HasUnsteadyHealth(const model::Confirmation& outage);

// "48 times a second (never before)".
std::string HowOften(const model::Rate& rate);
// "`Broker::Append` (src/broker.cc:40) has 5.0 times the work (2,500 iterations a second, 500 before), called by ...".
std::string WorkPhrase(const model::Catalogue& catalogue, const model::Rate& rate);

// ", called by `A` from `B`"; empty when no caller is known.
std::string Callers(const model::Catalogue& catalogue, const model::Rate& rate);

// "a trigger of 1.2 s" where some evidence rests on another length than the finding names; otherwise `same`.
std::string TriggerOfLength(const model::Confirmation& outage, int64_t length_ns, std::string_view same);

}  // namespace csnake::report
