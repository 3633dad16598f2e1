#include "instrument/driver/process.h"

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <fstream>

#include "config/paths.h"
#include "instrument/driver/short_command.h"
#include "model/printable.h"

namespace csnake::instrument {

namespace fs = std::filesystem;

std::string Environment(const char* name) {
  const char* value = std::getenv(name);
  return value ? value : "";
}

void Say(const std::string& text) { std::fputs(model::Printable("csnake: " + text + "\n").c_str(), stderr); }

int Spawn(std::vector<std::string> command, const std::string& errors) {
  ShortCommand shortened(std::move(command));
  std::vector<char*> words;
  for (std::string& word : shortened.words()) words.push_back(word.data());
  words.push_back(nullptr);
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  if (!errors.empty())
    posix_spawn_file_actions_addopen(&actions, 2, errors.c_str(), O_WRONLY | O_CREAT | O_TRUNC, 0600);
  pid_t pid = 0;
  const int failed = posix_spawnp(&pid, words[0], &actions, nullptr, words.data(), environ);
  posix_spawn_file_actions_destroy(&actions);
  if (failed != 0) {
    Say(std::string("cannot start ") + words[0] + ": " + std::strerror(failed));
    return 127;
  }
  int status = 0;
  while (waitpid(pid, &status, 0) < 0 && errno == EINTR) {
  }
  return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

std::string ReadFile(const fs::path& path) {
  std::ifstream in(path, std::ios::binary);
  std::string text;
  for (char part[1 << 16]; in.read(part, sizeof part), in.gcount() > 0;)
    text.append(part, static_cast<size_t>(in.gcount()));
  return text;
}

Scratch::Scratch() {
  // Where a compiler runs, it can mostly write.
  for (const std::string& folder : {config::TemporaryFolder(), std::string(".")}) {
    std::string name = (fs::absolute(folder.empty() ? "." : folder) / "csnake-XXXXXX").string();
    if (!mkdtemp(name.data())) continue;
    path_ = name;
    return;
  }
}

Scratch::~Scratch() {
  std::error_code ignored;
  if (!path_.empty()) fs::remove_all(path_, ignored);
}

}  // namespace csnake::instrument
