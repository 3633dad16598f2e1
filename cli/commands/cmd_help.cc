// help: topics that belong to no single command, and the options of each command.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "cli/command.h"
#include "cli/exit_codes.h"
#include "cli/reference.h"
#include "cli/topics.h"
#include "cli/tree.h"
#include "config/nearest.h"
#include "config/schema.h"

namespace csnake::cli {
namespace {

struct Topic {
  std::string_view name;
  std::string_view help;
  std::string_view (*text)();  // Null: made anew each time.
};

constexpr std::array kTopics = {
    Topic{"ci", "Recipes for GitHub Actions, GitLab CI, Jenkins and Buildkite", CiTopic},
    Topic{"config", "Every key of csnake.yml: its value, where that comes from, and what it means", nullptr},
    Topic{"exit-codes", "What each exit code means", nullptr},
    Topic{"faults", "Kinds of faults, and how to choose among them", FaultsTopic},
    Topic{"reference", "All commands, keys, environment variables and exit codes, as Markdown", nullptr},
    Topic{"schema", "JSON Schema of csnake.yml, for editors", config::Schema},
    Topic{"soak", "How to write a soak, the steady load under which findings are confirmed", SoakTopic}};

class HelpCommand final : public Command {
 public:
  const char* name() const override { return "help"; }
  const char* help() const override { return "Explain a topic or a command"; }
  const char* example() const override { return "csnake help config"; }
  void AddFlags(CLI::App& app) override {
    app_ = &app;
    app.add_option("TOPIC", topic_, "A topic or a command; without one: the list");
  }

  int Run(const Globals& globals) override {
    const CLI::App& root = *app_->get_parent();
    if (topic_.empty()) return Print(Overview(root) + "\nTopics of csnake help:\n" + List()), kPass;
    if (topic_ == "config") return Config(globals);
    if (topic_ == "exit-codes") return Print(ExitCodesTopic()), kPass;
    if (topic_ == "reference") return Print(Reference(TreeOf(root))), kPass;
    const auto topic = std::ranges::find(kTopics, topic_, &Topic::name);
    if (topic != kTopics.end()) return Print(std::string(topic->text())), kPass;
    std::vector<std::string_view> known;
    for (const Topic& one : kTopics) known.push_back(one.name);
    const Node tree = TreeOf(root);
    for (const Node& command : tree.commands) {
      if (command.name == topic_) return Print(root.get_subcommand(topic_)->help("csnake")), kPass;
      known.push_back(command.name);
    }
    return Report({model::Code::kInvalidArgument,
                   "help: no topic or command is called \"" + topic_ + "\"" + config::Suggestion(topic_, known)});
  }

 private:
  // App::help() would print the help of the command that was given, which is this one.
  static std::string Overview(const CLI::App& root) {
    return root.get_formatter()->make_help(&root, root.get_name(), CLI::AppFormatMode::Normal);
  }

  static std::string List() {
    std::string text;
    for (const Topic& topic : kTopics) text += fmt::format("  {:<26}  {}\n", topic.name, topic.help);
    return text;
  }

  static int Config(const Globals& globals) {
    const auto config = LoadAnyConfig(globals);
    if (!config) return Report(config.error());
    nlohmann::ordered_json keys = nlohmann::ordered_json::array();
    std::string text = config->file.empty() ? "No csnake.yml: these are the defaults. `csnake init` writes one.\n\n"
                                            : config->file + "\n\n";
    for (const config::Effective& one : config::Explain(*config)) {
      keys.push_back({{"key", one.key},
                      {"value", one.value},
                      {"origin", config::ToName(one.origin)},
                      {"variable", one.environment},
                      {"meaning", one.meaning}});
      text += fmt::format("{}: {}\n    {}\n    from: {}{}\n", one.key, one.value, one.meaning,
                          config::ToName(one.origin), one.environment.empty() ? "" : "; variable " + one.environment);
    }
    Print(globals.json() ? nlohmann::ordered_json{{"schema", 1}, {"file", config->file}, {"keys", keys}}.dump(
                               1, ' ', false, nlohmann::json::error_handler_t::replace) +
                               "\n"
                         : text +
                               "\nFlags win over variables, these over csnake.yml, that over the defaults. Entries of "
                               "tests and soaks: csnake help reference.\n");
    return kPass;
  }

  const CLI::App* app_ = nullptr;
  std::string topic_;
};

}  // namespace

std::unique_ptr<Command> MakeHelp() { return std::make_unique<HelpCommand>(); }

}  // namespace csnake::cli
