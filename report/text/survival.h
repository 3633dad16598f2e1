// report/text/survival.h — what the system of each soak survives, in every command and report.
//
//   model::Survival => its matrix (matrix.h) and DetailsOf() => a terminal, Markdown, HTML and the explorer
//                   => TableOf() => JSON
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "model/code/site.h"
#include "model/trials/survival.h"
#include "report/text/verdict.h"

namespace csnake::report {

// All of it is plain text on one line.
struct SurvivalTable {
  using Rows = std::vector<std::vector<std::string>>;

  std::string title = {};
  Rows rows = {};  // The first has the servers. Empty for a soak that names none.
  std::vector<std::pair<std::string, std::string>> lines = {};  // About the whole system, each with its label.
};

SurvivalTable TableOf(const model::Catalogue& catalogue, const model::Survival& survival);
// What the matrix does not show: devices, stalls, the capacity and the progress. Without `has_reasons`, all that was not
// tried takes one line.
SurvivalTable DetailsOf(const model::Catalogue& catalogue, const model::Survival& survival, bool has_reasons = false);
std::string TableText(const SurvivalTable& table);  // Without its title.
// Its rows, in blocks of as many servers as fit on a page. The first row of each has its servers.
std::vector<SurvivalTable::Rows> BlocksOf(const SurvivalTable& table);

std::string UntriedText(const model::Untried& untried);  // "join of a, b: REASON"
nlohmann::ordered_json UntriedJson(std::span<const model::Untried> all);

struct SurvivalStyle {
  bool has_colours = false;
  bool has_reasons = false;  // As in DetailsOf().
};
// Each soak ends with an empty line.
std::string SurvivalText(const model::Catalogue& catalogue, std::span<const model::Survival> all,
                         const Overruns& overruns, SurvivalStyle style = {});
std::string SurvivalMarkdown(const model::Catalogue& catalogue, std::span<const model::Survival> all,
                             const Overruns& overruns);
// docs/formats.md#survival
nlohmann::ordered_json SurvivalJson(const model::Catalogue& catalogue, std::span<const model::Survival> all,
                                    const Overruns& overruns);

}  // namespace csnake::report
