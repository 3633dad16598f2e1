// One entry of `tests`.
#include <algorithm>
#include <array>
#include <filesystem>

#include "config/entry.h"
#include "config/nearest.h"
#include "config/placeholders.h"

namespace csnake::config {
namespace {

constexpr std::array<std::string_view, 7> kAdapters = {"gtest", "catch2",  "doctest", "boost",
                                                       "ctest", "command", "list"};
constexpr std::array<std::string_view, 12> kKeys = {"adapter", "name", "binary", "dir",    "run",     "list",
                                                    "env",     "cpus", "match",  "config", "private", "work"};

bool NamesTest(const std::vector<std::string>& run) {
  return std::ranges::any_of(run, [](const std::string& argument) {
    const auto names = PlaceholdersIn(argument);
    return std::ranges::find(names, "test") != names.end();
  });
}

void Check(Entry& entry, const Test& test) {
  const std::string adapter = "adapter " + test.adapter;
  const bool lists = test.adapter == "list";
  const bool command = test.adapter == "command";
  const bool ctest = test.adapter == "ctest";
  if (std::ranges::find(kAdapters, test.adapter) == kAdapters.end())
    return entry.Complain("unknown adapter \"" + test.adapter + "\"" + Suggestion(test.adapter, kAdapters));
  if (!lists && entry.Has("list")) return entry.Complain("list", adapter + " has none, only adapter list");
  if (!lists && !command && entry.Has("run"))
    return entry.Complain("run", adapter + " has none, only adapters command and list");
  if (!lists && !command && entry.Has("private"))
    return entry.Complain("private", adapter + " has none, only adapters command and list");
  if (!ctest && entry.Has("config")) return entry.Complain("config", adapter + " has none, only adapter ctest");
  if (command && (test.name.empty() || test.run.empty()))
    return entry.Complain(adapter + " needs name and run, such as run: [\"scripts/failover.sh\"]");
  if (lists && (test.list.empty() || test.run.empty()))
    return entry.Complain(adapter +
                          " needs list, the command that prints the names of the tests, and run, the one "
                          "that runs {test}");
  if (lists && !NamesTest(test.run))
    return entry.Complain("run",
                          "expected {test} where the test's name belongs, such as [\"./runtest\", \"--single\", "
                          "\"{test}\"]");
  if (ctest && test.dir.empty())
    return entry.Complain(adapter + " needs dir: the build folder in which ctest lists the tests, such as build");
  if (!lists && !command && !ctest && test.binary.empty())
    return entry.Complain(adapter + " needs binary: the test program's path");
}

void ReadPrivatePaths(Entry& entry, Test& test) {
  entry.Texts("private", test.private_paths);
  for (std::string& text : test.private_paths) {
    const std::filesystem::path path = (std::filesystem::path(text) / "").lexically_normal().parent_path();
    if (path.empty() || path.is_absolute() || *path.begin() == "..")
      entry.Complain("private",
                     "expected paths below project.root, such as [tests/tmp], not \"" + input::Excerpt(text) + "\"");
    text = path;
  }
}

}  // namespace

model::Result<Test> ReadTest(const Config& config, const input::Node& node) {
  Entry entry(config, node, "tests", kKeys);
  Test test;
  entry.Text("adapter", test.adapter);
  entry.Text("name", test.name);
  entry.Text("binary", test.binary);
  entry.Text("dir", test.dir);
  entry.Texts("run", test.run);
  entry.Texts("list", test.list);
  entry.Texts("work", test.work);
  entry.Variables("env", test.env);
  // CTest tells its tests the configuration in this variable, and the adapter reads it there.
  if (entry.Has("config")) entry.Text("config", test.env["CMAKE_CONFIG_TYPE"]);
  entry.Pattern("match", test.match);
  entry.Cpus(test.cpus);
  ReadPrivatePaths(entry, test);
  Check(entry, test);
  if (!entry.End()) return std::unexpected(entry.End().error());
  return test;
}

}  // namespace csnake::config
