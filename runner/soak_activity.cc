#include "runner/soak_activity.h"

#include <sys/stat.h>

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <system_error>
#include <tuple>
#include <utility>

#include "model/activity.h"
#include "runner/preload.h"
#include "runner/shared_page.h"
#include "runtime/activity/page.h"

namespace csnake::runner {
namespace {

using model::Activity;

static_assert(std::to_underlying(Activity::kLogLine) == CSNAKE_ACTIVITIES &&
              model::kActivityBytes == CSNAKE_ACTIVITY_BYTES);

// Of new output, at one look. It bounds the work for a server that logs each request.
constexpr int64_t kReadMax = 64 << 10;

}  // namespace

model::Result<SoakActivity> SoakActivity::Make(const config::Soak& soak, const std::string& directory) {
  SoakActivity made;
  if (soak.servers.empty()) return made;
  auto library = FindLibrary(CSNAKE_ACTIVITY_LIBRARY, "the servers of a soak need", directory);
  if (!library) return std::unexpected(library.error());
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
  return made;
}

void SoakActivity::GiveTo(const std::string& server, Command& command) {
  Server& own = servers_.at(server);
  own.output = command.output;
  mknod(own.output.c_str(), S_IFREG | S_IRUSR | S_IWUSR, 0);  // Its start reports what is wrong with that file.
  if (struct stat file{}; stat(own.output.c_str(), &file) == 0)
    std::tie(own.page->output_device, own.page->output_inode) = std::pair(file.st_dev, file.st_ino);
  // The server's `env` may have emptied the variable.
  if (std::ranges::count(command.environment, CSNAKE_ENV_ACTIVITY "=") > 0) return;
  Preload(library_, command);
  SetVariable(command.environment, CSNAKE_ENV_ACTIVITY "=" + own.file);
}

void SoakActivity::SetCost(model::SiteId site, int64_t each_ns) {
  for (auto& [name, server] : servers_) {
    for (uint8_t number = 0; number < CSNAKE_CONNECT; ++number)
      std::atomic_ref(server.page->each_ns[number]) =
          model::FaultOf(static_cast<Activity>(number), name).site == site ? each_ns : 0;
    std::atomic_ref(server.page->disk_free_ns) = 0;
  }
}

uint64_t SoakActivity::Paid() const {
  uint64_t paid = 0;
  for (const auto& [name, server] : servers_) paid += std::atomic_ref(server.page->paid).load();
  return paid;
}

void SoakActivity::AddTo(store::Counts& counts) {
  for (auto& [name, server] : servers_) {
    const auto add = [&](Activity activity, uint64_t count) {
      if (model::CanCost(activity) ? count > 0 : !server.has_hooks)
        counts.push_back({{.process = 0, .site = model::FaultOf(activity, name).site, .value = 0}, count});
    };
    for (uint8_t number = 0; number < CSNAKE_ACTIVITIES; ++number) {
      const auto activity = static_cast<Activity>(number);
      add(activity, std::atomic_ref(server.page->count[number]).load() /
                        (model::CountsBytes(activity) ? CSNAKE_ACTIVITY_BYTES : 1));
    }
    if (!server.has_hooks)
      server.lines +=
          static_cast<uint64_t>(std::ranges::count(NewLinesOf(server.output, server.read_to, kReadMax, "\n"), '\n'));
    add(Activity::kLogLine, server.lines);
  }
}

}  // namespace csnake::runner
