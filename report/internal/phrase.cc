#include "report/internal/phrase.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <vector>

#include "model/code/asynchronous.h"
#include "model/code/work.h"
#include "model/runs/activity.h"
#include "report/internal/activity_phrase.h"
#include "report/internal/characters.h"
#include "report/text/story.h"

namespace csnake::report {
namespace {

// The names between `::`, those of template arguments left out.
std::vector<std::string> Names(std::string_view function) {
  std::vector<std::string> names(1);
  int depth = 0;
  for (size_t i = 0; i < function.size(); ++i) {
    const bool is_operator = names.back().starts_with("operator");  // operator<, operator->
    if (!is_operator && function[i] == '>')
      depth = std::max(0, depth - 1);
    else if (!is_operator && function[i] == '<')
      ++depth;
    else if (depth == 0 && function.substr(i, 2) == "::")
      names.emplace_back(), ++i;
    else if (depth == 0)
      names.back() += function[i];
  }
  std::erase_if(names, [](const std::string& name) {
    return name.empty() || name.starts_with("lambda") || name.starts_with('(');
  });
  return names;
}

// What follows `keyword` in the text of a statement, as code in the end of a phrase; empty when there is none.
std::string Rest(std::string_view text, std::string_view keyword) {
  if (!text.starts_with(keyword) || text.size() <= keyword.size()) return "";
  return Code(text.substr(keyword.size()));
}

// "RpcError" of `throw net::RpcError("late")`; empty when it is no name.
std::string Thrown(std::string_view text) {
  constexpr std::string_view kThrow = "throw ";
  if (!text.starts_with(kThrow)) return "";
  text.remove_prefix(kThrow.size());
  const auto names = Names(text.substr(0, text.find_first_of("({;")));
  const bool is_name =
      !names.empty() && std::ranges::all_of(names.back(), [](unsigned char c) { return std::isalnum(c) || c == '_'; });
  return is_name ? " " + Code(names.back()) : "";
}

bool IsCall(const model::Site* site) { return site && model::IsSlowCall(*site); }

std::string Does(const model::Fault& fault, const model::Site* site) {
  const std::string text = site ? site->text : "";
  switch (fault.kind) {
    case model::Kind::kDelay:
      return IsCall(site) ? "waits for a slow " + Code(CalledIn(text)) : "is slow";
    case model::Kind::kThrow:
      return "throws" + (Thrown(text).empty() ? " an exception" : Thrown(text));
    case model::Kind::kErrorReturn: {
      const std::string value = Rest(text, "return ");
      return value.empty() ? "returns an error" : "returns the error " + value;
    }
    case model::Kind::kLibraryError:
      return fmt::format("gets an error from {}", CalledIn(text).empty() ? "a library" : Code(CalledIn(text)));
    default:
      if (site && model::IsTimer(*site)) return fault.value ? "runs as its timer expires" : "has its timer set";
      if (site && model::IsGivenError(*site)) return fault.value ? "is given an error" : "is given no error";
      return fmt::format("finds {} {}", text.empty() ? "a condition" : Code(text), fault.value ? "true" : "false");
  }
}

}  // namespace

std::string Words(std::string_view text) {
  std::string line = CleanText(text);
  std::ranges::replace(line, '`', '\'');
  std::ranges::replace(line, '\n', ' ');
  std::ranges::replace(line, '\t', ' ');
  return line;
}

std::string Code(std::string_view text, size_t columns) { return "`" + Shorten(Words(text), columns) + "`"; }

std::string Capital(std::string text) {
  if (!text.empty()) text.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(text.front())));
  return text;
}

std::string CalledIn(std::string_view text) {
  if (text.starts_with("::")) text.remove_prefix(2);
  const size_t end = text.find('(');
  return end == std::string_view::npos ? "" : std::string(text.substr(0, end));
}

std::string ToPlain(std::string_view phrase) {
  std::string text = CleanText(phrase);
  std::erase(text, '`');
  return text;
}

std::string NameWithClass(std::string_view function) {
  const auto names = Names(function);
  if (names.empty()) return std::string(function);
  return names.size() == 1 ? names.back() : names[names.size() - 2] + "::" + names.back();
}

Step StepOf(const model::Catalogue& catalogue, const model::Fault& fault) {
  if (model::IsActivity(fault))
    return {.who = ToPlain(ActivityName(catalogue, fault)),
            .does = model::IsError(fault.kind) ? "go on" : "are slow",
            .place = ""};
  const model::Site* site = catalogue.Find(fault.site);
  const model::Function* function = site ? catalogue.Find(site->function) : nullptr;
  return {.who = function ? NameWithClass(function->name) : "site " + model::ToHex(fault.site.value),
          .does = Does(fault, site),
          .place = site ? fmt::format("{}:{}", site->file, site->line) : ""};
}

Step PersistingStepOf(const model::Catalogue& catalogue, const model::Fault& fault) {
  Step step = StepOf(catalogue, fault);
  if (fault.kind == model::Kind::kDelay) step.does = "has more to do";
  return step;
}

std::string HappeningOf(const model::Catalogue& catalogue, const model::Fault& fault) {
  const Step step = StepOf(catalogue, fault);
  return Code(step.who) + " " + step.does;
}

std::string EffectOf(const model::Catalogue& catalogue, const model::Edge& edge) {
  if (edge.effect.kind != model::Kind::kDelay) return HappeningOf(catalogue, edge.effect);
  const bool waits = edge.type == model::EdgeType::kSibling, longer = edge.type == model::EdgeType::kEnclosing;
  const model::Site* site = catalogue.Find(edge.effect.site);
  const std::string who = Code(StepOf(catalogue, edge.effect).who);
  if (!waits && !longer && IsCall(site)) return who + " calls " + Code(CalledIn(site->text)) + " more often";
  if (!waits && !longer && site && model::IsHandler(*site)) return who + " is called more often";
  return who + (longer ? " takes longer" : waits ? " has to wait" : " has more to do");
}

std::vector<std::string> StepsOf(const model::Catalogue& catalogue, const model::Findings& findings,
                                 const model::Cycle& cycle) {
  const auto faults = model::FaultsOf(findings, cycle);
  const bool has_error =
      std::ranges::any_of(faults, [](const model::Fault& fault) { return model::IsError(fault.kind); });
  std::vector<std::string> steps = {HappeningOf(catalogue, faults.front())};
  for (const size_t index : cycle.edges) {
    const model::Edge& edge = findings.edges[index];
    if (!has_error && !edge.mediators.empty()) steps.push_back(HappeningOf(catalogue, edge.mediators.front().fault));
    steps.push_back(EffectOf(catalogue, edge));
  }
  if (steps.back() == steps.front()) steps.back() += " again";
  return steps;
}

std::string SentenceOf(const model::Catalogue& catalogue, const model::Findings& findings, const model::Cycle& cycle) {
  const auto steps = StepsOf(catalogue, findings, cycle);
  std::string sentence = fmt::format("When {}, {}, and it begins again.", steps.front(),
                                     fmt::join(steps.begin() + 1, steps.end(), ", then "));
  if (const model::Edge* edge = model::TippingEdgeOf(findings.edges, cycle)) {
    const double seconds = edge->tipping.seconds;
    sentence +=
        fmt::format(" The check in {} fires when the work in {} takes about {:.{}f} s (extrapolated).",
                    Code(StepOf(catalogue, edge->effect).who), Code(StepOf(catalogue, edge->cause).who), seconds,
                    seconds < 1    ? 3
                    : seconds < 10 ? 1
                                   : 0);
  }
  return sentence;
}

}  // namespace csnake::report
