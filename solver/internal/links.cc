#include "solver/internal/links.h"

#include <algorithm>
#include <iterator>

namespace csnake::solver {
namespace {

using model::LocalFrame;

constexpr size_t kOptionsMax = 64;
constexpr int kPairsExplainedMax = 32;

bool Share(const std::vector<uint32_t>& a, const std::vector<uint32_t>& sorted) {
  return std::ranges::any_of(a, [&](uint32_t term) { return std::ranges::binary_search(sorted, term); });
}

}  // namespace

bool Links::ShareCallers(SideId effect, SideId cause) const {
  const Side& left = situations_.At(effect);
  const Side& right = situations_.At(cause);
  if (left.empty() || right.empty()) return true;  // Nothing is known of one.
  return std::ranges::any_of(left, [&](const Context& a) {
    return std::ranges::any_of(right, [&](const Context& b) { return MayBeOne(a, b); });
  });
}

template <typename Visit>
void Links::ForEachPair(SideId effect, SideId cause, Visit visit) {
  const Side& left = situations_.At(effect);
  const Side& right = situations_.At(cause);
  if (left.empty() || right.empty()) {
    VisitAlone(left.empty() ? right : left, visit);
    return;
  }
  const bool callers_tell = ShareCallers(effect, cause);
  for (const Context& a : left) {
    for (const Context& b : right) {
      if (callers_tell && !MayBeOne(a, b)) continue;
      if (a.any || b.any) {
        if (!VisitAlone({a.any ? b : a}, visit)) return;
        continue;
      }
      for (const StateId x : a.states) {
        for (const StateId y : b.states) {
          Conjunction conjunction;
          const Answer answer = DecidePair(situations_.State(x), situations_.State(y), conjunction);
          if (!visit(conjunction, answer)) return;
        }
      }
    }
  }
}

// The other side may be any state, so these fit; what is known of them still holds along the chain.
template <typename Visit>
bool Links::VisitAlone(const Side& side, Visit visit) {
  if (side.empty()) return visit(Conjunction{}, Answer::kSatisfiable);
  for (const Context& context : side) {
    if (context.any && !visit(Conjunction{}, Answer::kSatisfiable)) return false;
    for (const StateId state : context.states)
      if (!visit(level_ == Level::kChain ? Alone(state) : Conjunction{}, Answer::kSatisfiable)) return false;
  }
  return true;
}

Conjunction Links::Alone(StateId state) {
  Conjunction all;
  const ReducedState& local = situations_.State(state);
  for (size_t i = 0; i < local.compared.frames.size(); ++i) all = Union(all, situations_.Conditions(i, local));
  return all;
}

Answer Links::DecidePair(const ReducedState& a, const ReducedState& b, Conjunction& conjunction) {
  const size_t frames = a.compared.frames.size();
  for (size_t i = 0; i < frames; ++i) {
    const LocalFrame& x = a.compared.frames[i];
    const LocalFrame& y = b.compared.frames[i];
    if (x.function != y.function || !x.function) continue;
    if (((x.taken ^ y.taken) & x.seen & y.seen) != 0) {
      conjunction = OppositeOutcomes(i, x, y);
      return Answer::kContradiction;
    }
  }
  if (level_ == Level::kTrace) return Answer::kSatisfiable;
  for (size_t i = 0; i < frames; ++i) {
    const model::FunctionId function = a.compared.frames[i].function;
    if (!function || function != b.compared.frames[i].function) continue;
    conjunction = Union(conjunction, Union(situations_.Conditions(i, a), situations_.Conditions(i, b)));
  }
  return conjunctions_.Decide(conjunction);
}

Conjunction Links::OppositeOutcomes(size_t index, LocalFrame a, LocalFrame b) {
  const uint64_t opposite = (a.taken ^ b.taken) & a.seen & b.seen;
  a.seen = b.seen = opposite & (~opposite + 1);  // The first of them says enough.
  a.taken &= a.seen;
  b.taken &= b.seen;
  const Conjunction first = situations_.Conditions(index, a);
  return Union(first, situations_.Conditions(index, b));
}

const LinkFacts& Links::Find(SideId effect, SideId cause) {
  const uint64_t key = (static_cast<uint64_t>(effect) << 32) | static_cast<uint64_t>(cause);
  const LinkFacts*& known = links_[key];
  if (known == nullptr) known = &facts_.emplace_back(Compute(effect, cause));
  return *known;
}

LinkFacts Links::Compute(SideId effect, SideId cause) {
  LinkFacts facts;
  bool satisfiable = false;
  bool unknown = false;
  ForEachPair(effect, cause, [&](const Conjunction& conjunction, Answer answer) {
    satisfiable |= answer == Answer::kSatisfiable;
    unknown |= answer == Answer::kUnknown;
    if (level_ != Level::kChain) return !satisfiable;
    if (answer != Answer::kContradiction) facts.options.push_back(Slice(conjunction));
    return facts.options.empty() || !facts.options.back().empty();  // Nothing can ask less than nothing.
  });
  facts.outcome = {.compatible = satisfiable || unknown, .decided = satisfiable || !unknown};
  facts.outcome.doubtful = facts.outcome.compatible && !ShareCallers(effect, cause);
  Reduce(facts);
  return facts;
}

const LinkFacts& Links::FindEnd(SideId side) {
  const LinkFacts*& known = ends_[static_cast<uint64_t>(side)];
  if (known != nullptr) return *known;
  LinkFacts& facts = facts_.emplace_back();
  known = &facts;
  if (level_ != Level::kChain) return facts;
  VisitAlone(situations_.At(side), [&](const Conjunction& conjunction, Answer) {
    facts.options.push_back(Slice(conjunction));
    return true;
  });
  Reduce(facts);
  return facts;
}

// Literals about stable terms, and those tied to them through shared local terms. The rest cannot meet another link.
Conjunction Links::Slice(const Conjunction& conjunction) const {
  Conjunction slice;
  Conjunction rest;
  std::vector<uint32_t> terms;
  const auto take = [&](Literal literal) {
    slice.push_back(literal);
    for (const uint32_t term : literals_.At(literal).terms)
      if (!literals_.TermIsStable(term)) terms.push_back(term);
    std::ranges::sort(terms);
  };
  for (const Literal literal : conjunction) {
    if (literals_.At(literal).mentions_stable)
      take(literal);
    else
      rest.push_back(literal);
  }
  for (bool grown = true; grown;) {
    grown = false;
    for (size_t i = 0; i < rest.size(); ++i) {
      if (!Share(literals_.At(rest[i]).terms, terms)) continue;
      take(rest[i]);
      rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(i--));
      grown = true;
    }
  }
  std::ranges::sort(slice);
  return slice;
}

