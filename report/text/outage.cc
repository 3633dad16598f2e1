#include "report/text/outage.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <vector>

#include "model/runs/activity.h"
#include "model/runs/process_name.h"
#include "model/trials/cause.h"
#include "model/trials/log_lines.h"
#include "report/internal/activity_phrase.h"
#include "report/internal/outage_phrase.h"
#include "report/internal/phrase.h"
#include "report/text/account.h"
#include "report/text/brief.h"
#include "report/text/condition.h"
#include "report/text/levels.h"
#include "report/text/log_text.h"
#include "report/text/story.h"
#include "report/text/timeline.h"
#include "store/committed/scenario.h"

namespace csnake::report {
namespace {

constexpr size_t kListed = 3;
constexpr size_t kLogListed = 8;  // The line that explains a round may be any of those that it writes.

std::string List(const std::string& title, const std::vector<std::string>& lines, size_t most) {
  std::string text = lines.empty() ? "" : "  " + title + "\n";
  for (size_t i = 0; i < std::min(lines.size(), most); ++i) text += "    " + lines[i] + "\n";
  if (lines.size() > most) text += fmt::format("    and {} more\n", lines.size() - most);
  return text;
}

std::string List(const std::string& title, const std::vector<FaultInWords>& faults, size_t most) {
  std::vector<std::string> lines;
  for (const FaultInWords& one : faults) lines.push_back(one.words);
  return List(title, lines, most);
}

std::string Log(const model::Confirmation& outage, bool whole) {
  std::vector<std::string> lines;
  const size_t most = whole ? outage.log.size() : kLogListed;
  for (const model::LogLine& line : model::MostTelling(outage.log, most))
    lines.push_back(fmt::format("{:>6}/s  {}{}", FormatRate(line.per_second), OneLine(line.text),
                                line.usual > 0 ? fmt::format("  ({}/s before)", FormatRate(line.usual)) : ""));
  lines.resize(outage.log.size());  // The others are only counted.
  return List("Its logs repeat:", lines, most);
}

// Unless all is asked for, it has the health and the rates that the text names.
std::string Timeline(const model::Catalogue& catalogue, const model::Confirmation& outage, size_t width, bool whole) {
  const auto name = [&](const model::RateLine& rate) {
    if (!rate.fault) return std::string("health");
    if (model::IsActivity(*rate.fault))
      return ToPlain(ActivityName(catalogue, *rate.fault)) + (IsBandwidth(*rate.fault) ? ", in KiB" : "");
    if (!model::IsError(rate.fault->kind)) return OneLine(DescribeEffect(catalogue, *rate.fault));
    return "the " + ConditionOf(catalogue, *rate.fault).Name();
  };
  return DrawTimeline(whole ? outage.course : LeadingCourse(outage, kListed), name, width);
}

}  // namespace

std::string NameOf(const model::SoakSetup& setup) { return ToText(store::SoakKeyOf(setup)); }

std::string ProcessOf(const model::Trigger& trigger) { return ToText(store::ProcessKeyOf(trigger)); }

std::string ProcessPhrase(const model::Trigger& trigger) {
  const model::ProcessName name = model::ProcessNameFromText(trigger.program);
  if (name.server.empty()) return "process " + ProcessOf(trigger);
  return (name.kind == model::kMainProcess ? "" : "the " + name.kind + " process of ") + "server " + name.server;
}

std::string NameOf(const model::Trigger& trigger, const NameOfFault& name) {
  if (!trigger.event.empty())
    return trigger.length_ns > 0 ? fmt::format("{} of {}", trigger.event, FormatSpan(trigger.length_ns))
                                 : "event " + trigger.event;
  if (!trigger.fault) return "nothing";
  std::string text = fmt::format("{} of {}", FormatSpan(trigger.length_ns), name(*trigger.fault));
  if (!trigger.program.empty()) text += " in " + ProcessPhrase(trigger);
  return text;
}

std::string Tell(const model::Catalogue& catalogue, const model::Confirmation& outage, size_t width,
                 const Telling& telling) {
  const Account account = AccountOf(catalogue, outage);
  const size_t most = telling.whole ? SIZE_MAX : kListed;
  const bool has_line = !outage.prevented_by.empty();
  std::string text = telling.heading + (account.condition.empty() ? "" : account.condition + "\n\n  ");
  // The diagnosis stands above this text, and says better what the symptom and the repeated log lines say.
  const bool is_diagnosed = HasShape(outage.diagnosis.get()) && !telling.whole;
  text += account.title + "\n" + telling.source;
  if (!is_diagnosed)
    text += fmt::format("\n  {} {}\n", account.symptom, account.cause);
  else if (model::CauseOf(outage) || outage.explanation == model::Explanation::kOpen)
    text += "\n  " + account.cause + "\n";
  else if (const std::string advice = RebuildAdvice(catalogue, outage); !advice.empty())
    text += "\n  " + advice + "\n";
  if (has_line) text += "  " + account.round + "\n";
  if (!has_line || telling.whole)
    text += List("These keep occurring:", account.failures, most) + List("The extra work:", account.work, most);
  if (telling.whole || !TellsLog(outage.diagnosis.get())) text += Log(outage, telling.whole);
  text += fmt::format("\n  {}{}{}\n", account.systems, account.tipping_point.empty() ? "" : " ", account.tipping_point);
  text += Timeline(catalogue, outage, width, telling.whole);
  if (!account.healing.empty()) text += "\n  " + account.healing + "\n";
  if (const std::string picture = DrawLevels(catalogue, outage, width); !picture.empty()) text += "\n" + picture;
  text += List("Single trials showed the same errors with:", account.other_conditions, most);
  text += List("The outage also needs:", account.also_necessary, most);
  if (telling.whole) text += List("It also begins with:", account.other_triggers, most);
  if (!telling.from_tests.empty()) text += "  Evidence from the tests: " + telling.from_tests + "\n";
  return text;
}

}  // namespace csnake::report
