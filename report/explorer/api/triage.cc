#include "report/explorer/api/triage.h"

#include <algorithm>

#include "report/explorer/api/watch.h"
#include "store/committed/folder_lock.h"

namespace csnake::explorer {
namespace {

using model::Result;

constexpr size_t kChanges = 1000;
constexpr size_t kReason = 2000;
constexpr size_t kOwner = 200;

size_t CharactersIn(const std::string& text) {
  return static_cast<size_t>(std::ranges::count_if(text, [](unsigned char byte) { return (byte & 0xc0) != 0x80; }));
}

std::string RevisionOf(const store::Decision& decision) {
  uint64_t revision = model::kHashSeed;
  for (const std::string& part :
       {std::string(store::ToName(decision.state)), decision.reason, decision.owner, decision.expires})
    revision = model::HashMix(model::Hash(part, revision), part.size());
  return model::ToHex(revision);
}

Value Open() { return {{"state", "open"}, {"revision", ""}}; }

bool IsFinding(const std::string& id) {
  return id.size() == 14 && id.starts_with("c-") && id.find_first_not_of("0123456789abcdef", 2) == std::string::npos;
}

// What is wrong with the form of a change; empty when nothing is.
std::string Complaint(const Value& change) {
  if (!change.is_object()) return "a change is an object";
  for (const auto& [key, value] : change.items())
    if (!value.is_string()) return "`" + key + "` of a change is a text";
  if (!IsFinding(change.value("id", ""))) return "`id` of a change names a finding";
  if (!change.contains("revision")) return "a change needs the `revision` of the decision that was seen";
  if (CharactersIn(change.value("reason", "")) > kReason || CharactersIn(change.value("owner", "")) > kOwner)
    return "reason or owner is too long";
  const std::string state = change.value("state", "");
  return state == "open" || store::StateFromName(state) ? "" : "`state` is open, false-positive, expected or accepted";
}

std::vector<store::Change> ChangesOf(const Value& changes, const Decisions& before) {
  std::vector<store::Change> all;
  for (const Value& change : changes) {
    const std::string id = change["id"];
    if (const auto state = store::StateFromName(change["state"].get<std::string>()))
      all.push_back({id, store::Decision{.id = id,
                                         .state = *state,
                                         .reason = change.value("reason", ""),
                                         .owner = change.value("owner", ""),
                                         .expires = change.value("expires", "")}});
    else if (before.contains(id))
      all.push_back({id, std::nullopt});
  }
  return all;
}

Response Answer(int status, const Value& changes, const Decisions& decisions, const std::string& path) {
  Value named = Value::object();
  for (const Value& change : changes) {
    const auto found = decisions.find(change["id"]);
    named[change["id"].get<std::string>()] = found == decisions.end() ? Open() : found->second;
  }
  return Json(status, ToText({{"decisions", std::move(named)}, {"written", std::to_string(WrittenNs(path))}}));
}

}  // namespace

Value TriageFile::ToValue(const store::Decision& decision) const {
  Value json = {
      {"state", store::ToName(decision.state)}, {"reason", decision.reason}, {"revision", RevisionOf(decision)}};
  if (!decision.owner.empty()) json["owner"] = decision.owner;
  if (!decision.expires.empty()) json["expires"] = decision.expires;
  if (store::IsExpired(decision, options_.today())) json["expired"] = true;
  return json;
}

Result<Decisions> TriageFile::Read() const {
  const auto text = options_.read(options_.path);
  if (!text) return std::unexpected(text.error());
  const auto read = store::DecisionsFromText(*text, options_.name);
  if (!read) return std::unexpected(read.error());
  Decisions decisions;
  for (const store::Decision& decision : *read) decisions.emplace(decision.id, ToValue(decision));
  return decisions;
}

Histories TriageFile::ReadHistory() const {
  Histories histories;
  for (const TriageChange& change : options_.changes ? options_.changes() : std::vector<TriageChange>()) {
    const auto before = store::DecisionsFromText(change.before, options_.name);
    const auto after = store::DecisionsFromText(change.after, options_.name);
    if (!before || !after) continue;
    Decisions now;  // What the commit made of those that it changed.
    for (const store::Decision& decision : *before) now.emplace(decision.id, Open());
    for (const store::Decision& decision : *after) now.insert_or_assign(decision.id, ToValue(decision));
    for (const store::Decision& decision : *before)
      if (now[decision.id] == ToValue(decision)) now.erase(decision.id);
    for (auto& [id, decision] : now) {
      decision.erase("revision"), decision.erase("expired");
      decision.update({{"at_s", change.at_s}, {"author", change.author}, {"commit", change.commit}});
      histories[id].push_back(std::move(decision));
    }
  }
  return histories;
}

Response TriageFile::Change(const std::string& body) {
  const Value request = Value::parse(body, nullptr, false);
  if (!request.is_object() || !request.contains("changes") || !request["changes"].is_array() ||
      request["changes"].empty() || request["changes"].size() > kChanges)
    return Problem(
        400, "expected {\"changes\": [...]} with 1 to " + std::to_string(kChanges) + " changes; nothing was written");
  for (const Value& change : request["changes"])
    if (const std::string wrong = Complaint(change); !wrong.empty())
      return Problem(400, wrong + "; nothing was written");
  const auto lock = store::LockFolder(options_.folder);
  return lock ? ChangeLocked(request["changes"]) : Problem(500, lock.error().message + "; nothing was written");
}

Response TriageFile::ChangeLocked(const Value& changes) {
  const auto before = Read();
  if (!before) return Problem(400, before.error().message + "; nothing was written");
  const auto is_taken = [&](const Value& change) {
    const auto known = before->find(change["id"]);
    return change["revision"] != (known == before->end() ? "" : known->second["revision"].get<std::string>());
  };
  if (std::ranges::any_of(changes, is_taken)) return Answer(409, changes, *before, options_.path);
  if (const auto written = options_.write(ChangesOf(changes, *before)); !written)
    return written.error().code == model::Code::kUnavailable
               ? Problem(500, written.error().message)
               : Problem(400, written.error().message + "; nothing was written");
  const auto after = Read();
  return after ? Answer(200, changes, *after, options_.path) : Problem(500, after.error().message);
}

}  // namespace csnake::explorer
