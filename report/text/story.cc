#include "report/text/story.h"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <iterator>
#include <set>
#include <span>

#include "model/code/asynchronous.h"
#include "model/code/work.h"
#include "model/runs/activity.h"
#include "report/internal/activity_phrase.h"
#include "report/internal/characters.h"
#include "report/internal/phrase.h"
#include "report/text/account.h"
#include "report/text/outage.h"
#include "report/text/tested.h"
#include "report/text/timeline.h"

namespace csnake::report {
namespace {

std::string FunctionName(const model::Catalogue& catalogue, const model::Fault& fault) {
  const model::Site* site = catalogue.Find(fault.site);
  const model::Function* function = site ? catalogue.Find(site->function) : nullptr;
  std::string name = function ? function->name : "site " + model::ToHex(fault.site.value);
  constexpr std::string_view kAnonymous = "(anonymous namespace)::";
  if (const size_t at = name.find(kAnonymous); at != std::string::npos) name.erase(at, kAnonymous.size());
  return name;
}

std::string_view Noun(model::Kind kind) {
  switch (kind) {
    case model::Kind::kDelay:
      return "delay";
    case model::Kind::kThrow:
      return "exception";
    case model::Kind::kErrorReturn:
      return "error return";
    case model::Kind::kLibraryError:
      return "failed library call";
    case model::Kind::kNegation:
      return "unusual answer";
    case model::Kind::kDetector:
      return "detector";
    case model::Kind::kBranch:
      break;
  }
  return "condition";
}

// FormatSpan() would round a short delay to 0 ms.
std::string FormatDelay(int64_t ns) {
  const double ms = static_cast<double>(ns) / 1e6;
  return ms < 1000 ? fmt::format("{:.4g} ms", ms) : FormatSpan(ns);
}

std::string DoseText(const model::Dose& dose) {
  return fmt::format("{} each time, {} in all", FormatDelay(dose.delay_ns), FormatDelay(dose.total_ns));
}

std::string DoseOf(const model::Findings& findings, size_t index) {
  const model::Edge& edge = findings.edges[index];
  std::vector<std::string> parts;
  if (edge.dose.hits > 1) parts.push_back(fmt::format("{} times in a row", edge.dose.hits));
  if (edge.cause.kind == model::Kind::kDelay && edge.dose.delay_ns > 0) {
    parts.push_back(DoseText(edge.dose));
    if (const model::Dose shortest = ShortestDose(findings, index); shortest != edge.dose)
      parts.push_back("enough: " + DoseText(shortest));
  }
  if (edge.dose.server.number > 0)
    parts.push_back(fmt::format("in server {}, after its start-up", edge.dose.server.number));
  return parts.empty() ? "" : fmt::format(" ({})", fmt::join(parts, "; "));
}

}  // namespace

std::string_view Effect(const model::Edge& edge) {
  switch (edge.type) {
    case model::EdgeType::kEnclosing:
      return "slows the loop around it:";
    case model::EdgeType::kSibling:
      return "holds up the next loop:";
    case model::EdgeType::kSamePredicate:
      return "is asked elsewhere too:";
    case model::EdgeType::kGrowthByDelay:
    case model::EdgeType::kGrowthByError:
      return "makes more work for";
    default:
      return model::IsExtrapolated(edge) ? "uses up the headroom of" : "causes";
  }
}

std::string Evidence(const model::Edge& edge) {
  if (edge.type == model::EdgeType::kSamePredicate) return "the same predicate, so the same answer; not tested";
  if (model::IsStructural(edge.type)) return fmt::format("nesting seen in {}", edge.workload);
  if (const model::Tipping& tipping = edge.tipping; model::IsExtrapolated(edge))
    return fmt::format(
        "{}: it did not fire, but {:.3g} s of delay cut its headroom from {:.4g} to {:.4g}; {} runs, q {:.2g}",
        edge.workload, tipping.dose_seconds, tipping.usual_headroom, tipping.least_headroom, edge.injected_runs,
        edge.q);
  if (edge.effect.kind == model::Kind::kDelay)
    return fmt::format("{}: {} times a run instead of {}; {} of {} runs, q {:.2g}", edge.workload,
                       FormatRate(edge.injected_mean), FormatRate(edge.plain_mean), edge.injected_with,
                       edge.injected_runs, edge.q);
  // It occurs anyway: so many runs of so many, counted above the rest, would say that it is new.
  if (edge.plain_mean > 0)
    return fmt::format("{}: {:.4g} times a run with the fault, {:.4g} without ({} and {} runs), q {:.2g}",
                       edge.workload, edge.injected_mean, edge.plain_mean, edge.injected_runs, edge.plain_runs, edge.q);
  return fmt::format("{}: {} of {} runs with the fault, {} of {} without, q {:.2g}", edge.workload, edge.injected_with,
                     edge.injected_runs, edge.plain_with, edge.plain_runs, edge.q);
}

std::string SourceLines(std::string_view root, const model::Site& site, int context) {
  std::ifstream in(std::string(root) + "/" + site.file);
  std::string out, line;
  for (int number = 1; std::getline(in, line) && number <= site.line + context; ++number) {
    if (line.ends_with('\r')) line.pop_back();
    if (number >= site.line - context)
      out += fmt::format("      {} {:>5} | {}\n", number == site.line ? '>' : ' ', number, CleanText(line));
  }
  return out;
}

model::Dose ShortestDose(const model::Findings& findings, size_t edge) {
  const model::Edge& known = findings.edges[edge];
  const auto is_hop = [&](size_t at) {
    return findings.edges[at].cause == known.cause && findings.edges[at].effect == known.effect;
  };
  model::Dose shortest = known.dose;
  const auto look_at = [&](size_t at) {
    const model::Edge& other = findings.edges[at];
    if (other.workload == known.workload && other.dose.delay_ns < shortest.delay_ns) shortest = other.dose;
  };
  for (size_t at = edge; at > 0 && is_hop(at - 1); --at) look_at(at - 1);
  for (size_t at = edge + 1; at < findings.edges.size() && is_hop(at); ++at) look_at(at);
  return shortest;
}

std::string Describe(const model::Catalogue& catalogue, const model::Fault& fault) {
  if (model::IsActivity(fault)) return ToPlain(ActivityName(catalogue, fault));
  const model::Site* site = catalogue.Find(fault.site);
  const std::string place = site ? fmt::format(" ({}:{})", site->file, site->line) : "";
  if (fault.kind == model::Kind::kNegation && site)
    return fmt::format("`{}` answers {} in {}{}", site->text, fault.value ? "true" : "false",
                       FunctionName(catalogue, fault), place);
  if (site && model::IsTimer(*site))
    return fmt::format("the timer of {} {}{}", FunctionName(catalogue, fault), fault.value ? "expires" : "is set",
                       place);
  if (fault.kind == model::Kind::kDetector && site)
    return fmt::format("the case {}`{}` in {}{}", fault.value ? "" : "not ", site->text, FunctionName(catalogue, fault),
                       place);
  const std::string what =
      site && model::IsSlowCall(*site) ? "slow " + CalledIn(site->text) : std::string(Noun(fault.kind));
  return fmt::format("{} in {}{}", what, FunctionName(catalogue, fault), place);
}

std::string DescribeEffect(const model::Catalogue& catalogue, const model::Fault& effect) {
  const model::Site* site = catalogue.Find(effect.site);
  if (effect.kind != model::Kind::kDelay || !site || model::IsActivity(effect)) return Describe(catalogue, effect);
  return fmt::format("the {} in {} ({}:{})", model::WorkOf(*site), FunctionName(catalogue, effect), site->file,
                     site->line);
}

std::string_view Explain(model::Reason reason) {
  switch (reason) {
    case model::Reason::kNone:
      break;
    case model::Reason::kThreshold:
      return "the cycle contains an error, and errors have a threshold: a higher load may cause it in every round";
    case model::Reason::kPersists:
      return "each of its errors kept occurring after the injection was over";
    case model::Reason::kReturnsEnough:
      return "its loops only pass work on, and each round may produce as much work as it consumes";
    case model::Reason::kRareRound:
      return "all of its edges occur together in at most half of the runs, so one round seldom causes the next";
    case model::Reason::kDiesOut:
      return "its errors alone would have to sustain it, and some of them stopped when the injection ended";
    case model::Reason::kReturnsLess:
      return "no failure repeats its slow work, and each round produces less work than it consumes";
    case model::Reason::kStayed:
      return "in soak trials the outage continued after a short trigger, and the controls had none";
    case model::Reason::kStayedUnderCondition:
      return "in soak trials under a stress setting the outage continued after a short trigger, and the controls had "
             "none";
    case model::Reason::kCameBack:
      return "soak trials met its conditions, and the system recovered";
    case model::Reason::kMarked:
      return "marked as expected";
  }
  return "";
}

std::string Arrows(const model::Catalogue& catalogue, const model::Findings& findings, const model::Cycle& cycle) {
  constexpr size_t kSteps = 5;
  auto steps = StepsOf(catalogue, findings, cycle);
  if (steps.size() > kSteps) {  // The beginning, and how it comes back.
    const size_t left_out = steps.size() - (kSteps - 1);
    steps[2] = fmt::format("{} steps more", left_out);
    steps.erase(steps.begin() + 3, steps.end() - 2);
  }
  return ToPlain(fmt::format("{}", fmt::join(steps, " -> ")));
}

const model::Confirmation* ConfirmationOf(const model::Findings& findings, const model::Cycle& cycle) {
  for (const model::Cluster& cluster : findings.clusters)
    if (cluster.confirmation && &findings.cycles[cluster.cycles.front()] == &cycle)
      return &findings.confirmations[*cluster.confirmation];
  return nullptr;
}

std::string OneLine(const model::Catalogue& catalogue, const model::Findings& findings, const model::Cycle& cycle) {
  const model::Confirmation* outage = ConfirmationOf(findings, cycle);
  return outage ? AccountOf(catalogue, *outage).lasting_title : Arrows(catalogue, findings, cycle);
}

std::string Story(const model::Catalogue& catalogue, const model::Findings& findings, const model::Cycle& cycle) {
  return ToPlain(SentenceOf(catalogue, findings, cycle));
}

std::string MarkedStory(const model::Catalogue& catalogue, const model::Findings& findings, const model::Cycle& cycle) {
  return SentenceOf(catalogue, findings, cycle);
}

std::string StoryOf(const model::Catalogue& catalogue, const model::Findings& findings, const model::Cluster& cluster) {
  if (!cluster.confirmation) return Story(catalogue, findings, findings.cycles[cluster.cycles.front()]);
  return ToPlain(AccountOf(catalogue, findings.confirmations[*cluster.confirmation]).Whole());
}

std::string OtherLoops(const model::Catalogue& catalogue, const model::Findings& findings,
                       const model::Cluster& cluster) {
  constexpr size_t kNamed = 8;
  const auto shown = model::FaultsOf(findings, findings.cycles[cluster.cycles.front()]);
  std::vector<std::string> names;
  for (const model::Fault& fault : cluster.loops) {
    const std::string name = StepOf(catalogue, fault).who;
    const auto is_it = [&](const model::Fault& one) { return StepOf(catalogue, one).who == name; };
    if (fault.kind == model::Kind::kDelay && std::ranges::none_of(shown, is_it) &&
        std::ranges::find(names, name) == names.end())
      names.push_back(name);
  }
  const std::string text = fmt::format("{}", fmt::join(std::span(names).first(std::min(kNamed, names.size())), ", "));
  return names.size() > kNamed ? fmt::format("{} and {} more", text, names.size() - kNamed) : text;
}

std::string HeadingOf(const model::Findings& findings, const model::Cycle& cycle) {
  const size_t index = static_cast<size_t>(&cycle - findings.cycles.data());
  for (const model::Cluster& cluster : findings.clusters) {
    if (cluster.cycles.front() == index) return "finding " + cluster.id;
    if (std::ranges::find(cluster.cycles, index) != cluster.cycles.end())
      return fmt::format("finding {}, way {}", cluster.id, cycle.fingerprint);
  }
  return "cycle " + cycle.fingerprint;
}

std::string Show(const model::Catalogue& catalogue, const model::Findings& findings, const model::Cycle& cycle,
                 std::string_view source_root, int context) {
  std::set<std::string> workloads;
  for (const size_t index : cycle.edges) workloads.insert(findings.edges[index].workload);
  std::string text =
      fmt::format("{}: {} fault{}, effects from {} test{}\n\n", HeadingOf(findings, cycle), cycle.edges.size(),
                  cycle.edges.size() == 1 ? "" : "s", workloads.size(), workloads.size() == 1 ? "" : "s");
  text += Story(catalogue, findings, cycle) + "\n";
  for (const model::Cluster& cluster : findings.clusters)
    if (const std::string others =
            &findings.cycles[cluster.cycles.front()] == &cycle ? OtherLoops(catalogue, findings, cluster) : "";
        !others.empty())
      text += fmt::format("The same begins when one of these is slow: {}.\n", others);
  text += "\n";
  for (size_t i = 0; i < cycle.edges.size(); ++i) {
    const model::Edge& edge = findings.edges[cycle.edges[i]];
    text += fmt::format("  {}. {}{}\n", i, Describe(catalogue, edge.cause), DoseOf(findings, cycle.edges[i]));
    const model::Site* site = catalogue.Find(edge.cause.site);
    if (site && site->role.work == model::Work::kStallingCoroutine) text += fmt::format("     it {}\n", site->basis);
    if (site && context > 0) text += SourceLines(source_root, *site, context);
    text += fmt::format("     {} {}\n", Effect(edge), DescribeEffect(catalogue, edge.effect));
    text += fmt::format("     in {}\n", Evidence(edge));
    for (const model::Mediator& mediator : edge.mediators)
      text += fmt::format("     on the way: {}\n", Describe(catalogue, mediator.fault));
  }
  text += "  and so on, without any further fault from outside.\n";
  for (const std::string& need : cycle.needs) text += fmt::format("  needs {}\n", need);
  text += fmt::format("  gain around the cycle at the load of these tests: {:.2g} ({:.2g} to {:.2g})\n", cycle.gain.mid,
                      cycle.gain.low, cycle.gain.high);
  if (!cycle.doubt.empty()) text += fmt::format("  doubtful: {}\n", cycle.doubt);
  if (!cycle.decided) text += "  the solver gave up on a link; it was kept\n";
  text += fmt::format("  verdict: {}{}", model::IsDoubtful(cycle) ? "doubtful, otherwise " : "",
                      model::ToName(cycle.verdict));
  if (const model::Reason reason = model::ReasonOf(cycle); reason != model::Reason::kNone)
    text += fmt::format(": {}", Explain(reason));
  text += cycle.verdict == model::Verdict::kPlausible
              ? fmt::format("\n  stitched from {} of your tests; not confirmed by a run\n", workloads.size())
              : "\n";
  for (const model::Cluster& cluster : findings.clusters)
    if (&findings.cycles[cluster.cycles.front()] == &cycle)
      for (const std::string& sentence : TestsOf(catalogue, findings, cluster)) text += "  " + sentence + "\n";
  return text;
}

}  // namespace csnake::report
