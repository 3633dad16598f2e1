#include "model/code/build_record.h"

#include <vector>

#include "model/ids.h"
#include "model/records.h"

namespace csnake::model {
namespace {

// The lines of the record are followed by their hash, their length and this mark.
constexpr std::string_view kMark = "csnake-build-1\n";
constexpr size_t kDigits = 16;

std::string Line(char kind, const std::string& name, uint64_t first, uint64_t second) {
  return std::string(1, kind) + "\t" + Escape(name) + "\t" + ToHex(first) + "\t" + ToHex(second) + "\n";
}

bool ReadLine(std::string_view line, BuildRecord& record) {
  const std::vector<std::string_view> fields = Split(line, '\t');
  if (fields.size() != 4) return false;
  const std::string name = Unescape(fields[1]);
  const std::optional<uint64_t> first = FromHex(fields[2]), second = FromHex(fields[3]);
  if (!first || !second) return false;
  if (fields[0] == "F")
    record.files[name] = {.content = *first, .product = *second != 0};
  else if (fields[0] == "U")
    record.units[name] = {.options = *first, .headers = *second};
  else if (fields[0] == "X")
    record.foreign[name] = *first;
  else if (fields[0] == "L")
    record.link_options = *first, record.place = *second;
  else
    return false;
  return true;
}

}  // namespace

void BuildRecord::Merge(const BuildRecord& other) {
  for (const auto& [name, file] : other.files) {
    File& known = files.try_emplace(name, file).first->second;
    if (known.content != file.content) known.content = 0;
    known.product |= file.product;
  }
  // A source may be compiled several times with different options, and two objects may have one name.
  for (const auto& [name, unit] : other.units) {
    units[name].options += unit.options;
    units[name].headers += unit.headers;
  }
  for (const auto& [name, hash] : other.foreign) foreign[name] += hash;
  link_options += other.link_options;
}

std::string Encode(const BuildRecord& record) {
  std::string text = Line('L', "", record.link_options, record.place);
  for (const auto& [name, file] : record.files) text += Line('F', name, file.content, file.product ? 1 : 0);
  for (const auto& [name, unit] : record.units) text += Line('U', name, unit.options, unit.headers);
  for (const auto& [name, hash] : record.foreign) text += Line('X', name, hash, 0);
  return text + ToHex(Hash(text)) + ToHex(text.size()) + std::string(kMark);
}

std::optional<BuildRecord> DecodeBuildRecord(std::string_view bytes) {
  if (!bytes.ends_with(kMark) || bytes.size() < kMark.size() + 2 * kDigits) return std::nullopt;
  const size_t end = bytes.size() - kMark.size() - 2 * kDigits;
  const std::optional<uint64_t> length = FromHex(bytes.substr(end + kDigits, kDigits));
  if (!length || *length > end) return std::nullopt;
  const std::string_view text = bytes.substr(end - *length, *length);
  if (FromHex(bytes.substr(end, kDigits)) != Hash(text)) return std::nullopt;
  BuildRecord record;
  for (const std::string_view line : Split(text, '\n'))
    if (!line.empty() && !ReadLine(line, record)) return std::nullopt;
  return record;
}

}  // namespace csnake::model
