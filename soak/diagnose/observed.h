// soak/diagnose/observed.h — one instance of a diagnosis as it was observed, and the questions that all comparisons ask. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "model/trials/trace.h"

namespace csnake::soak {

// The times [begin_ns, end_ns) on one instance's clock.
struct Period {
  int64_t begin_ns = 0, end_ns = 0;

  int64_t LengthNs() const { return end_ns - begin_ns; }
  double Seconds() const { return static_cast<double>(LengthNs()) / 1e9; }
  Period LaterHalf() const { return {begin_ns + (LengthNs() / 2), end_ns}; }
};

struct Observed {
  model::Trace trace = {};
  int64_t trigger_ns = 0;  // When the trigger began.
  Period watch = {};       // From its end to the end of the observation.
  Period steady = {};      // Of a twin: it had recovered, and was healthy.
  std::vector<model::InstanceSample> samples = {};

  std::span<const model::Occurrence> In(Period period) const;
};

// A stretch of an instance in which a recovery succeeded.
struct Recovery {
  model::Twin twin = model::Twin::kNone;
  const Observed* instance = nullptr;
  Period period = {};
};

// Any of the equal nodes of a cluster may lead or be the victim, so instances are compared without the nodes' numbers.
std::string WithoutNumber(std::string node);
model::Action InAnyNode(model::Action action);

bool IsTraffic(const model::Action& action);
bool InvolvesLoad(const model::Action& action);
// It ends a connection or a process, other than in the way that everything ends some time.
bool IsEnding(const model::Action& action);
// The same, or it is an error or a line that tells of trouble.
bool IsFailure(const model::Action& action);

// How often each action occurs a second, by InAnyNode().
std::map<model::Action, double> RatesIn(const Observed& instance, Period period);

// `begin_ns` is that of its round. It gets the stack of another occurrence if it has none.
model::Step StepOf(const model::Trace& trace, const model::Occurrence& occurrence, int64_t begin_ns);
inline model::Action ActionOf(const model::Step& step) { return {step.kind, step.node, step.peer, step.text}; }

}  // namespace csnake::soak
