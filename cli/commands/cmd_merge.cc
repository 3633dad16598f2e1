// merge: the shards of one plan become one campaign.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <filesystem>

#include "campaign/merge.h"
#include "cli/command.h"

namespace csnake::cli {
namespace {

class MergeCommand final : public Command {
 public:
  const char* name() const override { return "merge"; }
  const char* help() const override {
    return "Join the shards of a plan, or any campaigns that several machines ran on one commit";
  }
  const char* example() const override { return "csnake merge . shard-1 shard-2 shard-3 && csnake gate"; }
  void AddFlags(CLI::App& app) override {
    app.add_option("OUT", out_, "Folder whose .csnake gets everything")->required();
    app.add_option("IN", in_, "Folders with a .csnake of their own")->required();
  }
  int Run(const Globals& globals) override {
    const std::filesystem::path base = globals.directory;
    const auto out = store::Campaign::Open(base / out_, store::OpenMode::kWrite);
    if (!out) return Report(out.error());
    for (const std::string& name : in_) {
      const auto in = store::Campaign::Open(base / name, store::OpenMode::kRead);
      if (!in) return Report(in.error());
      const auto merged = campaign::Merge(**in, name, **out);
      if (!merged) return Report(merged.error());
      Print(fmt::format("{}: {} runs and {} trials added\n", name, merged->runs, merged->trials));
      for (const std::string& test : merged->other_clock)
        Print(fmt::format("{}: the runs of {} were not added, since they were made on the other clock\n", name, test));
    }
    Print(fmt::format("{} holds all {} campaigns\n", out_, in_.size()));
    return kPass;
  }

 private:
  std::string out_;
  std::vector<std::string> in_;
};

}  // namespace

std::unique_ptr<Command> MakeMerge() { return std::make_unique<MergeCommand>(); }

}  // namespace csnake::cli
