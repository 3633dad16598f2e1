// model/trials/trace.h — what the nodes of one instance did, and samples of their state. It is never stored.
//
//   runner/examine/ => Trace, Sample => soak/diagnose/ => Diagnosis
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/trials/diagnosis.h"

namespace csnake::model {

// What all occurrences of a step have in common. The members are those of Step.
struct Action {
  StepKind kind = StepKind::kLog;
  std::string node = {};
  std::string peer = {};
  std::string text = {};

  auto operator<=>(const Action&) const = default;
};

struct Occurrence {
  int64_t at_ns = 0;  // On the instance's clock.
  size_t action = 0;
  size_t stack = 0;
  // The connection, which has one number at both of its ends, or the process that starts or ends. 0: neither.
  uint64_t subject = 0;
  int64_t age_ns = 0;
  uint64_t sent = 0, received = 0;
  int times = 1;  // A flood of one log line is thinned out.
  std::string line = {};
};

struct Trace {
  std::vector<Action> actions = {};
  std::vector<Stack> stacks = {Stack()};          // The first is empty.
  std::vector<Occurrence> occurrences = {};       // In the order of their times.
  std::map<std::string, std::string> paths = {};  // By Frame::module.
  std::set<std::string> limits = {};              // As Diagnosis::limits.

  const Action& ActionOf(const Occurrence& one) const { return actions[one.action]; }
};

struct ThreadSample {
  Stack stack = {};
  std::string call = {};  // As NamedFunction::call.
};

// One node at one moment.
struct NodeSample {
  int64_t cpu_ns = 0;  // Of its living processes, and of the children that they have waited for.
  double backlog = 0, unread = 0, connections = 0;  // As Queue::Kind.
  std::vector<ThreadSample> threads = {};
};

struct InstanceSample {
  int64_t at_ns = 0;
  std::map<std::string, NodeSample> nodes = {};
  std::map<std::string, double> signals = {};
  std::set<std::pair<std::string, std::string>> links = {};      // The first node has a connection open to the second.
  std::set<std::pair<std::string, std::string>> half_open = {};  // Of those: a fault has silently taken all other ends.
};

}  // namespace csnake::model
