#include "report/score/score.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <span>

#include "model/findings/cycle.h"
#include "report/text/story.h"
#include "report/text/tested.h"

namespace csnake::score {
namespace {

using model::Result;

class Matcher {
 public:
  Matcher(const model::Catalogue& catalogue, const model::Findings& findings)
      : catalogue_(catalogue), findings_(findings) {}

  bool Is(const model::Fault& fault, const Hop& hop) const {
    const model::Site* site = catalogue_.Find(fault.site);
    return site && fault.kind == hop.kind && hop.places.contains({site->file, site->line});
  }

  bool Finds(const model::Cycle& cycle, const Entry& entry, Rule rule) const {
    const auto faults = model::FaultsOf(findings_, cycle);
    if (rule == Rule::kAlone)
      return faults.size() == 1 &&
             std::ranges::any_of(entry.hops, [&](const Hop& hop) { return Is(faults.front(), hop); });
    const auto measured = static_cast<size_t>(
        std::ranges::count_if(cycle.edges, [&](size_t e) { return !IsStructural(findings_.edges[e].type); }));
    if (measured != entry.hops.size()) return false;  // Each hop is one propagation.
    for (size_t start = 0; start < faults.size(); ++start)
      if (MatchesFrom(cycle, faults, start, entry)) return true;
    return false;
  }

  bool Tells(const model::Cycle& story, const Entry& entry) const {
    bool loop = false, error = false;
    for (const size_t index : story.edges) {
      const model::Edge& edge = findings_.edges[index];
      if (!IsStructural(edge.type) &&
          std::ranges::any_of(entry.hops, [&](const Hop& hop) { return Is(edge.cause, hop); }))
        (model::IsError(edge.cause.kind) ? error : loop) = true;
    }
    return entry.role != Role::kDecoy && loop && error;
  }

  // The functions whose loops are slow in these edges, or those of their errors when none is: what names a finding.
  std::set<std::string> FunctionsOf(const std::vector<size_t>& cycle) const {
    std::set<std::string> delays, errors;
    for (const size_t index : cycle) {
      const model::Edge& edge = findings_.edges[index];
      if (!IsStructural(edge.type)) (model::IsOfDelay(edge) ? delays : errors).insert(FunctionOf(edge.cause));
    }
    return delays.empty() ? errors : delays;
  }
  std::string FunctionOf(const model::Fault& fault) const {
    const model::Site* site = catalogue_.Find(fault.site);
    const model::Function* function = site ? catalogue_.Find(site->function) : nullptr;
    return function ? function->name : model::ToHex(fault.site.value);
  }

  std::vector<Faults> FaultsOf(const Entry& entry) const {
    std::vector<Faults> hops;
    std::string ignored;
    for (const Hop& hop : entry.hops) hops.push_back(FaultsAt(hop, ignored));
    return hops;
  }

  // "hop -> hop: where there are edges, or why there are none" for each hop, and what keeps edges apart.
  Result<std::vector<std::string>> Explain(const Entry& entry, const Questions& ask) const {
    std::vector<std::string> lines;
    for (size_t i = 0; i < entry.hops.size(); ++i) {
      const Hop& from = entry.hops[i];
      const Hop& to = entry.hops[(i + 1) % entry.hops.size()];
      std::set<std::string> workloads;
      for (const model::Edge& edge : findings_.edges)
        if (Is(edge.cause, from) && Is(edge.effect, to)) workloads.insert(edge.workload);
      std::string text = fmt::format("edge in {}", fmt::join(workloads, ", "));
      if (workloads.empty()) {
        const auto reason = WhyNone(from, to, ask.why_no_edge);
        if (!reason) return std::unexpected(reason.error());
        text = "no edge" + *reason;
      }
      lines.push_back(fmt::format("{} -> {}: {}", from.label, to.label, text));
    }
    if (ask.why_refused)
      if (const auto refused = ask.why_refused(FaultsOf(entry)); !refused.empty())
        lines.push_back(fmt::format("no execution has all of them: {}", fmt::join(refused, ", ")));
    return lines;
  }

