#include "model/cause.h"

#include <algorithm>

#include "model/ids.h"

namespace csnake::model {

const Rate* RateOfLine(const Confirmation& outage) {
  if (outage.prevented_by.empty()) return nullptr;
  const auto rate = std::ranges::find(outage.failures, outage.prevented_by.front().fault, &Rate::fault);
  return rate == outage.failures.end() ? nullptr : &*rate;
}

std::vector<std::string> CallersOf(const Catalogue& catalogue, const Confirmation& outage) {
  std::vector<std::string> names;
  const Rate* rate = RateOfLine(outage);
  if (rate == nullptr) return names;
  for (const FunctionId caller : rate->callers)
    if (const Function* function = catalogue.Find(caller)) names.push_back(function->name);
  return names;
}

// Names stay when a function is edited, and loops that lie inside each other share theirs.
std::string FingerprintOfCause(const Catalogue& catalogue, const Confirmation& outage, size_t work) {
  uint64_t hash = Hash(FingerprintOfLine(outage));
  for (const std::string& name : CallersOf(catalogue, outage)) hash = Hash(name, hash);
  const Site* loop = work < outage.work.size() ? catalogue.Find(outage.work[work].fault.site) : nullptr;
  const Function* worker = loop == nullptr ? nullptr : catalogue.Find(loop->function);
  return ToHex(worker == nullptr ? hash : Hash(worker->name, hash));
}

std::string FingerprintOfLine(const Confirmation& outage) {
  return ToHex(HashMix(kHashSeed, outage.prevented_by.front().fault.site.value));
}

}  // namespace csnake::model
