// fca/tables.h — the units, local states and contexts of one workload, each once and with a number.
//
// The numbers depend on the order in which runs were read, so no result may depend on them.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <span>
#include <unordered_set>
#include <vector>

#include "model/runs/flat_map.h"
#include "model/runs/states.h"

namespace csnake::fca {

using Callers = std::array<model::FunctionId, 2>;
using UnitId = uint32_t;
using StateId = uint32_t;
using ContextId = uint32_t;

// What is tested: an effect in a calling context.
struct Unit {
  model::Fault effect;
  Callers callers{};

  auto operator<=>(const Unit&) const = default;
};

// Distinct local states; incomplete when some were dropped.
struct StateSet {
  std::vector<StateId> states;  // Sorted.
  bool complete = true;

  void Add(StateId state);
  void Merge(const StateSet& other);
  auto operator<=>(const StateSet&) const = default;
};

struct Tables {
  // The states of a fault under these callers: a range of `members`.
  struct Context {
    Callers callers{};
    uint32_t begin = 0;
    uint32_t end = 0;
    bool complete = true;
  };

  std::vector<Unit> units;
  std::vector<model::LocalState> states;
  std::vector<Context> contexts;
  std::vector<StateId> members;

  StateSet SetOf(ContextId context) const;
  static void Fields(auto& self, auto& image) { image(self.units, self.states, self.contexts, self.members); }
};

// Gives numbers, and adds to the tables what they lack.
class Numbers {
 public:
  explicit Numbers(Tables& tables);

  UnitId Of(const Unit& unit);
  StateId Of(const model::LocalState& state);
  ContextId Of(const Callers& callers, StateSet states);
  std::optional<UnitId> Find(const Unit& unit) const;
  const std::map<Unit, UnitId>& units() const { return units_; }

 private:
  Tables& tables_;
  std::map<Unit, UnitId> units_;
  model::FlatMap<model::LocalState, StateId> states_;
  std::map<std::pair<Callers, StateSet>, ContextId> contexts_;
};

// One list for all edges of the campaign that have equal states. Threads: calls may run concurrently.
class StatesPool {
 public:
  model::States Equal(model::States states);

 private:
  struct Part {
    std::mutex mutex;
    std::unordered_set<model::States, model::StatesHash> known;
  };
  std::array<Part, 64> parts_;
};

// Turns contexts into what edges hold. The same contexts give the same list, not a copy.
class SharedStates {
 public:
  SharedStates(const Tables& tables, StatesPool& pool)
      : tables_(tables), pool_(pool), single_(tables.contexts.size()) {}

  // Contexts with the same callers become one.
  model::States Of(std::span<const ContextId> contexts);
  const Tables& tables() const { return tables_; }

 private:
  model::States Merged(std::span<const ContextId> contexts) const;

  const Tables& tables_;
  StatesPool& pool_;
  std::vector<model::States> single_;
  std::map<std::vector<ContextId>, model::States> several_;
};

}  // namespace csnake::fca
