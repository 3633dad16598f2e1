#include "runner/system/kept_logs.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "runner/health/health_pattern.h"
#include "runner/process/output.h"
#include "runner/process/process.h"
#include "runner/system/soak_logs.h"

namespace csnake::runner {
namespace {

constexpr size_t kPartMax = 64 << 10;       // Of the beginning, the middle and the end of a section in one log,
constexpr size_t kAllPartsMax = 512 << 10;  // and in all logs together.
constexpr size_t kLineMax = 4 << 10;
constexpr size_t kTimeBytes = 10;  // What Take() adds to a line.

}  // namespace

void KeptLogs::Add(std::string name, std::string file) { logs_.push_back({std::move(name), std::move(file)}); }

void KeptLogs::Append(Log& log, Line line) const {
  const size_t part = std::min(kPartMax, kAllPartsMax / logs_.size());
  Section& section = log.section;
  if (line.text.size() > kLineMax) line.text = line.text.substr(0, kLineMax) + " ...";
  section.newest_bytes += line.text.size() + kTimeBytes;
  section.newest.push_back(std::move(line));
  for (; section.newest_bytes > part && section.newest.size() > 1; section.newest.pop_front()) {
    Line& oldest = section.newest.front();
    const size_t bytes = oldest.text.size() + kTimeBytes;
    section.newest_bytes -= bytes;
    if (section.kept_bytes < part ||
        (section.kept_bytes < 2 * part && section.patterns.insert(PatternOf(oldest.text)).second)) {
      section.kept_bytes += bytes;
      log.kept.push_back(std::move(oldest));
    } else {
      section.newest[1].gap += oldest.gap + std::ssize(oldest.text) + 1;
    }
  }
}

void KeptLogs::Look(int64_t now_ns) {
  for (Log& log : logs_) {
    const auto keep = [&](const NewLines& lines) {
      if (lines.was_emptied) Append(log, {now_ns, "--- csnake: lines may be missing here"});
      log.gap += lines.gap;
      for (std::string& line : PlainLines(lines.text))
        Append(log, {now_ns, std::move(line), std::exchange(log.gap, 0)});
    };
    ReadNewLines(log.file, log.read_to, "\r\n", keep, LogBytesEachLook(is_simulated_));
  }
}

void KeptLogs::EndSections(int64_t now_ns) {
  Look(now_ns);
  for (Log& log : logs_) {
    std::ranges::move(log.section.newest, std::back_inserter(log.kept));
    log.section = {};
  }
}

void KeptLogs::Mark(const std::string& text, int64_t now_ns) {
  EndSections(now_ns);
  if (!origin_ns_) origin_ns_ = now_ns;
  for (Log& log : logs_) log.kept.push_back({now_ns, "--- csnake: " + text});
}

std::vector<model::ServerLog> KeptLogs::Take(int64_t now_ns) {
  EndSections(now_ns);
  const int64_t origin_ns = std::exchange(origin_ns_, std::nullopt).value_or(now_ns);
  std::vector<model::ServerLog> all;
  for (Log& log : logs_) {
    // The last words of a server that crashed may lack their line end.
    const std::string tail = TailOf(log.file, kLineMax);
    for (std::string& line : PlainLines(tail.substr(tail.find_last_of("\r\n") + 1)))
      log.kept.push_back({now_ns, std::move(line)});
    std::string text;
    for (const Line& line : std::exchange(log.kept, {})) {
      const double seconds = static_cast<double>(line.at_ns - origin_ns) / 1e9;
      if (line.gap > 0) text += fmt::format("{:+8.1f} --- csnake: {} bytes are left out\n", seconds, line.gap);
      text += fmt::format("{:+8.1f} {}\n", seconds, line.text);
    }
    all.push_back({log.name, std::move(text)});
  }
  return all;
}

}  // namespace csnake::runner
