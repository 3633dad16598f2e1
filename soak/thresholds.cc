#include "soak/thresholds.h"

#include <algorithm>
#include <optional>
#include <regex>
#include <string>
#include <utility>
#include <vector>

#include "soak/judge/signs.h"

namespace csnake::soak {
namespace {

constexpr const char* kCharacter = "`";  // Stands for a character literal, because no condition has it.

// The text of an error is its `throw` or `return`, so its condition comes from the branch that guards it.
std::string ConditionOf(const model::Catalogue& catalogue, const model::Site& site) {
  if (model::HasOutcomes(site.kind)) return site.text;
  const model::Function* function = catalogue.Find(site.function);
  if (function == nullptr) return "";
  const auto guard = std::ranges::find(function->branches, site.guard, &model::Branch::number);
  return guard == function->branches.end() ? "" : model::ToSource(guard->condition);
}

// Removes what would pass for a variable or a comparison without being one.
std::string Simplified(std::string text) {
  static const std::vector<std::pair<std::regex, std::string>> steps = {
      {std::regex(R"(\B'(\\.[^']*|[^'\\])')"), kCharacter},
      {std::regex(R"("(\\.|[^"\\])*")"), "0"},
      {std::regex(R"(\bsizeof ?\([^()]*\)|\bnumeric_limits<[^<>]*>::\w+\(\))"), "0"},
      {std::regex(R"(\w+<[\w:*, ]+>(?=[({]|::))"), ""},  // Arguments of a template, and casts of C++.
      {std::regex(R"(\w*::)"), ""},
      {std::regex(R"(\B\(\w[\w *]*\) ?(?=[\w(`]))"), ""},  // Casts of C.
      {std::regex("->|<<|>>"), "."},
  };
  for (const auto& [pattern, replacement] : steps) text = std::regex_replace(text, pattern, replacement);
  return text;
}

// A constant is written in capitals, or like kMost.
bool HasVariable(const std::string& side) {
  static const std::regex variable(R"(\b(?!([A-Z][A-Z0-9_]*|k[A-Z]\w*|nullptr|true|false)\b)[A-Za-z_])");
  return std::regex_search(side, variable);
}

// The most telling of the comparisons that `operators` finds; absent when there is none.
std::optional<Threshold> ThresholdAt(const std::string& condition, const std::regex& operators) {
  static const std::regex between_parts(R"(&&|\|\||[?:])");
  std::optional<Threshold> best;
  for (std::sregex_token_iterator at(condition.begin(), condition.end(), between_parts, -1), end; at != end; ++at) {
    const std::string part = *at;
    std::smatch found;
    if (!std::regex_search(part, found, operators)) continue;
    // The other parts of `p < end && *p >= 'a'` only keep the scanner within its text.
    if (part.contains(kCharacter)) return Threshold::kSyntax;
    const bool is_setting = HasVariable(found.prefix()) && HasVariable(found.suffix());
    best = std::min(best.value_or(Threshold::kConstant), is_setting ? Threshold::kSetting : Threshold::kConstant);
  }
  return best;
}

}  // namespace

Threshold ThresholdOf(const model::Catalogue& catalogue, const model::Site& site) {
  // Yacc, Bison, Lex, Flex, Lemon and re2c all give their names this prefix.
  static const std::regex generated(R"(\b(yy|YY))"), order("[<>]=?"), equality("[=!]=");
  if (ChecksTime(site.role)) return Threshold::kTime;
  const std::string condition = Simplified(ConditionOf(catalogue, site));
  if (std::regex_search(condition, generated)) return Threshold::kSyntax;
  // Beside an order, an equality only selects the case: `kind == wanted && bits >= 8`.
  if (const auto threshold = ThresholdAt(condition, order)) return *threshold;
  return ThresholdAt(condition, equality).value_or(Threshold::kUnknown);
}

}  // namespace csnake::soak
