#include "runner/system/soak_logs.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <fstream>
#include <set>
#include <system_error>

#include "runner/health/health_pattern.h"
#include "runner/process/process.h"

namespace csnake::runner {
namespace {

constexpr int64_t kReadMax = 1 << 20;
constexpr size_t kPatternMax = 200;
constexpr std::string_view kCut = " ... ";

bool IsHexadecimal(std::string_view word) {
  const bool has_digit = std::ranges::any_of(word, [](unsigned char c) { return std::isdigit(c) != 0; });
  return has_digit && std::ranges::all_of(word.substr(word.starts_with("0x") ? 2 : 0),
                                          [](unsigned char c) { return std::isxdigit(c) != 0; });
}

// Where the message of a line in JSON or logfmt begins; npos for another line.
size_t MessageIn(std::string line) {
  for (char& c : line) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  for (const std::string name : {"msg", "message", "@message", "short_message", "body", "event"})
    if (const size_t at = std::min(line.find('"' + name + "\":"), line.find(' ' + name + '=')); at != std::string::npos)
      return at;
  return std::string::npos;
}

// Both ends stay: "Client <all its fields> is closed: its buffer is full". So does a message between them.
std::string Shortened(std::string line) {
  if (line.size() <= kPatternMax) return line;
  const auto excess = [&] { return line.size() - kPatternMax + kCut.size(); };
  const size_t message = MessageIn(line);
  if (message == std::string::npos) return line.replace(kPatternMax / 2, excess(), kCut);
  constexpr size_t kEnd = kPatternMax / 6;
  if (message > kEnd + kCut.size()) {
    const size_t cut = std::min(excess(), message - kEnd);
    line.replace(message - cut, cut, kCut);
  }
  return line.size() <= kPatternMax ? line : line.replace(kPatternMax - kEnd, excess(), kCut);
}

// The hooks append to their spool as a server does to its log.
bool IsSpool(const std::filesystem::path& descriptor) {
  std::error_code error;
  return std::filesystem::read_symlink(descriptor, error).extension() == ".spool";
}

// Adds the lines from `read_to` on, and moves it.
void Count(const std::string& path, int64_t& read_to, LogCounts& counts) {
  const int64_t before = read_to;
  const std::string text = NewLinesOf(path, read_to, kReadMax, "\n");
  if (text.empty()) return;
  const int64_t written = read_to - (read_to < before ? 0 : before);
  const double each = static_cast<double>(written) / static_cast<double>(text.size());
  for (size_t line = 0, line_end = 0; line < text.size(); line = line_end + 1) {
    line_end = text.find('\n', line);
    if (std::string pattern = PatternOf(std::string_view(text).substr(line, line_end - line)); !pattern.empty())
      counts.try_emplace(std::move(pattern), LogCount{.order = counts.size()}).first->second.times += each;
  }
}

}  // namespace

bool IsLog(const std::string& process, const std::string& number) {
  if (number == "1" || number == "2") return true;
  std::ifstream info(process + "/fdinfo/" + number);
  for (std::string name, value; info >> name >> value;)
    if (name == "flags:") return (std::stol(value, nullptr, 8) & O_APPEND) != 0;
  return false;
}

std::string PatternOf(std::string_view line) {
  const std::string plain = WithoutEscapes(line);
  line = plain;
  std::string pattern;
  size_t at = 0;
  while (at < line.size()) {
    if (static_cast<unsigned char>(line[at]) < ' ' && line[at] != '\t' && line[at] != '\r') return "";
    size_t end = at;
    while (end < line.size() && std::isalnum(static_cast<unsigned char>(line[end])) != 0) ++end;
    if (end == at) {
      pattern += line[at++];
      continue;
    }
    if (const std::string_view word = line.substr(at, end - at); !IsHexadecimal(word)) {
      for (size_t i = 0; i < word.size(); ++i)
        if (std::isdigit(static_cast<unsigned char>(word[i])) == 0)
          pattern += word[i];
        else if (i == 0 || std::isdigit(static_cast<unsigned char>(word[i - 1])) == 0)
          pattern += '#';
    } else if (const size_t size = pattern.size();
               size >= 2 && pattern[size - 2] == '#' && std::string_view(".:,-/ ").contains(pattern[size - 1])) {
      pattern.pop_back();  // "2026-12-22 21:32" and "127.0.0.1:80" are one number each.
    } else {
      pattern += '#';
    }
    at = end;
  }
  return Shortened(std::move(pattern));
}

LogCounts SoakLogs::Take(std::span<const pid_t> processes, const std::string& output) {
  LogCounts counts;
  std::set<File> seen;
  for (const pid_t pid : processes) {
    const std::filesystem::path process = "/proc/" + std::to_string(pid);
    std::error_code error;
    for (std::filesystem::directory_iterator it(process / "fd", error), end; !error && it != end; it.increment(error)) {
      struct stat status{};
      if (stat(it->path().c_str(), &status) != 0 || !S_ISREG(status.st_mode) ||
          !IsLog(process, it->path().filename().string()) || IsSpool(it->path()))
        continue;
      if (const File file{status.st_dev, status.st_ino}; seen.insert(file).second)
        Count(it->path(), read_to_[file], counts);
    }
  }
  if (struct stat status{}; stat(output.c_str(), &status) == 0 && !seen.contains({status.st_dev, status.st_ino}))
    Count(output, read_to_[{status.st_dev, status.st_ino}], counts);
  return counts;
}

}  // namespace csnake::runner
