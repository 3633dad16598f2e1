// report/text/evidence.h — the trials behind an outage. The pointers lead into `trials`. Pure.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "model/trials/soak.h"

namespace csnake::report {

// Those with its trigger that stayed down come first, then the others with its trigger, then its controls.
std::vector<const model::Trial*> TrialsOf(const model::Confirmation& outage, std::span<const model::Trial> trials);
// The trials that gave its recovery threshold, and those that checked it at a larger size.
std::vector<const model::Trial*> TrialsAtOtherStress(const model::Confirmation& outage,
                                                     std::span<const model::Trial> trials);

// The longest trial without a trigger under the same stress. Null when there is none, or `trial` is one itself.
const model::Trial* ControlOf(const model::Trial& trial, std::span<const model::Trial> trials);

// "csnake repro ID". An outage that was seen only in simulated time is repeated in real time.
std::string ReproCommand(const std::string& id, const model::Confirmation& outage);

// One sentence on whether the clients' retries take part. Empty unless the load prints `sent/s: N repeated/s: N`, as
// csnake_load.py does.
std::string ClientRetriesIn(const model::Confirmation& outage, std::span<const model::Trial> trials);

}  // namespace csnake::report
