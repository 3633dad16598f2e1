// campaign/setup/init/bazel_text.h — what the text of Bazel's files says about a workspace and its tests.
//
// These readers skim: they take every branch of a `select`, and leave out what is computed. That is enough for
// `csnake init`, and they execute nothing. All functions are pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace csnake::setup {

// A cc_test of a BUILD file, or a call of a macro whose name ends so.
struct BazelTest {
  std::string name;
  std::vector<std::string> sources = {};  // Relative to the folder of that file.
  std::vector<std::string> deps = {};
  std::vector<std::string> args = {};
};
std::vector<BazelTest> BazelTests(std::string_view text);

// The name that a WORKSPACE file gives its workspace; empty when there is none.
std::string BazelWorkspace(std::string_view text);

}  // namespace csnake::setup
