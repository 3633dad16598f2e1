#include "campaign/gating/decisions.h"

#include <algorithm>

#include "gate/match/update.h"

namespace csnake::campaign {

using model::Fail;
using model::Result;

Result<void> SaveKnown(const config::Config& config, const std::optional<gate::Baseline>& baseline,
                       const std::function<Result<std::string>(const std::string&)>& edit, WriteText write) {
  const auto before = ReadText(TriagePath(config));
  if (!before) return std::unexpected(before.error());
  const Result<std::string> after = edit(*before);
  if (!after) return std::unexpected(after.error());
  const std::string text = baseline ? ToText(*baseline) : "";
  if (baseline) {
    const auto again = store::BaselineFromText(text, config.gate.baseline);
    const auto read = again ? DecisionsFor(*again, *after, config.gate.triage) : std::unexpected(again.error());
    if (!read) return Fail(read.error().code, read.error().message + "; nothing was written");
  }
  if (*after != *before)
    if (auto good = write(TriagePath(config), *after); !good) return good;
  return baseline ? write(BaselinePath(config), text) : Result<void>();
}

Result<void> Decide(const config::Config& config, std::span<const store::Change> changes,
                    std::span<const gate::Story> findings, WriteText write) {
  const auto known = ReadKnown(config);
  if (!known) return std::unexpected(known.error());
  gate::Baseline baseline = known->baseline;
  for (const store::Change& change : changes) {
    const auto finding = std::ranges::find(findings, change.id, &gate::Story::id);
    if (change.decision && finding == findings.end())
      return Fail(model::Code::kNotFound, "the campaign has no finding " + change.id + " any more");
    baseline = change.decision ? gate::Accept(std::move(baseline), *finding, findings)
                               : gate::Remove(std::move(baseline), change.id);
  }
  return SaveKnown(
      config, baseline == known->baseline ? std::nullopt : std::optional(baseline),
      [&](const std::string& text) { return store::ChangeDecisions(text, changes, config.gate.triage); }, write);
}

}  // namespace csnake::campaign
