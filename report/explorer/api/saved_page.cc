#include "report/explorer/api/saved_page.h"

#include <boost/algorithm/string/replace.hpp>
#include <ranges>
#include <set>

#include "report/explorer/api/lanes.h"
#include "report/text/evidence.h"
#include "report/text/sustaining_loop.h"
#include "report/text/trials.h"

namespace csnake::explorer {
namespace {

constexpr std::string_view kPlace = R"(<script type="application/json" id="answers"></script>)";
constexpr std::string_view kEnd = "</script>";
constexpr size_t kFindings = 300;
constexpr size_t kSites = 1000;
constexpr size_t kWithLogs = 5;  // Outages whose first trial has its lanes.

// No text in it can end the element that holds it.
std::string ForHtml(const Value& value) {
  return boost::replace_all_copy(value.dump(-1, ' ', true, Value::error_handler_t::replace), "<", "\\u003c");
}

}  // namespace

model::Result<std::string> SavedPage(std::string_view page, const Snapshot& snapshot, const Marks& marks,
                                     const Conclusions& conclusions) {
  const size_t place = page.find(kPlace);
  if (place == std::string_view::npos)
    return model::Fail(model::Code::kUnavailable,
                       "this csnake was built without the explorer's page, so there is nothing to save: install Node "
                       "26 or later and build again with ./dev build");
  std::string answers;
  const auto add = [&](const std::string& address, const Value& answer) {
    answers += (answers.empty() ? "{" : ",\n") + ForHtml(address) + ":" + ForHtml(answer);
  };
  add("/api/overview", OverviewAnswer(snapshot, true));
  add("/api/findings", FindingsAnswer(snapshot, marks));
  add("/api/map", MapAnswer(snapshot));
  add("/api/health", HealthAnswer(snapshot));
  add("/api/trials", TrialsAnswer(snapshot));
  add("/api/runs", RunsAnswer(snapshot));
  const model::Findings& findings = snapshot.findings;
  std::set<model::SiteId> sites;
  for (const model::Cluster& cluster : std::views::take(findings.clusters, kFindings)) {
    add("/api/findings/" + cluster.id, *FindingAnswer(snapshot, marks, conclusions, cluster.id));
    for (const model::Fault& fault : model::FaultsOf(findings, findings.cycles[cluster.cycles.front()]))
      if (sites.size() < kSites) sites.insert(fault.site);
    if (!cluster.confirmation) continue;
    for (const auto& node :
         report::SustainingLoopOf(snapshot.catalogue, findings.confirmations[*cluster.confirmation]).nodes)
      if (node.fault && sites.size() < kSites) sites.insert(node.fault->site);
  }
  for (const model::Confirmation& outage : std::views::take(findings.confirmations, kWithLogs))
    if (const auto trials = report::TrialsOf(outage, snapshot.trials); !trials.empty())
      if (const auto lanes = LanesAnswer(snapshot, report::IdOf(*trials.front())))
        add("/api/trials/" + report::IdOf(*trials.front()), *lanes);
  for (const model::SiteId site : sites)
    if (const auto answer = SiteAnswer(snapshot, site)) add("/api/sites/" + model::ToHex(site.value), *answer);
  const size_t inside = place + kPlace.size() - kEnd.size();
  return std::string(page.substr(0, inside)) + answers + "}" + std::string(page.substr(inside));
}

}  // namespace csnake::explorer
