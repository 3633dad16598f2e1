#include "runner/system/setup_steps.h"

#include <fmt/ranges.h>

#include <filesystem>
#include <system_error>
#include <utility>

#include "config/placeholders.h"
#include "instrument/hooks/clocks/simulated.h"
#include "model/ids.h"
#include "runner/programs.h"

namespace csnake::runner {
namespace {

using model::Code;
using model::Fail;

// Systems share a copy if its commands and their variables have the same settings.
std::string NameOfCopy(const SoakCommands& commands, const config::Server& server) {
  const std::string recipe = fmt::format("{} {} {} {}", commands.soak().name, server.name, server.setup_once,
                                         VariablesOf(commands.soak(), &server));
  return fmt::format("prepared-{:x}", model::Hash(config::Fill(recipe, commands.settings())));
}

}  // namespace

SetupSteps::SetupSteps(const SoakCommands& commands, const config::Server* server, bool joins)
    : commands_(commands), server_(server), replaces_(joins && server != nullptr && !server->replace.empty()) {
  if (server == nullptr) {
    Add(commands.soak().setup);
  } else if (replaces_) {
    Add(server->replace);
  } else {
    joins || server->setup_once.empty() ? Add(server->setup_once) : AddOnce();
    Add(server->setup);
  }
}

Command SetupSteps::Helper(const SoakCommands::Words& words, const config::Server* as) const {
  Command command = commands_.OfHelper(words, as, server_ != nullptr ? "setup." + server_->name : "setup",
                                       commands_.soak().timeouts.setup_ns);
  SetVariable(command.environment,
              CSNAKE_ENV_PART "=the setup" + (server_ != nullptr ? " of server " + server_->name : ""));
  return command;
}

void SetupSteps::Add(const std::vector<SoakCommands::Words>& all) {
  for (const SoakCommands::Words& words : all) left_.push_back(Helper(words, server_));
}

// cp keeps owners, times and holes, which std::filesystem does not.
void SetupSteps::AddCopy(const std::string& from, const std::string& to) {
  left_.emplace_back(Helper({}, nullptr)).arguments = {"/bin/cp", "-aT", from, to};
}

void SetupSteps::AddOnce() {
  const std::string name = NameOfCopy(commands_, *server_);
  kept_ = std::filesystem::path(commands_.directory()).parent_path() / name;
  if (std::error_code error; std::filesystem::exists(kept_, error)) return AddCopy(kept_, commands_.FolderOf(server_));
  Add(server_->setup_once);
  copy_ = commands_.directory() + "/" + name;
  AddCopy(commands_.FolderOf(server_), copy_);
}

std::string SetupSteps::Explain(const std::string& what) const {
  const std::string own = replaces_ ? "`replace`" : "the setup";
  if (server_ == nullptr) return commands_.Explain(own + " " + what, command_);
  std::string text = commands_.Explain(own + " of server " + server_->name + " " + what, command_);
  for (const auto& [path, content] : server_->files)
    if (text.contains(path)) return fmt::format("{}\n{} is in `files`, which are written after {}.", text, path, own);
  return text;
}

model::Result<bool> SetupSteps::Advance() {
  if (process_) {
    if (!process_->Gone()) return false;
    const auto exit = process_->End();
    process_.reset();
    if (!exit) return Fail(Code::kUnavailable, Explain("failed: " + exit.error().message));
    if (exit->ending != model::Ending::kPassed)
      return Fail(Code::kUnavailable,
                  Explain("ended with " + EndingOf(*exit, commands_.soak().timeouts, &config::Timeouts::setup_ns)));
  }
  if (left_.empty()) {
    // Others see it whole or not at all. This fails if another system was first, whose copy is as good.
    if (std::error_code error; !copy_.empty()) std::filesystem::rename(std::exchange(copy_, {}), kept_, error);
    return true;
  }
  command_ = std::move(left_.front());
  left_.pop_front();
  auto process = Process::Start(command_);
  if (!process) return std::unexpected(process.error());
  process_.emplace(*std::move(process));
  return false;
}

}  // namespace csnake::runner
