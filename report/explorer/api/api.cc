#include "report/explorer/api/api.h"

#include <charconv>

#include "report/explorer/api/answers.h"
#include "report/explorer/api/lanes.h"
#include "report/explorer/api/triage.h"

namespace csnake::explorer {
namespace {

constexpr int kLinesMax = 200;

std::optional<model::SiteId> SiteFrom(const std::string& text) {
  const auto id = text.size() == 16 ? model::FromHex(text) : std::nullopt;
  return id ? std::optional(model::SiteId{*id}) : std::nullopt;
}

std::optional<int> LinesFrom(const Target& target) {
  const auto text = target.query.find("lines");
  if (text == target.query.end()) return std::nullopt;
  int lines = -1;
  const char* end = text->second.data() + text->second.size();
  const auto read = std::from_chars(text->second.data(), end, lines);
  return read.ec == std::errc() && read.ptr == end && lines >= 0 && lines <= kLinesMax ? std::optional(lines)
                                                                                       : std::nullopt;
}

Response NotFound(const Target& target) {
  std::string address;
  for (const std::string& part : target.path) address += "/" + part;
  return Problem(404, "nothing is known of " + address + "; the campaign may have been made anew: reload the page");
}

}  // namespace

Api::Api(ApiOptions options, std::shared_ptr<const Snapshot> snapshot) : options_(std::move(options)) {
  Show(std::move(snapshot));
}

void Api::Show(std::shared_ptr<const Snapshot> snapshot) {
  auto shown = std::make_shared<Shown>();
  shown->snapshot = std::move(snapshot);
  const std::lock_guard lock(mutex_);
  shown_ = std::move(shown);
}

void Api::SetLive(std::string live) {
  const std::lock_guard lock(mutex_);
  live_ = std::move(live);
}

std::shared_ptr<Api::Shown> Api::Now() {
  const std::lock_guard lock(mutex_);
  return shown_;
}

Response Api::Answer(const Request& request) {
  const auto target = Admit(request, options_.access);
  if (!target) return target.error();
  if (request.method != "GET") return Change(*target, request.body);
  if (target->path.empty())
    return {.body = std::make_shared<const std::string>(options_.page),
            .type = "text/html; charset=utf-8",
            .cookie = CookieFor(*target, options_.access)};
  if (target->path.front() != "api" || target->path.size() < 2) return NotFound(*target);
  if (target->path.size() > 2) return AnswerOne(*target);
  if (target->path[1] != "live") return AnswerAll(target->path[1]);
  const std::lock_guard lock(mutex_);
  return {.body = std::make_shared<const std::string>(live_), .type = "text/event-stream", .stream = true};
}

Response Api::Change(const Target& target, const std::string& body) {
  if (target.path != std::vector<std::string>{"api", "triage"})
    return Problem(405, "nothing can be written at this address");
  if (options_.read_only || !options_.triage)
    return Problem(403, "this explorer is read-only; start `csnake explore` without --read-only to decide");
  return options_.triage->Change(body);
}

Response Api::AnswerAll(const std::string& name) {
  const model::Result<Decisions> read = options_.triage ? options_.triage->Read() : Decisions();
  const Decisions decisions = read.value_or(Decisions());
  const std::map<std::string_view, std::function<Value(const Snapshot&)>> answers = {
      {"overview",
       [&](const Snapshot& all) {
         Value overview = OverviewAnswer(all, options_.read_only || !options_.triage);
         if (read) return overview;
         overview["triage_problem"] = read.error().message;
         overview["notices"].insert(overview["notices"].begin(),
                                    Value{{"severity", "error"}, {"text", read.error().message}});
         return overview;
       }},
      {"findings", [&](const Snapshot& all) { return FindingsAnswer(all, MarksOf(all, decisions)); }},
      {"map", MapAnswer},
      {"runs", RunsAnswer},
      {"trials", TrialsAnswer},
      {"health", HealthAnswer},
  };
  const auto answer = answers.find(name);
  if (answer == answers.end()) return NotFound({.path = {"api", name}});
  const bool with_decisions = name == "overview" || name == "findings";
  const uint64_t state = with_decisions ? model::Hash(ToText(decisions) + (read ? "" : read.error().message)) : 0;
  const auto shown = Now();
  const std::lock_guard lock(shown->mutex);
  Made& made = shown->made[name];
  if (!made.body || made.decisions != state)
    made = {std::make_shared<const std::string>(ToText(answer->second(*shown->snapshot))), state};
  return {.body = made.body};
}

Response Api::AnswerOne(const Target& target) {
  const auto shown = Now();
  const Snapshot& snapshot = *shown->snapshot;
  const std::string &kind = target.path[1], &name = target.path[2];
  const bool alone = target.path.size() == 3;
  std::optional<Value> answer;
  if (kind == "findings" && alone) {
    const Marks marks = options_.triage ? MarksOf(snapshot, options_.triage->Read().value_or(Decisions()),
                                                  options_.triage->ReadHistory())
                                        : MarksOf(snapshot, {});
    answer = FindingAnswer(snapshot, marks, options_.conclusions, name);
  }
  if (kind == "trials" && alone) answer = LanesAnswer(snapshot, name);
  if (kind == "runs" && alone) answer = RunAnswer(snapshot, options_.conclusions, name);
  if (const auto site = SiteFrom(name); kind == "sites" && site) {
    if (alone) answer = SiteAnswer(snapshot, *site);
    if (target.path.size() == 4 && target.path[3] == "source") {
      const auto lines = LinesFrom(target);
      if (!lines) return Problem(400, "`lines` must be a number from 0 to " + std::to_string(kLinesMax));
      answer = SourceAnswer(snapshot, *site, *lines);
    }
  }
  return answer ? Json(200, ToText(*answer)) : NotFound(target);
}

}  // namespace csnake::explorer
