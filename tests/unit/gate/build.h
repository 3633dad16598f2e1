// tests/unit/gate/build.h — a build of a small project, as a gate sees it: its code, its stories, what was tried.
#pragma once

#include <random>
#include <string>
#include <vector>

#include "gate/match/compare.h"
#include "model/ids.h"

namespace csnake::gate {

inline Place Loop(const std::string& function, const std::string& text = "while (more) {") {
  return {.function = "kv::" + function, .file = "src/kv.cc", .text = text};
}

// As the instrumenter makes ids: whoever changes a function's name or a loop's text changes them.
inline std::string IdOf(const std::vector<Place>& loops) {
  uint64_t hash = model::kHashSeed;
  for (const Place& loop : loops) hash = model::Hash(loop.function + loop.text, hash);
  return "c-" + model::ToHex(hash).substr(0, 12);
}

inline Story Plausible(const std::vector<Place>& loops) {
  return {.id = IdOf(loops), .words = "delay in " + loops.front().function, .loops = loops, .tests = {"Kv.Slow"}};
}

inline Story Confirmed(const std::vector<Place>& loops, const std::vector<Place>& keeps,
                       const std::string& soak = "writers") {
  Story story = Plausible(loops);
  story.verdict = model::Verdict::kConfirmed;
  story.keeps = keeps;
  story.margin = Margin{.soak = {soak}, .trigger = {.place = loops.front()}, .survived_ms = 300, .stayed_ms = 600};
  return story;
}

// Everything in the stories was tried, and nothing else is in the code.
inline Tried AllTried(const std::vector<Story>& stories) {
  Tried tried{.tests = {"Kv.Slow", "Kv.Other"}};
  for (const Story& story : stories) {
    for (const Place& loop : story.loops) tried.made[loop] = {"Kv.Slow"};
    tried.code.insert(story.loops.begin(), story.loops.end());
    tried.code.insert(story.keeps.begin(), story.keeps.end());
    if (story.margin)
      tried.survived.push_back({.soak = story.margin->soak, .trigger = story.margin->trigger, .trigger_ms = 600});
  }
  return tried;
}

// A project with some findings: each has a few loops of its own.
inline std::vector<Story> SomeStories(std::mt19937& random) {
  std::vector<Story> stories;
  const auto below = [&](size_t limit) { return std::uniform_int_distribution<size_t>(0, limit - 1)(random); };
  for (size_t i = below(6); i > 0; --i) {
    std::vector<Place> loops, keeps;
    for (size_t k = 1 + below(3); k > 0; --k)
      loops.push_back(
          Loop("F" + std::to_string(i) + "x" + std::to_string(k), "for (" + std::to_string(10 * i + k) + ") {"));
    for (size_t k = 1 + below(20); k > 0; --k)
      keeps.push_back(Loop("E" + std::to_string(i) + "x" + std::to_string(k), "return -1;"));
    stories.push_back(below(2) == 0 ? Plausible(loops) : Confirmed(loops, keeps, "s" + std::to_string(below(2))));
  }
  return stories;
}

}  // namespace csnake::gate
