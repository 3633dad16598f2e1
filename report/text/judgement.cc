// A judgement in words.
#include "report/text/judgement.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <ranges>

#include "report/text/account.h"
#include "report/text/log_text.h"
#include "report/text/production.h"
#include "report/text/story.h"

namespace csnake::report {
namespace {

constexpr size_t kListed = 10;  // Findings of a status, but new ones: a build log is read by people.

constexpr std::string_view kMayBeOld = "it may be old, because the baseline's campaign never tried this scenario";

using gate::Again;
using gate::Judgement;

const std::map<gate::Status, Status> kStatuses = {{gate::Status::kNew, Status::kNew},
                                                  {gate::Status::kKnown, Status::kKnown},
                                                  {gate::Status::kFixed, Status::kFixed},
                                                  {gate::Status::kNotChecked, Status::kNotChecked}};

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

std::string DecisionText(const gate::Finding& finding) {
  const gate::Decision& decision = *finding.decision;
  const std::string owner = decision.owner.empty() ? "" : ", " + decision.owner;
  if (finding.expired)
    return fmt::format("the decision `{}`{} expired on {}: {}", ToName(decision.state), owner, decision.expires,
                       decision.reason);
  const std::string until = decision.expires.empty() ? "" : " until " + decision.expires;
  return fmt::format("{}{}{}: {}", ToName(decision.state), until, owner, decision.reason);
}

// Empty for an entry of the baseline file.
std::string ProductionText(std::string_view lead, const gate::Story& story) {
  return story.production.empty() ? "" : fmt::format("{}that is when {}", lead, story.production);
}

std::string Lines(const gate::Finding& finding) {
  const std::string_view verdict = finding.story.damage ? "permanent failure" : VerdictName(finding.story);
  std::string text = fmt::format("{:<11}  {:<9}  {}  {}\n", ToName(finding.status), verdict, finding.story.id,
                                 OneLine(finding.story.words));
  const auto add = [&](std::string_view line) {
    if (!line.empty()) text += fmt::format("{:<13}{}\n", "", OneLine(line));
  };
  add(ConditionText(finding.story));
  add(ProductionText("", finding.story));
  if (finding.story.watched_ms > 0) add("observed for " + gate::Span(finding.story.watched_ms) + " after the trigger");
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
  std::vector<std::string> gaps;
  if (!judgement.other_build.empty()) {
    gaps = judgement.broken_guards;  // A campaign of the right build would not mend them.
    gaps.insert(gaps.begin(), judgement.other_build);
    return gaps;
  }
  for (const gate::Finding& one : judgement.findings)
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
  return text + Listed("rests on", RestsOn(basis), 2 * kListed) + Listed("limit", Limits(basis), 2 * kListed);
}

// Damage first, then what fresh systems have not decided on.
std::vector<StayedDown> StayedDownOf(const Judgement& judgement) {
  std::vector<StayedDown> all;
  const auto add = [&](const gate::Margin& one) -> StayedDown& {
    return all.emplace_back(StayedDown{.soak = ToText(one.soak),
                                       .trigger = ToText(one.trigger),
                                       .process = ToText(one.process),
                                       .stayed_ms = one.stayed_ms,
                                       .words = ToText(one.soak) + " stayed down after " + gate::TriggerText(one)});
  };
  for (const gate::Finding& one : judgement.findings) {
    if (!one.damage || !one.story.margin) continue;
    StayedDown& down = add(*one.story.margin);
    down.words = fmt::format("{} ({} permanent failure {})", one.story.words, ToName(one.status), one.story.id);
    down.damage = one.story.id;
    down.fails = one.fails();
    down.is_new = one.decision ? one.expired : one.status == gate::Status::kNew;
  }
  for (const gate::Margin& one : judgement.stayed_down) add(one);
  return all;
}

// The end of the verdict of a build that passes.
std::string Caveat(const Judgement& judgement) {
  const size_t count = static_cast<size_t>(std::ranges::count(StayedDownOf(judgement), false, &StayedDown::is_new));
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
  std::map<std::string, std::vector<gate::CellKey>> no_failover;
  for (const gate::CellKey& cell : judgement.no_failover) no_failover[ToText(cell.soak)].push_back(cell);
  for (const auto& [soak, cells] : no_failover)
    text += fmt::format(". There was no failover in {} during {}", soak, gate::ListOf(cells));
  if (!judgement.uncompared.empty())
    text += fmt::format(
        ". Recovery times were not compared: no baseline file has those of {}; `csnake baseline update` stores them",
        fmt::join(judgement.uncompared, ", "));
  return text;
}

// What the last line names whatever the verdict is, unless it has `said` so.
std::string Besides(const Judgement& judgement, const std::string& said) {
  std::vector<std::string> damage;
  for (const StayedDown& one : StayedDownOf(judgement))
    if (one.is_new && !said.contains(one.damage)) damage.push_back(damage.empty() ? one.words : one.damage);
  std::string text = damage.empty() ? "" : fmt::format(". NEW PERMANENT FAILURE: {}", fmt::join(damage, "; "));
  if (const auto& all = judgement.violations; !all.empty() && !said.contains(OneLine(all.front().words)))
    text += ". Also: " + all.front().words;
  if (judgement.violations.size() > 1) text += fmt::format(" (and {} more)", judgement.violations.size() - 1);
  if (gate::Conclude(judgement) == Ending::kPass) text += UncheckedTimes(judgement);
  if (!judgement.unchecked_guards.empty())
    text += fmt::format(". Guards that were not checked: {}", fmt::join(judgement.unchecked_guards, ", "));
  return OneLine(text);
}

std::string Failure(const gate::Finding& bad, const std::string& pictures) {
  const gate::Story& story = bad.story;
  if (bad.damage)
    return fmt::format(
        "FAILED: {}: {}. Its id is {}; `csnake soak` shows more",
        bad.expired ? "a decision expired, and the permanent failure is still there" : "a new permanent failure",
        OneLine(story.words), story.id);
  const std::string kind = story.is_metastable ? "metastable failure" : "outage";
  return fmt::format("FAILED: {}: {}{}{}. See it happen: csnake repro {}",
                     bad.expired ? "a decision expired, and the " + kind + " is still there" : "a new " + kind,
                     OneLine(story.words),
                     story.condition ? "; " + OneLine(ConditionText(story) + ProductionText("; ", story)) : "",
                     pictures.empty() ? "" : fmt::format(". Picture: {}/{}.svg", pictures, story.id), story.id);
}

// Damage is no finding.
size_t Count(const Judgement& judgement, gate::Status status) {
  return static_cast<size_t>(std::ranges::count_if(
      judgement.findings, [&](const gate::Finding& one) { return one.status == status && !one.story.damage; }));
}

std::string Answer(const Judgement& judgement, const std::string& pictures) {
  if (gate::Conclude(judgement) == Ending::kInconclusive) {
    const auto gaps = AllGaps(judgement);
    // What a soak printed follows the first line of its failure.
    std::string first = gaps.front().substr(0, gaps.front().find('\n'));
    if (first.size() < gaps.front().size()) first += " ...";
    return fmt::format("INCONCLUSIVE: {}{}", OneLine(first),
                       gaps.size() > 1 ? fmt::format(" (and {} more not checked)", gaps.size() - 1) : "");
  }
  if (const auto bad = std::ranges::find_if(judgement.findings, &gate::Finding::fails); bad != judgement.findings.end())
    return Failure(*bad, pictures) + (bad->may_be_old ? fmt::format(". But {}", kMayBeOld) : "");
  if (!judgement.violations.empty()) return "FAILED: " + OneLine(judgement.violations.front().words);
  return fmt::format("PASSED: no new confirmed metastable failure; {}{}{}", Counts(judgement),
                     judgement.basis ? "; checked with " + Totals(*judgement.basis) : "", Caveat(judgement));
}

}  // namespace

const gate::Wording kWording = {.finding = OneLine,
                                .production = ProductionPhrase,
                                .fault =
                                    [](const model::Catalogue& catalogue, const model::Fault& fault) {
                                      const std::string name = Describe(catalogue, fault);
                                      return name.substr(0, name.rfind(" ("));
                                    },
                                .damage = WordsOf};

std::string_view ToName(Status status) {
  for (const auto& [compared, shown] : kStatuses)
    if (shown == status) return ToName(compared);
  return "suppressed";
}

std::string ConditionText(const gate::Story& outage) {
  if (!outage.condition) return "";
  const std::string stress = fmt::format("with {}, from {}{}", gate::KindText(*outage.condition),
                                         gate::LevelText(*outage.condition), outage.condition->rough ? " or less" : "");
  return gate::OutlastsStress(outage) ? "it begins " + stress + ", and lasts without that stress" : "only " + stress;
}

std::map<std::string, Judged> JudgedOf(const Judgement& judgement) {
  std::map<std::string, Judged> all;
  for (const gate::Finding& one : judgement.findings) {
    Judged& judged = all[one.story.id];
    judged.status = kStatuses.at(one.status);
    judged.fails = one.fails();
    judged.reason = one.note;
    if (!one.now) judged.story = one.story.words;
    if (!one.decision) continue;
    if (one.now && !one.expired) judged.status = Status::kSuppressed;
    judged.reason = one.decision->reason;
    judged.owner = one.decision->owner;
    judged.expires = one.decision->expires;
  }
  return all;
}

std::string Counts(const Judgement& judgement) {
  std::string text;
  for (const gate::Status status :
       {gate::Status::kNew, gate::Status::kKnown, gate::Status::kFixed, gate::Status::kNotChecked})
    if (const size_t count = Count(judgement, status); count > 0)
      text += fmt::format("{}{} {}", text.empty() ? "" : ", ", count,
                          status == gate::Status::kNotChecked ? "not checked" : ToName(status));
  return text.empty() ? "no finding" : text;
}

std::string ToText(const Judgement& judgement) {
  std::string text = judgement.basis ? BasisText(*judgement.basis) : "";
  size_t listed = 0;
  for (size_t i = 0; i < judgement.findings.size(); ++i) {
    const gate::Finding& finding = judgement.findings[i];
    if (i == 0 || judgement.findings[i - 1].status != finding.status) listed = 0;
    if (finding.story.damage || ++listed <= kListed || finding.status == gate::Status::kNew || finding.fatal)
      text += Lines(finding);
  }
  for (const gate::Status status : {gate::Status::kKnown, gate::Status::kFixed, gate::Status::kNotChecked})
    if (const size_t count = Count(judgement, status); count > kListed)
      text += fmt::format("{} {} in all\n", count, ToName(status));
  std::vector<std::string> down;
  for (const gate::Margin& one : judgement.stayed_down)
    down.push_back(ToText(one.soak) + " after " + gate::TriggerText(one));
  text += Listed("stayed down", down);
  for (const Violation& one : judgement.violations) text += Listed("failed", {one.words});
  for (const std::string& note : judgement.notes) text += "note: " + OneLine(note) + "\n";
  return text + Listed("not checked", judgement.gaps);
}

std::string Sentence(const Judgement& judgement, const std::string& pictures) {
  const std::string answer = Answer(judgement, pictures);
  return answer + (judgement.other_build.empty() ? Besides(judgement, answer) : "") + "\n";
}

GateResult VerdictOf(const Judgement& judgement) {
  return {.ending = gate::Conclude(judgement),
          .sentence = OneLine(Sentence(judgement, "")),
          .gaps = AllGaps(judgement),
          .stayed_down = StayedDownOf(judgement),
          .basis = judgement.basis,
          .violations = judgement.violations};
}

}  // namespace csnake::report
