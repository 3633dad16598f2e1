#include "marks.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <ranges>

#include "instance.h"
#include "soak/findings/conclusions.h"
#include "soak/tuning.h"
#include "store/campaign/campaign.h"
#include "truth.h"

namespace csnake::search_bench {
namespace {

using model::Confirmation;
using soak::kSecond;

constexpr int64_t kBudgetNs = 900 * kSecond;

bool NamesLine(const Confirmation& finding, Part part) {
  return !finding.prevented_by.empty() &&
         std::ranges::any_of(std::array{kLine, kSecondLine, kPassesOn},
                             [&](Point one) { return finding.prevented_by.front().fault.site == SiteOf(part, one); });
}

// A stored campaign has no times.
Explored ExploreOnce(const Blueprint& blueprint, Explorer explorer, const std::string& frozen) {
  if (frozen.empty()) return Explore(TargetOf(blueprint), {explorer, kBudgetNs});
  const std::string folder =
      fmt::format("{}/{}-{}-{}", frozen, blueprint.seed, blueprint.loops.count(), std::to_underlying(explorer));
  std::filesystem::create_directories(folder);
  const auto campaign = Must(store::Campaign::Open(folder, store::OpenMode::kWrite));
  Explored explored;
  explored.trials = Must(campaign->ReadTrials());
  std::ranges::sort(explored.trials, {}, &model::Trial::made_ns);
  explored.ended_s.resize(explored.trials.size());
  if (!explored.trials.empty()) return explored;
  explored = Explore(TargetOf(blueprint), {explorer, kBudgetNs});
  for (const model::Trial& trial : explored.trials) Must(campaign->WriteTrial(trial));
  return explored;
}

class Marker {
 public:
  Marker(const Blueprint& blueprint, Explorer explorer, const std::string& frozen)
      : blueprint_(blueprint),
        config_(ConfigOf(blueprint)),
        catalogue_(CatalogueOf(blueprint, config_.soaks.front())),
        explored_(ExploreOnce(blueprint, explorer, frozen)) {}

  Marks Run() {
    Marks marks = After(explored_.trials.size());
    marks.found_s.assign(marks.found_s.size(), explored_.ended_s.empty() ? 0 : explored_.ended_s.back());
    size_t timed = 0;
    for (const size_t trials : explored_.milestones) {
      if (timed == marks.found_s.size()) break;
      for (const size_t found = std::min(marks.found_s.size(), After(trials).found_s.size()); timed < found; ++timed)
        marks.found_s[timed] = explored_.ended_s[trials - 1];
    }
    return marks;
  }

  std::string Story() {
    std::string text = fmt::format("seed {}: {}, {} members, rate {}\n", blueprint_.seed, kSightNames[blueprint_.sight],
                                   blueprint_.members, blueprint_.rate);
    for (const Part part : kLoops)
      if (const Design& loop = blueprint_.parts[part]; blueprint_.loops[part])
        text += fmt::format("planted: {} through {}, timeout {:.1f} s, room {:.1f}\n", kLoopNames[part],
                            ToName(loop.through), loop.timeout_s, loop.room);
    for (size_t i = 0; const model::Trial& trial : explored_.trials) {
      text +=
          fmt::format("{:4.0f} s {} {}", explored_.ended_s[i++], ToName(trial.role), Words(trial.setup, trial.trigger));
      for (const model::Fault& line : trial.knocked_out) text += " -" + Words(line);
      text += fmt::format(", for {} s: {} {}\n", trial.watched_ns / kSecond, ToName(trial.outcome), trial.note);
    }
    const soak::Conclusions all = soak::Conclude(catalogue_, explored_.trials);
    for (const Confirmation& one : all.confirmed)
      text += fmt::format("{}: {}, line {}: {}\n", one.IsNote() ? "note" : "finding", Words(one.setup, one.trigger),
                          one.prevented_by.empty() ? "none" : Words(one.prevented_by.front().fault), Truth(one).any());
    for (const model::Damage& one : all.damage)
      text += fmt::format("damage: {}: {}\n", Words(one.setup, one.trigger), one.why);
    for (const model::Trial& one : all.unconfirmed)
      text += fmt::format("open: {}: {}\n", Words(one.setup, one.trigger), one.note);
    return text;
  }

 private:
  std::string Words(const model::Fault& fault) const {
    const auto activity = model::ActivityOf(fault.site);
    return activity ? fmt::format("{} of {}", ToName(*activity), OwnerOf(catalogue_, fault.site).name)
                    : fmt::format("#{}", fault.site.value);
  }

