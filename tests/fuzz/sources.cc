// Fuzz targets for what change impact reads.
#include <optional>
#include <string>

#include "campaign/impact/changes.h"
#include "campaign/impact/line_diff.h"
#include "model/code/build_record.h"
#include "model/ids.h"
#include "require.h"
#include "targets.h"

namespace csnake::fuzz {

void Source(std::string_view bytes) {
  const std::string text(bytes.substr(0, bytes.size() / 2)), other(bytes.substr(text.size()));
  Require(impact::CompareCode(text, text).empty(), "a text differs from itself");
  const impact::Sources sources{.files = {"a.cc"}, .text_of = [&](const std::string&) { return std::optional(text); }};
  const impact::Changes changes = impact::ChangesIn({{"a.cc", impact::CompareCode(other, text).added}}, {}, sources);
  Require(changes.functions.empty(), "a program without sites has a function with some");
}

void BuildRecord(std::string_view bytes) {
  const std::string sound =
      std::string(bytes) + model::ToHex(model::Hash(bytes)) + model::ToHex(bytes.size()) + "csnake-build-1\n";
  for (const std::string_view file : {bytes, std::string_view(sound)})
    if (const auto record = model::DecodeBuildRecord(file))
      Require(model::DecodeBuildRecord(model::Encode(*record)) == record, "a record is not read as it was written");
}

}  // namespace csnake::fuzz
