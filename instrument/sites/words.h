// instrument/sites/words.h — the words of a name, and those by which programmers anywhere mark fault injection and chance.
//
// They count where the code alone cannot tell: `if (fail_writes) return -1` has the form of `if (read_only) return -1`.
#pragma once

#include <clang/AST/Decl.h>

#include <string>
#include <vector>

namespace csnake::instrument {

// "kTimedOut", "TIMED_OUT" => timed, out.
std::vector<std::string> WordsOf(llvm::StringRef name);

// Its name, or that of its class, leaves no doubt: fail_point, FaultInjector, simulate_crash.
bool WordsSayInjection(const clang::NamedDecl* decl);
// Its name, or that of its type, suggests a flag of tests: fail_writes, test_mute, debug_drop.
bool WordsSayTest(const clang::ValueDecl* variable);
// The same for a variable of the environment: FAIL_SYNC, DB_CRASH.
bool WordsSayFault(llvm::StringRef name);
// rand(), Random::Uniform(), a distribution of the standard library.
bool WordsSayChance(const clang::FunctionDecl* function);

}  // namespace csnake::instrument
