// Fuzz targets for the files that people write.
#include <algorithm>
#include <set>
#include <string>

#include "campaign/setup/init/bazel_text.h"
#include "config/input/limits.h"
#include "config/input/read.h"
#include "config/input/text.h"
#include "instrument/driver/inclusions.h"
#include "require.h"
#include "store/committed/baseline.h"
#include "store/committed/guard.h"
#include "store/committed/triage.h"
#include "targets.h"

namespace csnake::fuzz {
namespace {

void CheckTree(const input::Node& node, size_t depth) {
  Require(depth <= input::kDepthMax, "a tree is deeper than the limit");
  Require(input::FindBadByte(node.Scalar()) == std::string::npos, "a value is not UTF-8");
  for (const input::Node& item : node.Items()) CheckTree(item, depth + 1);
  std::set<std::string> keys;
  for (const auto& [key, value] : node.Members()) {
    Require(key.IsScalar() && keys.insert(key.Scalar()).second, "a key is no word, or stands twice");
    CheckTree(value, depth + 1);
  }
}

void EditTriage(const std::string& text) {
  const auto before = store::DecisionsFromText(text, "file");
  if (!before) return;
  const store::Decision decision{.id = "c-7", .reason = "later"};
  if (const auto set = store::SetDecision(text, decision, "file")) {
    const auto after = store::DecisionsFromText(*set, "file");
    Require(after && std::ranges::count(*after, decision) == 1, "a decision that was set is not read");
  }
  if (before->empty()) return;
  if (const auto removed = store::RemoveDecision(text, before->front().id, "file")) {
    const auto after = store::DecisionsFromText(*removed, "file");
    Require(after && after->size() + 1 == before->size(), "a removal takes more or less than one decision");
  }
}

}  // namespace

void Input(std::string_view bytes) {
  for (const auto& tree : {input::ReadYaml(bytes, "file"), input::ReadJson(bytes, "file")}) {
    if (tree)
      CheckTree(*tree, 0);
    else
      Require(tree.error().message.starts_with("file:"), "a message does not name the file");
  }
}

// Each reader also gets the bytes behind a sound beginning, so that the search gets past the first keys.
void GateFiles(std::string_view bytes) {
  const std::string text(bytes);
  for (const std::string& one : {text, R"({"schema": 1, "findings": [{"id": "c-1", "verdict": "plausible")" + text})
    if (const auto baseline = store::BaselineFromText(one, "file"))
      Require(store::BaselineFromText(store::ToText(*baseline), "file").has_value(), "a written baseline is not read");
  for (const std::string& one : {text, "version: 1\nfinding: a\nstory: b\nsoak: c\nlength_ms: 5\nevent: " + text})
    if (const auto guard = store::GuardFromText(one, "file"))
      Require(guard->place.has_value() == guard->trigger.event.empty(), "a guard has no trigger, or two");
  for (const char* head :
       {"", "version: 1\nfindings:", "version: 1\nfindings:\n- {id: c-1, state: expected, reason: r"})
    EditTriage(head + text);
}

void ProjectText(std::string_view bytes) {
  for (const char* head : {"", "cc_test(name = 'a', ", "#include <"}) {
    const std::string text = head + std::string(bytes);
    Require(!std::ranges::contains(setup::BazelTests(text), "", &setup::BazelTest::name), "a test has no name");
    (void)setup::BazelWorkspace(text);
    (void)instrument::SkimInclusions(text);
  }
}

}  // namespace csnake::fuzz
