#include "runner/system/server_folder.h"

#include <fcntl.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <filesystem>
#include <system_error>

#include "runner/process/descriptor.h"

namespace csnake::runner {
namespace {

using model::Result;

std::unexpected<model::Error> Failed(const std::string& what) {
  return model::Fail(model::Code::kUnavailable, "cannot " + what + ": " + std::generic_category().message(errno));
}

bool Give(int file, const User& user) {
  return user.id < 0 || fchown(file, static_cast<uid_t>(user.id), static_cast<gid_t>(user.group)) == 0;
}

}  // namespace

Result<Account> AccountOf(const config::Server& server) {
  if (server.user.empty() || geteuid() != 0) return Account{};
  constexpr size_t kEntryMax = 16 << 10;
  std::array<char, kEntryMax> room{};
  passwd entry{}, *found = nullptr;
  getpwnam_r(server.user.c_str(), &entry, room.data(), room.size(), &found);
  if (found == nullptr)
    return model::Fail(model::Code::kUnavailable, "server " + server.name + ": this machine has no user \"" +
                                                      server.user + "\"; install its package, or write user: nobody");
  return Account{{entry.pw_uid, entry.pw_gid},
                 {{"HOME", entry.pw_dir}, {"USER", server.user}, {"LOGNAME", server.user}}};
}

Result<void> GiveFolder(const std::string& folder, const User& user) {
  if (user.id < 0) return {};
  const Descriptor own(open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  const std::filesystem::path parent = std::filesystem::path(folder).parent_path();
  if (own && Give(*own, user) && chmod(parent.c_str(), S_IRWXU | S_IXGRP | S_IXOTH) == 0) return {};
  return Failed("give " + folder + " to its server's user");
}

// The server's `setup` has run in the folder, so no link there is followed.
Result<void> WriteInFolder(const std::string& folder, const std::string& name, const std::string& text,
                           const User& user, bool executable) {
  constexpr int kFolderFlags = O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC;
  const std::filesystem::path path(name);
  const std::string task = "write " + folder + "/" + name;
  Descriptor within(open(folder.c_str(), kFolderFlags));
  if (!within) return Failed(task);
  for (const std::filesystem::path& part : path.parent_path()) {
    const bool is_new = mkdirat(*within, part.c_str(), S_IRWXU) == 0;
    within = Descriptor(openat(*within, part.c_str(), kFolderFlags));
    if (!within || (is_new && !Give(*within, user))) return Failed(task);
  }
  unlinkat(*within, path.filename().c_str(), 0);
  const Descriptor file(openat(*within, path.filename().c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC,
                               executable ? S_IRWXU : S_IRUSR | S_IWUSR));
  if (file && Give(*file, user) && write(*file, text.data(), text.size()) == std::ssize(text)) return {};
  return Failed(task);
}

}  // namespace csnake::runner
