#include "runner/system/soak_logs.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <fstream>
#include <system_error>

#include "runner/health/health_pattern.h"
#include "runner/process/output.h"

namespace csnake::runner {
namespace {

constexpr int64_t kLooksEachRead = 10;  // The files that only /proc names are read so much less often.
constexpr size_t kPatternMax = 200;
constexpr std::string_view kCut = " ... ";

// Those of <cctype> ask the locale, which takes most of the time for a large log.
bool IsDecimal(char c) { return c >= '0' && c <= '9'; }
bool IsLetterUpTo(char c, char last) { return (c | ' ') >= 'a' && (c | ' ') <= last; }

bool IsHexadecimal(std::string_view word) {
  return std::ranges::all_of(word.substr(word.starts_with("0x") ? 2 : 0),
                             [](char c) { return IsDecimal(c) || IsLetterUpTo(c, 'f'); });
}

// `word` has a digit.
void AddWithoutNumbers(std::string_view word, std::string& pattern) {
  if (!IsHexadecimal(word)) {
    for (size_t i = 0; i < word.size(); ++i)
      if (!IsDecimal(word[i]))
        pattern += word[i];
      else if (i == 0 || !IsDecimal(word[i - 1]))
        pattern += '#';
  } else if (const size_t size = pattern.size();
             size >= 2 && pattern[size - 2] == '#' && std::string_view(".:,-/ ").contains(pattern[size - 1])) {
    pattern.pop_back();  // "2026-12-22 21:32" and "127.0.0.1:80" are one number each.
  } else {
    pattern += '#';
  }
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

}  // namespace

bool IsLog(const std::string& process, const std::string& number) {
  if (number == "1" || number == "2") return true;
  std::ifstream info(process + "/fdinfo/" + number);
  for (std::string name, value; info >> name >> value;)
    if (name == "flags:") return (std::stol(value, nullptr, 8) & O_APPEND) != 0;
  return false;
}

std::string PatternOf(std::string_view line) {
  const std::string plain = line.contains('\x1b') ? WithoutEscapes(line) : "";
  if (line.contains('\x1b')) line = plain;
  const auto is_in_word = [&](size_t at) { return IsDecimal(line[at]) || IsLetterUpTo(line[at], 'z'); };
  std::string pattern;
  pattern.reserve(line.size());
  size_t copied = 0;
  for (size_t at = 0; at < line.size();) {
    if (static_cast<unsigned char>(line[at]) < ' ' && line[at] != '\t' && line[at] != '\r') return "";
    if (!IsDecimal(line[at++])) continue;
    size_t begin = at - 1;
    while (begin > copied && is_in_word(begin - 1)) --begin;
    while (at < line.size() && is_in_word(at)) ++at;
    pattern += line.substr(copied, begin - copied);
    AddWithoutNumbers(line.substr(begin, at - begin), pattern);
    copied = at;
  }
  pattern += line.substr(copied);
  return Shortened(std::move(pattern));
}

void SoakLogs::Count(const std::string& path, int64_t most, Log& log) {
  double each = 1;
  const auto count = [&](const NewLines& lines) {
    each += static_cast<double>(lines.gap) / static_cast<double>(most);
    if (!lines.text.empty()) log.is_text = !lines.text.contains('\0');
    for (size_t begin = 0, end = 0; begin < lines.text.size(); begin = end + 1) {
      end = std::min(lines.text.find('\n', begin), lines.text.size());
      if (const std::string pattern = PatternOf(lines.text.substr(begin, end - begin)); !pattern.empty())
        tally_.Add(pattern, each);
    }
  };
  if (!ReadNewLines(path, log.read_to, "\n", count, most) && (log.is_text || log.is_output)) tally_.NoteMissedLines();
}

void SoakLogs::Look(const std::string& output) {
  struct stat status{};
  if (stat(output.c_str(), &status) != 0) return;
  Log& log = logs_[{status.st_dev, status.st_ino}];
  log.is_output = true;
  if (status.st_size == log.read_to) return;
  if (status.st_size > log.read_to) FreeOutput(output, log.read_to);
  Count(output, most_, log);
}

void SoakLogs::FindLogs(pid_t pid) {
  const std::filesystem::path process = "/proc/" + std::to_string(pid);
  std::error_code error;
  for (std::filesystem::directory_iterator it(process / "fd", error), end; !error && it != end; it.increment(error)) {
    struct stat status{};
    if (stat(it->path().c_str(), &status) != 0 || !S_ISREG(status.st_mode) ||
        !IsLog(process, it->path().filename().string()) || IsSpool(it->path()))
      continue;
    // The process may have given the descriptor to another file meanwhile.
    Descriptor held(open(it->path().c_str(), O_PATH | O_CLOEXEC));
    if (!held || fstat(*held, &status) != 0 || !S_ISREG(status.st_mode)) continue;
    Log& log = logs_[{status.st_dev, status.st_ino}];
    log.is_open = true;
    if (!log.is_output) log.held = std::move(held);
  }
}

LogTally& SoakLogs::Read(std::span<const pid_t> processes) {
  for (const pid_t pid : processes) FindLogs(pid);
  for (auto at = logs_.begin(); at != logs_.end();) {
    Log& log = at->second;
    if (log.held) Count("/proc/self/fd/" + std::to_string(*log.held), kLooksEachRead * most_, log);
    // A later file may get the inode of one that was deleted.
    struct stat status{};
    const bool is_gone = log.held && !log.is_open && fstat(*log.held, &status) == 0 && status.st_nlink == 0;
    if (!std::exchange(log.is_open, false)) log.held = {};
    at = is_gone ? logs_.erase(at) : std::next(at);
  }
  return tally_;
}

}  // namespace csnake::runner
