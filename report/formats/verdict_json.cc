#include "report/formats/verdict_json.h"

#include <utility>

namespace csnake::report {
namespace {

using Json = nlohmann::ordered_json;

Json SoakBasisJson(const model::SoakBasis& soak) {
  return {{"name", soak.setup.name},
          {"settings", soak.setup.settings},
          {"trials", soak.trials},
          {"undecided", soak.undecided},
          {"not_made", soak.not_made},
          {"left", soak.left ? Json(*soak.left) : Json()},
          {"failure", soak.failure},
          {"notes", soak.notes},
          {"required", soak.required.trials},
          {"required_left", soak.required.open}};
}

Json BasisJson(const model::Basis& basis) {
  Json left_out = Json::array(), soaks = Json::array();
  for (const model::LeftOut& one : basis.left_out) left_out.push_back({{"test", one.test}, {"why", one.why}});
  for (const model::SoakBasis& soak : basis.soaks) soaks.push_back(SoakBasisJson(soak));
  return {{"tests", basis.tests},
          {"tests_never_run", basis.unprofiled},
          {"tests_left_out", std::move(left_out)},
          {"faults", basis.faults},
          {"experiments", basis.experiments},
          {"experiments_left", basis.experiments_left},
          {"experiments_in_doubt", basis.experiments_in_doubt},
          {"runs", basis.runs},
          {"runs_without_record", basis.empty_runs},
          {"runs_with_losses", basis.thin_runs},
          {"soaks", std::move(soaks)},
          {"missing_shards", basis.missing_shards},
          {"enough_budget_s", basis.enough_budget_s}};
}

Json ViolationJson(const Violation& one) {
  Json json = {{"kind", one.kind}, {"subject", one.subject}, {"story", one.words}};
  if (one.with_of > 0)
    json.update({{"with", std::to_string(one.with) + "/" + std::to_string(one.with_of)},
                 {"bound_ms", one.bound_ms},
                 {"measured_ms", one.measured_ms}});
  return json;
}

std::string Dump(const Json& json) { return json.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n"; }

Json JsonOf(const GateResult& verdict, Json findings, Json damage, const std::vector<std::string>& notes) {
  Json json = {{"schema", 1}};
  json.update(VerdictJson(verdict));
  json["findings"] = std::move(findings);
  json["damage"] = std::move(damage);
  json["notes"] = notes;
  return json;
}

}  // namespace

Json VerdictJson(const GateResult& verdict) {
  Json down = Json::array();
  for (const StayedDown& one : verdict.stayed_down) {
    down.push_back(
        {{"soak", one.soak}, {"trigger", one.trigger}, {"process", one.process}, {"stayed_ms", one.stayed_ms}});
    if (!one.damage.empty())
      down.back().update({{"damage", one.damage}, {"fails", one.fails}, {"new", one.is_new}, {"story", one.words}});
  }
  Json json = {{"verdict", ToName(verdict.ending)},
               {"sentence", verdict.sentence},
               {"not_checked", verdict.gaps},
               {"stayed_down", std::move(down)},
               {"violations", Json::array()}};
  for (const Violation& one : verdict.violations) json["violations"].push_back(ViolationJson(one));
  if (verdict.basis) json["basis"] = BasisJson(*verdict.basis);
  return json;
}

std::string InconclusiveJson(const std::string& why) {
  return Dump(JsonOf(Inconclusive(why), Json::array(), Json::array(), {}));
}

std::string ToJson(const gate::Judgement& judgement) {
  Json findings = Json::array(), damage = Json::array();
  for (const gate::Finding& one : judgement.findings) {
    Json json = {{"id", one.story.id},
                 {"status", ToName(one.status)},
                 {"verdict", VerdictName(one.story)},
                 {"story", one.story.words},
                 {"fatal", one.fatal},
                 {"happened_again", one.again == gate::Again::kHappened}};
    if (one.story.condition) json["condition"] = ConditionText(one.story);
    if (!one.story.production.empty()) json["production"] = one.story.production;
    if (one.may_be_old) json["may_be_old"] = true;
    if (!one.note.empty()) json["note"] = one.note;
    if (one.decision)
      json["decision"] = {{"state", ToName(one.decision->state)},
                          {"reason", one.decision->reason},
                          {"owner", one.decision->owner},
                          {"expires", one.decision->expires},
                          {"expired", one.expired}};
    (one.story.damage ? damage : findings).push_back(std::move(json));
  }
  return Dump(JsonOf(VerdictOf(judgement), std::move(findings), std::move(damage), judgement.notes));
}

}  // namespace csnake::report
