// config/input/internal/tree.h — builds the tree from the events of a parser, and applies the rules that both formats share.
#pragma once

#include <cstddef>
#include <exception>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "config/input/node.h"

namespace csnake::input {

// Only an exception stops yaml-cpp from within its handler. It never leaves this folder.
struct Refusal : std::exception {
  Refusal(Position where, std::string why) : at(where), cause(std::move(why)) {}
  Position at;
  std::string cause;
};

// Each function that adds something may throw a Refusal. An `anchor` is a number for Alias(), or 0.
class Tree {
 public:
  void Null(Position at, size_t anchor = 0);
  void Scalar(Position at, std::string text, size_t anchor = 0);
  void MergeKey(Position at);
  void Alias(Position at, size_t anchor);
  void Open(Value::Kind kind, Position at, size_t anchor = 0);
  void Close();

  // Whether the next node is the key of a map.
  bool ExpectsKey() const;
  bool ExpectsItem() const { return !open_.empty() && open_.back().value.kind == Value::Kind::kSequence; }
  // Whether the next node stands at or below one of these keys.
  bool IsBelow(std::span<const std::string_view> keys) const;
  // Where the innermost list or map that is not closed yet began; line 0 when there is none.

  const Node& root() const { return root_; }

 private:
  struct Size {
    size_t values = 0;
    size_t bytes = 0;
  };
  // A list or map that is not closed yet.
  struct Frame {
    Value value = {};
    size_t anchor = 0;
    Size before = {};
    size_t height = 0;  // Of its highest child.
    Node key = {};      // It waits for its value.
    bool merges = false;
    Node merged = {};
  };
  struct Anchored {
    Node node;
    Size size;
    size_t height = 0;
  };

  void Count(Position at, Size size, bool alias);
  void Finish(Value value, size_t anchor, Size before, size_t height);
  void Attach(Node node, Position at, size_t height);
  void CheckKeys(const Value& map) const;
  std::string Path() const;

  std::vector<Frame> open_;
  std::unordered_map<size_t, Anchored> anchors_;
  Size size_;
  Node root_;
};

}  // namespace csnake::input
