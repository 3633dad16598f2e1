// instrument/sites/subjects.h — what a branch condition looks at: time, the end of a wait, a size, a limit, a count, a state.
//
//   clang::Expr => Subjects::Of() => detectors.h
//
// By types, operations and the calls behind them; locals are followed to what they were initialised with. A number may
// be a time without looking like one: then the subject names the values that other units know more of.
#pragma once

#include <clang/AST/ASTContext.h>
#include <clang/AST/Expr.h>

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "instrument/sites/scope.h"
#include "instrument/sites/value_flow.h"
#include "model/code/role.h"

namespace csnake::instrument {

struct Subject {
  // The later one of two in a condition is its subject.
  using Kind = model::Checks;
  Kind kind = Kind::kNone;
  // The count of a function's own variable: its limit ends a loop, unless something is done about it.
  bool local = false;
  std::string unfit;                  // Why a comparison that looks like a detector's is none; empty otherwise.
  bool numbers = false;               // kNone without a reason: numbers are compared all the same.
  std::set<std::string> values = {};  // It is time if one of these is a clock's (ValueFlow::From).
  // The word for its role, where that is not `kind`: a size or count may be held against a limit, two stored numbers
  // need not be, and a test whether a time is set compares no times.
  Kind checks = Kind::kNone;
  bool orders = false;  // It compares the same field of two objects.

  Kind Checks() const { return checks == Kind::kNone ? kind : checks; }
};

// Of two things that one condition checks, the one that names its role: a wait, time, a limit, then the others.
model::Checks MoreTelling(model::Checks a, model::Checks b);

struct Comparison {
  clang::BinaryOperatorKind op;
  const clang::Expr* left;
  const clang::Expr* right;
};

// Built in, overloaded, or rewritten from <=>.
std::optional<Comparison> ComparisonIn(const clang::Expr* expr);

// A local that keeps what it was initialised with is the same as its initialiser.
const clang::Expr* Behind(const clang::Expr* expr);

std::string_view ToText(Subject::Kind kind);

class Subjects {
 public:
  // Of one unit: looks through all of its functions.
  Subjects(clang::ASTContext& context, const Scope& scope);

  Subject Of(const clang::Expr* condition) const;
  const ValueFlow& flow() const { return flow_; }
  // `n < 0`, `n >= 0`, `n == -1`.
  bool AsksForFailure(const Comparison& comparison) const;

 private:
  // How little a number changes while the program runs, as far as the unit shows.
  enum class Steady : uint8_t {
    kMoves,
    kGiven,    // A parameter, a field that one leads to, or what only a setter assigns.
    kSetting,  // A field of `this` or a global that nothing assigns.
    kConstant,
  };
  struct Writes {
    bool steps = false;     // ++, -= and their kin.
    bool computes = false;  // That, or an assignment of more than a parameter or a setting.
  };

  // limits.cc
  void NoteWrites(const clang::FunctionDecl* function);
  Steady SteadinessOf(const clang::Expr* expr, int depth = 0) const;
  bool IsAmount(const clang::Expr* expr) const;
  bool IsLimitOf(clang::BinaryOperatorKind op, const clang::Expr* amount, const clang::Expr* bound) const;
  bool IsLimit(const Comparison& comparison) const;

  model::Checks ChecksOf(const Subject& subject, const Comparison& comparison) const;
  Subject OfComparison(clang::BinaryOperatorKind op, const clang::Expr* left, const clang::Expr* right) const;
  Subject OfSides(clang::BinaryOperatorKind op, const clang::Expr* l, const clang::Expr* r) const;
  Subject OfNumbers(clang::BinaryOperatorKind op, const clang::Expr* measure, const clang::Expr* bound) const;
  Subject OfOthers(clang::BinaryOperatorKind op, const clang::Expr* measure, const clang::Expr* bound) const;
  std::set<std::string> MaybeTimes(const clang::Expr* l, const clang::Expr* r) const;
  Subject OfFlag(const clang::Expr* flag) const;
  bool IsTime(const clang::Expr* expr, int depth = 0) const;
  bool IsSize(const clang::Expr* expr) const;
  bool IsCount(const clang::Expr* expr) const;
  // A field, global or atomic that something writes while the program runs.
  bool IsChanging(const clang::Expr* expr) const;
  bool IsConstant(const clang::Expr* expr) const;
  bool IsNothing(const clang::Expr* expr) const;  // -1, 0 or 1.
  std::optional<llvm::APSInt> NumberOf(const clang::Expr* expr) const;
  bool IsNumber(const clang::Expr* expr) const;
  bool IsNegativeNumber(const clang::Expr* expr) const;
  bool IsKept(const clang::Expr* expr) const;      // Of a field, a global, or what a function of the target tells.
  bool IsPosition(const clang::Expr* expr) const;  // Of a variable that elements are found with.

  clang::ASTContext& context_;
  const Scope& scope_;
  ValueFlow flow_;
  std::set<std::string> written_;  // Fields that the unit writes outside constructors (FieldName).
  std::map<const clang::Decl*, Writes> writes_;
  // Of functions: variables that are one.
  mutable std::map<const clang::DeclContext*, std::set<const clang::Decl*>> positions_;
};

// Whether a call may come back because its time is over.
bool IsTimedWaitCall(const clang::Expr* expr);

}  // namespace csnake::instrument
