// runner/health/signal_reader.h — from the lines that a command or the load prints to the value of a signal.
//
// Each line may be a row of its own, such as one replica of several. So the value is that with the least headroom.
#pragma once

#include <memory>

#include "config/config.h"
#include "runner/health/health_readers.h"

namespace csnake::runner {

// How far `value` is from the nearest bound; below 0 beyond it.
double HeadroomOf(const config::Signal& signal, double value);

// Lines give no value if one of them has NULL or the like in place of its number, or if a command prints fewer
// rows than it did at first. `signal` must outlive the reader.
std::unique_ptr<HealthReader> MakeSignalReader(const config::Signal& signal);

}  // namespace csnake::runner
