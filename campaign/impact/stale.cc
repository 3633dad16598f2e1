#include "campaign/impact/stale.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <optional>
#include <utility>

#include "campaign/impact/lookups.h"
#include "campaign/impact/named_inputs.h"
#include "campaign/impact/snapshot.h"
#include "campaign/impact/unread_files.h"
#include "campaign/impact/work_tree.h"
#include "model/trials/held_test.h"
#include "runner/programs.h"
#include "runner/tests/project.h"
#include "store/campaign/strikes.h"
#include "store/campaign/sweeps.h"

namespace csnake::impact {
namespace {

using model::Code;
using model::Fail;
using model::Result;
using Names = std::set<std::string>;

constexpr uintmax_t kSearchedMax = 256U << 20;  // A larger file is not searched for names; it may hold any.
constexpr std::string_view kUnrecorded = "the campaign has no record of the files that it used";

std::string Happened(const std::string& name, const store::Input& now, const store::Inputs& stored) {
  return name + (now.digest.empty() ? " is gone" : stored.files.contains(name) ? " changed" : " is used now");
}

// Which tests used the files that changed. Openings are not recorded test by test. But a file that some commands name, and whose
// name no other input holds, is used by these commands alone.
class UsersOfFiles {
 public:
  UsersOfFiles(const Stale& stale, const config::Config& config) : stale_(stale), config_(config) {}

  Names Of(const std::string& name, const std::vector<store::Workload>& all) {
    const std::string last = std::filesystem::path(name).filename().string();
    const auto names_it = [&](const std::string& word) { return word.contains(last); };
    Names naming, every;
    for (const store::Workload& test : all) {
      every.insert(test.name);
      if (std::ranges::any_of(test.arguments, names_it) || std::ranges::any_of(test.environment, names_it))
        naming.insert(test.name);
    }
    return naming.empty() || naming == every || IsNamedByAnother(name, last) ? every : naming;
  }

 private:
  bool IsNamedByAnother(const std::string& name, const std::string& last) const {
    const std::string stem = last.substr(0, last.find('.', 1));  // As in `import helper`.
    return name.starts_with('/') || std::ranges::any_of(stale_.stored.files, [&](const auto& other) {
             if (other.first == name || other.first.starts_with('/')) return false;
             const std::string path = runner::AbsolutePath(config_, other.first);
             if (other.second.digest.starts_with("folder-")) return name.starts_with(other.first + "/");
             std::error_code ignored;
             if (std::filesystem::file_size(path, ignored) > kSearchedMax) return true;
             const std::string text = TextOf(path);
             return text.contains(text.contains('\0') ? last : stem);
           });
  }

