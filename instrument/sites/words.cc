#include "instrument/sites/words.h"

#include <clang/AST/DeclCXX.h>

#include <algorithm>
#include <initializer_list>
#include <string_view>

namespace csnake::instrument {
namespace {

using Words = std::vector<std::string>;

bool Has(const Words& words, std::initializer_list<std::string_view> known) {
  return std::ranges::find_first_of(words, known) != words.end();
}

Words WordsIn(const clang::NamedDecl* decl) {
  return decl && decl->getDeclName().isIdentifier() ? WordsOf(decl->getName()) : Words();
}

Words WordsOfClass(const clang::NamedDecl* member) {
  return WordsIn(llvm::dyn_cast<clang::RecordDecl>(member->getDeclContext()));
}

bool SayInjection(const Words& words) {
  const auto is_point = [](const std::string& first, const std::string& second) {
    return (first == "fail" || first == "crash") && (second == "point" || second == "points");
  };
  if (Has(words, {"failpoint", "failpoints", "crashpoint"}) ||
      std::ranges::adjacent_find(words, is_point) != words.end())
    return true;
  return Has(words, {"inject", "injected", "injection", "injector", "simulate", "simulated"}) &&
         Has(words, {"fault", "faults", "fail", "failure", "failures", "error", "errors", "crash"});
}

bool SayTest(const Words& words) {
  // `fail` alone is an answer, and `max_fail` a limit; `fail_writes` is an order.
  return Has(words, {"inject", "simulate", "chaos", "test", "testing", "debug"}) ||
         (words.size() > 1 && std::find(words.begin(), words.end() - 1, "fail") != words.end() - 1);
}

}  // namespace

std::vector<std::string> WordsOf(llvm::StringRef name) {
  if (name.size() > 1 && name[0] == 'k' && name[1] >= 'A' && name[1] <= 'Z') name = name.drop_front();
  std::vector<std::string> words(1);
  bool was_lower = false;
  for (const char c : name) {
    const bool upper = c >= 'A' && c <= 'Z';
    if (c == '_' || (upper && was_lower)) words.emplace_back();
    was_lower = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
    if (c != '_') words.back() += static_cast<char>(upper ? c - 'A' + 'a' : c);
  }
  std::erase(words, "");
  return words;
}

bool WordsSayInjection(const clang::NamedDecl* decl) {
  return SayInjection(WordsIn(decl)) || SayInjection(WordsOfClass(decl));
}

bool WordsSayTest(const clang::ValueDecl* variable) {
  const clang::TagDecl* type = variable->getType()->getAsTagDecl();
  return SayTest(WordsIn(variable)) || SayTest(WordsIn(type)) || SayTest(WordsOfClass(variable));
}

bool WordsSayFault(llvm::StringRef name) {
  const Words words = WordsOf(name);
  return SayInjection(words) || SayTest(words) || Has(words, {"fail", "fault", "crash"});
}

bool WordsSayChance(const clang::FunctionDecl* function) {
  return Has(WordsIn(function), {"rand", "random", "drand48", "lrand48", "arc4random"}) ||
         Has(WordsOfClass(function), {"random", "distribution", "twister"});
}

}  // namespace csnake::instrument
