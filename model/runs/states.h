// model/runs/states.h — the local states in which a fault was seen, by calling context.
#pragma once

#include <array>
#include <compare>
#include <initializer_list>
#include <memory>
#include <utility>
#include <vector>

#include "model/runs/run.h"

namespace csnake::model {

// Local states of one fault in one calling context.
struct ContextStates {
  std::array<FunctionId, 2> callers{};
  std::vector<LocalState> states;
  bool complete = true;  // False when states were dropped: any state may have occurred.

  auto operator<=>(const ContextStates&) const = default;
};

// A list of contexts that never changes. Copies share it, since most edges of a fault have the same.
class States {
 public:
  using Contexts = std::vector<ContextStates>;

  States() = default;
  States(Contexts contexts)  // NOLINT(google-explicit-constructor): it stands for the list.
      : contexts_(contexts.empty() ? nullptr : std::make_shared<const Contexts>(std::move(contexts))) {}
  States(std::initializer_list<ContextStates> contexts) : States(Contexts(contexts)) {}

  // Copies give the same address.
  const Contexts& all() const {
    static const Contexts kNone;
    return contexts_ ? *contexts_ : kNone;
  }
  auto begin() const { return all().begin(); }
  auto end() const { return all().end(); }
  size_t size() const { return all().size(); }
  bool empty() const { return !contexts_; }
  const ContextStates& operator[](size_t index) const { return all()[index]; }

  bool operator==(const States& other) const { return contexts_ == other.contexts_ || all() == other.all(); }
  std::strong_ordering operator<=>(const States& other) const { return all() <=> other.all(); }

 private:
  std::shared_ptr<const Contexts> contexts_;
};

}  // namespace csnake::model
