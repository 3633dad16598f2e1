#include "report/text/retry.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <vector>

#include "model/code/timeouts.h"
#include "model/code/work.h"
#include "model/trials/cause.h"
#include "report/internal/phrase.h"

namespace csnake::report {
namespace {

// The last attempt of a request is not retried, so with two attempts only half of the failures are. The rest is noise.
constexpr double kAboutAsOften = 3;

bool GainsAsMuch(const model::Rate& a, const model::Rate& b) {
  const double one = a.per_second - a.usual, other = b.per_second - b.usual;
  return std::min(one, other) > 0 && std::max(one, other) <= kAboutAsOften * std::min(one, other);
}

// The wanted rate whose function comes first in `stack`.
const model::Rate* InnermostOf(const model::Catalogue& catalogue, std::span<const model::FunctionId> stack,
                               const std::vector<model::Rate>& rates, const auto& is_wanted) {
  for (const model::FunctionId function : stack)
    for (const model::Rate& rate : rates)
      if (const model::Site* site = catalogue.Find(rate.fault.site);
          site != nullptr && site->function == function && is_wanted(rate, *site))
        return &rate;
  return nullptr;
}

}  // namespace

const model::Rate* RetryOf(const model::Catalogue& catalogue, const model::Confirmation& outage) {
  const model::Rate* check = model::RateOfLine(outage);
  const model::Site* line = check == nullptr ? nullptr : catalogue.Find(check->fault.site);
  if (line == nullptr) return nullptr;
  const std::vector<model::FunctionId> stack = model::StackOf(catalogue, *check);
  // The work that was slowed or stalled makes the check fail. It gains turns too, but only by the retries of others.
  const auto retries = [&](const model::Rate& rate, const model::Site& site) {
    return !model::IsCall(site) && rate.fault != outage.setup.condition.slowed &&
           (site.function != line->function || site.line <= line->line) && rate.fault != outage.trigger.fault &&
           GainsAsMuch(rate, *check);
  };
  const model::Rate* loop = InnermostOf(catalogue, stack, outage.work, retries);
  if (loop == nullptr) return nullptr;
  const auto decides = [&](const model::Rate& rate, const model::Site& site) {
    return model::IsHandledCase(site, rate.fault.value != 0) && site.role.reaction == model::Reaction::kHandles &&
           (site.function != line->function || site.line > line->line) && GainsAsMuch(rate, *loop);
  };
  const auto outermost = std::ranges::find(stack, catalogue.Find(loop->fault.site)->function);
  const model::Rate* handler = InnermostOf(catalogue, {stack.begin(), outermost + 1}, outage.failures, decides);
  return handler != nullptr ? handler : loop;
}

std::string RetryPhrase(const model::Catalogue& catalogue, const model::Rate& retry) {
  const Step step = StepOf(catalogue, retry.fault);
  return fmt::format("the {} at {} ({} in {})", retry.fault.kind == model::Kind::kDelay ? "loop" : "retry",
                     Words(step.place), Code(catalogue.Find(retry.fault.site)->text), Code(step.who));
}

}  // namespace csnake::report
