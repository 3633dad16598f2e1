// report/text/retry.h — the line that repeats the work after an outage's check has failed. Pure.
//
// An ablation names the check, such as a timeout. But the fix mostly belongs where its failure is handled.
#pragma once

#include <string>

#include "model/code/site.h"
#include "model/trials/soak.h"

namespace csnake::report {

// A retry shows as a loop around the check that gains about one turn for each failure. If a handler on the way to that
// loop runs as often, it decides on the retry and is the result. Otherwise the loop is.
// It is one of the outage's `failures` or `work`. Null: the rates show no retry.
const model::Rate* RetryOf(const model::Catalogue& catalogue, const model::Confirmation& outage);

// "the retry at src/service.cc:73 (`attempt < attempts_` in `Client::Finish`)", or the same of "the loop".
std::string RetryPhrase(const model::Catalogue& catalogue, const model::Rate& retry);

}  // namespace csnake::report
