#include "runner/system/soak_commands.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>

#include "config/placeholders.h"
#include "config/soaks/builds.h"
#include "config/soaks/soak_texts.h"
#include "config/soaks/timeouts.h"
#include "instrument/hooks/spool.h"
#include "model/trials/node.h"
#include "runner/health/health_pattern.h"
#include "runner/process/run_directories.h"
#include "runner/programs.h"
#include "runner/shell.h"
#include "runner/tests/execute.h"

namespace csnake::runner {

using model::Code;
using model::Fail;
using model::Result;

Result<SoakCommands> SoakCommands::Make(const config::Config& config, const config::Soak& soak,
                                        const Settings& settings, std::shared_ptr<SimulatedClock> simulated,
                                        const std::string& directory, const Relaying& relaying) {
  SoakCommands made;
  made.soak_ = relaying.has_previous_build ? config::WithOtherBuild(soak) : soak;
  made.relaying_ = relaying;
  made.simulated_ = std::move(simulated);
  made.directory_ = directory;
  made.working_directory_ = AbsolutePath(config, soak.dir);
  if (soak.timeouts.setup_ns == 0) made.soak_.timeouts.setup_ns = config.timeout_max_ns;
  made.values_ = made.settings_ = settings;
  if (soak.rate > 0) made.values_.emplace("rate", config::FormatRate(soak.rate));
  for (const config::SoakText& one : config::TextsOf(soak))
    if (const auto good = made.Check(*one.text); !good) return std::unexpected(good.error());
  for (const config::Server& server : soak.servers) {
    made.values_["dir:" + server.name] = made.FolderOf(&server);
    made.values_["host:" + server.name] = HostNameOf(server.name);
    auto account = AccountOf(server);
    if (!account) return std::unexpected(account.error());
    made.accounts_[server.name] = *std::move(account);
  }
  for (const std::string& name : config::PortNamesOf(soak)) {
    auto port = ReservedPort::Make();
    if (!port) return std::unexpected(port.error());
    made.values_["port:" + name] = std::to_string(port->number());
    made.ports_.push_back(*std::move(port));
  }
  if (const auto good = MakeEmptyFolder(made.FolderOf(nullptr)); !good) return std::unexpected(good.error());
  auto network = MakeSoakNetwork(config, soak, directory);
  if (!network) return std::unexpected(network.error());
  made.network_ = *std::move(network);
  auto clocks = relaying.skews_clocks ? WallClocks::Make(soak, directory + "/spool") : WallClocks();
  if (!clocks) return std::unexpected(clocks.error());
  made.wall_clocks_ = *std::move(clocks);
  const bool has_names = !config::HostNamesOf(soak).empty();  // The relay is their name server.
  made.relaying_.links |= has_names;
  if (!made.relaying_.NeedsRelay()) return made;
  if (!WhyNoRelay().empty()) return Fail(Code::kUnavailable, WhyNoRelay());
  Words members{std::string(model::kLoadNode)};
  for (const config::Server& server : soak.servers) members.push_back(server.name);
  if (has_names) members.emplace_back(kHelpers);
  auto relay = Links::Start(std::move(members), made.relaying_, directory, made.network_.pid, made.simulated());
  if (!relay) return std::unexpected(relay.error());
  made.relay_ = *std::move(relay);
  return made;
}

Result<void> SoakCommands::Check(const std::string& text) const {
  for (const std::string& name : config::PlaceholdersIn(text)) {
    if (values_.contains(name) || name == "dir") continue;
    std::string known;
    for (const auto& [setting, value] : settings_) known += (known.empty() ? "" : ", ") + setting;
    return Fail(Code::kInvalidArgument,
                fmt::format("\"{}\": {{{}}} is no setting of this soak; {} (vary in csnake.yml)", text, name,
                            known.empty() ? "it has none" : "there are: " + known));
  }
  return {};
}

Result<void> SoakCommands::EmptyFolderOf(const config::Server& server) const {
  const auto made = MakeEmptyFolder(FolderOf(&server));
  return made ? GiveFolder(FolderOf(&server), accounts_.at(server.name).user) : made;
}

Result<void> SoakCommands::WriteFilesOf(const config::Server& server) const {
  for (const auto& [name, text] : server.files) {
    const bool executable = std::ranges::count(server.executable, name) > 0;
    if (auto good =
            WriteInFolder(FolderOf(&server), name, Fill(text, &server), accounts_.at(server.name).user, executable);
        !good)
      return good;
  }
  return {};
}

std::string SoakCommands::FolderOf(const config::Server* server) const {
  return directory_ + (server != nullptr ? "/servers/" + server->name : "/load");
}

int SoakCommands::PortOf(const std::string& name_or_number) const {
  const auto named = values_.find("port:" + name_or_number);
  return config::PortNumber(named != values_.end() ? named->second : name_or_number);
}

std::string SoakCommands::Fill(const std::string& text, const config::Server* server) const {
  Settings values = values_;
  values.emplace("dir", FolderOf(server));
  return config::Fill(text, values);
}

Command SoakCommands::OfSoak(const Words& words, const config::Server* server, const std::string& output) const {
  Command command{words, TargetEnvironment(), working_directory_, directory_ + "/" + output, kNoTimeout};
  for (std::string& word : command.arguments) word = Fill(word, server);
  const auto set = [&](const std::string& name, const std::string& value) {
    SetVariable(command.environment, name + "=" + value);
  };
  if (server != nullptr) {
    const Account& account = accounts_.at(server->name);
    command.user = account.user;
    for (const auto& [name, value] : account.variables) set(name, value);
  }
  for (const auto& [name, text] : VariablesOf(soak_, server)) set(name, Fill(text, server));
  for (const auto& [name, value] : RuntimeVariables({.body = Body::kProcess}, directory_ + "/spool")) set(name, value);
  for (const char* name : {"TMPDIR", "TEST_TMPDIR"}) set(name, directory_ + "/tmp");
  if (server == nullptr) set("CSNAKE_WRITES", soak_.verify.empty() ? "" : directory_ + "/journal");
  command.grace_ns = server != nullptr ? soak_.timeouts.stop_ns : LastGraceNs();
  command.stop_signal = server != nullptr ? server->stop_signal : 0;
  command.frozen_ns = soak_.timeouts.frozen_ns;
  command.network = network_.pid;
  command.appends = true;
  if (simulated_) simulated_->GiveTo(command);
  if (relay_) relay_->GiveTo(kHelpers, command);
  return command;
}

Command SoakCommands::OfSystem(const Words& words, const config::Server* server, const std::string& output) const {
  Command command = OfSoak(words, server, output);
  if (relay_ && server != nullptr) relay_->GiveTo(server->name, command);
  if (server != nullptr) wall_clocks_.GiveTo(server->name, command);
  return command;
}

Command SoakCommands::OfLoad(const std::string& output) const {
  Command command = OfSoak(soak_.run, nullptr, output);
  SetVariable(command.environment, "CSNAKE_KILLED=" + KilledFile());
  if (relay_) relay_->GiveTo(std::string(model::kLoadNode), command);
  return command;
}

Command SoakCommands::OfHelper(const Words& words, const config::Server* server, const std::string& output,
                               int64_t timeout_ns) const {
  Command command = OfSoak(words, server, output);
  SetVariable(command.environment, CSNAKE_ENV_SPOOL "=");
  command.timeout_ns = timeout_ns;
  command.grace_ns = 0;
  command.appends = false;
  return command;
}

std::string SoakCommands::Explain(const std::string& what, const Command& command) const {
  constexpr size_t kOutputTail = 2 << 10;
  std::string output = WithoutEscapes(TailOf(command.output, kOutputTail));
  output.erase(output.find_last_not_of("\r\n") + 1);
  return what + ".\nCommand: " + ShellWords(command.arguments) +
         (output.empty() ? "\nIt printed nothing." : "\nIt printed:\n" + output) + network_.advice;
}

std::string SoakCommands::Limit(int64_t config::Timeouts::* limit) const { return LimitText(soak_.timeouts, limit); }

int64_t SoakCommands::LastGraceNs() const {
  return std::min(soak_.timeouts.stop_ns, soak_.servers.empty() ? kNoTimeout : config::Timeouts().stop_ns);
}

std::string EndingOf(const Exit& exit, const config::Timeouts& timeouts, int64_t config::Timeouts::* limit) {
  if (exit.ending != model::Ending::kTimedOut) return ToText(exit);
  if (exit.misbehaviour.empty()) return "its time limit of " + LimitText(timeouts, limit);
  return ToText(exit) + " for " + LimitText(timeouts, &config::Timeouts::frozen_ns);
}

void EndInTurn(Process& process, const SoakCommands& commands) {
  constexpr int kTurnsInGrace = 6;
  constexpr int64_t kLookNs = 1'000'000;
  process.AskToEnd();
  const int64_t end_ns = commands.NowNs() + commands.LastGraceNs() / kTurnsInGrace;
  while (!process.Gone() && commands.NowNs() < end_ns) commands.RestUntil(commands.NowNs() + kLookNs);
}

Result<void> MakeEmptyFolder(const std::string& path) {
  RunDirectories::Remove(path);
  std::error_code error;
  const bool is_new = std::filesystem::create_directories(path, error);
  if (is_new) std::filesystem::permissions(path, std::filesystem::perms::owner_all, error);  // Databases insist on it.
  if (is_new && !error) return {};
  return Fail(Code::kUnavailable, "cannot make the empty folder " + path + ": " +
                                      (error ? error.message() : "its files cannot be deleted"));
}

}  // namespace csnake::runner
