// The keys with which `health` or a signal names a Prometheus metric.
#include <regex>

#include "config/entry.h"
#include "config/input/limits.h"

namespace csnake::config {
namespace {

std::string ReadChoice(Entry& entry, const char* key, const std::string& first, const std::string& second) {
  std::string word;
  entry.Text(key, word);
  if (!word.empty() && word != first && word != second)
    entry.Complain(key, "expected " + first + " or " + second + ", not \"" + input::Excerpt(word) + "\"");
  return word;
}

void ReadMetric(Entry& entry, Scrape& scrape) {
  constexpr std::string_view kExample = R"(such as 'requests_total{code="200"}')";
  if (!entry.Has("metric")) return entry.Complain("needs a metric beside `prometheus`, " + std::string(kExample));
  entry.Text("metric", scrape.selector);
  std::string_view rest = scrape.selector;
  const std::optional<Metric> metric = TakeMetric(rest);
  if (!metric || !rest.empty() || scrape.selector.size() > input::kPatternBytesMax)
    return entry.Complain("metric", "expected a name with labels, " + std::string(kExample) + ", not \"" +
                                        input::Excerpt(scrape.selector) + "\"; CSnake makes rates and sums itself");
  scrape.metric = *metric;
  try {
    for (const Label& label : metric->labels)
      if (label.relation.ends_with('~')) std::regex().assign(label.value);
  } catch (const std::regex_error& error) {
    entry.Complain("metric", std::string("a label has no valid regular expression: ") + error.what());
  }
}

}  // namespace

Scrape ReadScrape(const Config& config, Entry& entry, bool sums) {
  if (!entry.Has("prometheus")) {
    for (const char* key : {"metric", "combine", "type", "absent"})
      if (entry.Has(key)) entry.Complain(key, "needs prometheus: the URL of a page of metrics");
    return {};
  }
  Scrape scrape{.place = config.file + ":" + std::to_string(entry.At("prometheus").Mark().line)};
  for (const char* key : {"run", "tool", "counter", "line"})
    if (entry.Has(key)) entry.Complain(key, "does not go with `prometheus`, which is a source of its own");
  entry.Texts("prometheus", scrape.urls);
  for (const std::string& url : scrape.urls)
    if (!url.starts_with("http://") || url.find_first_of(" \t\r\n@") != std::string::npos)
      entry.Complain("prometheus", "expected a URL such as http://127.0.0.1:{port:a}/metrics, not \"" +
                                       input::Excerpt(url) + "\"; TLS and passwords need a command in `run`");
  ReadMetric(entry, scrape);
  const std::string combine = ReadChoice(entry, "combine", "sum", "worst");
  scrape.sums = combine.empty() ? sums : combine == "sum";
  scrape.type = ReadChoice(entry, "type", "counter", "gauge");
  scrape.may_be_absent = ReadChoice(entry, "absent", "error", "zero") == "zero";
  return scrape;
}

}  // namespace csnake::config
