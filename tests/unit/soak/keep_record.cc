// keep_record PROJECT NUMBER: writes the record of a stored trial to stdout; without NUMBER it lists the trials.
#include <cstdlib>
#include <iostream>
#include <span>

#include "store/campaign/campaign.h"
#include "store/campaign/convert.h"
#include "store/campaign/trial_key.h"

int main(int argc, char** argv) try {
  using namespace csnake;
  const std::span arguments(argv, static_cast<size_t>(argc));
  if (arguments.size() < 2) return std::cerr << "usage: keep_record PROJECT [NUMBER]\n", 2;
  const auto campaign = store::Campaign::Open(arguments[1], store::OpenMode::kRead);
  if (!campaign) return std::cerr << campaign.error().message << "\n", 1;
  const auto trials = (*campaign)->ReadTrials().value();
  for (size_t i = 0; i < trials.size() && arguments.size() == 2; ++i)
    std::cout << i << " " << model::ToName(trials[i].outcome) << ": " << store::Describe(store::KeyOf(trials[i]))
              << "; " << trials[i].note << "\n";
  if (arguments.size() == 2) return 0;
  auto record = (*campaign)->ReadTrialRecord(trials.at(std::strtoul(arguments[2], nullptr, 10))).value();
  if (!record) return std::cerr << "this trial has no record\n", 1;
  // These name paths of the machine, and the judge does not read them.
  record->plan.trigger.program.clear();
  record->output.clear();
  record->log.clear();
  record->logs.clear();
  record->calls.clear();
  std::cout << store::EncodeTrialRecord(*record);
} catch (const std::exception& error) {
  std::cerr << error.what() << "\n";
  return 1;
}
