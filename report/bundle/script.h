// report/bundle/script.h — the trial of an outage as a shell script that needs no CSnake. Pure.
#pragma once

#include <string>
#include <string_view>

#include "config/config.h"
#include "model/trials/soak.h"

namespace csnake::report {

// Why no script can apply the trigger; empty when one can.
std::string WhyNoScript(const config::Soak& soak, const model::Trigger& trigger);

// `trial` has stayed down, and WhyNoScript() is empty for it. The script prints `warning` first.
std::string ScriptOf(const config::Soak& soak, const model::Trial& trial, const std::string& warning);

std::string_view ScriptPrelude();  // prelude.sh

}  // namespace csnake::report
