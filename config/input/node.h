// config/input/node.h — a value of a YAML or JSON file, with its place in the file.
//
// A Node is a cheap handle to a tree that never changes, so threads may share it.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/status.h"

namespace csnake::input {

// Both numbers count from 1, the column in bytes. Line 0 stands for the file as a whole.
struct Position {
  uint32_t line = 0;
  uint32_t column = 0;
};

// `name:line:column: what`, with code kInvalidArgument.
std::unexpected<model::Error> At(const std::string& name, Position at, const std::string& what);

// The beginning of a text of any length, for a message. Control characters are written as \x1B.
std::string Excerpt(std::string_view text);

struct Member;
struct Value;

class Node {
 public:
  Node() = default;  // An absent value: it is false, and of no kind.
  explicit Node(std::shared_ptr<const Value> value) : value_(std::move(value)) {}

  explicit operator bool() const { return value_ != nullptr; }
  bool IsNull() const;
  bool IsScalar() const;
  bool IsSequence() const;
  bool IsMap() const;
  bool HasAnchor() const;

  Position Mark() const;
  // Each of the next three is empty for a node of another kind. Numbers and truth values are text, too.
  const std::string& Scalar() const;
  std::span<const Node> Items() const;
  std::span<const Member> Members() const;  // In the order of the file; merged ones come last.

  // Absent when there is no such key. The time is linear in the number of members.
  Node operator[](std::string_view key) const;

 private:
  std::shared_ptr<const Value> value_;
};

// The keys of one map are scalars, and they differ.
struct Member {
  Node key;
  Node value;
};

struct Value {
  enum class Kind : uint8_t { kNull, kScalar, kSequence, kMap };
  Kind kind = Kind::kNull;
  bool has_anchor = false;
  Position at = {};
  std::string text = {};
  std::vector<Node> items = {};
  std::vector<Member> members = {};
};

}  // namespace csnake::input
