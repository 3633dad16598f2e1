// runner/examine/symbols.h — turns addresses into functions and lines, by libdw.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "model/trials/trace.h"

namespace csnake::runner {

// An instruction, by the file of its program or library and its address without the load bias.
struct CodeAddress {
  std::string path;
  uint64_t offset = 0;

  auto operator<=>(const CodeAddress&) const = default;
};

// "Python", "Java" and so on, for the interpreter or a library of a runtime whose native stacks name none of the user's
// code. Otherwise it is empty.
std::string RuntimeOf(const std::string& path);

// Threads: one at a time. Cost: each file is read once, and each address is looked up once.
class Symbols {
 public:
  Symbols();
  ~Symbols();

  // `addresses` begin with the innermost call. An inlined call gets a frame of its own.
  model::ThreadSample Name(std::span<const CodeAddress> addresses);
  std::map<std::string, std::string> Paths() const;  // As model::Trace::paths.

 private:
  class Module;
  std::map<std::string, std::unique_ptr<Module>> modules_;
};

// The Debian packages with the debug files of these programs and libraries. Files that no package owns have none.
std::vector<std::string> DebugPackagesOf(const std::vector<std::string>& paths);

}  // namespace csnake::runner
