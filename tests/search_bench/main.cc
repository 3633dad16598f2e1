// soak_search_bench FIRST COUNT [twins] [random] [trials] [FOLDER/] — prints the marks of the search on generated systems.
// soak_search_bench FIRST COUNT curves [trials] — prints how often the gate is wrong about drawn recoveries.
// soak_search_bench FIRST COUNT rare [trials] — prints how often an outage of one instance in three is reported.
#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <charconv>
#include <map>
#include <thread>

#include "curves.h"
#include "marks.h"
#include "runner/system/links.h"

namespace csnake::search_bench {
namespace {

struct Run {
  Blueprint blueprint;
  Explorer explorer;
  Marks marks = {};
  std::string story = {};
};

void MarkAll(std::vector<Run>& runs, bool tells, const std::string& frozen) {
  std::atomic<size_t> next = 0;
  std::vector<std::jthread> threads(std::max(1U, std::thread::hardware_concurrency()));
  for (std::jthread& thread : threads)
    thread = std::jthread([&] {
      for (size_t i = next++; i < runs.size(); i = next++)
        runs[i].marks = Mark(runs[i].blueprint, runs[i].explorer, tells ? &runs[i].story : nullptr, frozen);
    });
}

void Print(const std::vector<Run>& runs) {
  std::map<std::tuple<int, std::string_view, Explorer>, Marks> rows;
  for (const auto& [system, explorer, marks, story] : runs) {
    if (!story.empty())
      fmt::print("{}seed {} found {} of {}\n", story, system.seed, marks.found_s.size(), marks.planted);
    rows[{2, system.loops.any() ? "all" : "repaired", explorer}] += marks;
    if (system.loops.none()) continue;
    rows[{0, system.loops.count() > 1 ? "two loops" : kLoopNames[system.seed % kLoops.size()], explorer}] += marks;
    rows[{1, kSightNames[system.sight], explorer}] += marks;
  }
  fmt::print(
      "systems    explorer   found  median  false: confirmed conditional  holds: true  duplicates  lines: right wrong  "
      "work  "
      "trials\n");
  for (auto& [key, sum] : rows) {
    std::ranges::sort(sum.found_s);
    fmt::print("{:10} {:8} {:3}/{:<3} {:>7} {:17} {:11} {:8}/{:<3} {:11} {:9}/{:<3} {:5} {:5} {:7}\n", std::get<1>(key),
               std::get<2>(key) == Explorer::kSearch ? "search" : "random", sum.found_s.size(), sum.planted,
               sum.found_s.empty() ? "-" : fmt::format("{:.0f} s", sum.found_s[sum.found_s.size() / 2]),
               sum.false_confirmed, sum.false_conditional, sum.holds - sum.false_holds, sum.holds, sum.duplicates,
               sum.right_lines, sum.with_hooks, sum.wrong_lines, sum.right_work, sum.trials);
  }
}

// `tells`: the trials of each gate that is not right.
void PrintCurves(uint64_t first, uint64_t count, bool tells) {
  fmt::print("family                 clock      right  wrong  no answer  confirmed in five calls\n");
  for (const Family& family : Families())
    for (const model::Clock clock : {model::Clock::kSimulated, model::Clock::kReal}) {
      size_t right = 0, unanswered = 0, confirmed = 0;
      for (uint64_t seed = first; seed - first < count; ++seed) {
        std::string story;
        const Shape shape = DrawShape(family, seed);
        const Answer answer = GateOn(shape, seed, clock, &story);
        const bool is_right = family.right == Answer::kNone ? answer != Answer::kFail : answer == family.right;
        right += is_right ? 1 : 0;
        unanswered += !is_right && answer == Answer::kNone ? 1 : 0;
        confirmed += family.right == Answer::kNone && IsEverConfirmed(shape, seed, clock, 5) ? 1 : 0;
        if (tells && !is_right) fmt::print("seed {}:\n{}", seed, story);
      }
      fmt::print("{:22} {:9} {:6} {:6} {:10}  {}\n", family.name, ToName(clock), right, count - right - unanswered,
                 unanswered, family.right == Answer::kNone ? std::to_string(confirmed) : "");
    }
}

// `tells`: the trials of each campaign that saw the outage, and did not report it.
void PrintRare(uint64_t first, uint64_t count, bool tells) {
  fmt::print("family                 clock       seen  reported  unconfirmed  in the first call\n");
  for (const Family& family : RareFamilies())
    for (const model::Clock clock : {model::Clock::kSimulated, model::Clock::kReal}) {
      std::string story;
      const auto [seen, reported, open, at_once] = ReportsOn(family, first, count, clock, tells ? &story : nullptr);
      fmt::print("{}{:22} {:9} {:6} {:9} {:12} {:18}\n", story, family.name, ToName(clock), seen, reported, open,
                 at_once);
    }
}

bool Read(std::string_view text, uint32_t& number) {
  return std::from_chars(text.begin(), text.end(), number) == std::from_chars_result{text.end(), {}};
}

int Main(std::vector<std::string_view> words) {
  const std::string frozen(!words.empty() && words.back().ends_with('/') ? words.back() : "");
  if (!frozen.empty()) words.pop_back();
  const auto has = [&](std::string_view word) { return std::ranges::count(words, word); };
  uint32_t first = 0, count = 0;
  if (std::ssize(words) != 2 + has("twins") + has("random") + has("trials") + has("curves") + has("rare") ||
      !Read(words[0], first) || !Read(words[1], count)) {
    fmt::print(stderr,
               "usage: soak_search_bench FIRST_SEED COUNT [twins] [random] [curves] [rare] [trials] [FOLDER/]\n");
    return 2;
  }
  if (has("curves") + has("rare") > 0) {
    (has("rare") > 0 ? PrintRare : PrintCurves)(first, count, has("trials") > 0);
    return 0;
  }
  if (const std::string& why = runner::WhyNoRelay(); !why.empty()) {
    fmt::print(stderr, "soak_search_bench: the recorder would leave out all links: {}\n", why);
    return 1;
  }
  std::vector<Run> runs;
  for (uint64_t seed = first; seed - first < count; ++seed)
    for (const Explorer explorer : {Explorer::kSearch, Explorer::kRandom}) {
      if (explorer == Explorer::kRandom && has("random") == 0) continue;
      runs.push_back({Draw(seed), explorer});
      if (has("twins") > 0) runs.push_back({Repaired(Draw(seed)), explorer});
    }
  MarkAll(runs, has("trials") > 0, frozen);
  Print(runs);
  return 0;
}

}  // namespace
}  // namespace csnake::search_bench

int main(int argc, char** argv) { return csnake::search_bench::Main({argv + 1, argv + argc}); }