 private:
  Result<std::string> WhyNone(const Hop& from, const Hop& to, const WhyNoEdge& why) const {
    for (const Hop* hop : {&from, &to}) {
      std::string excluded;
      if (!FaultsAt(*hop, excluded).empty()) continue;
      return fmt::format(": {} is no site{}", hop->label, excluded.empty() ? "" : ": " + excluded);
    }
    if (!why) return "";
    std::string ignored;
    const auto reason = why(FaultsAt(from, ignored), FaultsAt(to, ignored));
    if (!reason) return std::unexpected(reason.error());
    return ": " + *reason;
  }

  // With both outcomes of conditions; `excluded` tells why a site there is no fault.
  std::set<model::Fault> FaultsAt(const Hop& hop, std::string& excluded) const {
    std::set<model::Fault> faults;
    for (const auto& [id, site] : catalogue_.sites) {
      if (site.kind != hop.kind || !hop.places.contains({site.file, site.line})) continue;
      if (!site.excluded.empty()) {
        excluded = site.excluded;
        continue;
      }
      faults.insert({site.id, site.kind, 0});
      if (model::HasOutcomes(site.kind)) faults.insert({site.id, site.kind, 1});
    }
    return faults;
  }

  bool MatchesFrom(const model::Cycle& cycle, const std::vector<model::Fault>& faults, size_t start,
                   const Entry& entry) const {
    size_t hop = 0;
    for (size_t i = 0; i < faults.size(); ++i) {
      const size_t at = (start + i) % faults.size();
      if (hop < entry.hops.size() && Is(faults[at], entry.hops[hop])) {
        ++hop;
        continue;
      }
      const model::Edge& into = findings_.edges[cycle.edges[(at + faults.size() - 1) % faults.size()]];
      // A loop that grew and then slows the loop around it, which is the hop, belongs to that hop.
      if ((hop == 0 || !IsStructural(into.type)) && !IsStructural(findings_.edges[cycle.edges[at]].type)) return false;
    }
    return hop == entry.hops.size();
  }

