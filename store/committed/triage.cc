#include "store/committed/triage.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <chrono>
#include <cstdio>
#include <set>

#include "config/input/fields.h"
#include "config/input/read.h"
#include "config/input/text.h"
#include "store/committed/internal/triage_file.h"

namespace csnake::store {
namespace {

using model::Result;

constexpr std::array<std::string_view, 2> kFreeText = {"reason", "owner"};

bool IsDate(const std::string& text) {
  int year = 0, month = 0, day = 0, end = 0;
  if (std::sscanf(text.c_str(), "%4d-%2d-%2d%n", &year, &month, &day, &end) != 3 || end != 10 || text.size() != 10 ||
      std::ranges::count_if(text, [](unsigned char c) { return std::isdigit(c) != 0; }) != 8)
    return false;
  return std::chrono::year_month_day(std::chrono::year(year), std::chrono::month(static_cast<unsigned>(month)),
                                     std::chrono::day(static_cast<unsigned>(day)))
      .ok();
}

std::string NoDate(const std::string& text) {
  return "`expires` is a day such as 2027-01-31, not `" + input::Excerpt(text) + "`";
}

Result<Decision> ReadDecision(const input::Node& node, const std::string& name) {
  input::Fields fields(name, node, {"id", "state", "reason", "owner", "expires"});
  const auto state = StateFromName(fields.Text("state"));
  Decision decision{.id = fields.Text("id"),
                    .state = state.value_or(State::kAccepted),
                    .reason = input::AsUtf8(fields.Text("reason")),
                    .owner = input::AsUtf8(fields.Text("owner")),
                    .expires = fields.Text("expires")};
  if (!state)
    fields.Complain(
        fields.Has("state") ? node["state"] : node,
        "`state` is false-positive, expected or accepted, not `" + input::Excerpt(fields.Text("state")) + "`");
  if (!decision.expires.empty() && !IsDate(decision.expires))
    fields.Complain(node["expires"], NoDate(decision.expires));
  if (const std::string wrong = Complaint(decision); !wrong.empty()) fields.Complain(wrong);
  return fields.End(std::move(decision));
}

// The id out of `sorted` that `id` is a slip for: it is cut short, in capitals, lacks its "c-" or has more behind it.
std::optional<std::string> MeantBy(std::string id, std::span<const std::string> sorted) {
  if (std::ranges::binary_search(sorted, id)) return std::nullopt;
  std::ranges::transform(id, id.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
  id.erase(0, id.find_first_not_of(' '));
  if (!id.starts_with("c-") && !id.starts_with("d-")) id.insert(0, "c-");
  const auto next = std::ranges::lower_bound(sorted, id);
  if (next != sorted.end() && next->starts_with(id)) return *next;
  if (next != sorted.begin() && id.starts_with(*std::prev(next))) return *std::prev(next);
  return std::nullopt;
}

}  // namespace

std::string Complaint(const Decision& decision) {
  if (decision.id.empty()) return "needs the `id` of a finding, as `csnake gate` prints it";
  if (decision.reason.empty()) return "needs a `reason`: whoever reads the build log next year will ask";
  if (!decision.expires.empty() && !IsDate(decision.expires)) return NoDate(decision.expires);
  return "";
}

Result<TriageFile> ReadTriageFile(std::string_view text, const std::string& name) {
  const auto root = input::ReadYaml(text, name, kFreeText);
  if (!root) return std::unexpected(root.error());
  TriageFile file{.root = *root, .list = (*root)["findings"]};
  if (root->IsNull()) return file;
  if (!root->IsMap()) return input::At(name, root->Mark(), "expected `version: 1` and `findings:`");
  input::Fields fields(name, *root, {"version", "findings"});
  if (fields.Text("version") != "1") fields.Complain("expected `version: 1` and `findings:`");
  std::set<std::string> ids;
  for (const input::Node& node : fields.List("findings")) {
    if (!fields.good()) break;
    const Decision& decision = file.decisions.emplace_back(fields.Take(ReadDecision(node, name)));
    if (!ids.insert(decision.id).second)
      fields.Complain(node, decision.id + " is decided twice; delete one of the two");
  }
  return fields.End(std::move(file));
}

std::string_view ToName(State state) {
  switch (state) {
    case State::kFalsePositive:
      return "false-positive";
    case State::kExpected:
      return "expected";
    case State::kAccepted:
      return "accepted";
  }
  return "unknown";
}

std::optional<State> StateFromName(std::string_view name) {
  for (const State state : {State::kFalsePositive, State::kExpected, State::kAccepted})
    if (name == ToName(state)) return state;
  return std::nullopt;
}

Result<std::vector<Decision>> DecisionsFromText(std::string_view text, const std::string& name,
                                                std::span<const std::string> known_ids) {
  auto file = ReadTriageFile(text, name);
  if (!file) return std::unexpected(file.error());
  for (size_t i = 0; i < file->decisions.size(); ++i)
    if (const auto meant = MeantBy(file->decisions[i].id, known_ids))
      return input::At(name, file->list.Items()[i]["id"].Mark(),
                       "`" + input::Excerpt(file->decisions[i].id) + "` is not the exact id of a finding; write " +
                           *meant + " if you mean that one");
  return std::move(file->decisions);
}

}  // namespace csnake::store
