// instrument/sites/handlers.h — functions that are called by their address: from a table, by a dispatcher, by an event loop.
//
//   all functions and tables of a unit => FindHandlers() => repetition.cc, which counts their calls like iterations
#pragma once

#include <clang/AST/ASTContext.h>

#include <set>
#include <string>

#include "instrument/sites/scope.h"

namespace csnake::instrument {

struct Handlers {
  // Functions, and the call operators of lambdas, that the unit keeps or gives away and that get something. Not those
  // given to what calls them at once and never again: an algorithm, a function template of the target.
  std::set<const clang::FunctionDecl*> kept;
  // Canonical types of the functions that a type name, a field or a parameter of the unit can point to.
  std::set<const clang::Type*> types;

  // Whether another unit could keep it: it is visible there, gets something, and fits a pointer that this unit knows.
  bool MayBeKeptElsewhere(const clang::FunctionDecl* function) const;
};

// The function or lambda that the expression names; null when it is none.
const clang::FunctionDecl* FunctionNamedBy(const clang::Expr* expr);

Handlers FindHandlers(const clang::ASTContext& context, const Scope& scope);

// The linker tells a function whether another unit keeps it: that unit defines a weak variable, the function's mark,
// and the function counts its calls when the mark has an address. `function` is its qualified name.
std::string MarkOf(const std::string& function);
std::string DeclareMark(const std::string& function);  // Without `extern`, a value and the semicolon.

// Whether a library calls it: it overrides a function that the library declares.
bool OverridesOutside(const Scope& scope, const clang::FunctionDecl* function);

}  // namespace csnake::instrument