void Links::Reduce(LinkFacts& facts) const {
  Choice& all = facts.options;
  if (all.empty()) return;
  facts.required = all.front();
  std::erase_if(facts.required, [&](Literal literal) {
    return !literals_.At(literal).only_stable ||
           !std::ranges::all_of(all, [&](const Conjunction& o) { return std::ranges::binary_search(o, literal); });
  });
  std::ranges::sort(all, [](const Conjunction& a, const Conjunction& b) {
    return a.size() != b.size() ? a.size() < b.size() : a < b;
  });
  Choice kept;
  for (Conjunction& option : all) {
    const bool implied =
        std::ranges::any_of(kept, [&](const Conjunction& k) { return std::ranges::includes(option, k); });
    if (!implied) kept.push_back(std::move(option));
    if (kept.size() > kOptionsMax) break;
  }
  facts.weakened = kept.size() > kOptionsMax;
  if (facts.weakened) kept = {facts.required};
  if (kept.front().empty()) kept.clear();
  all = std::move(kept);
}

std::vector<std::string> Links::Explain(SideId effect, SideId cause) {
  if (Find(effect, cause).outcome.doubtful)
    return {situations_.CallersToText(situations_.At(effect).front()),
            situations_.CallersToText(situations_.At(cause).front())};
  std::vector<std::string> best;
  int met = 0;
  ForEachPair(effect, cause, [&](const Conjunction& conjunction, Answer) {
    ++met;
    std::vector<std::string> core;
    for (const Literal literal : level_ == Level::kTrace ? conjunction : conjunctions_.Core(conjunction))
      core.push_back(literals_.Source(literal));
    std::ranges::sort(core);
    core.erase(std::ranges::unique(core).begin(), core.end());
    if (best.empty() || (!core.empty() && core.size() < best.size())) best = std::move(core);
    return best.size() > 2 && met < kPairsExplainedMax;  // Two conditions are as short as a contradiction gets.
  });
  if (best.empty()) best.push_back("one branch had both outcomes");
  return best;
}

}  // namespace csnake::solver
