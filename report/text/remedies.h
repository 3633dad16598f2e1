// report/text/remedies.h — what the remedies of a diagnosis prove, and what they only suggest. Pure.
//
// All texts are whole sentences, in which `backquotes` mark code.
#pragma once

#include <string>

#include "model/trials/diagnosis.h"

namespace csnake::report {

// The cure with its counts, or that none of the listed remedies works. Empty: the experiments prove neither.
std::string ProofOfRemedies(const model::Diagnosis& diagnosis);
// What happened once the stress was lifted, with its counts. Empty: none was lifted.
std::string ProofOfLifting(const model::Diagnosis& diagnosis);
// What ends the outage, and who therefore probably holds the bad state; or which remedies were tried in vain.
std::string WhatEndsIt(const model::Diagnosis& diagnosis);

}  // namespace csnake::report
