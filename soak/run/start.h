// soak/run/start.h — starts a system and watches it at rest, so that a trial can begin.
//
//   start => wait for the load => warm-up => some seconds at rest => Started
#pragma once

#include <atomic>
#include <deque>
#include <memory>
#include <string>

#include "config/config.h"
#include "soak/run/healthy.h"
#include "soak/run/speed.h"
#include "soak/run/survey.h"
#include "soak/run/system.h"

namespace csnake::soak {

// A system that is ready for a trigger.
struct Started {
  model::SoakSetup setup;  // With the cost that it has now.
  const config::Soak* soak = nullptr;
  model::Clock clock = model::Clock::kReal;
  runner::Relaying relaying = {};
  std::unique_ptr<System> system = {};
  std::deque<Sample> at_rest = {};  // The newest looks in which nothing disturbed it.
  int64_t begun_ns = 0;             // Its first look.
  bool loaded = false;              // Its load has begun.
  bool used = false;                // A trial has begun in it.
  bool is_kept = false;             // It has recovered from an event, and may get another.
  Speed speed = {};                 // At rest, before its first trial.
};

std::string NameOf(const model::SoakSetup& setup);  // "soak writers replicas=3"
std::string HowItEnded(const System& system);       // "ended by itself (exit 1)", and what it printed last.

// Why the calls of a server bypass the activity library. Empty: they do not, or its messages were seen at rest.
std::string WhyUnseen(const Started& started, const std::string& server);

// A record that has the looks at rest, and in which the trigger comes next.
model::TrialRecord BeginRecord(const Started& started, model::TrialPlan plan, const Healthy& healthy);

// Fills `started`, which has its first four members; after an error it tells how far the start came. A system that begins
// less healthy than those before it is replaced, up to kAttempts times. `survey`: null, or what is to be filled.
// Errors: kUnavailable  the soak cannot be started, ends by itself, stands still, or has no health without any trigger;
//         kInterrupted  as asked by `stop`.
model::Result<void> Start(const World& world, Healthy& healthy, const std::atomic<int>& stop, Started& started,
                          Survey* survey);

// Lets the load run for so many times as long as it usually does before a trigger. Errors: as Start().
model::Result<void> Age(Started& started, int64_t times);

// Gives a running system the cost of `condition`, or none, and watches it at rest anew. Errors: as Start().
model::Result<void> ChangeCost(Started& started, const model::Condition& condition);

}  // namespace csnake::soak
