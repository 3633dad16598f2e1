#include "campaign/setup/init/project_scan.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <functional>
#include <map>
#include <optional>
#include <regex>
#include <set>

#include "campaign/impact/named_inputs.h"
#include "campaign/setup/init/bazel_scan.h"
#include "campaign/setup/init/suite_scan.h"
#include "campaign/setup/init/test_programs.h"
#include "config/paths.h"
#include "runner/names.h"
#include "runner/process/run_directories.h"
#include "runner/shell.h"
#include "runner/tests/adapters.h"
#include "runner/tests/adapters/unbuilt.h"

namespace csnake::setup {
namespace {

namespace fs = std::filesystem;

constexpr int kDepthMax = 6;
constexpr std::string_view kHookedBuild = "build-csnake";  // A build folder of its own, beside the one for daily work.

const std::set<std::string, std::less<>> kForeign = {
    "third_party", "third-party", "thirdparty", "3rdparty",   "external",     "extern",     "vendor",
    "deps",        "contrib",     "submodules", "googletest", "node_modules", "subprojects"};
const std::set<std::string, std::less<>> kTests = {"test",      "tests", "t",         "testing",    "unittest",
                                                   "unittests", "bench", "benchmark", "benchmarks", "example",
                                                   "examples",  "fuzz",  "fuzzing",   "docs",       "doc"};

bool Exists(const fs::path& path) {
  std::error_code ignored;
  return fs::exists(path, ignored);
}

bool IsHeader(const fs::path& file) {
  static const std::set<std::string> kEndings = {".h", ".hh", ".hpp", ".hxx", ".h++", ".inl", ".ipp", ".tcc"};
  return kEndings.contains(file.extension().string());
}

// Calls `visit` for every file below `folder` but for hidden and build folders.
void Walk(const fs::path& folder, const std::function<void(const fs::directory_entry&, int depth)>& visit) {
  std::error_code error;
  fs::recursive_directory_iterator it(folder, fs::directory_options::skip_permission_denied, error);
  for (const fs::recursive_directory_iterator end; !error && it != end; it.increment(error)) {
    const std::string name = it->path().filename().string();
    const bool directory = it->is_directory(error);
    if (directory && (name.starts_with('.') || it.depth() >= kDepthMax || IsBuildFolder(it->path())))
      it.disable_recursion_pending();
    if (!name.starts_with('.')) visit(*it, it.depth());
  }
}

// Top folders with C or C++ that is neither a test nor somebody else's, and folders of others wherever they are.
void FindCode(const fs::path& root, Scan& scan) {
  std::set<std::string> include, exclude;
  Walk(root, [&](const fs::directory_entry& entry, int depth) {
    const fs::path relative = entry.path().lexically_relative(root);
    const bool foreign =
        std::ranges::any_of(relative, [](const fs::path& part) { return kForeign.contains(part.string()); });
    std::error_code ignored;
    if (entry.is_directory(ignored) && kForeign.contains(relative.filename().string()))
      exclude.insert(depth == 0 ? relative.string() + "/**" : "**/" + relative.filename().string() + "/**");
    if (foreign || !(IsSource(relative) || IsHeader(relative)) || !entry.is_regular_file(ignored)) return;
    const std::string top = relative.begin()->string();
    if (depth == 0)
      include.insert("*" + relative.extension().string());
    else if (!kTests.contains(top))
      include.insert(top + "/**");
  });
  scan.include.assign(include.begin(), include.end());
  scan.exclude.assign(exclude.begin(), exclude.end());
  if (scan.include.empty()) scan.include = {"**"};
}

// Whether the folder was configured with csnake's compilers.
bool IsHooked(const fs::path& build) {
  std::ifstream cache(build / "CMakeCache.txt");
  for (std::string line; std::getline(cache, line);)
    if (line.starts_with("CMAKE_C") && line.find("_COMPILER:") != std::string::npos &&
        line.find("csnake-c") != std::string::npos)
      return true;
  return false;
}

// The build folder that knows most: one with csnake's compilers, else any in which ctest finds tests.
fs::path FindCtest(const fs::path& root) {
  std::vector<fs::path> folders;
  std::error_code error;
  for (const fs::path& above : {root, root / "build", root / "out"})
    for (fs::directory_iterator it(above, error), end; !error && it != end; it.increment(error))
      if (Exists(it->path() / "CTestTestfile.cmake") && Exists(it->path() / "CMakeCache.txt"))
        folders.push_back(it->path());
  std::ranges::sort(folders);
  const auto hooked = std::ranges::find_if(folders, IsHooked);
  return hooked != folders.end() ? *hooked : folders.empty() ? fs::path() : folders.front();
}

// A regular expression that means this text alone.
std::string Literal(const std::string& text) {
  return std::regex_replace(text, std::regex(R"([.^$|()\[\]{}*+?\\])"), R"(\$&)");
}

// Whether an entry of ctest does nothing but choose cases of the program's own entry.
bool StandsFor(const config::Test& test, const runner::Target& target) {
  static const std::map<std::string, std::string> kChoosing = {
      {"gtest", "--gtest_"}, {"catch2", ""}, {"doctest", "--test-case="}, {"boost", "--run_test="}};
  const auto only_chooses = [&](const std::string& word) {
    if (test.adapter == "list") return std::ranges::contains(test.run, word);
    const std::string& choosing = kChoosing.at(test.adapter);
    return choosing.empty() ? !word.starts_with('-') : word.starts_with(choosing);
  };
  return test.adapter != "command" && std::all_of(target.arguments.begin() + 1, target.arguments.end(), only_chooses);
}

// Test programs whose cases are known become entries of their own, and so do those that ctest does not run. The rest
// stays with ctest.
void AddCtest(const fs::path& root, const std::vector<fs::path>& files, const fs::path& folder, const fs::path& build,
              const std::vector<runner::Target>& targets, Scan& scan) {
  std::map<std::string, config::Test> programs;
  std::vector<std::string> others;
  const auto moved = [&](const std::string& path) {  // To where it will be when it is built with fault points.
    const auto in_build = config::PathBelow(folder.string(), path);
    const std::string place = in_build ? (build / *in_build).lexically_normal().string()
                                       : config::PathBelow(root.string(), path).value_or(path);
    return place == "." ? "" : place.ends_with('/') ? place.substr(0, place.size() - 1) : place;
  };
  for (const fs::path& program : UnlistedPrograms(folder, targets)) {
    scan.tests.push_back(EntryFor({program, moved(program), moved(program.parent_path())}, root, files));
    scan.notes.push_back("ctest does not run " + program.filename().string() + ", so check that its tests pass.");
  }
  std::set<std::string> staying;  // With all their entries: else a test would be there twice, once without its rules.
  for (const runner::Target& target : targets)
    if (!target.workload.environment.empty()) staying.insert(target.workload.binary);
  for (const runner::Target& target : targets) {
    const std::string program = (root / target.workload.binary).string();
    config::Test test = EntryFor({program, moved(program), moved(target.workload.directory)}, root, files);
    if (staying.contains(target.workload.binary) || !StandsFor(test, target))
      others.push_back(target.workload.name);
    else
      programs.try_emplace(program, std::move(test));
  }
  for (auto& [program, test] : programs) scan.tests.push_back(std::move(test));
  if (others.empty()) return;
  config::Test rest{.adapter = "ctest", .dir = build.string()};
  for (const std::string& name : others) rest.match += (rest.match.empty() ? "^(" : "|") + Literal(name);
  rest.match += ")$";
  constexpr size_t kMatchMax = 400;
  if (programs.empty()) rest.match.clear();
  if (rest.match.size() > kMatchMax) {
    rest.match.clear();
    scan.tests.resize(scan.tests.size() - programs.size());  // Else tests would be there twice.
  }
  scan.tests.push_back(std::move(rest));
}

model::Result<void> ScanCmake(const fs::path& root, const std::vector<fs::path>& files, const std::string& named,
                              Scan& scan) {
  scan.system = "CMake";
  const fs::path folder = named.empty() ? FindCtest(root) : fs::absolute(named).lexically_normal();
  const std::string own = config::PathBelow(root.string(), folder.string()).value_or(folder.string());
  const std::string build = !folder.empty() && IsHooked(folder) ? own : std::string(kHookedBuild);
  scan.build = {"csnake build -- cmake -S . -B " + runner::ShellWord(build) + " -DCMAKE_BUILD_TYPE=Release",
                "csnake build -- cmake --build " + runner::ShellWord(build) + " --parallel"};
  if (!folder.empty()) {
    const auto directories = runner::RunDirectories::Make();
    if (!directories) return std::unexpected(directories.error());
    config::Config config;
    config.root = root.string();
    config.tests = {{.adapter = "ctest", .dir = folder.string()}};
    const auto targets = runner::ListTargets(config, **directories);
    if (targets) {
      AddCtest(root, files, folder, build, *targets, scan);
      scan.notes.push_back("These are the tests that ctest lists in " + own + ".");
      if (const auto unbuilt = runner::ListUnbuilt(config, config.tests[0], **directories);
          unbuilt && !unbuilt->empty())
        scan.notes.push_back("Not built there, and so perhaps missing here: " + runner::Names(*unbuilt) + ".");
      return {};
    }
    if (!named.empty()) return std::unexpected(targets.error());
  }
  scan.tests.push_back({.adapter = "ctest", .dir = build});
  scan.notes.push_back(
      "All that ctest lists after the build. If you delete this file then, `csnake init --from-ctest " + build +
      "` names the programs, which tells more.");
  return {};
}

// A program for tests that is built already, by whatever build system.
void FindPrograms(const fs::path& root, Scan& scan) {
  Walk(root, [&](const fs::directory_entry& entry, int) {
    std::error_code ignored;
    const auto status = entry.status(ignored);
    if (!fs::is_regular_file(status) || (status.permissions() & fs::perms::owner_exec) == fs::perms::none) return;
    if (const std::string framework = entry.path().filename().string().find(".so") == std::string::npos
                                          ? runner::FrameworkOf(entry.path().string())
                                          : "";
        !framework.empty())
      scan.tests.push_back({.adapter = framework, .binary = entry.path().lexically_relative(root).string()});
  });
}

void FindMakeTests(const fs::path& root, const std::vector<const char*>& makefiles, Scan& scan) {
  const size_t suites = scan.tests.size();
  FindPrograms(root, scan);
  if (scan.tests.size() > suites) scan.notes.push_back("These test programs are there now.");
  if (!scan.tests.empty()) return;
  for (const char* file : makefiles) {
    std::smatch found;
    const std::string text = impact::TextOf(root / file);
    if (!std::regex_search(text, found, std::regex("(^|\\n)(check|test)[ \\t]*:"))) continue;
    scan.tests.push_back({.adapter = "command", .name = found[2], .run = {"make", found[2]}});
    return scan.notes.push_back(
        "One test for all is coarse: name the test programs, or use adapter list, as soon as you can.");
  }
}

void ScanMeson(Scan& scan) {
  const std::string build(kHookedBuild);
  scan.system = "Meson";
  scan.build = {"csnake build -- meson setup " + build + " --buildtype=debugoptimized",
                "csnake build -- meson compile -C " + build};
  // A listed name may follow its suites, as in "project:suite / name" and "suite - project:name".
  scan.tests.push_back({.adapter = "list",
                        .run = {"meson", "test", "-C", build, "--no-rebuild", "--timeout-multiplier", "0", "{test}"},
                        .match = "^(?!ninja: |No tests defined)(?:.* [-/] )?(.+)$",
                        .list = {"meson", "test", "-C", build, "--no-rebuild", "--list"}});
  scan.notes.push_back("These are all that `meson test` lists. Name the programs that they run under `programs`.");
}

// `make check` cannot run twice at once in one folder, so each test is started as its harness would start it.
config::Test AutomakeTests(const fs::path& folder) {
  return {.adapter = "list",
          .name = folder.string(),
          .run = {"make", "-s", "--eval",
                  "csnake-run: ; @export srcdir=$(srcdir); $(AM_TESTS_ENVIRONMENT) $(TESTS_ENVIRONMENT) "
                  "$(LOG_COMPILER) ./{test}",
                  "csnake-run"},
          .dir = folder.string(),
          .list = {"make", "-s", "--eval", "csnake-list: ; @printf '%s\\n' $(TESTS)", "csnake-list"}};
}

void FindAutotoolsTests(const fs::path& root, const std::vector<fs::path>& files, Scan& scan) {
  const size_t suites = scan.tests.size();
  const std::regex sets_tests(R"((^|\n) *TESTS[ \t]*[+:?]?=[ \t]*[^\s#])");
  for (const fs::path& file : files)
    if (file.filename() == "Makefile.am" && std::regex_search(impact::TextOf(root / file), sets_tests))
      scan.tests.push_back(AutomakeTests(file.parent_path()));
  if (scan.tests.size() > suites) {
    scan.build.push_back("csnake build -- make check TESTS=");
    scan.notes.push_back("These are Automake's TESTS. Name the programs that they run under `programs`.");
  }
  for (const fs::path& file : files) {
    if (file.filename() != "testsuite.at") continue;
    const std::string suite = fs::path(file).replace_extension().string();
    scan.build.push_back("csnake build -- make " + runner::ShellWord(suite));
    scan.tests.push_back({.adapter = "list",
                          .name = suite,
                          .run = {"make", "-s", "check", "TESTSUITEFLAGS={test}"},
                          .match = "^ *([0-9]+): ",
                          .list = {"./" + suite, "--list"},
                          .private_paths = {suite + ".dir", suite + ".log"}});
    scan.notes.push_back("Each group of Autotest is a test. Add -k KEYWORD to `list` for fewer.");
  }
}

void ScanAutotools(const fs::path& root, const std::vector<fs::path>& files, Scan& scan) {
  scan.system = "Autotools";
  if (!Exists(root / "configure")) {
    constexpr std::array kScripts = {"autogen.sh", "boot.sh", "bootstrap", "bootstrap.sh", "buildconf"};
    const auto* const script = std::ranges::find_if(kScripts, [&](const char* name) { return Exists(root / name); });
    scan.build.push_back(script == kScripts.end() ? "autoreconf --install" : std::string("./") + *script);
  }
  scan.build.insert(scan.build.end(), {"csnake build -- ./configure", "make clean", "csnake build -- make"});
  FindAutotoolsTests(root, files, scan);
  if (scan.tests.empty()) FindMakeTests(root, {"Makefile.am", "GNUmakefile.in", "Makefile.in"}, scan);
}

void ScanMakefile(const fs::path& root, Scan& scan) {
  scan.system = "Makefile";
  scan.build = {"make clean", "csnake build -- make"};
  FindMakeTests(root, {"GNUmakefile", "makefile", "Makefile"}, scan);
}

void ScanOthers(const fs::path& root, Scan& scan) {
  if (Exists(root / "go.mod")) {
    scan.system = "Go";
    scan.build = {"csnake build -- go build ./..."};
    scan.tests.push_back({.adapter = "list",
                          .run = {"go", "test", "./...", "-count=1", "-v", "-run", "^{test}$"},
                          .match = "^Test\\w+",
                          .list = {"go", "test", "./...", "-list", "."}});
    return scan.notes.push_back(
        "Sites are in C and C++ alone: what cgo builds, and the programs that these tests start.");
  }
  const bool pytest = Exists(root / "pytest.ini") || Exists(root / "conftest.py") ||
                      Exists(root / "tests/conftest.py") ||
                      impact::TextOf(root / "pyproject.toml").find("[tool.pytest") != std::string::npos ||
                      impact::TextOf(root / "setup.cfg").find("[tool:pytest]") != std::string::npos;
  if (!pytest) return;
  if (scan.system.empty()) scan.system = "Python";
  scan.tests.push_back({.adapter = "list",
                        .run = {"python3", "-m", "pytest", "--verbosity=-1", "{test}"},
                        .match = "^\\S+::.*\\S",
                        .list = {"python3", "-m", "pytest", "--collect-only", "--verbosity=-1"}});
  scan.notes.push_back("Of pytest: list the instrumented programs that these tests start under `programs`.");
}

}  // namespace

bool IsSource(const fs::path& file) {
  static const std::set<std::string> kEndings = {".c", ".cc", ".cpp", ".cxx", ".c++", ".C"};
  return kEndings.contains(file.extension().string());
}

bool IsBuildFolder(const fs::path& folder) {
  return Exists(folder / "CMakeCache.txt") || Exists(folder / "build.ninja") || Exists(folder / "meson-info");
}

std::vector<fs::path> FilesBelow(const fs::path& folder) {
  std::vector<fs::path> files;
  Walk(folder, [&](const fs::directory_entry& entry, int) {
    const fs::path relative = entry.path().lexically_relative(folder);
    const bool others = std::ranges::any_of(relative, [](const fs::path& part) {
      return kForeign.contains(part.string()) || part == "_deps" || part == "CMakeFiles" || part == "meson-private";
    });
    if (std::error_code ignored; !others && entry.is_regular_file(ignored)) files.push_back(relative);
  });
  std::ranges::sort(files);
  return files;
}

model::Result<Scan> ScanProject(const std::string& folder, const std::string& ctest_folder) {
  const fs::path root = fs::path(folder).lexically_normal();
  Scan scan{.name = root.filename().string()};
  FindCode(root, scan);
  const std::vector<fs::path> files = FilesBelow(root);
  ScanSuites(root, files, scan);
  if (Exists(root / "CMakeLists.txt") || !ctest_folder.empty()) {
    if (auto good = ScanCmake(root, files, ctest_folder, scan); !good) return std::unexpected(good.error());
  } else if (Exists(root / "meson.build")) {
    ScanMeson(scan);
  } else if (Exists(root / "configure.ac") || Exists(root / "configure.in")) {
    ScanAutotools(root, files, scan);
  } else if (IsBazelWorkspace(root)) {
    ScanBazel(root, files, scan);
  } else if (Exists(root / "Makefile") || Exists(root / "makefile") || Exists(root / "GNUmakefile")) {
    ScanMakefile(root, scan);
  }
  ScanOthers(root, scan);
  if (scan.system.empty()) FindPrograms(root, scan);
  if (scan.build.empty()) scan.build = {"csnake build -- BUILD-COMMAND"};
  return scan;
}

}  // namespace csnake::setup
