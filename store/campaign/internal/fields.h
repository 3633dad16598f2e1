// store/campaign/internal/fields.h — one list of a type's fields serves both to write it and to read it.
//
// So the two directions cannot disagree. To store another field: add it to schema.proto under the name of its member,
// and give it a line in the Copy() of its type. Runs are converted by hand (convert.cc), because an analysis reads
// millions of their observations.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "model/ids.h"
#include "schema.pb.h"

// Copies `member` to or from the field `name` of the message `stored`. An absent std::optional is an absent field.
#define CSNAKE_FIELD_AS(name, member)                          \
  [&io](auto& message, auto& maybe) {                          \
    if constexpr (requires { maybe.has_value(); }) {           \
      if (!io.writes && message.has_##name()) maybe.emplace(); \
      if (!maybe) return;                                      \
    }                                                          \
    if constexpr (requires { message.mutable_##name(); }) {    \
      Copy(io, Present(maybe), *message.mutable_##name());     \
    } else {                                                   \
      auto number = message.name();                            \
      Copy(io, Present(maybe), number);                        \
      message.set_##name(number);                              \
    }                                                          \
  }(stored, member)
#define CSNAKE_FIELD(name) CSNAKE_FIELD_AS(name, value.name)

namespace csnake::store {

struct Copying {
  bool writes = false;  // From the value to the message. The value is not changed then.
  bool is_sound = true;

  // What a value that was read must fulfil.
  void Require(bool holds) { is_sound = is_sound && holds; }
};

auto& Present(auto& value) { return value; }
template <typename T>
T& Present(std::optional<T>& value) {
  return *value;
}

template <typename T, typename Stored>
  requires std::is_arithmetic_v<T> || std::is_enum_v<T> || std::is_same_v<T, std::string>
void Copy(Copying& io, T& value, Stored& stored) {
  if (io.writes) {
    stored = static_cast<Stored>(value);
    return;
  }
  if constexpr (std::is_enum_v<T>) io.Require(std::in_range<uint8_t>(stored));
  value = static_cast<T>(std::move(stored));
}

inline void Copy(Copying& io, model::SiteId& id, uint64_t& stored) { Copy(io, id.value, stored); }
inline void Copy(Copying& io, model::FunctionId& id, uint64_t& stored) { Copy(io, id.value, stored); }

template <typename T>
void Copy(Copying& io, std::vector<T>& values, auto& stored) {
  if (io.writes)
    for (T& value : values) Copy(io, value, *stored.Add());
  else
    for (auto& one : stored) Copy(io, values.emplace_back(), one);
}

// A map is stored as a list of messages with a `name` and a `value`.
template <typename T>
void Copy(Copying& io, std::map<std::string, T>& values, auto& stored) {
  if (!io.writes) {
    for (const auto& one : stored) io.Require(values.emplace(one.name(), one.value()).second);
    return;
  }
  for (const auto& [name, value] : values) {
    auto& one = *stored.Add();
    one.set_name(name);
    one.set_value(value);
  }
}

template <typename Message, typename T>
Message ToMessage(const T& value) {
  Message stored;
  Copying io{.writes = true};
  Copy(io, const_cast<T&>(value), stored);
  return stored;
}

// Absent when the message makes no sense. It takes the message's texts away.
template <typename T>
std::optional<T> FromMessage(auto& stored) {
  T value{};
  Copying io;
  Copy(io, value, stored);
  return io.is_sound ? std::optional(std::move(value)) : std::nullopt;
}

}  // namespace csnake::store
