#include "model/shard.h"

#include <charconv>

namespace csnake::model {

Result<Shard> ShardFromText(const std::string& text) {
  if (text.empty()) return Shard{};
  Shard shard{.number = 0, .of = 0};
  const char* const end = text.data() + text.size();
  const auto number = std::from_chars(text.data(), end, shard.number);
  const bool divided = number.ec == std::errc() && number.ptr != end && *number.ptr == '/';
  const auto of = divided ? std::from_chars(number.ptr + 1, end, shard.of) : number;
  if (divided && of.ec == std::errc() && of.ptr == end && 1 <= shard.number && shard.number <= shard.of) return shard;
  return Fail(Code::kInvalidArgument,
              "cannot read --shard " + text + ": write which of how many, such as 1/3, 2/3 and 3/3");
}

std::string ToText(const Shard& shard) { return std::to_string(shard.number) + "/" + std::to_string(shard.of); }

}  // namespace csnake::model
