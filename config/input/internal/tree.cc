#include "config/input/internal/tree.h"

#include <algorithm>
#include <memory>
#include <unordered_set>

#include "config/input/limits.h"

namespace csnake::input {
namespace {

void CheckDepth(Position at, size_t depth) {
  if (depth > kDepthMax)
    throw Refusal(at, "lists and maps are nested too deeply; the limit is " + std::to_string(kDepthMax) + " levels");
}

// A map's own keys win over merged ones, and an earlier source wins over a later one.
void Merge(const Node& sources, Value& map) {
  std::unordered_set<std::string_view> keys;
  for (const Member& member : map.members) keys.insert(member.key.Scalar());
  for (const Node& source : sources.IsSequence() ? sources.Items() : std::span(&sources, 1)) {
    if (!source.IsMap()) throw Refusal(map.at, "the merge key << takes a map or a list of maps, such as <<: *defaults");
    for (const Member& member : source.Members())
      if (keys.insert(member.key.Scalar()).second) map.members.push_back(member);
  }
}

}  // namespace

void Tree::Null(Position at, size_t anchor) {
  // The parser places a missing value at whatever follows it, which may be lines away.
  if (!open_.empty() && open_.back().key && open_.back().key.Mark().line != at.line) at = open_.back().key.Mark();
  const Size before = size_;
  Count(at, {.values = 1}, false);
  Finish({.at = at}, anchor, before, 0);
}

void Tree::Scalar(Position at, std::string text, size_t anchor) {
  const Size before = size_;
  Count(at, {.values = 1, .bytes = text.size()}, false);
  Finish({.kind = Value::Kind::kScalar, .at = at, .text = std::move(text)}, anchor, before, 0);
}

void Tree::MergeKey(Position at) {
  if (open_.back().merged) throw Refusal(at, Path() + "\"<<\" is given twice; write <<: [*first, *second]");
  Scalar(at, "<<");
  open_.back().merges = true;
}

void Tree::Alias(Position at, size_t anchor) {
  const auto found = anchors_.find(anchor);
  if (found == anchors_.end()) throw Refusal(at, "this alias stands within the value that it names");
  Count(at, found->second.size, true);
  CheckDepth(at, open_.size() + found->second.height);
  Attach(found->second.node, at, found->second.height);
}

void Tree::Open(Value::Kind kind, Position at, size_t anchor) {
  CheckDepth(at, open_.size() + 1);
  open_.push_back({.value = {.kind = kind, .at = at}, .anchor = anchor, .before = size_});
  Count(at, {.values = 1}, false);
}

void Tree::Close() {
  Frame frame = std::move(open_.back());
  open_.pop_back();
  CheckKeys(frame.value);
  if (frame.merged) Merge(frame.merged, frame.value);
  Finish(std::move(frame.value), frame.anchor, frame.before, frame.height + 1);
}

bool Tree::ExpectsKey() const {
  return !open_.empty() && open_.back().value.kind == Value::Kind::kMap && !open_.back().key;
}

bool Tree::IsBelow(std::span<const std::string_view> keys) const {
  return std::ranges::any_of(
      open_, [&](const Frame& frame) { return std::ranges::find(keys, frame.key.Scalar()) != keys.end(); });
}

void Tree::Count(Position at, Size size, bool alias) {
  size_.values += size.values;
  size_.bytes += size.bytes;
  if (size_.values <= kValuesMax && size_.bytes <= kTextBytesMax) return;
  throw Refusal(at, std::string(alias ? "the aliases make the file too large" : "the file has too many values") +
                        "; the limit is " + std::to_string(kValuesMax) + " values with " +
                        std::to_string(kTextBytesMax / kMebibyte) + " MiB of text");
}

void Tree::Finish(Value value, size_t anchor, Size before, size_t height) {
  value.has_anchor = anchor != 0;
  const Position at = value.at;
  Node node(std::make_shared<const Value>(std::move(value)));
  if (anchor != 0) anchors_[anchor] = {node, {size_.values - before.values, size_.bytes - before.bytes}, height};
  Attach(std::move(node), at, height);
}

void Tree::Attach(Node node, Position at, size_t height) {
  if (open_.empty()) {
    root_ = std::move(node);
    return;
  }
  Frame& frame = open_.back();
  frame.height = std::max(frame.height, height);
  if (frame.value.kind == Value::Kind::kSequence) {
    frame.value.items.push_back(std::move(node));
  } else if (!frame.key) {
    if (!node.IsScalar()) throw Refusal(at, Path() + "a key must be one word");
    frame.key = std::move(node);
  } else if (std::exchange(frame.merges, false)) {
    frame.merged = std::move(node);
    frame.key = {};
  } else {
    frame.value.members.push_back({std::exchange(frame.key, {}), std::move(node)});
  }
}

void Tree::CheckKeys(const Value& map) const {
  std::unordered_set<std::string_view> seen;
  for (const Member& member : map.members)
    if (!seen.insert(member.key.Scalar()).second)
      throw Refusal(member.key.Mark(), Path() + "\"" + Excerpt(member.key.Scalar()) + "\" is given twice");
}

// "tests: env: "
std::string Tree::Path() const {
  std::string path;
  for (const Frame& frame : open_)
    if (frame.key) path += Excerpt(frame.key.Scalar()) + ": ";
  return path;
}

}  // namespace csnake::input
