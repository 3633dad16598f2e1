// A fault has two situations in a cycle: in one test it was an effect, in another it was injected. Side by side they
// show whether both can be one.
#include <bit>
#include <limits>

#include "report/explorer/api/answers.h"

namespace csnake::explorer {
namespace {

constexpr int kOtherCallers = 1000;  // Worse than any number of branches.

struct Seen {
  const model::ContextStates* context = nullptr;
  const model::LocalState* state = nullptr;
};

std::vector<Seen> All(const model::States& contexts) {
  std::vector<Seen> all;
  for (const model::ContextStates& context : contexts)
    for (const model::LocalState& state : context.states) all.push_back({&context, &state});
  return all;
}

int Difference(const Seen& a, const Seen& b) {
  int difference = a.context->callers == b.context->callers ? 0 : kOtherCallers;
  for (size_t i = 0; i < a.state->frames.size(); ++i) {
    const model::LocalFrame &one = a.state->frames[i], &other = b.state->frames[i];
    if (one.function == other.function) difference += std::popcount((one.taken ^ other.taken) & one.seen & other.seen);
  }
  return difference;
}

Value SituationValue(const model::Catalogue& catalogue, const std::string& workload, const Seen& seen) {
  Value callers = Value::array(), branches = Value::array();
  for (const model::FunctionId caller : seen.context->callers)
    if (const model::Function* function = catalogue.Find(caller)) callers.push_back(function->name);
  for (const model::LocalFrame& frame : seen.state->frames) {
    const model::Function* function = catalogue.Find(frame.function);
    if (!function) continue;
    for (const model::Branch& branch : function->branches) {
      const uint64_t bit = uint64_t{1} << branch.number;
      if (frame.seen & bit)
        branches.push_back({{"function", function->name},
                            {"line", branch.line},
                            {"condition", model::ToSource(branch.condition)},
                            {"taken", (frame.taken & bit) != 0}});
    }
  }
  return {{"workload", workload}, {"callers", std::move(callers)}, {"branches", std::move(branches)}};
}

Value Meeting(const model::Catalogue& catalogue, const model::Edge& before, const model::Edge& after) {
  const std::vector<Seen> occurred = All(before.effect_states), injected = All(after.cause_states);
  Seen one = occurred.empty() ? Seen() : occurred.front(), other = injected.empty() ? Seen() : injected.front();
  int least = std::numeric_limits<int>::max();
  for (const Seen& a : occurred)
    for (const Seen& b : injected)
      if (const int difference = Difference(a, b); difference < least) {
        least = difference;
        one = a, other = b;
      }
  Value json = Value::object();
  if (one.state) json["occurred"] = SituationValue(catalogue, before.workload, one);
  if (other.state) json["injected"] = SituationValue(catalogue, after.workload, other);
  return json;
}

}  // namespace

Value SituationsOf(const Snapshot& snapshot, const model::Cycle& cycle) {
  Value json = Value::array();
  for (size_t i = 0; i < cycle.edges.size(); ++i) {
    const size_t before = cycle.edges[(i + cycle.edges.size() - 1) % cycle.edges.size()];
    json.push_back(
        Meeting(snapshot.catalogue, snapshot.findings.edges[before], snapshot.findings.edges[cycle.edges[i]]));
  }
  return json;
}

}  // namespace csnake::explorer
