#include "store/committed/scenario.h"

#include <fmt/format.h>

#include "model/trials/held_test.h"

namespace csnake::store {

SoakKey SoakKeyOf(const model::SoakSetup& setup) {
  if (const auto& held = setup.held) return {.held_test = held->test};
  return {setup.name, setup.settings};
}

ProcessKey ProcessKeyOf(const model::Trigger& trigger) {
  if (trigger.program.empty()) return {};
  return {trigger.program.substr(trigger.program.rfind('/') + 1), trigger.instance};
}

std::string ToText(const Place& place) { return place.function + " (" + place.file + "): " + place.text; }

// A function's name may have parentheses too, so the file begins at the one that matches its end.
std::optional<Place> PlaceFromText(const std::string& text) {
  const size_t close = text.find("): ");
  if (close == std::string::npos) return std::nullopt;
  int depth = 0;
  for (size_t open = close; open > 0; --open) {
    depth += text[open] == ')' ? 1 : text[open] == '(' ? -1 : 0;
    if (depth == 0 && text[open - 1] == ' ')
      return Place{text.substr(0, open - 1), text.substr(open + 1, close - open - 1), text.substr(close + 3)};
  }
  return std::nullopt;
}

std::string ToText(const SoakKey& soak) {
  if (!soak.held_test.empty()) return "held test " + soak.held_test;
  std::string text = "soak " + soak.name;
  for (const auto& [name, value] : soak.settings) text += fmt::format(", {} {}", name, value);
  return text;
}

std::string ToText(const TriggerKey& trigger) {
  if (trigger.place) return ToText(*trigger.place);
  return trigger.event.empty() ? "nothing" : "event " + trigger.event;
}

std::string ToText(const ProcessKey& process) {
  return process.program.empty() ? "" : fmt::format("{} of {}", process.instance, process.program);
}

// An activity stands in csnake.yml, and its name is the text of its place.
const disturb::Stress* StressAt(const std::optional<Place>& place) {
  return place && place->file == "csnake.yml" ? disturb::StressNamed(place->text) : nullptr;
}

}  // namespace csnake::store
