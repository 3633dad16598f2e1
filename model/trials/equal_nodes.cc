#include "model/trials/equal_nodes.h"

#include "model/runs/activity.h"

namespace csnake::model {
namespace {

// Empty for a server without equal nodes.
std::string_view FirstNodeOf(const Catalogue& catalogue, SiteId activity) {
  const Site* site = catalogue.Find(SiblingOf(activity, Activity::kConnect).site);
  const Function* first = site != nullptr ? catalogue.Find(site->asks) : nullptr;
  return first != nullptr ? std::string_view(first->name).substr(first->name.find(' ') + 1) : "";
}

}  // namespace

void AddEqualNode(std::string_view server, std::string_view first, Catalogue& catalogue) {
  catalogue.sites.at(FaultOf(Activity::kConnect, server).site).asks =
      catalogue.sites.at(FaultOf(Activity::kConnect, first).site).function;
}

Fault InFirstNode(const Catalogue& catalogue, const Fault& fault) {
  const std::optional<Activity> activity = ActivityOf(fault.site);
  if (!activity || activity == Activity::kSignal) return fault;
  const std::string_view first = FirstNodeOf(catalogue, fault.site);
  return first.empty() ? fault : FaultOf(*activity, first);
}

std::optional<Fault> InFirstNode(const Catalogue& catalogue, const std::optional<Fault>& fault) {
  return fault.transform([&](const Fault& one) { return InFirstNode(catalogue, one); });
}

Trigger InFirstNode(const Catalogue& catalogue, Trigger trigger) {
  const size_t victim = trigger.event.rfind(' ') + 1;
  const std::string_view first = FirstNodeOf(catalogue, FaultOf(Activity::kConnect, trigger.event.substr(victim)).site);
  if (!first.empty()) trigger.event.replace(victim, std::string::npos, first);
  return trigger;
}

Confirmation InFirstNode(const Catalogue& catalogue, Confirmation outage) {
  outage.setup.condition.slowed = InFirstNode(catalogue, outage.setup.condition.slowed);
  for (Fault& fault : outage.persists) fault = InFirstNode(catalogue, fault);
  for (std::vector<Rate>* rates : {&outage.failures, &outage.work})
    for (Rate& rate : *rates) rate.fault = InFirstNode(catalogue, rate.fault);
  return outage;
}

}  // namespace csnake::model
