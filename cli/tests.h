// cli/tests.h — flags and words that profile, plan and run share.
#pragma once

#include <memory>
#include <string>

#include "campaign/tests/test_campaign.h"
#include "cli/command.h"

namespace CLI {
class App;
}

namespace csnake::cli {

// --shard i/n, of several commands.
void AddShard(CLI::App& app, std::string& shard);

// --clock, of several commands. It is the setting run.clock.
void AddClock(CLI::App& app, std::string& clock);

// Which tests, and how many at once.
struct TestFlags {
  std::string jobs, tests, clock;

  void Add(CLI::App& app);
};

// Which faults, and how much of it.
struct AimFlags {
  campaign::Aim aim;
  std::string budget, shard, policy;

  void Add(CLI::App& app);
  // Errors: kInvalidArgument  no budget, or no shard.
  model::Result<void> Apply(const config::Config& config, campaign::TestOptions& options) const;
};

struct Opened {
  config::Config config;
  std::unique_ptr<store::Campaign> campaign;
  campaign::TestOptions options;
};
// Configuration and campaign. Interrupts are caught from now on, unless it is opened to read.
model::Result<Opened> Open(const Globals& globals, const TestFlags& flags, store::OpenMode mode);

// "5361 experiments are possible (932 faults), 120 of them made; the others would take about 12h 50m".
std::string Describe(const campaign::Outlook& outlook);
// What was left out, the clocks of the tests and what was lost, a line each.
std::string Describe(const runner::Summary& summary);

}  // namespace csnake::cli
