#include "campaign/setup/init/suite_scan.h"

#include <algorithm>
#include <map>
#include <regex>
#include <set>

#include "campaign/impact/named_inputs.h"

namespace csnake::setup {
namespace {

namespace fs = std::filesystem;

void ScanTclSuite(const fs::path& root, std::span<const fs::path> files, Scan& scan) {
  const std::string support = impact::TextOf(root / "tests/support/server.tcl");
  if (!support.contains("proc start_server") || !impact::TextOf(root / "tests/test_helper.tcl").contains("--single"))
    return;
  // The other units test the commands of a single server.
  std::string units;
  for (const std::string folder : {"integration", "unit/cluster"})
    if (std::ranges::count(files, fs::path("tests") / folder, &fs::path::parent_path) > 0)
      units += (units.empty() ? "" : " ") + folder + "/*.tcl";
  const auto with = [](const std::string& variable) -> std::vector<std::string> {
    return {"env", variable, "tclsh", "tests/test_helper.tcl", "--single", "csnake_blocks", "--clients", "1"};
  };
  config::Test test{.adapter = "list",
                    .run = with("BLOCK={test}"),
                    .match = "^block (.*)",
                    .list = with("UNITS=" + (units.empty() ? "unit/*.tcl" : units)),
                    .private_paths = {"tests/tmp"}};
  if (impact::TextOf(root / "tests/test_helper.tcl").contains("--no-latency")) test.run.emplace_back("--no-latency");
  if (std::smatch server; std::regex_search(support, server, std::regex(R"(src/\w{1,40}-server)")))
    test.binary = server.str();
  scan.tests.push_back(std::move(test));
  // Some suites accept no unit from outside their folder.
  scan.files["tests/csnake_blocks.tcl"] = TclBlocks();
  scan.notes.emplace_back("Each outermost block of the Tcl suite is a test. UNITS chooses the files below tests/.");
}

// By convention such tests lie in a folder `t`, run in the folder above it, and keep their scratch files there.
void ScanTapTests(const fs::path& root, std::span<const fs::path> files, Scan& scan) {
  std::map<fs::path, std::set<std::string>> endings;
  for (const fs::path& file : files)
    if (file.parent_path().filename() == "t" &&
        (file.extension() == ".t" || (file.extension() == ".pl" && impact::TextOf(root / file).contains("Test::More"))))
      endings[file.parent_path().parent_path()].insert(file.extension());
  for (const auto& [folder, own] : endings) {
    config::Test test{.adapter = "list",
                      .name = folder,
                      .run = {"prove", "--lib", "--verbose", "{test}"},
                      .dir = folder,
                      .list = {"prove", "--dry", "t"},
                      .private_paths = {folder / "t/tmp", folder / "tmp_check", folder / "log"}};
    for (const std::string& ending : own) test.list.push_back("--ext=" + ending);
    scan.tests.push_back(std::move(test));
  }
  if (!endings.empty())
    scan.notes.emplace_back(
        "TAP tests: add the `env` that their Makefile sets, and name their servers under `programs`.");
}

}  // namespace

void ScanSuites(const fs::path& root, std::span<const fs::path> files, Scan& scan) {
  ScanTclSuite(root, files, scan);
  // Meson lists TAP tests itself, with their variables.
  if (std::ranges::count(files, "meson.build") == 0) ScanTapTests(root, files, scan);
}

}  // namespace csnake::setup
