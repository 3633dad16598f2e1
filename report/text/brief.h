// report/text/brief.h — an outage in three short lines, for a reader who goes no further. Pure.
#pragma once

#include <string>

#include "model/code/site.h"
#include "model/trials/soak.h"

namespace csnake::report {

// Each is a phrase, in which `backquotes` mark code.
struct Brief {
  std::string what;
  std::string when;
  std::string change;

  std::string Lines() const { return "What:   " + what + "\nWhen:   " + when + "\nChange: " + change + "\n"; }
};

Brief BriefOf(const model::Catalogue& catalogue, const model::Confirmation& outage);

}  // namespace csnake::report
