#include "runner/system/soak_activity.h"

#include <sys/stat.h>

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <system_error>
#include <utility>

#include "model/runs/activity.h"
#include "runner/intercept/activity/page.h"
#include "runner/intercept/keeper/preload.h"
#include "runner/intercept/keeper/simulated_clock.h"
#include "runner/process/output.h"
#include "runner/process/shared_page.h"

namespace csnake::runner {
namespace {

using model::Activity;

static_assert(std::to_underlying(Activity::kLogLine) == CSNAKE_ACTIVITIES &&
              model::kActivityBytes == CSNAKE_DISK_COST_BYTES);

void Add(Activity activity, std::string_view name, uint64_t count, store::Counts& counts) {
  counts.push_back({{.process = 0, .site = model::FaultOf(activity, name).site, .value = 0}, count});
}

}  // namespace

model::Result<SoakActivity> SoakActivity::Make(const config::Soak& soak, const std::string& directory, Links* links) {
  SoakActivity made;
  if (soak.servers.empty()) return made;
  auto library = FindLibrary(CSNAKE_ACTIVITY_LIBRARY, "the servers of a soak need", directory);
  if (!library) return std::unexpected(library.error());
  made.links_ = links;
  made.library_ = *std::move(library);
  // Other users cannot follow the link to the spools, and only those who have their path reach what lies there.
  std::error_code error;
  const std::string folder = std::filesystem::weakly_canonical(directory + "/spool", error) / "activity";
  const std::string notes = folder + "/" CSNAKE_SHARED_FOLDER;
  std::filesystem::create_directories(notes, error);
  chmod(folder.c_str(), S_IRWXU | S_IXGRP | S_IXOTH);
  chmod(notes.c_str(), ACCESSPERMS | S_ISVTX);
  for (const config::Server& server : soak.servers) {
    const std::string file = folder + "/" + server.name + ".page";
    auto page = MakeSharedPage<csnake_activity>(file);
    if (!page) return std::unexpected(page.error());
    made.servers_.emplace(server.name, Server{*std::move(page), file});
  }
  made.load_file_ = folder + "/load";
  auto page = MakeSharedPage<csnake_activity>(made.load_file_);
  if (!page) return std::unexpected(page.error());
  made.load_page_ = *std::move(page);
  return made;
}

void SoakActivity::GiveTo(const std::string& server, Command& command, ProcessTree& processes) {
  Server& own = servers_.at(server);
  own.output = command.output;
  own.devices = std::make_unique<ServerDevices>(server, *own.page, links_, processes);
  Watch(own.file, command);
}

void SoakActivity::GiveToLoad(Command& command) const {
  if (load_page_) Watch(load_file_, command);
}

uint64_t SoakActivity::MessagesOfLoad() const {
  if (!load_page_) return 0;
  return std::atomic_ref(load_page_->count[CSNAKE_MESSAGE]).load() +
         std::atomic_ref(load_page_->count[CSNAKE_CONNECT]).load();
}

void SoakActivity::Watch(const std::string& page, Command& command) const {
  // Its `env` may have emptied the variable.
  if (std::ranges::count(command.environment, CSNAKE_ENV_ACTIVITY "=") > 0) return;
  Preload(library_, command);
  SetVariable(command.environment, CSNAKE_ENV_ACTIVITY "=" + page);
}

void SoakActivity::SetCost(model::SiteId site, int64_t each_ns) {
  for (auto& [name, server] : servers_)
    for (const disturb::Stress* stress : disturb::Stresses()) {
      server.lasting_ns[stress->activity] =
          disturb::Applies(site, *stress) && disturb::Covers(site, name) ? each_ns : 0;
      ApplyCost(server, *stress);
    }
}

void SoakActivity::AddCost(const std::string& server, const disturb::Stress& stress, int64_t each_ns) {
  for (const disturb::Stress* part : disturb::Stresses())
    if (disturb::Applies(model::FaultOf(stress.activity, server).site, *part)) {
      servers_.at(server).added_ns[part->activity] += each_ns;
      ApplyCost(servers_.at(server), *part);
    }
}

void SoakActivity::ApplyCost(Server& server, const disturb::Stress& stress) {
  stress.apply(*server.devices, server.lasting_ns[stress.activity] + server.added_ns[stress.activity]);
  SlowProcessor& processor = server.devices->processor();
  std::erase(slow_, &processor);
  if (processor.is_slow()) slow_.push_back(&processor);
}

void SoakActivity::RestUntil(SimulatedClock* clock, int64_t end_ns) {
  SlowProcessor::RestUntil(slow_, clock, end_ns);
  for (auto& [name, server] : servers_) server.devices->memory().Look(NowNsOn(clock));
}

uint64_t SoakActivity::Paid() const {
  uint64_t paid = 0;
  for (const auto& [name, server] : servers_) paid += server.devices->Paid();
  return paid;
}

void SoakActivity::AddWork(store::Counts& counts) {
  std::map<Activity, uint64_t> most;
  for (auto& [name, server] : servers_) {
    const disturb::Usage before = std::exchange(server.used, server.devices->Used());
    for (const disturb::Stress* stress : disturb::AllStresses()) {
      const uint64_t count = stress->count(server.used);
      if (count == 0) continue;
      Add(stress->activity, name, count, counts);
      most[stress->activity] = std::max(most[stress->activity], count - std::min(count, stress->count(before)));
    }
  }
  if (servers_.size() > 1)
    for (const auto& [activity, more] : most) Add(activity, model::kAllServers, of_all_[activity] += more, counts);
}

void SoakActivity::CountLogLines() {
  for (auto& [name, server] : servers_)
    if (!server.has_hooks)
      ReadNewLines(server.output, server.read_to, "", [&](const NewLines& news) {
        server.lines += static_cast<uint64_t>(std::ranges::count(news.text, '\n'));
      });
}

void SoakActivity::AddTo(store::Counts& counts) {
  AddWork(counts);
  for (auto& [name, server] : servers_) {
    if (server.has_hooks) continue;
    for (uint8_t number = CSNAKE_CONNECT; number < CSNAKE_ACTIVITIES; ++number)
      Add(static_cast<Activity>(number), name, std::atomic_ref(server.page->count[number]).load(), counts);
    Add(Activity::kLogLine, name, server.lines, counts);
  }
}

}  // namespace csnake::runner
