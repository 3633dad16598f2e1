#include "report/explorer/api/saved_page.h"

#include <algorithm>
#include <set>
#include <span>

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
  const std::string text = value.dump(-1, ' ', true, Value::error_handler_t::replace);
  std::string safe;
  for (size_t at = 0; at < text.size();) {
    const size_t bracket = std::min(text.find('<', at), text.size());
    safe.append(text, at, bracket - at);
    if (bracket < text.size()) safe += "\\u003c";
    at = bracket + 1;
  }
  return safe;
}

class Answers {
 public:
  void Add(const std::string& address, const Value& answer) {
    text_ += (text_.empty() ? "{" : ",\n") + ForHtml(address) + ":" + ForHtml(answer);
  }
  std::string Text() const { return text_ + "}"; }

 private:
  std::string text_;
};

}  // namespace

model::Result<std::string> SavedPage(std::string_view page, const Snapshot& snapshot, const Marks& marks,
                                     const Conclusions& conclusions) {
  const size_t place = page.find(kPlace);
  if (place == std::string_view::npos)
    return model::Fail(model::Code::kUnavailable,
                       "this csnake was built without the explorer's page, so there is nothing to save: install Node "
                       "18 or later and build again with ./dev build");
  Answers answers;
  answers.Add("/api/overview", OverviewAnswer(snapshot, true));
  answers.Add("/api/findings", FindingsAnswer(snapshot, marks));
  answers.Add("/api/map", MapAnswer(snapshot));
  answers.Add("/api/health", HealthAnswer(snapshot));
  answers.Add("/api/trials", TrialsAnswer(snapshot));
  answers.Add("/api/runs", RunsAnswer(snapshot));
  const model::Findings& findings = snapshot.findings;
  std::set<model::SiteId> sites;
  for (const model::Cluster& cluster :
       std::span(findings.clusters).first(std::min(kFindings, findings.clusters.size()))) {
    answers.Add("/api/findings/" + cluster.id, *FindingAnswer(snapshot, marks, conclusions, cluster.id));
    for (const model::Fault& fault : model::FaultsOf(findings, findings.cycles[cluster.cycles.front()]))
      if (sites.size() < kSites) sites.insert(fault.site);
    if (!cluster.confirmation) continue;
    for (const auto& node :
         report::SustainingLoopOf(snapshot.catalogue, findings.confirmations[*cluster.confirmation]).nodes)
      if (node.fault && sites.size() < kSites) sites.insert(node.fault->site);
  }
  for (const model::Confirmation& outage :
       std::span(findings.confirmations).first(std::min(kWithLogs, findings.confirmations.size())))
    if (const auto trials = report::TrialsOf(outage, snapshot.trials); !trials.empty())
      if (const auto lanes = LanesAnswer(snapshot, report::IdOf(*trials.front())))
        answers.Add("/api/trials/" + report::IdOf(*trials.front()), *lanes);
  for (const model::SiteId site : sites)
    if (const auto answer = SiteAnswer(snapshot, site)) answers.Add("/api/sites/" + model::ToHex(site.value), *answer);
  const size_t inside = place + kPlace.size() - kEnd.size();
  return std::string(page.substr(0, inside)) + answers.Text() + std::string(page.substr(inside));
}

}  // namespace csnake::explorer
