// instrument/sites/successes.h — values that look like errors and are successes: null from a function that returns a pointer
// to an error, and `false` or a number after which every caller goes on.
//
//   result_uses.h, the function's own returns => Successes => error_values.h
//
// The evidence is that of one unit. All functions that return a pointer to the same class share theirs. An inline
// function must get the same hooks in every unit, so only its own returns count.
#pragma once

#include <clang/AST/ASTContext.h>

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "instrument/sites/result_uses.h"
#include "instrument/sites/scope.h"

namespace csnake::instrument {

class Successes {
 public:
  Successes(clang::ASTContext& context, const Scope& scope);

  // Whether the function returns a pointer, owning pointer or optional that is empty on success.
  [[nodiscard]] bool ReturnsError(const clang::FunctionDecl* function) const { return ReturnsError(function, 0); }
  // Whether the callers go on after this result, and fail after another one.
  [[nodiscard]] bool IsSuccess(const clang::FunctionDecl* function, int64_t result) const;
  // Whether a value of such a function is a new error, and not the result of a call that may succeed.
  [[nodiscard]] bool MakesError(const clang::Expr* value) const { return MakesError(value, 0); }

 private:
  // How many callers treat a result that is not empty as a failure, as a reason to leave, or as what they asked for.
  struct Votes {
    int fail = 0;
    int leave = 0;
    int want = 0;
  };

  [[nodiscard]] bool ReturnsError(const clang::FunctionDecl* function, int depth) const;
  [[nodiscard]] bool MakesError(const clang::Expr* value, int depth) const;
  [[nodiscard]] bool NeverEmpty(const clang::FunctionDecl* definition, int depth) const;
  [[nodiscard]] bool DescribesFailures(const clang::FunctionDecl* function) const;
  [[nodiscard]] const ResultUse& UseOf(const clang::FunctionDecl* function) const;
  static void Count(const ResultUse& use, Votes& votes);

  clang::ASTContext& context_;
  ResultUses uses_;
  std::map<const clang::Decl*, Votes> votes_;  // By the class that results point to.
  std::set<const clang::Decl*> described_;     // Classes of which some function DescribesFailures().
  std::set<const clang::Decl*> formatted_;     // Classes that a function like printf makes.
};

}  // namespace csnake::instrument
