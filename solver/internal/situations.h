// solver/internal/situations.h — the observed ends of edges, reduced to what the level compares, and numbered.
#pragma once

#include <algorithm>
#include <array>
#include <unordered_map>
#include <vector>

#include "model/findings/cycle.h"
#include "model/runs/flat_map.h"
#include "solver/compatibility.h"
#include "solver/internal/conjunctions.h"

namespace csnake::solver {

using StateId = uint32_t;

struct Context {
  std::array<model::FunctionId, 2> callers{};
  size_t told = 2;              // Callers that must match, nearest first (Situations::ToldBy).
  bool any = false;             // Any state may have occurred; `states` is empty.
  std::vector<StateId> states;  // Sorted, unique.
};

inline bool MayBeOne(const Context& a, const Context& b) {
  const size_t told = std::min(a.told, b.told);
  return std::equal(a.callers.begin(), a.callers.begin() + told, b.callers.begin(), model::AreVariants);
}

// Sorted by callers. Empty: nothing is known, neither callers nor states.
using Side = std::vector<Context>;

struct ReducedState {
  model::LocalState compared;
  // Branches that decide a forced value (forced.h) and also read stable terms. Only what they imply of those counts.
  model::LocalState aside;

  bool operator==(const ReducedState&) const = default;
};

class Situations {
 public:
  Situations(const model::Catalogue& catalogue, const CompatibilityOptions& options, Literals& literals,
             Conjunctions& conjunctions);

  // `forced` is the fault whose guard the injection forced, nullptr for natural occurrences. `runs` that
  // showed the contexts: of fewer than model::kTellingRuns only what holds for a whole execution is kept, as
  // another run may come by another way.
  SideId Add(const model::States& contexts, const model::Fault* forced, int runs);
  const Side& At(SideId side) const { return sides_[static_cast<uint32_t>(side)]; }
  const ReducedState& State(StateId state) const { return states_[state]; }
  // What the frame's branches say about the terms of frame `index`.
  const Conjunction& Conditions(size_t index, const model::LocalFrame& frame);
  // The same of a state, with what its branches aside imply of stable terms.
  Conjunction Conditions(size_t index, const ReducedState& state);
  std::string CallersToText(const Context& context) const;
  uint64_t contradictory_states() const { return contradictory_states_; }

 private:
  using Key = std::array<uint64_t, 4>;
  struct Branches {
    const model::Function* function = nullptr;
    uint64_t known = 0;   // A bit for each that has a condition.
    uint64_t stable = 0;  // Those on stable terms alone.
    uint64_t mixed = 0;   // Those on both stable and other terms.
  };
  struct StateHash {
    size_t operator()(const ReducedState& state) const noexcept {
      return model::HashWords({model::WordHash()(state.compared), model::WordHash()(state.aside)});
    }
  };
  struct Added {
    model::States contexts;  // It keeps their address theirs.
    SideId side{};
  };

  SideId Number(const model::States& contexts, const model::Fault* forced, int runs);
  ReducedState Reduced(const model::LocalState& state, const model::Fault* forced, int runs) const;
  uint64_t Deciding(const model::Site& site, size_t frame, const model::Function& function) const;
  // A function that comes again by itself, called by itself or by its own lambda, is a loop: who called before the loop
  // began does not show in later iterations. So callers tell contexts apart up to the first such call only.
  size_t ToldBy(const model::ContextStates& context) const;
  bool IsSelfOrOwnLambda(model::FunctionId caller, model::FunctionId callee) const;
  Context Merged(const model::ContextStates& from, const model::Fault* forced, int runs);
  StateId Intern(const ReducedState& state);
  bool IsContradictory(StateId state);
  Branches BranchesOf(model::FunctionId function) const;
  bool IsStable(const model::Formula& term) const;
  model::Formula QualifiedCondition(size_t index, model::FunctionId function, const model::Branch& branch) const;

  const model::Catalogue& catalogue_;
  const CompatibilityOptions& options_;
  Literals& literals_;
  Conjunctions& conjunctions_;
  std::vector<Side> sides_;
  model::FlatMap<std::array<uint64_t, 2>, Added> added_;
  std::unordered_map<std::vector<uint64_t>, SideId, model::WordHash> side_ids_;
  std::vector<ReducedState> states_;
  std::vector<bool> contradictory_;
  std::unordered_map<ReducedState, StateId, StateHash> state_ids_;
  std::unordered_map<Key, Conjunction, model::WordHash> conditions_;
  mutable model::FlatMap<model::FunctionId, Branches> branches_;
  mutable model::FlatMap<std::array<uint64_t, 3>, uint64_t> deciding_;  // By site, frame and function.
  uint64_t contradictory_states_ = 0;
};

}  // namespace csnake::solver
