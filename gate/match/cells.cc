#include "gate/match/cells.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <ranges>

#include "model/trials/equal_nodes.h"

namespace csnake::gate {
namespace {

constexpr int64_t kNsInMs = 1'000'000;
constexpr size_t kCellsListed = 12;  // A build log is read by people.

// One instance may have met a split vote, so the median stands for the cell. But a server that an event names may have
// another role in each instance, and then only the worst time covers all of them.
CellTimes TimesOf(const Cell& cell) {
  const auto typical = [&](auto measure) {
    std::vector<model::RecoveryTimes> sorted = cell.result.instances;
    std::ranges::sort(sorted, {}, measure);
    return sorted[cell.result.strikes_by_name ? sorted.size() - 1 : (sorted.size() - 1) / 2].*measure;
  };
  return {cell.key, typical(&model::RecoveryTimes::downtime_ns).transform([](int64_t ns) { return ns / kNsInMs; }),
          typical(&model::RecoveryTimes::recovery_ns) / kNsInMs};
}

CellKey FailureKeyOf(const Cell& cell) {
  CellKey key = cell.key;
  key.trigger = cell.first_peer;
  return key;
}

}  // namespace

std::string SecondsText(int64_t ms) { return fmt::format("{:g} s", std::round(static_cast<double>(ms) / 100) / 10); }

std::string CellText(const CellKey& key) {
  return ToText(key.trigger) + (key.length_ms > 0 ? " of " + SecondsText(key.length_ms) : "") +
         (key.process.program.empty() ? "" : " in process " + ToText(key.process));
}

std::vector<Cell> CellsOf(const model::Catalogue& catalogue, std::span<const model::Survival> soaks) {
  std::vector<Cell> cells;
  for (const model::Survival& soak : soaks)
    for (const auto* results : {&soak.results, &soak.stalls})
      for (const model::EventResult& result : *results)
        cells.push_back({.key = {store::SoakKeyOf(soak.setup), TriggerKeyOf(catalogue, result.trigger),
                                 store::ProcessKeyOf(result.trigger), result.trigger.length_ns / kNsInMs},
                         .first_peer = TriggerKeyOf(catalogue, InFirstNode(catalogue, result.trigger)),
                         .setup = soak.setup,
                         .result = result});
  return cells;
}

bool IsSame(const CellKey& before, const CellKey& now, const Places& code) {
  return before.length_ms == now.length_ms && before.soak == now.soak && before.process == now.process &&
         IsSameTrigger(before.trigger, now.trigger, code);
}

bool ListsTrigger(const Story& outage, const CellKey& key, const Places& code) {
  if (!outage.margin || outage.condition || outage.margin->soak != key.soak) return false;
  const auto is_it = [&](const TriggerKey& trigger) {
    return IsSameTrigger(trigger, key.trigger, code) || IsSameTrigger(key.trigger, trigger, code);
  };
  return is_it(outage.margin->trigger) || std::ranges::any_of(outage.triggers, is_it);
}

Outcomes UpdateOutcomes(const Outcomes& before, std::span<const Cell> now, std::span<const Story> findings,
                        const Places& code, const std::function<bool(const CellKey&)>& can_recur) {
  Outcomes after;
  for (const Cell& cell : now) {
    const CellKey key = FailureKeyOf(cell);
    if (!cell.result.instances.empty())
      after.times.push_back(TimesOf(cell));
    else if (std::ranges::count(after.failures, key, &CellFailure::key) == 0)
      after.failures.push_back(
          {key, cell.result.failed_permanently > 0,
           std::ranges::none_of(findings, [&](const Story& one) { return ListsTrigger(one, key, code); })});
  }
  // The times of a cell that fails now stay, so that its repair can be compared with them.
  for (const CellTimes& old : before.times) {
    const auto measured =
        std::ranges::find_if(after.times, [&](const CellTimes& one) { return IsSame(old.key, one.key, code); });
    if (measured != after.times.end())
      measured->downtime_ms = measured->downtime_ms ? measured->downtime_ms : old.downtime_ms;
    else if (can_recur(old.key))
      after.times.push_back(old);
  }
  for (const CellFailure& old : before.failures)
    if (can_recur(old.key) &&
        std::ranges::none_of(now, [&](const Cell& cell) { return IsSame(old.key, FailureKeyOf(cell), code); }))
      after.failures.push_back(old);
  std::ranges::sort(after.times, {}, &CellTimes::key);
  std::ranges::sort(after.failures, {}, &CellFailure::key);
  return after;
}

const CellFailure* UnconfirmedFailureOf(const Story& outage, const Outcomes& before, const Places& code) {
  const auto found = std::ranges::find_if(before.failures, [&](const CellFailure& one) {
    return one.is_unconfirmed && one.is_permanent == outage.crash.value_or(false) &&
           ListsTrigger(outage, one.key, code);
  });
  return found == before.failures.end() ? nullptr : &*found;
}

bool WasSurvived(const Story& outage, const Outcomes& before, const Places& code) {
  return std::ranges::any_of(before.times, [&](const CellTimes& one) {
    return ListsTrigger(outage, one.key, code) && one.key.length_ms >= outage.margin.value_or(Margin()).stayed_ms;
  });
}

std::string ListOf(std::span<const CellKey> keys) {
  std::string text;
  for (const CellKey& key : keys | std::views::take(kCellsListed)) text += (text.empty() ? "" : ", ") + CellText(key);
  return keys.size() > kCellsListed ? fmt::format("{} and {} more", text, keys.size() - kCellsListed) : text;
}

}  // namespace csnake::gate
