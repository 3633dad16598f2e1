#include "report/text/verdict.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <utility>

#include "report/text/log_text.h"
#include "report/text/outage.h"

namespace csnake::report {
namespace {

std::string TrialsText(const model::SoakBasis& soak) {
  std::string text = NameOf(soak.setup) + ": " + Counted(soak.trials, "trial");
  if (soak.required.trials > 0)
    text += fmt::format(" ({} of {} required)", soak.required.trials - soak.required.open - soak.required.unmade.size(),
                        soak.required.trials);
  if (soak.undecided > 0) text += fmt::format(", and {} undecided", soak.undecided);
  if (soak.not_made > 0) text += fmt::format(", and {} whose site was not reached", soak.not_made);
  return text;
}

}  // namespace

std::string_view ToName(Ending ending) {
  switch (ending) {
    case Ending::kPass:
      return "pass";
    case Ending::kFail:
      return "fail";
    case Ending::kInconclusive:
      break;
  }
  return "inconclusive";
}

GateResult Inconclusive(std::string_view why) {
  return {.sentence = "INCONCLUSIVE: " + OneLine(why), .gaps = {std::string(why)}};
}

static bool IsOfSoaksAlone(const model::Basis& basis) {
  return basis.tests == 0 && basis.unprofiled == 0 && !basis.soaks.empty();
}

std::string Totals(const model::Basis& basis) {
  size_t trials = 0;
  for (const model::SoakBasis& soak : basis.soaks) trials += soak.trials;
  if (IsOfSoaksAlone(basis)) return Counted(trials, "soak trial");
  return fmt::format("{}, {} and {}", Counted(basis.tests, "test"), Counted(basis.faults, "injected fault"),
                     Counted(trials, "soak trial"));
}

std::vector<std::string> RestsOn(const model::Basis& basis) {
  std::vector<std::string> lines = {fmt::format("{}: {} injected in {}, {}", Counted(basis.tests, "test"),
                                                Counted(basis.faults, "fault"),
                                                Counted(basis.experiments, "experiment"), Counted(basis.runs, "run"))};
  if (IsOfSoaksAlone(basis)) lines.clear();
  for (const model::SoakBasis& soak : basis.soaks) lines.push_back(TrialsText(soak));
  return lines;
}

std::vector<std::string> NotesOf(const model::Basis& basis) {
  std::vector<std::string> lines;
  for (const model::SoakBasis& soak : basis.soaks)
    for (const std::string& note : soak.notes) lines.push_back(NameOf(soak.setup) + ": " + note);
  return lines;
}

std::vector<std::string> Limits(const model::Basis& basis) {
  std::vector<std::string> lines = NotesOf(basis);  // They come first, because a long list is cut short.
  if (basis.soaks.empty()) lines.emplace_back("csnake.yml names no soak, so no system was tried under load");
  if (basis.unprofiled > 0) lines.push_back("never run: " + Counted(basis.unprofiled, "test"));
  if (basis.experiments_left > 0)
    lines.push_back(fmt::format("not run: {} of {}", basis.experiments_left,
                                Counted(basis.experiments + basis.experiments_left, "possible experiment")));
  if (basis.experiments_in_doubt > 0)
    lines.push_back("not run: further runs of " + Counted(basis.experiments_in_doubt, "experiment") +
                    ", which might close a cycle; `csnake run` makes them");
  if (basis.thin_runs > 0)
    lines.push_back(Counted(basis.thin_runs, "run") + " lost a part of the record; `csnake runs` lists the losses");
  if (!basis.missing_shards.empty())
    lines.push_back(
        fmt::format("not run or not merged: the soak trials of shard {}", fmt::join(basis.missing_shards, ", ")));
  for (const model::SoakBasis& soak : basis.soaks) {
    if (const size_t left = soak.left.value_or(0); left > 0)
      lines.push_back(fmt::format("not run: {} of {}", Counted(left, "planned trial"), NameOf(soak.setup)));
    if (soak.required.beyond_reach > 0)
      lines.push_back(fmt::format("{}: no required stall is long enough for {} of its timeouts and limits",
                                  NameOf(soak.setup), soak.required.beyond_reach));
  }
  return lines;
}

std::vector<Section> SectionsOf(const GateResult& verdict) {
  std::vector<Section> sections = {{"Bounds and guards that fail the build", {}},
                                   {"Not checked", verdict.gaps},
                                   {"Stayed down, and no finding explains it", {}}};
  for (const Violation& one : verdict.violations) sections.front().lines.push_back(one.words);
  for (const StayedDown& one : verdict.stayed_down) sections.back().lines.push_back(one.words);
  if (verdict.basis) {
    sections.push_back({"The verdict rests on", RestsOn(*verdict.basis)});
    sections.push_back({"Its limits", Limits(*verdict.basis)});
    Section left_out{"Tests that take no part", {}};
    for (const model::LeftOut& one : verdict.basis->left_out) left_out.lines.push_back(one.test + ": " + one.why);
    sections.push_back(std::move(left_out));
  }
  std::erase_if(sections, [](const Section& section) { return section.lines.empty(); });
  return sections;
}

}  // namespace csnake::report
