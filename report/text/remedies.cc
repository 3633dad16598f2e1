#include "report/text/remedies.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <ranges>
#include <utility>
#include <vector>

#include "model/figures.h"
#include "report/internal/diagnosis_phrase.h"
#include "report/internal/phrase.h"

namespace csnake::report {
namespace {

using model::RemedyKind;

bool IsInVain(const model::Remedy& remedy) { return remedy.of > 0 && remedy.recovered == 0; }

// A harsher remedy includes the gentler ones. So it narrows the place down only as far as those were tried in vain.
std::string HolderOfState(const model::Diagnosis& diagnosis, const model::Remedy& cure) {
  const auto has_failed = [&](RemedyKind kind) {
    return std::ranges::any_of(diagnosis.remedies, [&](const model::Remedy& one) {
      return one.kind == kind && IsInVain(one) && (one.node == cure.node || one.peer == cure.node);
    });
  };
  if (cure.kind == RemedyKind::kRestart && diagnosis.shape == model::Shape::kEnded && cure.node == diagnosis.node)
    return "no file: the process has only ended, and nothing starts it again";
  switch (cure.kind) {
    case RemedyKind::kPauseLoad:
      return "a queue of work that the load keeps full";
    case RemedyKind::kReset:
      return "one of these connections, or in what one of its ends remembers about it";
    case RemedyKind::kRestartLoad:
      return "the load: in its memory, such as its pending retries, or in its connections";
    case RemedyKind::kStopLoad:
      return "a queue that drains only while the load and its connections are gone";
    case RemedyKind::kRestart:
      return (has_failed(RemedyKind::kReset) ? "the memory of " : "the memory or the connections of ") +
             NodePhrase(cure.node);
    case RemedyKind::kEmpty:
      return (has_failed(RemedyKind::kRestart) ? "the files of " : "the files or the memory of ") +
             NodePhrase(cure.node);
  }
  std::unreachable();
}

// The remedies of one kind stand together, so that the sentence stays short for a cluster.
std::string TriedInVain(const model::Diagnosis& diagnosis) {
  std::map<RemedyKind, std::vector<const model::Remedy*>> by_kind;
  for (const model::Remedy& remedy : diagnosis.remedies)
    if (IsInVain(remedy)) by_kind[remedy.kind].push_back(&remedy);
  const auto node_of = [](const model::Remedy* remedy) { return NodePhrase(remedy->node); };
  std::vector<std::string> parts;
  for (const auto& [kind, same] : by_kind)
    if (same.size() > 1 && kind == RemedyKind::kReset)
      parts.push_back(fmt::format("resetting the connections of {} pairs of nodes", same.size()));
    else if (same.size() > 1 && kind >= RemedyKind::kRestart)
      parts.push_back(fmt::format("restarting {} with {} data",
                                  fmt::join(same | std::views::transform(node_of), " or "),
                                  kind == RemedyKind::kEmpty ? "empty" : "its"));
    else
      parts.push_back(RemedyPhrase(*same.back()));
  return fmt::to_string(fmt::join(parts, "; "));
}

const model::Remedy* FirstThatHelped(const model::Diagnosis& diagnosis) {
  const auto found = std::ranges::find_if(diagnosis.remedies, [](const auto& one) { return one.recovered > 0; });
  return found == diagnosis.remedies.end() ? nullptr : &*found;
}

std::string BesideUntreated(const model::Diagnosis& diagnosis) {
  return diagnosis.untreated.of == 0 ? "" : ", while " + StayedDownPhrase(diagnosis.untreated, "untreated instance");
}

std::string VerdictOnRemedies(const model::Diagnosis& diagnosis) {
  if (const std::string proof = ProofOfRemedies(diagnosis); !proof.empty()) {
    const model::Remedy* cure = diagnosis.Cure();
    return proof.substr(0, proof.size() - 1) + " (shown by an experiment)." +
           (cure == nullptr ? "" : " So the bad state probably lies in " + HolderOfState(diagnosis, *cure) + ".");
  }
  if (const model::Remedy* remedy = FirstThatHelped(diagnosis))
    return fmt::format("{} may end it, but that is unconfirmed: {}{}.", Capital(RemedyPhrase(*remedy)),
                       ResultPhrase(*remedy), BesideUntreated(diagnosis));
  const std::string tried = TriedInVain(diagnosis);
  if (!tried.empty())
    return "It stayed down after these remedies: " + tried + ". The diagnosis was cut short, so another one may work.";
  return diagnosis.is_complete ? "No remedy could be tried." : "The diagnosis was cut short before it tried a remedy.";
}

}  // namespace

std::string ProofOfRemedies(const model::Diagnosis& diagnosis) {
  if (const model::Remedy* cure = diagnosis.Cure())
    return fmt::format("{} ends it: {}{}.", Capital(RemedyPhrase(*cure)), ResultPhrase(*cure),
                       BesideUntreated(diagnosis));
  auto watches = diagnosis.remedies | std::views::filter(IsInVain) | std::views::transform(&model::Remedy::watched_ns);
  if (!diagnosis.is_complete || watches.empty() || FirstThatHelped(diagnosis) != nullptr) return "";
  const auto tried = static_cast<size_t>(std::ranges::distance(watches));
  const size_t untried = diagnosis.remedies.size() - tried;
  return fmt::format(
      "It stayed down for at least {} after {} that {} tried{}: {}.", model::FormatSpan(std::ranges::min(watches)),
      tried == 1 ? "the one remedy" : fmt::format("each of the {} remedies", tried), tried == 1 ? "was" : "were",
      untried == 0 ? "" : fmt::format(" ({} more could not be)", untried), TriedInVain(diagnosis));
}

std::string ProofOfLifting(const model::Diagnosis& diagnosis) {
  if (diagnosis.lifted.of == 0) return "";
  const std::string counts = StayedDownPhrase(diagnosis.lifted, "instance");
  return diagnosis.OutlastsStress() ? "The stress only helped to start it: " + counts + " after the stress was lifted."
                                    : "After the stress was lifted, " + counts + ".";
}

std::string WhatEndsIt(const model::Diagnosis& diagnosis) {
  const auto& [down, of, watched_ns] = diagnosis.lifted;
  if (down == of) return VerdictOnRemedies(diagnosis);
  return fmt::format("Once the stress was lifted, {} of {} recovered. {}{}", of - down,
                     model::Counted(static_cast<size_t>(of), "instance"),
                     diagnosis.remedies.empty() ? "" : "The remedies were tried under the stress. ",
                     VerdictOnRemedies(diagnosis));
}

}  // namespace csnake::report
