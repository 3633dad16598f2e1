#include "model/code/role.h"

#include <algorithm>
#include <array>
#include <span>

#include "model/records.h"

namespace csnake::model {
namespace {

// These names stand in programs and stores, so they are frozen. Each list has the order of its enum.
constexpr auto kChecksNames =
    std::to_array<std::string_view>({"none", "state", "count", "limit", "size", "time", "wait", "result"});
constexpr auto kReactionNames =
    std::to_array<std::string_view>({"none", "only_leaves", "gives_up", "waits", "handles"});
constexpr auto kWorkNames =
    std::to_array<std::string_view>({"loop", "slow_call", "handler", "stalling_coroutine", "awaiting_coroutine"});

template <typename Enum>
std::string NameOf(std::span<const std::string_view> names, Enum value) {
  return std::string(names[static_cast<size_t>(value)]);
}

template <typename Enum>
bool Read(std::span<const std::string_view> names, std::string_view name, Enum& value) {
  const auto found = std::ranges::find(names, name);
  if (found == names.end()) return false;
  value = static_cast<Enum>(found - names.begin());
  return true;
}

}  // namespace

std::string EncodeRole(const Role& role) {
  if (role == Role()) return "";
  return NameOf(kChecksNames, role.checks) + " " + NameOf(kReactionNames, role.reaction) + " " +
         NameOf(kWorkNames, role.work);
}

std::optional<Role> DecodeRole(std::string_view field) {
  Role role;
  if (field.empty()) return role;
  const auto names = Split(field, ' ');
  if (names.size() != 3 || !Read(kChecksNames, names[0], role.checks) ||
      !Read(kReactionNames, names[1], role.reaction) || !Read(kWorkNames, names[2], role.work))
    return std::nullopt;
  return role;
}

}  // namespace csnake::model
