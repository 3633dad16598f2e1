#include "campaign/setup/init/bazel_scan.h"

#include <algorithm>
#include <array>

#include "campaign/impact/named_inputs.h"
#include "campaign/setup/build/bazel_build.h"
#include "campaign/setup/init/bazel_text.h"

namespace csnake::setup {
namespace {

namespace fs = std::filesystem;

bool Has(const fs::path& root, const char* name) {
  std::error_code ignored;
  return fs::is_regular_file(root / name, ignored);
}

// The folder among a test's runfiles that has the files of the workspace itself.
std::string WorkspaceName(const fs::path& root) {
  if (Has(root, "MODULE.bazel") && !Has(root, "WORKSPACE") && !Has(root, "WORKSPACE.bazel")) return "_main";
  const std::string name =
      BazelWorkspace(impact::TextOf(root / "WORKSPACE.bazel") + impact::TextOf(root / "WORKSPACE"));
  return name.empty() ? "__main__" : name;
}

bool UsesGoogleTest(const fs::path& package, const BazelTest& target) {
  const auto names = [](const std::string& text) { return text.contains("gtest") || text.contains("googletest"); };
  const auto includes = [&](const std::string& source) {
    return impact::TextOf(package / source).contains("gtest/gtest.h");
  };
  return std::ranges::any_of(target.deps, names) || std::ranges::any_of(target.sources, includes);
}

// `bazel test` runs one command at a time and hides the test in a sandbox, so each program is started directly, in the
// folder in which Bazel would start it.
config::Test TestOf(const fs::path& root, const fs::path& package, const BazelTest& target,
                    const std::string& workspace) {
  const fs::path program = package / target.name;
  config::Test test{.adapter = "gtest", .binary = kBazelPrograms / program};
  test.dir = test.binary + ".runfiles/" + workspace;
  test.env = {{"TEST_SRCDIR", ".."}, {"TEST_WORKSPACE", workspace}};
  if (target.args.empty() && UsesGoogleTest(root / package, target)) return test;
  test.adapter = "command";
  test.name = program;
  test.run = {"./" + program.string()};
  test.run.insert(test.run.end(), target.args.begin(), target.args.end());
  return test;
}

}  // namespace

bool IsBazelWorkspace(const fs::path& root) {
  constexpr std::array kFiles = {"WORKSPACE", "WORKSPACE.bazel", "MODULE.bazel"};
  return std::ranges::any_of(kFiles, [&](const char* name) { return Has(root, name); });
}

void ScanBazel(const fs::path& root, const std::vector<fs::path>& files, Scan& scan) {
  scan.system = "Bazel";
  scan.build = {"csnake build -- bazel build -c opt //..."};
  const std::string workspace = WorkspaceName(root);
  for (const fs::path& file : files) {
    if (file.filename() != "BUILD" && file.filename() != "BUILD.bazel") continue;
    for (const BazelTest& target : BazelTests(impact::TextOf(root / file)))
      scan.tests.push_back(TestOf(root, file.parent_path(), target, workspace));
  }
  if (!scan.tests.empty())
    scan.notes.emplace_back("These are the cc_test rules of the BUILD files. Add those that other macros declare.");
}

}  // namespace csnake::setup
