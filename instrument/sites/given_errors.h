// instrument/sites/given_errors.h — the parameter by which a handler learns whether its operation has failed.
#pragma once

#include <clang/AST/Decl.h>

#include <cstdint>
#include <optional>

namespace csnake::instrument {

struct GivenError {
  enum class Form : uint8_t { kErrorCode, kNegative, kNonzero };  // What a failure looks like.
  const clang::ParmVarDecl* parameter;
  Form form;
};

// Absent unless the function tests it. An error_code counts in any function, and a number only with `is_handler`.
std::optional<GivenError> GivenErrorOf(const clang::FunctionDecl* function, bool is_handler);

// Its parameter of the type error_code, or the first `auto` parameter if that is named like one; null without.
const clang::ParmVarDecl* ErrorCodeOf(const clang::FunctionDecl* function);

}  // namespace csnake::instrument
