#include "solver/internal/situations.h"

#include <algorithm>
#include <bit>

#include "solver/internal/forced.h"

namespace csnake::solver {
namespace {

using model::ContextStates;
using model::Fault;
using model::Formula;
using model::FunctionId;
using model::LocalFrame;
using model::LocalState;

std::vector<uint64_t> Flattened(const Side& side) {
  std::vector<uint64_t> key;
  for (const Context& context : side) {
    key.insert(key.end(), {context.callers[0].value, context.callers[1].value, context.any ? 1U : 0U,
                           static_cast<uint64_t>(context.states.size())});
    key.insert(key.end(), context.states.begin(), context.states.end());
  }
  return key;
}

// Joins contexts with the same callers: their states are alternatives.
void AddTo(Side& side, Context context) {
  const auto place = std::ranges::lower_bound(side, context.callers, {}, &Context::callers);
  if (place == side.end() || place->callers != context.callers) {
    side.insert(place, std::move(context));
    return;
  }
  place->any |= context.any;
  place->states.insert(place->states.end(), context.states.begin(), context.states.end());
  if (place->any) place->states.clear();
}

}  // namespace

Situations::Situations(const model::Catalogue& catalogue, const CompatibilityOptions& options, Literals& literals,
                       Conjunctions& conjunctions)
    : catalogue_(catalogue), options_(options), literals_(literals), conjunctions_(conjunctions) {
  sides_.emplace_back();  // Number 0 is the side of which nothing is known.
  side_ids_.emplace(std::vector<uint64_t>{}, SideId{0});
}

SideId Situations::Add(const model::States& contexts, const Fault* forced, int runs) {
  if (options_.level == Level::kNone) return SideId{0};
  // The lowest bits of an address are free.
  const std::array<uint64_t, 2> key = {std::bit_cast<uintptr_t>(&contexts.all()) | (forced != nullptr ? 1U : 0U) |
                                           (runs < model::kTellingRuns ? 2U : 0U),
                                       forced != nullptr ? forced->site.value : 0};
  const auto [place, inserted] = added_.try_emplace(key);
  if (inserted) place.value() = {contexts, Number(contexts, forced, runs)};
  return place->second.side;
}

SideId Situations::Number(const model::States& contexts, const Fault* forced, int runs) {
  Side side;
  for (const ContextStates& context : contexts) AddTo(side, Merged(context, forced, runs));
  for (Context& context : side) {
    std::ranges::sort(context.states);
    context.states.erase(std::ranges::unique(context.states).begin(), context.states.end());
  }
  const auto [place, inserted] = side_ids_.try_emplace(Flattened(side), static_cast<SideId>(sides_.size()));
  if (inserted) sides_.push_back(std::move(side));
  return place->second;
}

bool Situations::IsSelfOrOwnLambda(FunctionId caller, FunctionId callee) const {
  if (!caller || !callee) return false;
  if (model::AreVariants(caller, callee)) return true;
  const model::Function* inner = BranchesOf(caller).function;
  const model::Function* outer = BranchesOf(callee).function;
  return outer && inner && inner->name.starts_with(outer->name) && inner->name.starts_with(outer->name + "::lambda");
}

size_t Situations::ToldBy(const ContextStates& context) const {
  FunctionId callee = context.states.empty() ? FunctionId{} : context.states.front().frames[0].function;
  for (size_t i = 0; i < context.callers.size(); ++i) {
    if (IsSelfOrOwnLambda(context.callers[i], callee)) return i;
    callee = context.callers[i];
  }
  return context.callers.size();
}

Context Situations::Merged(const ContextStates& from, const Fault* forced, int runs) {
  Context context{
      .callers = from.callers, .told = ToldBy(from), .any = !from.complete || from.states.empty(), .states = {}};
  for (const LocalState& state : from.states) {
    if (context.any) break;
    const StateId id = Intern(Reduced(state, forced, runs));
    context.any = contradictory_[id];
    context.states.push_back(id);
  }
  if (context.any) context.states.clear();
  return context;
}

ReducedState Situations::Reduced(const LocalState& state, const Fault* forced, int runs) const {
  ReducedState reduced{.compared = state, .aside = {}};
  const model::Site* site = forced != nullptr ? catalogue_.Find(forced->site) : nullptr;
  if (LocalFrame& own = reduced.compared.frames[0]; site != nullptr && site->guard >= 0 && site->guard < 64)
    own.seen &= own.function == site->function ? ~(uint64_t{1} << site->guard)
                                               : 0;  // Of another variant the guard is not known.
  for (size_t i = 0; i < state.frames.size(); ++i) {
    LocalFrame& frame = reduced.compared.frames[i];
    const Branches branches = BranchesOf(frame.function);
    if (options_.level != Level::kTrace) frame.seen &= branches.known;
    if (runs < model::kTellingRuns) frame.seen &= branches.stable;
    if (site != nullptr && branches.function != nullptr) {
      const uint64_t deciding = Deciding(*site, i, *branches.function) & ~branches.stable;
      if (const uint64_t aside = frame.seen & deciding & branches.mixed; aside != 0 && options_.level != Level::kTrace)
        reduced.aside.frames[i] = {.function = frame.function, .seen = aside, .taken = frame.taken & aside};
      frame.seen &= ~deciding;
    }
    frame.taken &= frame.seen;
  }
  if (options_.level == Level::kTrace) reduced.compared.frames[1] = reduced.compared.frames[2] = LocalFrame{};
  return reduced;
}

uint64_t Situations::Deciding(const model::Site& site, size_t frame, const model::Function& function) const {
  const auto [place, inserted] =
      deciding_.try_emplace(std::array<uint64_t, 3>{site.id.value, frame, function.id.value});
  if (inserted)
    place.value() = BranchesDeciding(site, frame, function, [this](const Formula& term) { return IsStable(term); });
  return place->second;
}

StateId Situations::Intern(const ReducedState& state) {
  const auto [place, inserted] = state_ids_.try_emplace(state, static_cast<StateId>(states_.size()));
  if (inserted) {
    states_.push_back(state);
    contradictory_.push_back(IsContradictory(place->second));
    if (contradictory_.back()) ++contradictory_states_;
  }
  return place->second;
}

bool Situations::IsContradictory(StateId state) {
  if (options_.level == Level::kTrace) return false;
  Conjunction all;
  for (size_t i = 0; i < states_[state].compared.frames.size(); ++i) all = Union(all, Conditions(i, states_[state]));
  return conjunctions_.Decide(all) == Answer::kContradiction;
}

Situations::Branches Situations::BranchesOf(FunctionId function) const {
  const auto [place, inserted] = branches_.try_emplace(function);
  const model::Function* found = inserted ? catalogue_.Find(function) : nullptr;
  if (found == nullptr) return place->second;
  place.value().function = found;
  for (const model::Branch& branch : found->branches) {
    if (branch.number < 0 || branch.number >= 64) continue;
    const uint64_t bit = uint64_t{1} << branch.number;
    bool reads_stable = false;
    const Formula condition = Qualified(branch.condition, [&](Formula& term) {
      term.stable = IsStable(term);
      reads_stable |= term.stable;
    });
    place.value().known |= bit;
    if (reads_stable) (model::HasOnlyStableTerms(condition) ? place.value().stable : place.value().mixed) |= bit;
  }
  return place->second;
}

bool Situations::IsStable(const Formula& term) const {
  return term.stable && catalogue_.IsStable(term.name) && !options_.unstable.contains(term.name);
}

const Conjunction& Situations::Conditions(size_t index, const LocalFrame& frame) {
  const auto [place, inserted] = conditions_.try_emplace(Key{index, frame.function.value, frame.seen, frame.taken});
  const model::Function* function = inserted ? BranchesOf(frame.function).function : nullptr;
  if (function == nullptr) return place->second;
  for (const model::Branch& branch : function->branches) {
    if (branch.number < 0 || branch.number >= 64 || ((frame.seen >> branch.number) & 1) == 0) continue;
    literals_.Add(QualifiedCondition(index, frame.function, branch), ((frame.taken >> branch.number) & 1) != 0,
                  place->second);
  }
  return place->second;
}

Conjunction Situations::Conditions(size_t index, const ReducedState& state) {
  const Conjunction& compared = Conditions(index, state.compared.frames[index]);
  if (state.aside.frames[index].seen == 0) return compared;
  Conjunction implied = Conditions(index, state.aside.frames[index]);
  std::erase_if(implied, [this](Literal literal) { return !literals_.At(literal).only_stable; });
  return Union(compared, implied);
}

// A local term has one value per frame. A term that was taken for stable and is not may change between any two reads,
// because the instrumenter did not number its versions: it has one value per branch.
Formula Situations::QualifiedCondition(size_t index, FunctionId function, const model::Branch& branch) const {
  const std::string frame = kQualifier + std::to_string(index);
  return Qualified(branch.condition, [&](Formula& term) {
    if (IsStable(term)) return;
    const bool demoted = term.stable;
    term.stable = false;
    term.name += frame;
    if (demoted) term.name += "." + model::ToHex(function.value) + "." + std::to_string(branch.number);
  });
}

std::string Situations::CallersToText(const Context& context) const {
  std::string text;
  for (const FunctionId caller : context.callers) {
    if (!caller) continue;
    const model::Function* function = catalogue_.Find(caller);
    text +=
        (text.empty() ? "called by " : ", by ") + (function != nullptr ? function->name : model::ToHex(caller.value));
  }
  return text.empty() ? "called by nothing that is instrumented" : text;
}

}  // namespace csnake::solver
