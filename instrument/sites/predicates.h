// instrument/sites/predicates.h — functions that return `int` and mean yes or no, as C is written.
//
//   a call where only yes or no counts => MayBePredicate() => a site that waits for other units
//   every function defined here        => LooksIn()        => model/code/open_sites.h, which decides
#pragma once

#include <clang/AST/ExprCXX.h>

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "instrument/sites/scope.h"
#include "model/code/open_sites.h"

namespace csnake::instrument {

// Whether only zero or not zero counts of an expression: in a condition, below !, && or ||. `path` leads to it.
bool IsTruthValue(const std::vector<const clang::Stmt*>& path, const clang::Stmt* expr);

// Whether it calls a function of the target that returns `int` and may answer yes or no; a body in
// view may tell that it does not.
bool MayBePredicate(const Scope& scope, const clang::CallExpr* call);

// What a predicate's call asks, as far as other calls can ask the same: the name of a field or global that is the object,
// or "" for any object of its class. Absent for a local object, and for a getter of an object that was passed in, such as a message.
std::optional<std::string> SharedObjectOf(const clang::CallExpr* call);

// Functions of this unit that do not act themselves, by the names that `title` gives.
std::map<std::string, model::Look> LooksIn(clang::ASTContext& context, const Scope& scope,
                                           const std::function<std::string(const clang::FunctionDecl*)>& title);

}  // namespace csnake::instrument
