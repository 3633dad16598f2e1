// store/campaign/trial_key.h — which soak trial is meant: a soak under some settings, what triggered it, and the repeat.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "model/trials/soak.h"

namespace csnake::store {

struct TrialKey {
  model::SoakSetup setup;
  model::Trigger trigger = {};
  int repeat = 0;
  model::TrialRole role = model::TrialRole::kSweep;
  std::vector<model::Fault> knocked_out = {};

  auto operator<=>(const TrialKey&) const = default;
};

TrialKey KeyOf(const model::Trial& trial);

// Bytes whose lexicographic order is that of the keys. Names may hold any byte.
std::string EncodeKey(const TrialKey& key);
// What they say. Of damaged bytes as much as can be read.
TrialKey DecodeTrialKey(std::string_view bytes);

// For messages: "soak writers (replicas=3), delay 00000000000000a1 for 300 ms, confirm, repeat 2".
std::string Describe(const TrialKey& key);

}  // namespace csnake::store