  const model::Catalogue& catalogue_;
  const model::Findings& findings_;
};

}  // namespace

size_t Score::Count(Role role) const {
  return static_cast<size_t>(std::ranges::count(entries, role, &ScoredEntry::role));
}

size_t Score::Confirmed(Role role) const {
  return static_cast<size_t>(std::ranges::count_if(
      entries, [role](const ScoredEntry& e) { return e.role == role && !e.confirmed_by.empty(); }));
}

size_t Score::Found(Role role) const {
  return static_cast<size_t>(
      std::ranges::count_if(entries, [role](const ScoredEntry& e) { return e.role == role && !e.found_by.empty(); }));
}

double Score::Recall() const {
  const size_t planted = Count(Role::kPlanted);
  return planted == 0 ? 1 : static_cast<double>(Found(Role::kPlanted)) / static_cast<double>(planted);
}

double Score::Precision() const {
  return clusters == 0 ? 1 : 1 - static_cast<double>(false_clusters.size()) / static_cast<double>(clusters);
}

namespace {

// The findings that hold an entry: by index, with the name that finds it there.
using Holders = std::map<size_t, std::string>;

Holders HoldersAmongListed(const Matcher& matcher, const model::Findings& findings, const Entry& entry, Rule rule) {
  Holders holders;
  for (size_t c = 0; c < findings.clusters.size(); ++c) {
    for (const size_t i : findings.clusters[c].cycles) {
      const model::Cycle& cycle = findings.cycles[i];
      if (rule == Rule::kWhole && cycle.verdict == model::Verdict::kDamped) continue;
      if (matcher.Finds(cycle, entry, rule)) holders.emplace(c, cycle.fingerprint);
    }
  }
  return holders;
}

// The findings that list a cycle of the entry decide, so that the score sets apart what the list does. They list only the
// ways that explain best. If the entry is none of these, a finding of one of its loops stands for it.
Result<Holders> HoldersOf(const Matcher& matcher, const model::Catalogue& catalogue, const model::Findings& findings,
                          const Entry& entry, const Questions& ask) {
  std::set<std::string> ids, functions;
  for (const size_t c : HoldersAmongListed(matcher, findings, entry, Rule::kWhole) | std::views::keys)
    ids.insert(findings.clusters[c].id);  // Outages under several loads share one.
  if (ids.empty()) {
    const auto among = ask.cycles_among(matcher.FaultsOf(entry) | std::views::join | std::ranges::to<Faults>());
    if (!among) return std::unexpected(among.error());
    const Matcher there(catalogue, *among);
    for (const model::Cycle& cycle : among->cycles)
      if (cycle.verdict != model::Verdict::kDamped && there.Finds(cycle, entry, Rule::kWhole))
        functions.merge(there.FunctionsOf(cycle.edges));
  }
  const auto is_its_loop = [&](const model::Fault& loop) { return functions.contains(matcher.FunctionOf(loop)); };
  Holders holders;
  for (size_t c = 0; c < findings.clusters.size(); ++c)
    if (const model::Cluster& cluster = findings.clusters[c];
        ids.contains(cluster.id) || std::ranges::any_of(cluster.loops, is_its_loop))
      holders.emplace(c, cluster.id);
  return holders;
}

// "doubtful: an edge rests on a single run"
std::string VerdictWithReason(const model::Cycle& cycle) {
  if (model::IsDoubtful(cycle)) return "doubtful: " + cycle.doubt;
  return fmt::format("{}: {}", model::ToName(cycle.verdict), report::Explain(model::ReasonOf(cycle)));
}

// Why an entry counts as missed though a cycle passes through all of its hops; empty when none does.
Result<std::string> WhyApart(const Matcher& matcher, const model::Catalogue& catalogue, const model::Findings& findings,
                             const Entry& entry, const Holders& holders, const Questions& ask) {
  if (!holders.empty()) {  // Reported ones would have found it.
    const model::Cluster& cluster = findings.clusters[holders.begin()->first];
    return fmt::format("set apart with {}, which is {}", cluster.id,
                       VerdictWithReason(findings.cycles[cluster.cycles.front()]));
  }
  if (!ask.cycles_among) return "";
  const auto among = ask.cycles_among(matcher.FaultsOf(entry) | std::views::join | std::ranges::to<Faults>());
  if (!among) return std::unexpected(among.error());
  const Matcher there(catalogue, *among);
  for (const model::Cycle& cycle : among->cycles)
    if (there.Finds(cycle, entry, Rule::kWhole))
      return "all hops follow each other, but the cycle is " + VerdictWithReason(cycle);
  return "";
}

// The findings that precision is about: those that are reported, but for conditional ones, which have figures of their
// own. A stitched finding stays among them, once, when it becomes conditional.
std::vector<size_t> CountedClusters(const model::Findings& findings) {
  std::vector<size_t> counted;
  std::set<std::string> ids;
  for (size_t c = 0; c < findings.ReportedClusters(); ++c) {
    const model::Cluster& cluster = findings.clusters[c];
    const model::Cycle& first = findings.cycles[cluster.cycles.front()];
    const bool conditional = cluster.confirmation ? findings.confirmations[*cluster.confirmation].IsConditional()
                                                  : first.verdict == model::Verdict::kConditional;
    const bool is_first = ids.insert(cluster.id).second;
    if (!conditional || (is_first && !first.edges.empty())) counted.push_back(c);
  }
  return counted;
}

void AddOutages(std::span<const ScoredOutage> outages, ScoredEntry& scored) {
  for (size_t i = 0; i < outages.size(); ++i) {
    if (std::ranges::count(outages[i].entries, scored.id) == 0) continue;
    (outages[i].conditional ? scored.conditional_by : scored.confirmed_by).push_back(i);
    scored.loop_named = scored.loop_named || std::ranges::count(outages[i].loops_named, scored.id) > 0;
  }
}

void AddSearch(const model::Catalogue& catalogue, const model::Findings& findings, const Search& search,
               std::span<const Entry> truth, Score& score) {
  for (const model::Cluster& cluster : findings.clusters)
    if (model::IsReported(findings.cycles[cluster.cycles.front()]) && report::AwaitsTest(findings, cluster))
      score.untested.push_back(cluster.id);
  if (search.trials.empty()) return;
  for (size_t i = 0; i < truth.size(); ++i)
    if (truth[i].role == Role::kPlanted && !score.entries[i].HasOutage())
      score.entries[i].miss = WhyMissed(catalogue, findings, search, truth[i]);
  for (size_t i = 0; i < score.outages.size(); ++i) {
    const auto times = score.outages[i].real ? TimeTo(findings.confirmations[i], search) : std::nullopt;
    if (times && (!score.first_true || times->confirmed_s < score.first_true->confirmed_s)) score.first_true = times;
  }
}

}  // namespace

Result<Score> ScoreAgainst(const std::string& truth_file, const std::string& root, const model::Catalogue& catalogue,
                           const model::Findings& findings, Rule rule, const Questions& ask, const Search& search) {
  const auto truth = ReadTruth(truth_file, root);
  if (!truth) return std::unexpected(truth.error());
  const Matcher matcher(catalogue, findings);
  Score score;
  score.cycles = findings.cycles.size();
  const size_t reported = findings.ReportedClusters();
  const std::vector<size_t> counted = CountedClusters(findings);
  score.clusters = counted.size();
  score.outages = ScoreOutages(catalogue, findings, *truth);
  std::vector<bool> is_true(findings.clusters.size());
  std::vector<std::vector<const Entry*>> decoys(reported);
  for (const Entry& entry : *truth) {
    ScoredEntry scored{.id = entry.id, .role = entry.role};
    AddOutages(score.outages, scored);
    auto holders = rule == Rule::kWhole && ask.cycles_among ? HoldersOf(matcher, catalogue, findings, entry, ask)
                                                            : HoldersAmongListed(matcher, findings, entry, rule);
    if (!holders) return std::unexpected(holders.error());
    for (const auto& [cluster, name] : *holders) {
      if (entry.role != Role::kDecoy) is_true[cluster] = true;
      if (cluster >= reported) continue;
      scored.found_by.push_back(name);
      if (entry.role == Role::kDecoy) decoys[cluster].push_back(&entry);
    }
    if (scored.found_by.empty()) {
      Questions questions = ask;
      if (entry.role != Role::kPlanted) questions.why_no_edge = {};
      auto hops = matcher.Explain(entry, questions);
      if (!hops) return std::unexpected(hops.error());
      scored.hops = *std::move(hops);
      const auto apart = WhyApart(matcher, catalogue, findings, entry, *holders, ask);
      if (!apart) return std::unexpected(apart.error());
      if (!apart->empty()) scored.hops.push_back(*apart);
    }
    score.entries.push_back(std::move(scored));
  }
  for (size_t c = reported; c < findings.clusters.size(); ++c) {
    const bool doubtful = model::IsDoubtful(findings.cycles[findings.clusters[c].cycles.front()]);
    ++(doubtful ? score.doubtful : score.damped);
    if (doubtful && is_true[c]) ++score.doubtful_true;
  }
  for (const size_t c : counted) {
    const model::Cluster& cluster = findings.clusters[c];
    const model::Cycle& first = findings.cycles[cluster.cycles.front()];
    score.well_told += std::ranges::any_of(*truth, [&](const Entry& entry) { return matcher.Tells(first, entry); });
    if (is_true[c] || (cluster.confirmation && score.outages[*cluster.confirmation].real)) continue;
    const auto held = decoys[c] | std::views::transform(&Entry::id);
    score.false_clusters.push_back(
        {cluster.id, first.fingerprint,
         held.empty() ? "no real cycle is in it" : fmt::format("holds the decoy {}", fmt::join(held, ", ")),
         std::ranges::any_of(decoys[c], &Entry::limited)});
  }
  AddSearch(catalogue, findings, search, *truth, score);
  return score;
}

size_t Score::Limited() const {
  return static_cast<size_t>(std::ranges::count(false_clusters, true, &FalseCluster::limited));
}

}  // namespace csnake::score
