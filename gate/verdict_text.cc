// A judgement in words, and for programs.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <ranges>

#include "gate/verdict.h"
#include "report/formats/verdict_json.h"
#include "report/text/log_text.h"

namespace csnake::gate {
namespace {

constexpr size_t kListed = 10;  // Findings of a status, but new ones: a build log is read by people.

constexpr std::string_view kMayBeOld = "it may be old, because the baseline's campaign never tried this scenario";

using Json = nlohmann::ordered_json;
using report::OneLine;

std::string_view Explain(Again again) {
  switch (again) {
    case Again::kNotTried:
    case Again::kStored:
      return "";
    case Again::kHappened:
      return "it was reproduced just now";
    case Again::kDidNot:
      return "it did not happen again just now, so it does not fail the build";
    case Again::kCannot:
      return "it could not be tried again";
  }
  return "";
}

std::string DecisionText(const Finding& finding) {
  const Decision& decision = *finding.decision;
  const std::string owner = decision.owner.empty() ? "" : ", " + decision.owner;
  if (finding.expired)
    return fmt::format("the decision `{}`{} expired on {}: {}", ToName(decision.state), owner, decision.expires,
                       decision.reason);
  const std::string until = decision.expires.empty() ? "" : " until " + decision.expires;
  return fmt::format("{}{}{}: {}", ToName(decision.state), until, owner, decision.reason);
}

std::string ConditionText(const Condition& condition) {
  const std::string clocks = fmt::format("clocks {} times faster", condition.clock_factor);
  if (!condition.slowed && condition.rate == 0 && condition.scales.empty()) return "only with " + clocks;
  return fmt::format("only with {}, from {}{}{}", KindText(condition), LevelText(condition),
                     condition.rough ? " or less" : "", condition.clock_factor > 1 ? ", with " + clocks : "");
}

// Empty for an entry of the baseline file.
std::string ProductionText(std::string_view lead, const Story& story) {
  return story.production.empty() ? "" : fmt::format("{}that is when {}", lead, story.production);
}

std::string Lines(const Finding& finding) {
  std::string text = fmt::format("{:<11}  {:<9}  {}  {}\n", ToName(finding.status), VerdictName(finding.story),
                                 finding.story.id, OneLine(finding.story.words));
  const auto add = [&](std::string_view line) {
    if (!line.empty()) text += fmt::format("{:<13}{}\n", "", OneLine(line));
  };
  if (finding.story.condition) add(ConditionText(*finding.story.condition));
  add(ProductionText("", finding.story));
  if (finding.story.watched_ms > 0) add("observed for " + Span(finding.story.watched_ms) + " after the trigger");
  if (finding.decision) add(DecisionText(finding));
  add(finding.note);
  if (finding.may_be_old) add(kMayBeOld);
  add(Explain(finding.again));
  return text;
}

// At most `most` lines, each behind `head`.
std::string Listed(std::string_view head, const std::vector<std::string>& lines, size_t most = kListed) {
  std::string text;
  for (const std::string& line : lines | std::views::take(most)) text += fmt::format("{:<13}{}\n", head, OneLine(line));
  if (lines.size() > most) text += fmt::format("{:<13}and {} more; --json lists all\n", head, lines.size() - most);
  return text;
}

// With the fatal findings that nobody could try again.
std::vector<std::string> AllGaps(const Judgement& judgement) {
  if (!judgement.other_build.empty()) return {judgement.other_build};
  std::vector<std::string> gaps;
  for (const Finding& one : judgement.findings)
    if (one.fatal && (one.again == Again::kCannot || one.again == Again::kNotTried))
      gaps.push_back(fmt::format("{} would fail the build, but could not be tried again{}{}", one.story.id,
                                 one.note.empty() ? "" : ": " + one.note,
                                 one.damage ? "" : ". Try: csnake repro " + one.story.id));
  gaps.insert(gaps.end(), judgement.gaps.begin(), judgement.gaps.end());
  return gaps;
}

// The start of the verdict: what it rests on.
std::string BasisText(const model::Basis& basis) {
  std::string text;
  for (const model::LeftOut& one : basis.left_out) text += OneLine("left out: " + one.test + ": " + one.why) + "\n";
  return text + Listed("rests on", report::RestsOn(basis), 2 * kListed) +
         Listed("limit", report::Limits(basis), 2 * kListed);
}

std::string Dump(const Json& json) { return json.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n"; }

Json JsonOf(const report::Verdict& verdict, Json findings, Json damage, const std::vector<std::string>& notes) {
  Json json = {{"schema", 1}};
  json.update(report::VerdictJson(verdict));
  json["findings"] = std::move(findings);
  json["damage"] = std::move(damage);
  json["notes"] = notes;
  return json;
}

// Damage first, then what fresh systems have not decided on.
std::vector<report::StayedDown> StayedDownOf(const Judgement& judgement) {
  std::vector<report::StayedDown> all;
  const auto add = [&](const Margin& one) -> report::StayedDown& {
    return all.emplace_back(report::StayedDown{.soak = one.soak,
                                               .trigger = one.trigger,
                                               .process = one.process,
                                               .stayed_ms = one.stayed_ms,
                                               .words = one.soak + " stayed down after " + TriggerText(one)});
  };
  for (const Finding& one : judgement.findings) {
    if (!one.damage || !one.story.margin) continue;
    report::StayedDown& down = add(*one.story.margin);
    down.words = fmt::format("{} ({} damage {})", one.story.words, ToName(one.status), one.story.id);
    down.damage = one.story.id;
    down.fails = one.fails();
    down.is_new = one.decision ? one.expired : one.status == Status::kNew;
  }
  for (const Margin& one : judgement.stayed_down) add(one);
  return all;
}

// The end of the verdict of a build that passes.
std::string Caveat(const Judgement& judgement) {
  const size_t count =
      static_cast<size_t>(std::ranges::count(StayedDownOf(judgement), false, &report::StayedDown::is_new));
  if (count == 0) return "";
  return fmt::format(
      ". But the system stayed down after {} trigger{} that no finding explains: a permanent failure, or a metastable "
      "failure that "
      "is not confirmed yet; `csnake soak` shows more",
      count, count == 1 ? "" : "s");
}

// A build that passes may lack a failover, or the times to compare with.
std::string UncheckedTimes(const Judgement& judgement) {
  std::string text;
  std::map<std::string, std::vector<CellKey>> no_failover;
  for (const CellKey& cell : judgement.no_failover) no_failover[cell.soak].push_back(cell);
  for (const auto& [soak, cells] : no_failover)
    text += fmt::format(". There was no failover in {} during {}", soak, ListOf(cells));
  if (!judgement.uncompared.empty())
    text += fmt::format(
        ". Recovery times were not compared: no baseline file has those of {}; `csnake baseline update` stores them",
        fmt::join(judgement.uncompared, ", "));
  return text;
}

// What the last line names whatever the verdict is, unless it has `said` so.
std::string Besides(const Judgement& judgement, const std::string& said) {
  std::vector<std::string> damage;
  for (const report::StayedDown& one : StayedDownOf(judgement))
    if (one.is_new && !said.contains(one.damage)) damage.push_back(damage.empty() ? one.words : one.damage);
  std::string text = damage.empty() ? "" : fmt::format(". NEW DAMAGE: {}", fmt::join(damage, "; "));
  if (const auto& all = judgement.violations; !all.empty() && !said.contains(OneLine(all.front().words)))
    text += ". Also: " + all.front().words;
  if (judgement.violations.size() > 1) text += fmt::format(" (and {} more)", judgement.violations.size() - 1);
  if (Conclude(judgement) == Ending::kPass) text += UncheckedTimes(judgement);
  if (!judgement.unchecked_guards.empty())
    text += fmt::format(". Guards that were not checked: {}", fmt::join(judgement.unchecked_guards, ", "));
  return OneLine(text);
}

std::string Failure(const Finding& bad, const std::string& pictures) {
  const Story& story = bad.story;
  if (bad.damage)
    return fmt::format(
        "FAILED: {}: {}. Its id is {}; `csnake soak` shows more",
        bad.expired ? "a decision expired, and the permanent failure is still there" : "a new permanent failure",
        OneLine(story.words), story.id);
  const std::string kind = story.is_metastable ? "metastable failure" : "outage";
  return fmt::format(
      "FAILED: {}: {}{}{}. See it happen: csnake repro {}",
      bad.expired ? "a decision expired, and the " + kind + " is still there" : "a new " + kind, OneLine(story.words),
      story.condition ? "; " + OneLine(ConditionText(*story.condition) + ProductionText("; ", story)) : "",
      pictures.empty() ? "" : fmt::format(". Picture: {}/{}.svg", pictures, story.id), story.id);
}

// Damage is no finding.
size_t Count(const Judgement& judgement, Status status) {
  return static_cast<size_t>(std::ranges::count_if(
      judgement.findings, [&](const Finding& one) { return one.status == status && !one.story.damage; }));
}

std::string Answer(const Judgement& judgement, const std::string& pictures) {
  if (Conclude(judgement) == Ending::kInconclusive) {
    const auto gaps = AllGaps(judgement);
    // What a soak printed follows the first line of its failure.
    std::string first = gaps.front().substr(0, gaps.front().find('\n'));
    if (first.size() < gaps.front().size()) first += " ...";
    return fmt::format("INCONCLUSIVE: {}{}", OneLine(first),
                       gaps.size() > 1 ? fmt::format(" (and {} more not checked)", gaps.size() - 1) : "");
  }
  if (const auto bad = std::ranges::find_if(judgement.findings, &Finding::fails); bad != judgement.findings.end())
    return Failure(*bad, pictures) + (bad->may_be_old ? fmt::format(". But {}", kMayBeOld) : "");
  if (!judgement.violations.empty()) return "FAILED: " + OneLine(judgement.violations.front().words);
  return fmt::format("PASSED: no new confirmed metastable failure; {}{}{}", Counts(judgement),
                     judgement.basis ? "; checked with " + report::Totals(*judgement.basis) : "", Caveat(judgement));
}

}  // namespace

std::string Counts(const Judgement& judgement) {
  std::string text;
  for (const Status status : {Status::kNew, Status::kKnown, Status::kFixed, Status::kNotChecked})
    if (const size_t count = Count(judgement, status); count > 0)
      text += fmt::format("{}{} {}", text.empty() ? "" : ", ", count,
                          status == Status::kNotChecked ? "not checked" : ToName(status));
  return text.empty() ? "no finding" : text;
}

std::string ToText(const Judgement& judgement) {
  std::string text = judgement.basis ? BasisText(*judgement.basis) : "";
  size_t listed = 0;
  for (size_t i = 0; i < judgement.findings.size(); ++i) {
    const Finding& finding = judgement.findings[i];
    if (i == 0 || judgement.findings[i - 1].status != finding.status) listed = 0;
    if (finding.story.damage || ++listed <= kListed || finding.status == Status::kNew || finding.fatal)
      text += Lines(finding);
  }
  for (const Status status : {Status::kKnown, Status::kFixed, Status::kNotChecked})
    if (const size_t count = Count(judgement, status); count > kListed)
      text += fmt::format("{} {} in all\n", count, ToName(status));
  std::vector<std::string> down;
  for (const Margin& one : judgement.stayed_down) down.push_back(one.soak + " after " + TriggerText(one));
  text += Listed("stayed down", down);
  for (const report::Violation& one : judgement.violations) text += Listed("failed", {one.words});
  for (const std::string& note : judgement.notes) text += "note: " + OneLine(note) + "\n";
  return text + Listed("not checked", judgement.gaps);
}

std::string Sentence(const Judgement& judgement, const std::string& pictures) {
  const std::string answer = Answer(judgement, pictures);
  return answer + (judgement.other_build.empty() ? Besides(judgement, answer) : "") + "\n";
}

std::string TriggerText(const Margin& margin) {
  return fmt::format("{}{}{}", margin.stayed_ms == 0 ? "" : Span(margin.stayed_ms) + " of ", margin.trigger,
                     margin.process.empty() ? "" : ", in process " + margin.process);
}

report::Verdict VerdictOf(const Judgement& judgement) {
  return {.ending = Conclude(judgement),
          .sentence = OneLine(Sentence(judgement, "")),
          .gaps = AllGaps(judgement),
          .stayed_down = StayedDownOf(judgement),
          .basis = judgement.basis,
          .violations = judgement.violations};
}

std::string InconclusiveJson(const std::string& why) {
  return Dump(JsonOf(report::Inconclusive(why), Json::array(), Json::array(), {}));
}

std::string ToJson(const Judgement& judgement) {
  Json findings = Json::array(), damage = Json::array();
  for (const Finding& one : judgement.findings) {
    Json json = {
        {"id", one.story.id},       {"status", ToName(one.status)}, {"verdict", VerdictName(one.story)},
        {"story", one.story.words}, {"fatal", one.fatal},           {"happened_again", one.again == Again::kHappened}};
    if (one.story.condition) json["condition"] = ConditionText(*one.story.condition);
    if (!one.story.production.empty()) json["production"] = one.story.production;
    if (one.may_be_old) json["may_be_old"] = true;
    if (!one.note.empty()) json["note"] = one.note;
    if (one.decision)
      json["decision"] = {{"state", ToName(one.decision->state)},
                          {"reason", one.decision->reason},
                          {"owner", one.decision->owner},
                          {"expires", one.decision->expires},
                          {"expired", one.expired}};
    (one.story.damage ? damage : findings).push_back(std::move(json));
  }
  return Dump(JsonOf(VerdictOf(judgement), std::move(findings), std::move(damage), judgement.notes));
}

}  // namespace csnake::gate
