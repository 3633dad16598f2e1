#include "config/soaks/load_tools.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <regex>

namespace csnake::config {
namespace {

// Programs that start the command which stands among their arguments.
constexpr std::array<std::string_view, 12> kWrappers = {"chrt",    "env",    "ionice", "nice",    "numactl", "runuser",
                                                        "setpriv", "stdbuf", "sudo",   "taskset", "timeout", "nohup"};

std::string_view FileName(std::string_view path) { return path.substr(path.find_last_of('/') + 1); }

bool SameName(std::string_view a, std::string_view b) {
  return std::ranges::equal(a, b, [](unsigned char x, unsigned char y) { return std::tolower(x) == std::tolower(y); });
}

// The flag parsers of these tools differ in whether they take - for _, and one dash for two.
std::string Spelling(std::string_view flag) {
  std::string name(flag.substr(std::min(flag.find_first_not_of('-'), flag.size())));
  std::ranges::replace(name, '_', '-');
  return name.substr(0, name.find('='));
}

bool IsFlag(std::string_view word, std::string_view flag) {
  if (!word.starts_with('-')) return false;
  if (flag.size() > 2) return Spelling(word) == Spelling(flag);
  // One letter may stand among others, and before its value: -nP1.
  const std::string_view letters = word.substr(1, word.find_first_of("-=0123456789", 1) - 1);
  return letters.contains(flag[1]) && (letters.size() <= 4 || letters[0] == flag[1]);
}

std::vector<std::string> WordsOf(std::span<const std::string> command) {
  static const std::regex kWord(R"([^\s;&|()'"]{1,4096})");
  std::vector<std::string> words;
  for (const std::string& argument : command)
    words.insert(words.end(), std::sregex_token_iterator(argument.begin(), argument.end(), kWord), {});
  return words;
}

bool StartsItsArguments(std::span<const std::string> command) {
  const std::string_view first = FileName(command[0]);
  const bool shell = first == "sh" || first == "bash" || first == "dash";
  return std::ranges::count(kWrappers, first) > 0 || (shell && command.size() > 2 && IsFlag(command[1], "-c"));
}

}  // namespace

std::span<const LoadTool> LoadTools() {
  static const std::vector<LoadTool> kTools = {
      {"pgbench", {"pgbench"}, {"-P", "--progress"}, "", "add -P 1", "progress: 5.0 s, 998.0 tps, lat 1.234 ms"},
      {"sysbench",
       {"sysbench"},
       {"--report-interval", "--config-file"},
       "",
       "add --report-interval=1",
       "[ 5s ] thds: 8 tps: 998.00 qps: 19960.00"},
      {"redis-benchmark",
       {"redis-benchmark", "valkey-benchmark"},
       {},
       "--csv",
       "leave out --csv, and use version 6.2 or later",
       "SET: rps=998.0 (overall: 995.0) avg_msec=0.250"},
      {"memtier",
       {"memtier_benchmark"},
       {},
       "",
       "leave its standard error where it is",
       "[RUN #1 8%, 5 secs] 4 threads: 5000 ops, 998 (avg: 999) ops/sec"},
      {"db_bench",
       {"db_bench"},
       {"--stats_interval_seconds", "--stats_interval", "--flagfile"},
       "",
       "add --stats_interval_seconds=1",
       "... thread 0: (1000,5000) ops and (998.1,999.0) ops/second in (1.001,5.005) seconds"},
      {"ycsb",
       {"ycsb", "ycsb.sh"},
       {"-s"},
       "",
       "add -s -p status.interval=1",
       "5 sec: 5000 operations; 998.5 current ops/sec;"},
      {"k6", {"k6"}, {"-o", "--out", "-c", "--config"}, "", "add --out csv=-", "http_req_failed,1799000998,0.000000"},
  };
  return kTools;
}

const LoadTool* FindLoadTool(std::string_view name) {
  const auto named = [&](std::string_view other) { return SameName(name, other); };
  for (const LoadTool& tool : LoadTools())
    if (named(tool.name) || std::ranges::any_of(tool.programs, named)) return &tool;
  return nullptr;
}

bool RunsSilently(const LoadTool& tool, std::span<const std::string> command) {
  if (command.empty()) return false;
  const auto is_tool = [&](const std::string& word) { return std::ranges::count(tool.programs, FileName(word)) > 0; };
  if (!is_tool(command[0]) && !StartsItsArguments(command)) return false;
  const std::vector<std::string> words = WordsOf(command);
  const std::span<const std::string> arguments(std::ranges::find_if(words, is_tool), words.end());
  const auto has = [&](std::string_view flag) {
    return std::ranges::any_of(arguments, [&](const std::string& word) { return IsFlag(word, flag); });
  };
  const auto hides = [](const std::string& word) { return word.starts_with('$') || word.starts_with('`'); };
  if (!tool.silenced_by.empty() && has(tool.silenced_by)) return true;
  return !arguments.empty() && !tool.needs.empty() && std::ranges::none_of(tool.needs, has) &&
         std::ranges::none_of(arguments, hides);
}

}  // namespace csnake::config
