// report/text/trials.h — soak trials in words, with all that a reader needs to check their verdicts.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "model/code/site.h"
#include "model/trials/soak.h"

namespace csnake::report {

// Eight hexadecimal digits, made of the trial's plan, so that further trials do not change them.
std::string IdOf(const model::Trial& trial);

// What a trial with the role kCapacity has shown: "a load of 500 with 1.6 ms more in each iteration (today 4 µs), ...".
std::string WordsOf(const model::Borne& borne, const model::Trigger& rising);

// A line for each trial with its outcome, role, condition and trigger. Below it stand what was knocked out, the health, what
// persisted, the note and the last line of the output. `whole`: no list, note or output is cut short.
std::string TrialList(const model::Catalogue& catalogue, const std::vector<model::Trial>& trials, bool whole = false);

// The output of a program for a terminal, with a bar in front of each line.
std::string Quoted(std::string_view output);

// What `csnake guard --run` prints for each of its trials.
std::string GuardLine(const model::Trial& trial);

// Of a trial that repeats a finding. That finding has upheld the suspicion already.
std::string_view OutcomeOfRepeat(const model::Trial& trial);

}  // namespace csnake::report
