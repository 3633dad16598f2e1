// The sentences in this file are stored data. Never reword them, and never share them with today's messages.
#include "store/upgrade/campaign.h"

#include <array>
#include <string>
#include <utility>

#include "store/upgrade/setup.h"

namespace csnake::store {
namespace {

// In the order of store::Exclusion, from 1.
constexpr auto kExclusions =
    std::to_array<std::string_view>({"it was not run yet", "it does not have all its runs without a fault yet",
                                     "the budget cut off its run", "misbehaves: "});

void AddObstacleIn(const std::string& note, schema::Obstacles& obstacles) {
  constexpr std::string_view kNoRelay = "no stress that needs the relay is tried: ";
  constexpr std::array<std::pair<std::string_view, std::string_view>, 2> kAroundServer = {
      {{"the messages of server ", " cannot be slowed, and its disk only through the relay: "},
       {"the disk and the messages of server ", " cannot be slowed, so they get no cost: "}}};
  if (note.starts_with(kNoRelay)) obstacles.set_no_relay(note.substr(kNoRelay.size()));
  for (const auto& [before, after] : kAroundServer) {
    const size_t end = note.find(after, before.size());
    if (!note.starts_with(before) || end == std::string::npos) continue;
    schema::Setting& unseen = *obstacles.add_unseen();
    unseen.set_name(note.substr(before.size(), end - before.size()));
    unseen.set_value(note.substr(end + after.size()));
  }
}

}  // namespace

void Upgrade(schema::Workload& workload) {
  if (workload.has_exclusion()) return;
  for (uint32_t i = 0; i < kExclusions.size(); ++i)
    if (workload.excluded().starts_with(kExclusions[i])) workload.set_exclusion(i + 1);
}

void Upgrade(schema::Sweep& sweep) {
  UpgradeSetup(*sweep.mutable_setup());
  if (!sweep.has_obstacles())
    for (const std::string& note : sweep.notes()) AddObstacleIn(note, *sweep.mutable_obstacles());
  // A release that stored no stalls has made them all if it left nothing.
  if (!sweep.has_surveyed())
    sweep.set_surveyed(sweep.whole() && sweep.left() == 0 && sweep.left_chosen() == 0 && !sweep.owed());
}

bool IsUnmarkedAnalysis(std::string_view bytes) {
  schema::Analysis unmarked;
  return unmarked.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())) && !unmarked.key().empty();
}

}  // namespace csnake::store