  const Stale& stale_;
  const config::Config& config_;
};

// Test or soak => why its results are forgotten.
using Reasons = std::map<std::string, std::string>;

void Add(const Names& names, const std::string& why, Reasons& reasons) {
  for (const std::string& name : names) reasons.emplace(name, why);
}

Result<Names> TestsThatTimedOut(const std::vector<store::Workload>& workloads, const store::Campaign& campaign) {
  Names names;
  for (const store::Workload& workload : workloads) {
    const auto runs = campaign.ReadHeads(workload.name);
    if (!runs) return std::unexpected(runs.error());
    if (std::ranges::count(*runs, model::Ending::kTimedOut, &store::RunHead::ending) > 0) names.insert(workload.name);
  }
  return names;
}

Result<void> ForgetRuns(const Reasons& tests, store::Campaign& campaign, runner::ProgressSink& sink) {
  std::map<std::string, size_t> counts;
  for (const auto& [test, why] : tests) {
    ++counts[why];
    if (auto good = campaign.ForgetRuns(test); !good) return good;
  }
  for (const auto& [why, count] : counts)
    sink.OnMessage(runner::Severity::kNote,
                   fmt::format("{}, so the runs of {} test{} are forgotten", why, count, count == 1 ? "" : "s"));
  return {};
}

// `all`: why no trial of any soak counts; empty: only those of `stale.soaks` do not.
Result<void> ForgetTrials(const std::string& all, const Stale& stale, store::Campaign& campaign,
                          runner::ProgressSink& sink) {
  if (all.empty() && stale.soaks.empty()) return {};
  const auto is_stale = [&](const auto& one) { return !all.empty() || stale.soaks.contains(one.setup.name); };
  auto sweeps = store::ReadSweeps(campaign);
  if (!sweeps) return std::unexpected(sweeps.error());
  std::erase_if(*sweeps, is_stale);
  if (auto good = store::ReplaceSweeps(*sweeps, campaign); !good) return good;
  Names soaks;
  const auto forgets = [&](const model::Trial& trial) {
    if (is_stale(trial)) soaks.insert(trial.setup.name);
    return is_stale(trial);
  };
  if (auto good = campaign.ForgetTrials(forgets); !good) return good;
  for (const std::string& soak : soaks)
    sink.OnMessage(runner::Severity::kNote, fmt::format("soak {}: {}, so its trials are forgotten", soak,
                                                        all.empty() ? "its settings changed" : all));
  if (all.empty()) return {};
  if (auto good = store::WriteLookups({}, campaign); !good) return good;
  return store::WriteWorkTree(std::nullopt, campaign);
}

// `no_runs`, `no_trials`: none is left, so what they used need not be remembered.
store::Inputs Renewed(const Stale& stale, bool no_runs, bool no_trials) {
  store::Inputs inputs = stale.stored;
  for (const auto& [name, now] : stale.files) inputs.files[name] = now;
  for (auto& [name, input] : inputs.files) {
    if (stale.missing.contains(name)) continue;
    input.tests &= !no_runs;
    input.soaks &= !no_trials;
  }
  for (const auto& [name, named] : stale.named.files) {
    store::Input& input = inputs.files[name];
    input = {.digest = named.digest, .tests = input.tests || named.tests, .soaks = input.soaks || named.soaks};
  }
  std::erase_if(inputs.files, [](const auto& file) {
    return file.second.digest.empty() || (!file.second.tests && !file.second.soaks);
  });
  inputs.time_limits = stale.named.time_limits;
  inputs.faults = stale.named.faults;
  for (const auto& [name, hash] : stale.named.soaks) inputs.soaks[name] = hash;
  return inputs;
}

// A program of the soaks alone is known by its build id in the campaign's origin, too.
Result<void> RenewOrigin(const Stale& stale, store::Campaign& campaign) {
  auto stored = campaign.ReadMeta();
  if (!stored) return std::unexpected(stored.error());
  std::optional<store::Meta>& meta = *stored;
  if (!meta) return {};
  for (store::Binary& binary : meta->binaries)
    if (const auto now = stale.files.find(binary.path); now != stale.files.end()) binary.build_id = now->second.digest;
  std::erase_if(meta->binaries, [](const store::Binary& binary) { return binary.build_id.empty(); });
  return campaign.WriteMeta(*meta);
}

}  // namespace

Result<store::Inputs> StoredInputs(const store::Campaign& campaign) {
  const auto recorded = store::ReadInputs(campaign);
  if (!recorded) return std::unexpected(recorded.error());
  const auto stored_meta = campaign.ReadMeta();
  if (!stored_meta) return std::unexpected(stored_meta.error());
  const store::Meta meta = stored_meta->value_or(store::Meta{});
  store::Inputs inputs = recorded->value_or(store::Inputs{});
  for (const store::Binary& binary : meta.binaries) {
    store::Input& input = inputs.files[binary.path];
    // Who starts a program that lies elsewhere is not seen.
    const bool unseen = binary.path.starts_with('/');
    input = {.digest = binary.build_id,
             .tests = input.tests || !binary.soaks_only,
             .soaks = input.soaks || binary.soaks_only || unseen};
  }
  return inputs;
}

Result<Stale> FindStale(const config::Config& config, const store::Campaign& campaign) {
  auto stored = StoredInputs(campaign);
  if (!stored) return std::unexpected(stored.error());
  Stale stale{.stored = *std::move(stored), .named = NamedInputs(config)};
  const auto recorded = store::ReadInputs(campaign);
  if (!recorded) return std::unexpected(recorded.error());
  stale.unrecorded = !*recorded && !stale.stored.files.empty();
  const Names missing = MissingPrograms(config);
  for (const auto& [name, input] : stale.stored.files) {
    const std::string digest = DigestOf(runner::AbsolutePath(config, name)).value_or("");
    if (missing.contains(name))
      stale.missing.insert(name);
    else if (digest != input.digest)
      stale.files[name] = {.digest = digest, .tests = input.tests, .soaks = input.soaks};
  }
  for (const auto& [name, hash] : stale.named.soaks)
    if (stale.stored.soaks.contains(name) && stale.stored.soaks.at(name) != hash) stale.soaks.insert(name);
  stale.time_limits = stale.stored.time_limits != 0 && stale.stored.time_limits != stale.named.time_limits;
  stale.faults = stale.stored.faults != 0 && stale.stored.faults != stale.named.faults;
  stale.tests = stale.stored.tests != 0 && stale.stored.tests != stale.named.tests;
  // The same command finds another program or library when PATH or LD_LIBRARY_PATH leads elsewhere.
  const auto last = [](const std::string& name) { return std::filesystem::path(name).filename().string(); };
  std::map<std::string, store::Input> dropped;
  for (const auto& [name, input] : stale.stored.files)
    if (!stale.named.files.contains(name) && !stale.missing.contains(name)) dropped[last(name)] = input;
  for (const auto& [name, input] : stale.named.files)
    if (const auto other = dropped.find(last(name));
        !stale.stored.files.contains(name) && other != dropped.end() && other->second.digest != input.digest)
      stale.files[name] = input;
  const auto tree = store::ReadWorkTree(campaign);
  if (!tree) return std::unexpected(tree.error());
  if (*tree && !config.soaks.empty()) stale.work_tree = DifferenceFrom(**tree, config);
  const auto lookups = store::ReadLookups(campaign);
  if (!lookups) return std::unexpected(lookups.error());
  if (stale.work_tree.empty() && !lookups->empty()) stale.work_tree = ChangedLookup(*lookups, LookupsOf(config));
  if (stale.work_tree.empty()) stale.work_tree = NewUntrackedFile(config, *lookups, stale.stored);
  return stale;
}

Result<void> CheckCurrent(const config::Config& config, const store::Campaign& campaign) {
  const auto meta = campaign.ReadMeta();
  if (!meta) return std::unexpected(meta.error());
  if (auto good = runner::CheckBelongs(meta->value_or(store::Meta{}), config.root); !good) return good;
  const auto stale = FindStale(config, campaign);
  if (!stale) return std::unexpected(stale.error());
  if (!stale->missing.empty())
    return Fail(Code::kUnavailable, *stale->missing.begin() +
                                        " does not exist, so the stored campaign cannot be shown to be of this build; "
                                        "build it, or correct csnake.yml");
  const auto definitions = store::ReadTestDefinitions(campaign);
  if (!definitions) return std::unexpected(definitions.error());
  std::string what = ChangedLookup(*definitions, TestDefinitionsOf(config));
  if (stale->unrecorded) what = kUnrecorded;
  if (stale->time_limits) what = "run.timeout changed";
  if (stale->tests) what = "the tests of csnake.yml changed";
  if (!stale->soaks.empty()) what = "the settings of soak " + *stale->soaks.begin() + " changed";
  if (!stale->files.empty()) what = Happened(stale->files.begin()->first, stale->files.begin()->second, stale->stored);
  const std::string other = "the stored campaign does not describe this build: ";
  const std::string advice = "; `csnake run` or `csnake gate --budget TIME` tries again what that concerns";
  if (!what.empty()) return Fail(Code::kMismatch, other + what + advice);
  if (auto good = CheckBuilt(config, campaign); !good) return good;
  if (stale->work_tree.empty()) return {};
  return Fail(Code::kUnavailable, other + stale->work_tree + " since its soak trials" + advice);
}

Result<Names> ForgetStale(const Stale& stale, const config::Config& config, store::Campaign& campaign,
                          runner::ProgressSink& sink, const Names& explained) {
  const auto workloads = campaign.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  Reasons tests;
  std::string trials = stale.work_tree;  // Why none of them counts.
  if (stale.unrecorded) {
    trials = kUnrecorded;
    for (const store::Workload& workload : *workloads) Add({workload.name}, trials, tests);
  }
  UsersOfFiles users(stale, config);
  for (const auto& [name, now] : stale.files) {
    const std::string why = Happened(name, now, stale.stored);
    if (now.soaks || explained.contains(name)) trials = why;
    if (now.tests && !explained.contains(name) && tests.size() < workloads->size())
      Add(users.Of(name, *workloads), why, tests);
  }
  if (stale.time_limits) {
    const auto cut_off = TestsThatTimedOut(*workloads, campaign);
    if (!cut_off) return cut_off;
    Add(*cut_off, "run.timeout changed", tests);
  }
  if (auto good = ForgetRuns(tests, campaign, sink); !good) return std::unexpected(good.error());
  const auto is_of_changed_test = [&](const model::Trial& trial) {
    const auto& held = trial.setup.held;
    return held && (stale.tests || tests.contains(held->test));
  };
  if (stale.tests || !tests.empty())
    if (auto good = campaign.ForgetTrials(is_of_changed_test); !good) return std::unexpected(good.error());
  // A test may have strikes and no stored run.
  if (stale.tests || stale.unrecorded || !tests.empty() ||
      std::ranges::any_of(stale.files, [](const auto& file) { return file.second.tests; }))
    if (auto good = store::OutdateStrikes(campaign); !good) return std::unexpected(good.error());
  if (auto good = ForgetTrials(trials, stale, campaign, sink); !good) return std::unexpected(good.error());
  const bool no_trials = !trials.empty() || (!stale.soaks.empty() && stale.soaks.size() == stale.stored.soaks.size());
  store::Inputs inputs = Renewed(stale, !tests.empty() && tests.size() == workloads->size(), no_trials);
  inputs.owed_rest |= !tests.empty() || stale.tests || stale.faults;
  if (auto good = store::WriteInputs(inputs, campaign); !good) return std::unexpected(good.error());
  if (auto good = RenewOrigin(stale, campaign); !good) return std::unexpected(good.error());
  Names forgotten;
  for (const auto& [test, why] : tests) forgotten.insert(test);
  return forgotten;
}

Result<std::string> MergeInputs(const store::Campaign& from, store::Campaign& to) {
  const auto read_from = store::ReadInputs(from), read_to = store::ReadInputs(to);
  if (!read_from || !read_to) return std::unexpected(read_from ? read_to.error() : read_from.error());
  const std::optional<store::Inputs>& added = *read_from;
  if (!added) return "";
  const auto builds_from = store::ReadBuilds(from), builds_to = store::ReadBuilds(to);
  if (!builds_from || !builds_to) return std::unexpected(builds_from ? builds_to.error() : builds_from.error());
  store::Inputs all = read_to->value_or(*added);
  for (const auto& [name, input] : added->files) {
    store::Input& known = all.files.try_emplace(name, input).first->second;
    // Two machines may give one program two build ids.
    const bool same_sources = builds_from->contains(name) && builds_to->contains(name) &&
                              builds_from->at(name).files == builds_to->at(name).files &&
                              builds_from->at(name).units == builds_to->at(name).units;
    if (known.digest != input.digest && !same_sources) return name;
    known.tests |= input.tests;
    known.soaks |= input.soaks;
  }
  for (const auto& [name, hash] : added->soaks)
    if (all.soaks.try_emplace(name, hash).first->second != hash) return "the settings of soak " + name;
  all.tests = all.tests != 0 ? all.tests : added->tests;
  all.owed_sites.insert(added->owed_sites.begin(), added->owed_sites.end());
  all.owed_rest |= added->owed_rest;
  const auto tree_from = store::ReadWorkTree(from), tree_to = store::ReadWorkTree(to);
  if (!tree_from || !tree_to) return std::unexpected(tree_from ? tree_to.error() : tree_from.error());
  if (*tree_from && *tree_to && *tree_from != *tree_to)
    return "their work trees: " + Difference(**tree_to, **tree_from);
  if (*tree_from)
    if (auto good = store::WriteWorkTree(*tree_from, to); !good) return std::unexpected(good.error());
  const auto lookups_from = store::ReadLookups(from), lookups_to = store::ReadLookups(to);
  if (!lookups_from || !lookups_to) return std::unexpected(lookups_from ? lookups_to.error() : lookups_from.error());
  if (const std::string change = ChangedLookup(*lookups_to, *lookups_from); !change.empty())
    return "their surroundings: " + change;
  if (!lookups_from->empty())
    if (auto good = store::WriteLookups(*lookups_from, to); !good) return std::unexpected(good.error());
  if (builds_to->empty())
    if (auto good = CopySnapshot(from, to); !good) return std::unexpected(good.error());
  if (auto good = store::WriteInputs(all, to); !good) return std::unexpected(good.error());
  return "";
}

}  // namespace csnake::impact
