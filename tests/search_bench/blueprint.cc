#include "blueprint.h"

#include <cmath>
#include <fstream>
#include <sstream>
#include <stdexcept>

#include "model/trials/equal_nodes.h"
#include "tests/support/scratch.h"

namespace csnake::search_bench {

using model::Activity;
using model::Checks;

double Dice::Between(double least, double most) {
  constexpr size_t kSteps = 1 << 20;
  return least * std::pow(most / least, static_cast<double>(Below(kSteps)) / kSteps);
}

Blueprint Draw(uint64_t seed) {
  Dice dice(seed);
  Blueprint made{.seed = seed, .sight = static_cast<Sight>(seed % kSightNames.size())};
  made.loops.set(seed % kLoops.size());
  if (dice.OneIn(2)) made.loops.set(dice.Below(kLoops.size()));
  made.members = made.loops[kElection] ? 3 + dice.Below(3) : (made.loops[kResync] ? 2 : 1) + dice.Below(3);
  for (const Part part : kLoops)
    made.parts[part] = {.exists = made.loops[part] || part == kRetry || (part == kResync && made.members > 1),
                        .timeout_s = part == kResync ? dice.Between(5, 60) : dice.Between(1, 10),
                        .room = made.loops[part] && dice.OneIn(6) ? kLittleRoom[part] : dice.Between(3, 30),
                        .through = std::array{Activity::kRead, Activity::kWrite, Activity::kBandwidth,
                                              Activity::kProcessor}[dice.Below(4)],
                        .has_buffer = part == kResync && dice.OneIn(2),
                        .has_second_line = dice.OneIn(5),
                        .bystanders = dice.Below(kVersion - kBystander + 1)};
  made.rate = std::round(dice.Between(30, 300));
  made.attempts = dice.Between(2.5, 6);
  made.data_kb = dice.Between(20'000, 200'000);
  made.onset_s = dice.OneIn(4) ? dice.Between(5, 30) : 0;
  made.ages_s = dice.OneIn(3) ? dice.Between(20, 90) : 0;
  made.keeps_backlog = dice.OneIn(2);
  made.start_s = dice.Between(0.5, 8);
  made.speed = dice.Between(5, 30);
  made.outgrows_s = dice.OneIn(6) ? dice.Between(20, 90) : 0;
  made.gossips = dice.OneIn(6);
  return made;
}

Blueprint Repaired(Blueprint blueprint) {
  blueprint.loops.reset();
  return blueprint;
}

config::Config LoadConfig(const std::string& text) {
  const support::Scratch folder;
  const std::string path = folder.Path("csnake.yml");
  std::ofstream(path) << text;
  auto config = config::Load({.file = path, .flags = {}, .environment = {}});
  if (!config) throw std::runtime_error(config.error().message);
  return *std::move(config);
}

config::Config ConfigOf(const Blueprint& blueprint) {
  std::ostringstream file;
  file << "version: 1\nsoaks:\n- name: generated\n  run: [load, '{rate}']\n  health: 'served: {number}'\n"
       << "  rate: " << blueprint.rate << "\n  servers:\n";
  if (blueprint.parts[kElection].exists) {
    file << "  - {name: m, run: [server, '{dir}'], count: " << blueprint.members << "}\n";
  } else {
    for (size_t member = 1; member <= blueprint.members; ++member)
      file << "  - {name: m" << member << ", run: [server, '{dir}']" << (member > 1 ? ", after: m1}\n" : "}\n");
  }
  if (blueprint.members > 1) file << "  signals: [{name: lag, line: 'lag: {number}', at_most: 10}]\n";
  return LoadConfig(file.str());
}

model::SiteId SiteOf(size_t part, size_t point) { return {point == kHelper ? 1 : 100 * (part + 1) + point}; }

std::array<model::FunctionId, 2> CallersOf(size_t part, size_t point) {
  const auto of = [&](Point caller) { return model::FunctionId{SiteOf(part, caller).value}; };
  if (point == kDispatch) return {};
  if (point == kHelper || point == kLine) return {of(point == kHelper ? kWork : kPassesOn), of(kDispatch)};
  return {of(kDispatch)};
}

model::Catalogue CatalogueOf(const Blueprint& blueprint, const config::Soak& soak) {
  model::Catalogue catalogue;
  for (const config::Server& server : soak.servers) {
    model::AddServer(server.name, "server", catalogue);
    if (!server.group.empty()) model::AddEqualNode(server.name, soak.servers.front().name, catalogue);
  }
  if (blueprint.members > 1) {
    model::AddServer(model::kAllServers, "", catalogue);
    model::AddSignal("lag", "is above 10", catalogue);
  }
  for (size_t part = 0; blueprint.sight == kHooks && part <= kChores; ++part)
    for (size_t point = 0; point < kPoints; ++point) {
      if (point == kVersion && (part != kChores || !blueprint.gossips)) continue;
      model::Site& site = catalogue.sites[SiteOf(part, point)];
      site.id = SiteOf(part, point);
      site.function = {site.id.value};
      site.kind = point <= kHelper ? model::Kind::kDelay : model::Kind::kDetector;
      if (point <= kHelper) continue;
      site.role = {point == kPassesOn ? Checks::kWait : Checks::kTime, model::Reaction::kHandles};
      if (point >= kBystander && point != kVersion)
        site.role.checks = std::array{Checks::kState, Checks::kTime, Checks::kLimit}[point % 3];
      else if (point != kSilence && (part == kChores || blueprint.parts[part].has_buffer))
        site.role.checks = Checks::kLimit;
    }
  return catalogue;
}

}  // namespace csnake::search_bench
