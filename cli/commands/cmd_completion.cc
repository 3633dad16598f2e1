// completion: a script that completes commands, options and values in a shell.
#include <CLI/CLI.hpp>

#include "cli/command.h"
#include "cli/tree.h"

namespace csnake::cli {
namespace {

class CompletionCommand final : public Command {
 public:
  const char* name() const override { return "completion"; }
  const char* help() const override { return "Print a script that completes csnake's commands and options in a shell"; }
  const char* example() const override {
    return "source <(csnake completion bash)   or   csnake completion fish | source";
  }
  void AddFlags(CLI::App& app) override {
    app_ = &app;
    app.add_option("SHELL", shell_, "The shell")->required()->check(CLI::IsMember({"bash", "zsh", "fish"}));
  }
  int Run(const Globals&) override {
    const Node tree = TreeOf(*app_->get_parent());
    PrintData(shell_ == "bash" ? BashCompletion(tree) : shell_ == "zsh" ? ZshCompletion(tree) : FishCompletion(tree));
    return kPass;
  }

 private:
  const CLI::App* app_ = nullptr;
  std::string shell_;
};

}  // namespace

std::unique_ptr<Command> MakeCompletion() { return std::make_unique<CompletionCommand>(); }

}  // namespace csnake::cli
