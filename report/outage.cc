#include "report/outage.h"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>
#include <span>

#include "report/internal/characters.h"
#include "report/story.h"
#include "report/timeline.h"

namespace csnake::report {
namespace {

constexpr size_t kListed = 6;

// What the strongest persisting rate was before the trigger, and in the last third of the watch.
struct Rise {
  double before = 0;
  double after = 0;
};
Rise RiseOf(const model::Course& course, const model::RateLine& rate) {
  const std::span<const double> values(rate.per_second);
  const auto mean = [](std::span<const double> part) {
    return part.empty() ? 0 : std::accumulate(part.begin(), part.end(), 0.0) / static_cast<double>(part.size());
  };
  const size_t begin = std::min(values.size(), static_cast<size_t>(course.trigger_begin));
  const size_t end = std::min(values.size(), static_cast<size_t>(course.trigger_end));
  const double late = mean(values.last((values.size() - end) / 3));
  return {mean(values.first(begin)),
          late >= 1 ? late : mean(values.subspan(end))};  // What is rare needs the whole watch to be counted.
}

// "21 times a second", "4.2 times a minute".
std::string Frequency(double per_second) {
  return per_second >= 1 ? FormatRate(per_second) + " times a second" : FormatRate(60 * per_second) + " times a minute";
}

const model::RateLine* FirstFault(const model::Course& course) {
  const auto found =
      std::ranges::find_if(course.rates, [](const model::RateLine& rate) { return rate.fault.has_value(); });
  return found == course.rates.end() ? nullptr : &*found;
}

int64_t WatchedNs(const model::Course& course) {
  const auto* rate = FirstFault(course);
  return rate == nullptr ? 0 : (static_cast<int64_t>(rate->per_second.size()) - course.trigger_end) * course.window_ns;
}

std::string Survived(const model::Confirmation& outage) {
  if (outage.trigger.length_ns == 0) return "";
  if (outage.rough)
    return outage.recovered_ns > 0 ? fmt::format(" {} was survived; the tipping point lies between the two.",
                                                 FormatSpan(outage.recovered_ns))
                                   : " The tipping point is not known yet.";
  return outage.recovered_ns > 0 ? fmt::format(" {} would have been survived.", FormatSpan(outage.recovered_ns))
                                 : " Nothing shorter that was tried is survived.";
}

std::string List(const std::string& title, const std::vector<std::string>& lines, size_t most = kListed) {
  std::string text = lines.empty() ? "" : "  " + title + "\n";
  for (size_t i = 0; i < std::min(lines.size(), most); ++i) text += "    " + lines[i] + "\n";
  if (lines.size() > most) text += fmt::format("    and {} more\n", lines.size() - most);
  return text;
}

}  // namespace

std::string NameOf(const model::SoakSetup& setup) {
  std::string text = "soak " + setup.name;
  for (const auto& [name, value] : setup.settings) text += fmt::format(", {} {}", name, value);
  return text;
}

std::string ProcessOf(const model::Trigger& trigger) {
  if (trigger.program.empty()) return "";
  return fmt::format("{} of {}", trigger.instance, trigger.program.substr(trigger.program.rfind('/') + 1));
}

std::string NameOf(const model::Trigger& trigger, const NameOfFault& name) {
  if (!trigger.event.empty())
    return trigger.length_ns > 0 ? fmt::format("{} of {}", trigger.event, FormatSpan(trigger.length_ns))
                                 : "event " + trigger.event;
  if (!trigger.fault) return "nothing";
  std::string text = fmt::format("{} of {}", FormatSpan(trigger.length_ns), name(*trigger.fault));
  if (!trigger.program.empty()) text += " in process " + ProcessOf(trigger);
  return text;
}

std::string Sentence(const model::Confirmation& outage, const NameOfFault& name) {
  const model::RateLine* rate = FirstFault(outage.course);
  std::string text = fmt::format("after {} the system stays down.", NameOf(outage.trigger, name));
  if (rate != nullptr) {
    const Rise rise = RiseOf(outage.course, *rate);
    text = fmt::format("{} is over, and {} later {} still occurs {} ({} before).", NameOf(outage.trigger, name),
                       FormatSpan(WatchedNs(outage.course)), name(*rate->fault), Frequency(rise.after),
                       rise.before > 0 ? Frequency(rise.before) : "never");
  }
  return text + Survived(outage);
}

std::string Tell(const model::Catalogue& catalogue, const model::Confirmation& outage, size_t width) {
  const auto name = [&](const model::Fault& fault) { return Describe(catalogue, fault); };
  std::string text = fmt::format("  {} was healthy. {}\n", NameOf(outage.setup), Sentence(outage, name));
  text += fmt::format("  {} of {} fresh systems stayed down with it, {} of {} without it.\n\n", outage.with,
                      outage.with_of, outage.without, outage.without_of);
  text += DrawTimeline(
              outage.course,
              [&](const model::RateLine& rate) {
                return rate.fault ? DescribeEffect(catalogue, *rate.fault) : std::string("health");
              },
              width) +
          "\n";
  std::vector<std::string> errors, work, others, log;
  for (const model::Fault& fault : outage.persists)
    (model::IsError(fault.kind) ? errors : work).push_back(DescribeEffect(catalogue, fault));
  for (const model::Trigger& trigger : outage.others) others.push_back(NameOf(trigger, name));
  for (const model::LogLine& line : outage.log)
    log.push_back(fmt::format("{:>8}/s, {} without the trigger: {}", FormatRate(line.per_second),
                              FormatRate(line.usual), CleanText(line.text)));
  // Each round of an outage writes the same lines once: the one that explains it may be any of them.
  return text + List("keeps occurring, strongest first:", errors) +
         List("has more to do, most time-consuming first:", work) + List("its logs repeat:", log, log.size()) +
         List("also begins with:", others);
}

}  // namespace csnake::report
