// instrument/sites/texts.h — code that only produces text: tests of a log level, and switches that give a value its name.
//
// Such a place changes what people read and not what the program does, so it is no site. The decision rests on
// what the guarded code does; the names of functions and macros play no part.
#pragma once

#include <clang/AST/ASTContext.h>
#include <clang/AST/Stmt.h>

#include <vector>

namespace csnake::instrument {

inline constexpr const char* kLogLevel = "tests a log level: what it guards only writes a message";
inline constexpr const char* kNamesValue = "its switch only turns a value into text";

// Whether a string literal stands in the statement.
bool HasText(const clang::Stmt* stmt);
// Whether a string literal of several words stands in the statement.
bool HasMessage(const clang::Stmt* stmt);
// Whether the function takes a format and its arguments, as printf and vprintf do.
bool TakesFormat(const clang::FunctionDecl* function);

// Whether the `if` decides nothing but whether a message of some level is written. `around`: the statements around it,
// outermost first. `written`: the source has the `if` itself, and no macro brought it along.
bool TestsLogLevel(const clang::FunctionDecl* function, const std::vector<const clang::Stmt*>& around,
                   const clang::IfStmt* branch, bool written);

// Whether every case only returns, assigns or prints a text.
bool OnlyNamesValues(const clang::SwitchStmt* choice);
// Whether the function consists of such a switch and what it returns for other values.
bool OnlyNamesValues(const clang::FunctionDecl* function);

}  // namespace csnake::instrument
