#include <cmath>
#include <string>
#include <vector>

#include "config/soaks/load_tools.h"
#include "require.h"
#include "runner/health/health_pattern.h"
#include "runner/health/health_readers.h"
#include "runner/health/metric_reader.h"
#include "targets.h"

namespace csnake::fuzz {
namespace {

void ReadAll(const config::Soak& soak, const std::vector<std::string>& lines) {
  const auto reader = runner::MakeHealthReader(soak);
  int64_t at_ns = 0;
  for (const std::string& line : lines) {
    const auto rate = reader->Take({&line, 1}, at_ns += 1'000'000'000);
    if (!rate) return Require(rate.error().message.contains('"'), "a refusal quotes a line");
    const double value = rate->value_or(0);
    Require(std::isfinite(value) && value >= 0, "a rate is finite and not negative");
  }
}

}  // namespace

void Health(std::string_view bytes) {
  const std::string first(bytes.substr(0, bytes.find('\n')));
  const std::vector<std::string> lines = runner::PlainLines(bytes);
  for (const std::string& line : lines) Require(!line.contains('\x1b'), "no escape sequence is left");
  for (const std::string& pattern : {first, "{number}" + first.substr(0, 2), first.substr(0, 1) + "{number}"}) {
    ReadAll({.name = "", .run = {}, .health = pattern}, lines);
    ReadAll({.name = "", .run = {}, .health_counter = pattern}, lines);
  }
  // The bytes stand where a tool has its rate, so that the search gets past the words before it.
  for (const config::LoadTool& tool : config::LoadTools()) {
    std::string line(tool.line);
    line.replace(line.find("998"), 3, bytes) += '\n';
    ReadAll({.name = "", .run = {}, .health_tool = std::string(tool.name)}, runner::PlainLines(line + line));
  }
}

void Metrics(std::string_view bytes) {
  runner::MetricReader reader({.urls = {"a"}, .metric = {"x_total", {{"a", "!~", "b.*"}}}, .sums = true}, nullptr);
  for (const char* head : {"! page a 1\nx_total 1\n", "! page a 2\nx_total", "! page a 3\nx_total{a=\"", "! page a "}) {
    const double value = reader.Take(runner::PlainLines(head + std::string(bytes)), 0).value_or(0);
    Require(std::isfinite(value) && value >= 0, "a rate is finite and not negative");
  }
}

}  // namespace csnake::fuzz
