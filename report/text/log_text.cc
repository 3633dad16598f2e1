#include "report/text/log_text.h"

#include <algorithm>
#include <array>
#include <boost/algorithm/string/trim_all.hpp>
#include <cctype>

#include "model/printable.h"
#include "report/internal/characters.h"

namespace csnake::report {
namespace {

// `::error::text` and `::error file=a::text`, but not `::fsync(fd)`.
bool IsCommand(std::string_view text) {
  if (!text.starts_with("::")) return false;
  text.remove_prefix(2);
  const auto end = std::ranges::find_if(text, [](unsigned char c) { return !std::isalpha(c) && c != '-'; });
  return end != text.begin() && (end == text.end() || *end == ':' || std::isspace(static_cast<unsigned char>(*end)));
}

bool EndsWithMark(std::string_view text) {
  constexpr std::array<std::string_view, 3> kMarks = {"##", "##vso", "##teamcity"};
  return std::ranges::any_of(kMarks, [&](std::string_view mark) { return text.ends_with(mark); });
}

std::string Disarmed(std::string_view text, std::string_view colon, std::string_view bracket) {
  std::string safe;
  safe.reserve(text.size());
  // GitHub skips white space first, Unicode's too, so a line has not begun before its first visible ASCII sign.
  bool begun = false;
  for (size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (!begun && IsCommand(text.substr(i)))
      safe += colon;
    else if (c == '[' && EndsWithMark(text.substr(0, i)))
      safe += bracket;
    else
      safe += c;
    begun = c != '\n' && (begun || (c > ' ' && c <= '~'));
  }
  return safe;
}

}  // namespace

std::string ToLogText(std::string_view raw) { return Disarmed(model::Printable(raw), "\\:", "\\u005b"); }

std::string ToLogMarkup(std::string_view markup) { return Disarmed(markup, "&#58;", "&#91;"); }

std::string OneLine(std::string_view text) {
  return CleanText(boost::algorithm::trim_fill_copy_if(std::string(text), " ", boost::is_any_of("\n\r\t")));
}

}  // namespace csnake::report
