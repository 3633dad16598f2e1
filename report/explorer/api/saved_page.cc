#include "report/explorer/api/saved_page.h"

#include <boost/algorithm/string/replace.hpp>
#include <ranges>
#include <set>
#include <vector>

#include "report/explorer/api/lanes.h"
#include "report/text/evidence.h"
#include "report/text/trials.h"

namespace csnake::explorer {
namespace {

constexpr std::string_view kPlace = R"(<script type="application/json" id="answers"></script>)";
constexpr std::string_view kEnd = "</script>";
constexpr size_t kFindings = 300;
constexpr size_t kSites = 1000;
constexpr size_t kTrialBytes = 16 << 20;  // Of all lanes and logs, so that the page can still be sent.

// No text in it can end the element that holds it.
std::string ForHtml(const Value& value) {
  return boost::replace_all_copy(value.dump(-1, ' ', true, Value::error_handler_t::replace), "<", "\\u003c");
}

// Each name once, in the order in which they were added.
class Names {
 public:
  void Add(const std::string& name) {
    if (known_.insert(name).second) names_.push_back(name);
  }
  const std::vector<std::string>& All() const { return names_; }

 private:
  std::set<std::string> known_;
  std::vector<std::string> names_;
};

// The trials that the findings link to. Each outage gets its first before any gets a second.
Names TrialsOfOutages(const Snapshot& snapshot) {
  Names ids;
  for (const model::Confirmation& outage : snapshot.findings.confirmations)
    if (const auto trials = report::TrialsOf(outage, snapshot.trials); !trials.empty())
      ids.Add(report::IdOf(*trials.front()));
  for (const model::Confirmation& outage : snapshot.findings.confirmations)
    for (const auto& trials :
         {report::TrialsOf(outage, snapshot.trials), report::TrialsAtOtherStress(outage, snapshot.trials)})
      for (const model::Trial* trial : trials) ids.Add(report::IdOf(*trial));
  return ids;
}

void AddSitesOf(const Value& answer, Names& sites) {
  for (const auto& site : answer.at("sites").items()) sites.Add(site.key());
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
  const Value map = MapAnswer(snapshot), trials = TrialsAnswer(snapshot);
  add("/api/map", map);
  add("/api/health", HealthAnswer(snapshot));
  add("/api/trials", trials);
  add("/api/runs", RunsAnswer(snapshot));
  const model::Findings& findings = snapshot.findings;
  Names sites;  // The best cycles come first, because there may be no room for all.
  for (const model::Cluster& cluster : std::views::take(findings.clusters, kFindings))
    for (const model::Fault& fault : model::FaultsOf(findings, findings.cycles[cluster.cycles.front()]))
      sites.Add(model::ToHex(fault.site.value));
  for (const model::Cluster& cluster : std::views::take(findings.clusters, kFindings)) {
    const Value finding = *FindingAnswer(snapshot, marks, conclusions, cluster.id);
    add("/api/findings/" + cluster.id, finding);
    AddSitesOf(finding, sites);
  }
  AddSitesOf(trials, sites);
  for (const Value& fault : map.at("faults")) sites.Add(fault.at("site").get<std::string>());
  for (const std::string& site : std::views::take(sites.All(), kSites))
    if (const auto answer = SiteAnswer(snapshot, {*model::FromHex(site)})) add("/api/sites/" + site, *answer);
  const Names linked = TrialsOfOutages(snapshot);
  const size_t full = answers.size() + kTrialBytes;
  for (const std::string& id : linked.All()) {
    if (answers.size() >= full) break;
    if (const auto lanes = LanesAnswer(snapshot, id)) add("/api/trials/" + id, *lanes);
  }
  const size_t inside = place + kPlace.size() - kEnd.size();
  return std::string(page.substr(0, inside)) + answers + "}" + std::string(page.substr(inside));
}

}  // namespace csnake::explorer
