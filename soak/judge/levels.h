// soak/judge/levels.h — the lengths of triggers and the levels of conditions that are tried. Pure.
//
// Measurements differ from call to call. Plans are rounded, so that a later call asks for the same trials.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "model/trials/soak.h"

namespace csnake::soak {

// The longest stall that is made without further ado on this clock.
int64_t PatientNs(model::Clock clock);

// A stall of this length surely fires what fires after `fires_after_ns`.
int64_t Outlasting(int64_t fires_after_ns);

// The soak's `longest_timeout`, or with 0 the usual one.
int64_t LongestTimeoutNs(int64_t configured_ns);

// A pause of this length outlasts the soak's `longest_timeout`, or with 0 the usual time-outs.
int64_t LongPauseNs(int64_t timeout_ns);

// The length that outlasts all of `margins` that a stall on this clock can; 0: there is none.
int64_t OutlastingAll(std::span<const model::Margin> margins, model::Clock clock);

// Lengths that outlast the time-outs and limits of `margins`: the longest first, each at least twice the next, and none
// above kLongestStallNs.
std::vector<int64_t> LengthsFor(std::span<const model::Margin> margins);

// The shorter lengths that are worth a trial after this one, the longest first: those of the time-outs and limits that
// fired in it. Where none is known they are those of kStallNs.
// `lasting`: only the time-outs and limits count that keep firing, and those of kStallNs fill the gaps.
std::vector<int64_t> ShorterLengths(const model::Trial& trial, bool lasting);

// The time-outs and limits that its trigger brought nearer, and was too short to fire.
std::vector<model::Margin> NotFired(const model::Trial& trial);

int64_t RoundLevel(double level);  // To two digits, and at least 1.
// The same, but never above `level`. An outage at a share that was rounded up to over 80 % would be only a note.
int64_t RoundDown(double level);

}  // namespace csnake::soak
