// A judgement in words, and for programs.
#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <ranges>

#include "gate/verdict.h"

namespace csnake::gate {
namespace {

constexpr size_t kListed = 10;  // Findings of a status, but new ones: a build log is read by people.

std::string_view ToName(Ending ending) {
  switch (ending) {
    case Ending::kPass:
      return "pass";
    case Ending::kFail:
      return "fail";
    case Ending::kInconclusive:
      return "inconclusive";
  }
  return "unknown";
}

std::string_view Explain(Again again) {
  switch (again) {
    case Again::kNotTried:
      return "";
    case Again::kHappened:
      return "it was made to happen again just now";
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

std::string Lines(const Finding& finding) {
  std::string text = fmt::format("{:<11}  {:<9}  {}  {}\n", ToName(finding.status),
                                 model::ToName(finding.story.verdict), finding.story.id, finding.story.words);
  const auto add = [&](std::string_view line) {
    if (!line.empty()) text += fmt::format("{:<13}{}\n", "", line);
  };
  if (finding.decision) add(DecisionText(finding));
  add(finding.note);
  add(Explain(finding.again));
  return text;
}

std::string StayedDownLine(const Margin& one) {
  return fmt::format("stayed down  {} after {}{}{}\n", one.soak, one.stayed_ms == 0 ? "" : Span(one.stayed_ms) + " of ",
                     one.trigger, one.process.empty() ? "" : ", in process " + one.process);
}

// The end of the verdict of a build that passes.
std::string Caveat(const Judgement& judgement) {
  const size_t count = judgement.stayed_down.size();
  if (count == 0) return "";
  return fmt::format(
      ". But the system stayed down after {} trigger{} that no finding explains: damage, or a cascade that is not "
      "confirmed yet; `csnake soak` tells more",
      count, count == 1 ? "" : "s");
}

size_t Count(const Judgement& judgement, Status status) {
  return static_cast<size_t>(std::ranges::count(judgement.findings, status, &Finding::status));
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
  std::string text;
  size_t listed = 0;
  for (size_t i = 0; i < judgement.findings.size(); ++i) {
    const Finding& finding = judgement.findings[i];
    if (i == 0 || judgement.findings[i - 1].status != finding.status) listed = 0;
    if (++listed <= kListed || finding.status == Status::kNew || finding.fatal) text += Lines(finding);
  }
  for (const Status status : {Status::kKnown, Status::kFixed, Status::kNotChecked})
    if (const size_t count = Count(judgement, status); count > kListed)
      text += fmt::format("{} {} in all\n", count, ToName(status));
  for (const Margin& one : judgement.stayed_down | std::views::take(kListed)) text += StayedDownLine(one);
  for (const std::string& note : judgement.notes) text += "note: " + note + "\n";
  return text;
}

std::string Sentence(const Judgement& judgement, const std::string& pictures) {
  const auto first = [&](Again again) {
    return std::ranges::find_if(judgement.findings,
                                [&](const Finding& one) { return one.fatal && one.again == again; });
  };
  const auto end = judgement.findings.end();
  if (const auto bad = first(Again::kHappened); bad != end)
    return fmt::format(
        "FAILED: {}: {}{}. See it happen: csnake repro {}\n",
        bad->expired ? "a decision expired, and the cascade is still there" : "a new cascade keeps itself going",
        bad->story.words, pictures.empty() ? "" : fmt::format(". Picture: {}/{}.svg", pictures, bad->story.id),
        bad->story.id);
  for (const Again again : {Again::kCannot, Again::kNotTried})
    if (const auto open = first(again); open != end)
      return fmt::format(
          "INCONCLUSIVE: {} would fail the build, but could not be tried again{}. Try: csnake repro {}\n",
          open->story.id, open->note.empty() ? "" : ": " + open->note, open->story.id);
  return fmt::format("PASSED: no confirmed cascade that the project does not know of; {}{}\n", Counts(judgement),
                     Caveat(judgement));
}

std::string ToJson(const Judgement& judgement) {
  using Json = nlohmann::ordered_json;
  Json findings = Json::array();
  for (const Finding& one : judgement.findings) {
    Json json = {
        {"id", one.story.id},       {"status", ToName(one.status)}, {"verdict", model::ToName(one.story.verdict)},
        {"story", one.story.words}, {"fatal", one.fatal},           {"happened_again", one.again == Again::kHappened}};
    if (!one.note.empty()) json["note"] = one.note;
    if (one.decision)
      json["decision"] = {{"state", ToName(one.decision->state)},
                          {"reason", one.decision->reason},
                          {"owner", one.decision->owner},
                          {"expires", one.decision->expires},
                          {"expired", one.expired}};
    findings.push_back(std::move(json));
  }
  Json down = Json::array();
  for (const Margin& one : judgement.stayed_down)
    down.push_back(
        {{"soak", one.soak}, {"trigger", one.trigger}, {"process", one.process}, {"stayed_ms", one.stayed_ms}});
  const Json json = {{"schema", 1},
                     {"verdict", ToName(Conclude(judgement))},
                     {"findings", std::move(findings)},
                     {"stayed_down", std::move(down)},
                     {"notes", judgement.notes}};
  return json.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace csnake::gate
