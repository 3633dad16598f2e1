// config/input/fields.h — reads a map whose keys are fixed.
//
//   Fields fields(name, node, {"id", "size"});
//   const Thing thing{fields.Text("id"), fields.Whole("size", 1, 9)};
//   return fields.End(thing);
//
// The first mistake is kept and later calls change nothing, so a caller needs no check between two keys.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "config/input/node.h"
#include "model/status.h"

namespace csnake::input {

class Fields {
 public:
  // `node` must be a map with no other keys than `known`. `file` stands in messages, and must outlive this object.
  Fields(const std::string& file, Node node, std::initializer_list<std::string_view> known);

  bool Has(std::string_view key) const { return static_cast<bool>(node_[key]); }
  Node operator[](std::string_view key) const { return node_[key]; }
  void Require(std::initializer_list<std::string_view> keys);

  // An absent key gives an empty text, 0, false or an empty list.
  std::string Text(std::string_view key);
  std::string Word(std::string_view key);  // A text that is not empty.
  int64_t Whole(std::string_view key, int64_t min, int64_t max);
  double Number(std::string_view key);  // It is finite and not negative.
  bool Flag(std::string_view key);
  std::span<const Node> List(std::string_view key);      // No value is an empty list.
  std::vector<std::string> Texts(std::string_view key);  // One value is a list of one.

  void Complain(const std::string& what) { Complain(node_, what); }
  void Complain(const Node& at, const std::string& what);
  // The value of `key` is not what was `expected`.
  void Expected(std::string_view key, const std::string& expected);

  // Takes the value that was read from a part of the map, or the mistake in it.
  template <typename T>
  T Take(model::Result<T> part) {
    if (part) return *std::move(part);
    if (good_) good_ = std::unexpected(std::move(part).error());
    return {};
  }

  bool good() const { return good_.has_value(); }

  // `value`, or the first mistake.
  template <typename T>
  model::Result<T> End(T value) const {
    if (!good_) return std::unexpected(good_.error());
    return value;
  }

 private:
  const std::string& file_;
  Node node_;
  model::Result<void> good_;
};

}  // namespace csnake::input
