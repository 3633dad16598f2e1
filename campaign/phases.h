// campaign/phases.h — a whole campaign within one budget: strikes and experiments in the tests, then soak trials.
//
//   what a change concerns (renew.h) => RunStrikes() => RunTests() => RunSoaks() => RunTests() with the time that is left
//
// Without a soak, RunTests() takes turns with RunHeldTests(), and RunStrikes() gets the time that is left.
// Threads: one call at a time on a campaign; `stop` may be set from anywhere, also from a signal handler.
#pragma once

#include <atomic>
#include <functional>
#include <optional>
#include <string>

#include "campaign/soaks/soak_campaign.h"
#include "campaign/strikes/strike_campaign.h"
#include "campaign/tests/test_campaign.h"

namespace csnake::campaign {

// kAgain: only those that made the findings of an earlier build.
enum class Striking : uint8_t { kAgain, kOn, kOnly, kOff };

struct CampaignOptions {
  // `budget` is that of the whole campaign. With soaks, half of its time is theirs.
  TestOptions tests = {};
  // A git revision or "auto": the tests try only what changed since then, and the soaks only their required set.
  std::string since = {};
  bool takes_over = false;  // Of a gate: another build's campaign is renewed, not refused, and trials are made anew.
  bool with_soaks = true;   // If any are configured.
  Striking striking = Striking::kAgain;
  StrikeOptions strikes = {};  // Its callbacks, and `until_found`, which then ends the whole campaign.
  soak::FindScenarios scenarios = {};
  std::function<bool()> fails = {};  // Whether the stored findings fail the build. With `since`, that ends the soaks.
};

struct CampaignReport {
  TestReport tests = {};
  std::optional<StrikeReport> strikes = {};
  std::optional<soak::Report> soaks = {};  // Absent: there was nothing to try with them, or they were not begun.
  // Why there are no soak trials, though there should be. What the tests showed stands.
  std::optional<model::Error> failed = {};
  bool interrupted = false;
};

// Errors: those of Renew() and RunTests(). Tests that give nothing to try are no error where a change was narrowed
// down, or where soaks can tell.
model::Result<CampaignReport> RunCampaign(const config::Config& config, CampaignOptions options,
                                          store::Campaign& campaign, runner::ProgressSink& sink,
                                          const std::atomic<int>& stop);

}  // namespace csnake::campaign
