// report/internal/markdown_text.h — text that stays text in Markdown. Both functions give one line.
#pragma once

#include <string>
#include <string_view>

namespace csnake::report {

// For what users wrote: no character of it is markup, a backquote neither.
std::string PlainToMarkdown(std::string_view text);

// For a phrase (phrase.h): what stands between two backquotes is code, and nothing else is markup.
std::string ToMarkdown(std::string_view phrase);

}  // namespace csnake::report