  std::string Words(const model::SoakSetup& setup, const model::Trigger& trigger) const {
    const model::Condition& condition = setup.condition;
    std::string text = fmt::format("{} {} s", trigger.fault ? Words(*trigger.fault) : trigger.event,
                                   static_cast<double>(trigger.length_ns) / kSecond);
    if (condition.slowed) text += fmt::format(", {} +{} us", Words(*condition.slowed), condition.cost_ns / 1000);
    return condition.rate > 0 ? fmt::format("{}, rate {}", text, condition.rate) : text;
  }

  Loops Truth(const model::Condition& condition, const model::Trigger& trigger) {
    const auto [at, is_new] = truths_.try_emplace({condition, trigger});
    if (is_new) at->second = TruthOf(blueprint_, config_.soaks.front(), condition, trigger);
    return at->second;
  }
  Loops Truth(const Confirmation& finding) { return Truth(finding.setup.condition, finding.trigger); }

  // Whether a trigger that was tried in this larger system sets off a planted loop there.
  bool IsTrue(const model::Condition& larger, size_t trials) {
    return std::ranges::any_of(std::span(explored_.trials).first(trials), [&](const model::Trial& one) {
      return one.role == model::TrialRole::kLarger && one.setup.condition == larger &&
             TruthOf(blueprint_, config_.soaks.front(), larger, one.trigger).any();
    });
  }

  // The last member alone fills the cache, and nobody takes that over.
  bool IsPermanent(const model::Damage& damage) const {
    return blueprint_.parts[kCache].exists && damage.trigger.event == fmt::format("kill m{}", blueprint_.members);
  }

  // A finding counts for one loop: that of its line, or else one that has no finding yet.
  Marks After(size_t trials) {
    const soak::Conclusions all = soak::Conclude(catalogue_, std::span(explored_.trials).first(trials));
    Marks marks{.planted = blueprint_.loops.count(), .trials = trials};
    for (const model::Damage& one : all.damage) {
      if (IsPermanent(one)) continue;
      if (one.setup.condition.IsNone())
        ++marks.false_confirmed;
      else
        ++(Truth(one.setup.condition, one.trigger).any() ? marks.duplicates : marks.false_conditional);
    }
    Loops found, lines, work;
    for (const Confirmation& one : all.confirmed) {
      if (one.IsNote()) continue;
      if (one.size && one.size->Holds()) {
        ++marks.holds;
        marks.false_holds += IsTrue(one.size->larger, trials) ? 0 : 1;
      }
      const Loops truth = Truth(one);
      if (truth.none()) {
        ++(one.IsConditional() ? marks.false_conditional : marks.false_confirmed);
        continue;
      }
      const Part part = std::ranges::max(
          kLoops, {}, [&](Part its) { return std::tuple(truth[its], NamesLine(one, its), !found[its]); });
      marks.duplicates += found[part] ? 1 : 0;
      found.set(part);
      if (NamesLine(one, part))
        lines.set(part);
      else if (!one.prevented_by.empty())
        ++marks.wrong_lines;
      for (const model::Rate& rate : one.work | std::views::take(3))
        if (rate.fault.site == SiteOf(part, kWork)) work.set(part);
    }
    marks.found_s.resize(found.count());
    marks.with_hooks = blueprint_.sight == kHooks ? found.count() : 0;
    marks.right_lines = lines.count();
    marks.right_work = work.count();
    return marks;
  }

  const Blueprint& blueprint_;
  config::Config config_;
  model::Catalogue catalogue_;
  Explored explored_;
  std::map<std::pair<model::Condition, model::Trigger>, Loops> truths_;
};

}  // namespace

Marks& Marks::operator+=(const Marks& more) {
  for (const auto count : {&Marks::planted, &Marks::false_confirmed, &Marks::false_conditional, &Marks::holds,
                           &Marks::false_holds, &Marks::duplicates, &Marks::with_hooks, &Marks::right_lines,
                           &Marks::right_work, &Marks::wrong_lines, &Marks::trials})
    this->*count += more.*count;
  found_s.insert(found_s.end(), more.found_s.begin(), more.found_s.end());
  return *this;
}

Marks Mark(const Blueprint& blueprint, Explorer explorer, std::string* story, const std::string& frozen) {
  Marker marker(blueprint, explorer, frozen);
  if (story != nullptr) *story = marker.Story();
  return marker.Run();
}

}  // namespace csnake::search_bench
