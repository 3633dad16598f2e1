// instrument/sites/result_uses.h — what the callers in one unit do with the results of the target's functions.
//
//   all functions of a unit => FindResultUses() => successes.h
//
// A result is followed into the variable or field that it is assigned to, in the order of the source.
#pragma once

#include <clang/AST/ASTContext.h>
#include <clang/AST/Expr.h>

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "instrument/sites/scope.h"

namespace csnake::instrument {

// What one branch of a caller does. A later value is more like the handling of a failure.
enum class Response : uint8_t { kNothing, kActs, kLeaves, kFails };

// `if (result OP bound)`. A null pointer and `false` count as 0.
struct ResultTest {
  clang::BinaryOperatorKind op = clang::BO_NE;
  int64_t bound = 0;
  Response if_true = Response::kNothing;
  Response if_false = Response::kNothing;

  [[nodiscard]] bool Holds(int64_t result) const;
  [[nodiscard]] Response To(int64_t result) const { return Holds(result) ? if_true : if_false; }
};

struct ResultUse {
  std::vector<ResultTest> tests;
  int dereferenced = 0;                            // Calls whose result the caller works with as an object.
  int passed = 0;                                  // Calls that are an argument of another call.
  std::set<const clang::FunctionDecl*> passes_on;  // Functions whose results this function returns.
};

// The keys are canonical declarations.
using ResultUses = std::map<const clang::FunctionDecl*, ResultUse>;

ResultUses FindResultUses(clang::ASTContext& context, const Scope& scope);

}  // namespace csnake::instrument
